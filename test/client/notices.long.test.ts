/** Commands, the terminal chat and the library show unconfirmed keys and warnings about the user's own name. */
import t from 'tap'
import { createNoticePrinter } from '../../client/cli/standing-notices.js'
import { contextOf } from '../../client/core/client-context.js'
import type { Client } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { systemClock } from '../../client/core/ports.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { RemoteError } from '../../client/rpc/failures.js'
import { openConversationView } from '../../client/tui/conversation-view.js'
import { withChatCommands } from '../../client/tui/federation-command.js'
import { createFreshnessReporter, withDismissHint } from '../../client/tui/text/notices.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { callsOf, silentTalk } from './calls-of.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'
import { fastRetransmission } from './rig.js'

const often = () => ({ checkpoints: { intervalMs: 200, lagMs: 300, takeoverMs: 200 } })

t.test('commands repeat a warning until it is dismissed, and show freshness', async (t) => {
  const place = await fourMembers(t, Date.now, often)
  const [ann, other] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'other')]
  await ann.run('register', 'ann')
  const lookUp = async (name: string) =>
    JSON.parse((await ann.run('lookup', name, '--json')).stdout)
  await until(async () => (await lookUp('ann')).freshness.by === 'checkpoint', 'a checkpoint')
  matches(t, (await lookUp('nobody')).freshness, { state: 'confirmed', at: /^\d{4}-.*Z$/ })
  for (const name of ['ann', 'nobody'])
    t.match((await ann.run('lookup', name)).stdout, /^up to date +confirmed by .* at \d{4}-/m)
  t.notMatch((await ann.run('rotate', 'ann')).stderr, /was changed/)
  matches(t, await ann.run('devices', 'warnings'), { exitCode: 0, stdout: /no warnings/ })

  const words = (await ann.run('words', '--print')).stdout
  const stop = await ann.stay('login', '--stay')
  t.teardown(stop)
  matches(t, await other.pipe(words, 'recover', 'ann'), { exitCode: 0 })
  const listed = async () =>
    JSON.parse((await ann.run('devices', 'warnings', '--json')).stdout).warnings
  await until(async () => (await listed()).length > 0, 'the warning')
  matches(t, await listed(), [{ name: 'ann', isOwnerKeyReplaced: true, noticedAt: /Z$/ }])
  const warning = /^Warning: 'ann' was changed.* replaced.*rookery devices warnings --dismiss\)$/gm
  const countIn = ({ stderr }: { readonly stderr: string }) => stderr.match(warning)?.length ?? 0
  t.equal(countIn(await ann.run('lookup', 'ann')), 1, 'through another process')
  t.equal(countIn(await stop()), 1, 'in the process that was running')
  t.equal(countIn(await ann.run('inbox')), 1, 'after a restart')
  matches(t, await ann.run('devices', 'warnings', '--dismiss'), { stdout: /Dismissed: 'ann'/ })
  t.equal(countIn(await ann.run('inbox')), 0)
})

t.test('the chat names a wrong clock, until a retry confirms the keys again', async (t) => {
  const place = await fourMembers(t, Date.now, often)
  let aheadMs = 0
  /** The retries of the confirmation, which run only when the test starts them. */
  const retries: (() => void)[] = []
  const startTimer = (delayMs: number, callback: () => void) => {
    if (!new Error().stack?.includes('retry-confirmation'))
      return systemClock.startTimer(delayMs, callback)
    retries.push(callback)
    return () => {}
  }
  const ways = {
    openCarrier: (events: TransportEvents) => place.network.open(events),
    clock: { ...systemClock, nowMs: () => Date.now() + aheadMs, startTimer },
    patience: fastRetransmission,
    nodeShareMs: 2_500,
  }
  const storage = { ...createInMemoryStorage(), close: () => {} }
  const open = async () => {
    const invite = parseInvite(place.at(0).invite)
    const parts = { invite, ways, settings: {}, options: {}, signatures: nodeSignatures }
    const rookery = await openInPlace({ ...parts, place: storage })
    t.teardown(() => rookery.close())
    return rookery
  }
  const first = await open()
  await first.register('ann')
  await until(async () => (await first.lookup('ann')).proof !== undefined, 'a checkpoint')
  await first.close()

  // Without a quorum, only a checkpoint can confirm an answer.
  await Promise.all([place.at(2).close(), place.at(3).close()])
  aheadMs = 3 * 3_600_000
  const ann = await open()
  // Two members must report the clock. The fallback picks nodes at random, and might ask only the stopped ones.
  const { federation } = contextOf(ann.client as Client)
  for (const node of [place.at(0), place.at(1)])
    await federation.answers.hello(
      node.status().mixnetAddress ?? '',
      deadlineIn(systemClock, 120_000),
    )
  await ann.start()
  matches(t, ann.freshness, { state: 'unconfirmed', cause: 'clock' })
  const view = await openConversationView(callsOf(ann), '@ben')
  t.teardown(() => view.close())
  const notices = () => view.port.view().items
  const text =
    /^Keys could not be confirmed since \d{4}-.*clock is about 3 hours ahead\. Chats go on/
  matches(t, notices(), [{ text, isAlarming: false }])
  aheadMs = 0
  await until(() => {
    retries.shift()?.()
    return notices().length === 0
  }, 'the notice disappears')
  matches(t, ann.freshness, { state: 'confirmed' })
})

t.test(
  'a federation without checkpoints causes no notice, and others are shown once',
  async (t) => {
    const lines: string[] = []
    const report = createFreshnessReporter((line) => lines.push(line))
    const unconfirmed = {
      state: 'unconfirmed',
      since: undefined,
      clockOffsetMs: undefined,
    } as const
    const confirmed = { state: 'confirmed', by: 'quorum', at: '' } as const
    report({ ...unconfirmed, cause: 'unsupported' })
    report(confirmed)
    t.strictSame(lines, [])
    report({ ...unconfirmed, cause: 'outdated' })
    report({ ...unconfirmed, cause: 'outdated' })
    report(confirmed)
    matches(t, lines, [/^Keys could not be confirmed: no node/, 'Keys are confirmed again.'])
  },
)

t.test('an older version that has the home open has no notices', async (t) => {
  const options = { json: false, verbose: false, timeoutMs: 1 }
  const printer = createNoticePrinter({ feedback: silentTalk, options }, () => {})
  const failing = (message: string) => ({
    ask: () => Promise.reject(new RemoteError('bug', message, {})),
  })
  await t.resolves(printer.printStanding(failing('Method not found')))
  await t.rejects(printer.printStanding(failing('The disk has failed.')))
})

t.test('the chat suggests its own command for dismissing', async (t) => {
  const withHome = withDismissHint('Changed.').replace('--dismiss', "--dismiss --home 'a (b)'")
  t.equal(withChatCommands(withHome), 'Changed. (to end this warning: /dismiss-warnings)')
})
