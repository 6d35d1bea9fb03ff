/** Follows "The quorum is lost" in docs/when-things-go-wrong.md, with nodes that run in this process. */
import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import type { RunningNode } from '../../node/start-node.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { recoveryFingerprintOf } from '../../proto/members/recovery.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { Caller, expectKind, newOwner } from './support/node.js'
import type { TestNodeCluster } from './support/nodes-in-process.js'
import {
  changeMembers,
  keyOf,
  register,
  restoreElsewhere,
  runAt,
  startFourMembers,
} from './support/operators.js'
import { runInProcess } from './support/program.js'
import { recoverDirectories, runRecoveryStep } from './support/recovery.js'

const directoryOf = (node: RunningNode): string => node.paths.directory
const closeAll = (nodes: readonly RunningNode[]) => Promise.all(nodes.map((one) => one.close()))

async function startAll(cluster: TestNodeCluster, directories: readonly string[]) {
  const nodes = await Promise.all(directories.map((one) => cluster.start(one)))
  await until(() => nodes.every((node) => node.status().membersVoting === nodes.length))
  return nodes as [RunningNode, RunningNode, ...RunningNode[]]
}

async function registerEverywhere(nodes: readonly RunningNode[], name: string): Promise<void> {
  const [first] = nodes as [RunningNode]
  const names = first.status().names + 1
  await register(first, name)
  await until(() => nodes.every((node) => node.status().names === names))
}

/** Sends a message through a node, and returns its id. */
async function sendToAda(node: RunningNode): Promise<Uint8Array> {
  const random = (length: number) => new Uint8Array(randomBytes(length))
  const message = { messageId: random(16), envelope: random(1_400), receiptHash: random(32) }
  const caller = new Caller(node, Date.now)
  expectKind(await caller.ask({ kind: 'send', recipient: 'ada', ...message }), 'send')
  return message.messageId
}

t.test('two of four members lose their disks, and the federation goes on', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  const owner = newOwner()
  await new Caller(a, Date.now).claim('ada', owner, { homeNodes: [a.nodeKey] })
  await until(() => [a, b, c, d].every((node) => node.status().names === 1))
  const before = await sendToAda(a)
  const restored = [await restoreElsewhere(c), await restoreElsewhere(d)] as const
  await registerEverywhere([a, b, c, d], 'bob')
  const { namesRoot } = a.status()
  await closeAll([a, b, c, d])

  const directories = [directoryOf(a), directoryOf(b), ...restored]
  const recovery = await recoverDirectories(directories, {
    announce: { [restored[1]]: '/ip4/127.0.0.1/tcp/7014' },
  })
  const { fingerprint } = recovery
  matches(t, recovery, {
    epoch: 1,
    registrations: 2,
    members: [a, b, c, d].map(keyOf),
    signedWithVotingKey: [a, b].map(keyOf),
    support: 'quorum',
    isAboveThreshold: true,
    warnings: [],
  })
  t.strictSame(
    readdirSync(directoryOf(a)).filter((name) => /^(voting|recovery)-/.test(name)),
    ['voting-1.key'],
    'the old voting key is erased',
  )
  let nodes = await startAll(cluster, directories)
  for (const node of nodes) {
    matches(t, node.status(), { epoch: 1, settled: true, namesRoot, warnings: [] })
  }
  const { recoveryId = new Uint8Array() } = parseInvite(nodes[0].invite)
  t.equal(recoveryFingerprintOf(recoveryId), fingerprint, 'invites name the record')
  t.equal(await register(nodes[0], 'bob'), 'taken')
  await registerEverywhere(nodes, 'cyd')

  const caller = new Caller(nodes[0], Date.now)
  const after = await sendToAda(nodes[1])
  await until(() => nodes[1].status().messages.outbox.queued === 0)
  expectKind(await caller.session('login', 'ada', owner), 'login')
  const fetched = await caller.ask({ kind: 'fetch', after: 0, bytesMax: 100_000 })
  t.strictSame(
    expectKind(fetched, 'fetch').messages.map(({ messageId }) => messageId),
    [before, after],
    'the mailbox has kept its message, and gets relayed ones',
  )
  matches(t, await caller.ask({ kind: 'hello', versions: [1, 8] }), {
    code: 'unsupported-version',
    sentence: /was recovered .* Update Rookery/,
  })
  matches(t, await caller.ask({ kind: 'hello', versions: [1, 9], knownEpoch: 1 }), {
    manifests: [],
    recoveryId,
  })

  await t.test('an old disk stops voting, and installs a later export', async (t) => {
    const old = await cluster.start(directoryOf(d))
    await until(() => old.status().pendingRecovery !== undefined)
    matches(t, old.status(), {
      epoch: 0,
      names: 2,
      votingState: 'no-key',
      pendingRecovery: { fingerprint, cause: 'announced' },
      summary: /recovered without this node/,
    })
    t.equal(nodes[0].status().membersVoting, 4, 'the restored member is not disturbed')
    await old.close()
    const file = join(cluster.root, 'later.names')
    await runAt(nodes[0], 'export', file)
    matches(t, await runAt(old, 'import', file), { code: 1, stderr: /recover install FILE/ })
    matches(t, await runAt(old, 'recover', 'install', file), { code: 2, stderr: /--recovery/ })
    matches(t, await runRecoveryStep(directoryOf(d), 'install', file, '--recovery', fingerprint), {
      role: 'member-without-key',
      discarded: { count: 0 },
    })
  })

  await t.test('a new node joins, and the members change as usual', async (t) => {
    const genesis = join(cluster.root, 'chain.json')
    const directory = join(cluster.root, 'candidate')
    await runAt(nodes[0], 'manifest', '--out', genesis)
    const init = ['init', '--member', '--genesis', genesis, '--data', directory]
    matches(t, await runInProcess(init), { code: 2, stderr: /--recovery FINGERPRINT/ })
    const { stdout } = await runInProcess([...init, '--recovery', fingerprint])
    const node = await cluster.start(directory)
    await until(() => node.status().names === 3)
    t.equal(node.status().settled, true)
    await changeMembers(nodes.slice(0, 3), { change: 'add', cards: [JSON.parse(stdout)] }, [
      ...nodes,
      node,
    ])
    await registerEverywhere([node, ...nodes], 'dan')
    matches(t, await runAt(node, 'verify'), { code: 0, stdout: /4 certificates up to epoch 2/ })
    await node.close()
  })

  await t.test('one survivor recovers a second time, from a backup', async (t) => {
    const survivor = await restoreElsewhere(nodes[0])
    await registerEverywhere(nodes, 'eve')
    await closeAll(nodes)
    const second = await recoverDirectories([survivor])
    matches(t, second, {
      epoch: 3,
      registrations: 4,
      support: 'fewer',
      warnings: [/may be lost/, /new invite/],
    })
    const install = ['install', second.file, '--recovery', second.fingerprint]
    const installed = await runRecoveryStep<{ discarded: { file: string } }>(
      directoryOf(b),
      ...install,
    )
    matches(t, installed, { role: 'mirror', discarded: { count: 1 } })
    t.match(readFileSync(installed.discarded.file, 'utf8'), /^eve 0 claim [0-9a-f]{64}\n$/)
    nodes = [await cluster.start(survivor), await cluster.start(directoryOf(b))]
    t.equal(nodes[1].status().names, 4, 'the discarded name is not merged')
    await registerEverywhere(nodes, 'eve')
  })
})
