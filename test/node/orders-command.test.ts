/** Tests the operators' commands for suspensions and labels, on members that run in this process. */
import t from 'tap'
import type { RunningNode } from '../../node/start-node.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { messageTo } from './support/mailboxes.js'
import { Caller, refusal } from './support/node.js'
import {
  ask,
  changeMembers,
  issueOrder,
  keyOf,
  register,
  restoreElsewhere,
  runAt,
  startCandidate,
  startFourMembers,
} from './support/operators.js'

const prefixOf = (node: RunningNode) => keyOf(node).slice(0, 8)
const withoutDates = (text: string) => text.replaceAll(/\d{4}-\d\d-\d\d/g, 'DATE').split('\n')
const warningsOf = (node: RunningNode) =>
  node.status().warnings.filter((warning) => warning.includes('suspensions'))

t.test('operators of four members suspend a name and label a member', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  await register(a, 'mallory')
  const fromDashboard = async (path: string) => (await fetch(new URL(`api/${path}`, a.http))).json()

  await t.test('mistakes are refused', async (t) => {
    const mistakes: [string[], number, RegExp][] = [
      [['suspend', 'mallory'], 2, /Missing --reason/],
      [['suspend', 'mallory', '--reason', 'boring'], 2, /spam/],
      [['suspend', '--reason', 'spam'], 1, /Give 1 to 256 names/],
      [['suspend', 'mallory', 'nobody', '--reason', 'spam'], 1, /Not registered: nobody\./],
      [['lift', 'mallory'], 1, /Not suspended: mallory\./],
      [['label', 'f'.repeat(64), 'Other'], 1, /is not the key of a member/],
      [['label', prefixOf(a), 'Town', 'Library'], 1, /in quotes/],
      [['label', prefixOf(a), 'a\u202eb'], 1, /no control or invisible/],
      [['label', prefixOf(a), 'a'.repeat(41)], 1, /at most 40 characters/],
    ]
    for (const [args, code, stderr] of mistakes)
      matches(t, await runAt(a, 'propose', ...args), { code, stderr }, args.join(' '))
    t.strictSame((await ask(a, 'proposals')).proposals, [])
  })

  await t.test('a label is shown beside the key, and never stands for one', async (t) => {
    await issueOrder([a, b, c, d], ['label', prefixOf(a), prefixOf(b), '--contact', 'a@x.org'])
    await issueOrder([a, b, c, d], ['label', prefixOf(b), 'Town "Library"'])
    const { stdout } = await runAt(c, 'status')
    t.ok(stdout.includes(`member ${prefixOf(a)} "${prefixOf(b)}", contact: a@x.org\n`), stdout)
    t.ok(stdout.includes(`\n${prefixOf(b)} "Town \\"Library\\""  member 1`), stdout)
    const { nodes } = await fromDashboard('presence')
    matches(t, nodes[0], { label: prefixOf(b), contact: 'a@x.org' })
  })

  await t.test(
    'a suspension needs three approvals, and reaches a member that was away',
    async (t) => {
      await d.close()
      const proposed = await runAt(a, 'propose', 'suspend', '@Mallory', '--reason', 'spam')
      const id = proposed.stdout.trim()
      await until(async () => (await runAt(b, 'proposals')).stdout !== '')
      t.strictSame(withoutDates((await runAt(b, 'proposals')).stdout), [
        id,
        "  Suspends 'mallory' (reason: spam).",
        `  1 of 3 approvals: ${prefixOf(a)} "${prefixOf(b)}". You have not approved it.`,
        '  It can be approved until DATE, unless the members or the policy change first.',
        '',
      ])
      matches(t, await fromDashboard('proposals'), { proposals: [{ kind: 'order', id }] })
      matches(t, await runAt(b, 'approve', id), { stderr: /^2 of 3 approvals/m })
      matches(t, await runAt(b, 'suspensions'), { stdout: '', stderr: 'No name is suspended.\n' })
      await until(async () => (await runAt(c, 'proposals')).stdout.includes('2 of 3'))
      matches(t, await runAt(c, 'approve', id), { stdout: 'A quorum has approved the change.\n' })
      await until(() =>
        warningsOf(a)
          .join()
          .includes(`labels: ${prefixOf(d)}. Until`),
      )
      matches(t, await fromDashboard('suspensions'), { suspensions: [{ name: 'mallory' }] })

      const back = await cluster.start(d.paths.directory)
      await until(() => back.status().orders?.suspended === 1 && warningsOf(a).length === 0)
      const listed = withoutDates((await runAt(back, 'suspensions')).stdout)
      t.strictSame(listed, ['name     reason  since', 'mallory  spam    DATE', ''])
      const { recipient, messageId, envelope, receiptHash } = messageTo('mallory')
      const send = { kind: 'send', recipient, messageId, envelope, receiptHash } as const
      t.equal(
        refusal(await new Caller(b, Date.now).ask(send)).code,
        'not-owner',
        'b relays nothing',
      )
      await back.close()
    },
  )

  await t.test('a restored member cannot approve, and its replacement can', async (t) => {
    const restored = await cluster.start(await restoreElsewhere(d))
    matches(t, await runAt(restored, 'propose', 'lift', 'mallory'), {
      code: 1,
      stderr: /no voting key in epoch 0/,
    })
    await restored.close()
    const { node, card } = await startCandidate(cluster, a)
    await until(() => node.status().orders?.count === 3, 'a node that is no member copies orders')
    const change = { change: 'replace', nodeKeys: [keyOf(d)], cards: [card] }
    await changeMembers([a, b, c], change, [a, b, c, node])
    await issueOrder([node, a, b, c], ['lift', 'mallory'])
    t.equal(c.status().orders?.suspended, 0)
  })
})
