/**
 * Tests that downtime or a wrong system clock loses no message. Each message is kept for its full retention time, and
 * dates are right whenever the clock is.
 */

import { join } from 'node:path'
import t, { type Test } from 'tap'
import type { NameLookupResult } from '../../cluster/ports.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { openMailboxDatabase } from '../../node/mailboxes/database.js'
import { trustAheadAfterMs, trustBehindAfterMs } from '../../node/mailboxes/settings.js'
import { openSteadyClock } from '../../node/mailboxes/steady-clock.js'
import { federationFromVerifiedManifests } from '../../node/membership/federation.js'
import { createMessageService } from '../../node/messages/message-service.js'
import { ReplyRoutes } from '../../node/mixnet/reply-routes.js'
import { DeferredOverlay } from '../../node/peers/peering.js'
import { PresenceTable } from '../../node/peers/presences.js'
import { createSentTimes } from '../../node/relay/sent-times.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { type Presence, signPresence } from '../../proto/members/presence.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createVirtualTime } from '../../tools/clock/virtual-time.js'
import { certify, claimName, testFederation, testPolicy } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { noOrders } from '../support/orders.js'
import { temporaryDirectory } from './support/directory.js'
import { messageTo, startMs } from './support/mailboxes.js'
import { unthrottledSettings } from './support/node.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const yearMs = 365 * dayMs
const sweptMs = unthrottledSettings.mailboxes.sweepMs
const { retentionMs } = testPolicy

const federation = testFederation(4)
const [member, ...otherMembers] = federation.members
if (member === undefined) throw new Error('a federation of four')
const { node: nodeKey } = member
const homeNodes = [nodeKey.publicKey]
const certificate = certify(federation, claimName(federation, 'ada', { homeNodes }))
const known: NameLookupResult = { kind: 'certificate', certificate, settled: true, epoch: 0 }

function presenceOf(node: Signer, issuedAtMs: number): Presence {
  const { federationId } = federation
  const traffic = { packetsSentLastSecond: 0, packetsReceivedLastSecond: 0 }
  const probes = { loopProbesSent: 0, loopProbesReturned: 0 }
  return signPresence(
    {
      federationId,
      nodeKey: node.publicKey,
      issuedAtMs,
      mixnetAddress: '',
      multiaddrs: [],
      version: '0',
      role: 'member',
      state: 'serving',
      epoch: 0,
      namesCount: 0,
      ...traffic,
      ...probes,
    },
    node,
  )
}

/** Simulates a machine with an adjustable clock, which runs a node's message service. */
function openMachine(t: Test) {
  const path = join(temporaryDirectory(t), 'messages.sqlite')
  const time = createVirtualTime(Number.MAX_SAFE_INTEGER)
  const faults: unknown[] = []
  let setMs = 0
  /** The total time spent suspended, during which only the wall clock advanced. */
  let sleptMs = 0
  /** Whether three other members with correct clocks are present. */
  let hasCompany = false
  const dateMs = () => startMs + time.nowMs + sleptMs
  const presences = new PresenceTable({
    federationId: federation.federationId,
    nodeKey: nodeKey.publicKey,
    chain: () => federation.chain,
    signatures: nodeSignatures,
    clock: () => dateMs() + setMs,
  })
  const hearOthers = () => {
    for (const { node } of hasCompany ? otherMembers : []) {
      presences.take(presenceOf(node, dateMs()))
    }
  }

  function start() {
    const database = openMailboxDatabase(path)
    // These tests simulate no power loss, so syncing is not needed.
    database.sql.pragma('synchronous = OFF')
    const bootedMs = time.nowMs
    const messages = createMessageService({
      orders: noOrders,
      database,
      settings: unthrottledSettings.mailboxes,
      nodeKey: nodeKey.publicKey,
      federation: federationFromVerifiedManifests(federation.chain, nodeKey, nodeSignatures),
      names: { newest: () => ({ certificate, storedAtMs: startMs }) },
      look: () => known,
      routes: new ReplyRoutes({ ...unthrottledSettings, noticeSeconds: 600 }, startMs),
      timers: {
        now: () => dateMs() + setMs,
        after: (ms, run) => time.after(ms, run),
        defer: (run) => void setImmediate(run),
      },
      elapsedMs: () => time.nowMs - bootedMs,
      presences: {
        of(node) {
          hearOthers()
          return presences.of(node)
        },
        all: () => presences.all(),
      },
      overlay: new DeferredOverlay(),
      push: () => undefined,
      onFault: (fault) => faults.push(fault),
    })
    return { database, messages }
  }

  let run = start()
  const stop = async () => {
    await run.messages.close()
    run.database.close()
  }
  t.teardown(stop)
  const machine = {
    faults,
    get messages() {
      return run.messages
    },
    get dateMs() {
      return dateMs()
    },
    meet() {
      hasCompany = true
    },
    set(ms: number) {
      setMs = ms
    },
    /** Advances time in long steps with one sweep each. The last steps are only hours long. */
    async advance(ms: number) {
      for (let left = ms, step = 0; left > 0; left -= step) {
        step = left > dayMs ? dayMs / 2 : Math.min(3 * hourMs, left)
        time.runUntil(time.nowMs + step)
        for (let i = 0; i < 4; i++) await new Promise((resolve) => setImmediate(resolve))
      }
    },
    async restart(awayMs = 1_000) {
      await stop()
      time.runUntil(time.nowMs + awayMs)
      run = start()
      // The first sweep only checks the names that were certified in the meantime.
      await machine.advance(1)
      await machine.advance(sweptMs)
    },
    async sleep(ms: number) {
      sleptMs += ms
      await machine.advance(sweptMs)
    },
    /**
     * Submits a message.
     * @param sentAtMs If given, another node relays the message with this send time. Otherwise a client sends it.
     */
    async take(sentAtMs?: number) {
      const message = messageTo('ada', { sentAtMs: sentAtMs ?? run.messages.now() })
      let untilMs: number | undefined
      if (sentAtMs === undefined) {
        const taken = await run.messages.take(message)
        untilMs = taken.outcome === 'stored' ? taken.untilMs : undefined
      } else {
        const { refusal } = await run.messages.relay.takeFromNode('node', message)
        if (refusal !== undefined) throw new Error(refusal.sentence)
      }
      const { messageId, receiptKey } = message
      return {
        cameAtMs: machine.dateMs,
        untilMs,
        state: () => run.messages.mailboxes.stateOf('ada', messageId, receiptKey),
        storedAtMs() {
          const { mailboxes, lead } = run.messages
          const [device = new Uint8Array()] = keysAllowedToLogIn(certificate.registration)
          const { messages } = mailboxes.fetch('ada', device, 0, 1_000_000, lead())
          return messages.find((one) => equalBytes(one.messageId, messageId))?.storedAtMs
        },
      }
    },
  }
  return machine
}

type Machine = ReturnType<typeof openMachine>
type Step = (machine: Machine) => Promise<void> | void

const off =
  (days: number): Step =>
  (machine) =>
    machine.restart(days * dayMs)
const asleep =
  (days: number): Step =>
  (machine) =>
    machine.sleep(days * dayMs)
const set =
  (days: number): Step =>
  ({ set }) =>
    set(days * dayMs)
const pass =
  (ms: number): Step =>
  ({ advance }) =>
    advance(ms)
const restart: Step = (machine) => machine.restart()

/** The scenarios for a machine. Its clock ends up correct, unless the scenario's name says that it stays wrong. */
const cases: readonly (readonly [string, ...Step[]])[] = [
  ['nothing happens'],
  ['off for 3 days', off(3)],
  ['off for 20 days', off(20)],
  ['off for 200 days', off(200)],
  ['off for 20 days, twice', off(20), pass(hourMs), off(20)],
  ['off for 20 days, and restarted while the clock is doubted', off(20), pass(hourMs), restart],
  ['asleep for 3 days', asleep(3)],
  ['asleep for 20 days', asleep(20)],
  ['ahead for an hour', set(60), pass(hourMs), set(0)],
  ['ahead for a day', set(60), pass(dayMs), set(0)],
  ['ahead for an hour, with a restart', set(60), restart, pass(hourMs), set(0), restart],
  ['ahead for four days, so that it is believed', set(60), pass(4 * dayMs), set(0)],
  ['ahead when it starts', off(1), set(60), restart, pass(hourMs), set(0)],
  ['behind for an hour', set(-60), pass(hourMs / 2), set(0)],
  ['behind for a day', set(-60), pass(dayMs), set(0)],
  ['behind for an hour, with a restart', set(-60), restart, pass(hourMs / 2), set(0), restart],
  [
    'off for 20 days, and later in 1970',
    off(20),
    pass(4 * dayMs),
    set(-20_000),
    pass(dayMs),
    set(0),
  ],
  ['ahead for good', set(60), pass(4 * dayMs)],
  ['behind for good', set(-60), pass(4 * dayMs)],
]

/**
 * The tolerance on two weeks of retention: a message may expire a day early or a day late. A restart can add up to the
 * interval at which the clock is saved.
 */
const looseMs = dayMs + 2 * hourMs

for (const [name, ...steps] of cases) {
  t.test(name, async (t) => {
    const machine = openMachine(t)
    await machine.advance(2 * hourMs)
    const before = await machine.take()
    const came = [before]
    for (const step of steps) {
      await step(machine)
      came.push(await machine.take(), await machine.take(machine.dateMs))
    }
    await machine.advance(2 * hourMs)
    const after = await machine.take()
    const isRight = !name.endsWith('for good')
    if (isRight) {
      t.equal(after.untilMs, after.cameAtMs + retentionMs, 'clients are told until when')
      const wrong = [...came, after].map((one) => Math.abs((one.storedAtMs() ?? 0) - one.cameAtMs))
      t.ok(Math.max(...wrong) <= 3 * hourMs, `they came when they did: ${wrong}`)
    }
    await machine.advance(retentionMs - 5 * dayMs - looseMs)
    t.strictSame(
      came.map((one) => one.state()),
      came.map(() => 'stored'),
      'what came before still waits',
    )
    await machine.advance(5 * dayMs)
    t.equal(after.state(), 'stored', 'what comes now has all its time')
    await machine.advance(2 * looseMs)
    t.equal(after.state(), 'expired', 'and not more')
    t.equal(before.state(), 'expired')
    t.strictSame(machine.faults, [])
  })
}

t.test('messages still expire on time while the clock is distrusted', async (t) => {
  const machine = openMachine(t)
  const { state } = await machine.take()
  await machine.advance(retentionMs - hourMs)
  machine.set(365 * dayMs)
  await machine.advance(3 * hourMs)
  t.equal(state(), 'expired')
})

t.test('distrusts a clock that jumps for a while, even across a restart', async (t) => {
  for (const [days, patienceMs] of [
    [60, trustAheadAfterMs],
    [-60, trustBehindAfterMs],
  ] as const) {
    const machine = openMachine(t)
    await machine.advance(2 * hourMs)
    t.equal(machine.messages.clockDoubt(), undefined)
    machine.set(days * dayMs)
    matches(t, machine.messages.clockDoubt(), { aheadMs: days * dayMs, believedInMs: patienceMs })
    t.equal(machine.messages.date(), machine.dateMs, 'the date is counted meanwhile')
    machine.set(0)
    t.equal(machine.messages.clockDoubt(), undefined, 'until it is set right')
    machine.set(days * dayMs)
    t.ok(machine.messages.clockDoubt())
    await machine.advance(patienceMs / 2)
    await machine.restart()
    t.ok(machine.messages.clockDoubt())
    await machine.advance(patienceMs / 2 + dayMs)
    t.equal(machine.messages.clockDoubt(), undefined, 'or it was like that for long')
    t.equal(machine.messages.date(), machine.dateMs + days * dayMs)
  }
})

t.test('trusts the clock again when other members report the same time', async (t) => {
  const machine = openMachine(t)
  machine.meet()
  await machine.advance(2 * hourMs)
  machine.set(60 * dayMs)
  await machine.advance(hourMs)
  t.ok(machine.messages.clockDoubt(), 'not of a clock that is wrong')
  machine.set(0)
  await machine.restart(20 * dayMs)
  t.equal(machine.messages.clockDoubt(), undefined)
  t.equal(machine.messages.date(), machine.dateMs)
})

t.test('key packages expire by their own dates, and a wrong clock removes none', async (t) => {
  const machine = openMachine(t)
  const [device = new Uint8Array()] = keysAllowedToLogIn(certificate.registration)
  const body = { lifetimeSeconds: (30 * dayMs) / 1_000, replace: false }
  const { mailboxes, date } = machine.messages
  await mailboxes.storeKeyPackages(
    'ada',
    device,
    { ...body, packages: [new Uint8Array(9)] },
    date(),
  )
  machine.set(60 * dayMs)
  await machine.advance(2 * hourMs)
  t.equal(machine.messages.counts().keyPackageBytes, 9, 'a wrong clock removes none')
  machine.set(0)
  machine.meet()
  await machine.restart(40 * dayMs)
  await machine.advance(hourMs)
  t.equal(machine.messages.counts().keyPackageBytes, 0, 'a pause does not make them last')
})

t.test('the age of a message from another node counts while clocks agree', async (t) => {
  const machine = openMachine(t)
  const old = await machine.take(machine.dateMs - 10 * dayMs)
  const fromWrongClock = await machine.take(machine.dateMs - 60 * dayMs)
  await t.rejects(machine.take(machine.dateMs - retentionMs - hourMs), /expired/)
  await machine.advance(5 * dayMs)
  t.strictSame([old.state(), fromWrongClock.state()], ['expired', 'stored'])
  machine.set(10 * dayMs)
  const fresh = await machine.take(machine.dateMs)
  machine.set(0)
  await machine.advance(retentionMs - dayMs)
  t.equal(fresh.state(), 'stored', 'our clock was wrong')
})

t.test('clock drift between saves does not accumulate into distrust', async (t) => {
  const database = openMailboxDatabase(join(temporaryDirectory(t), 'messages.sqlite'))
  t.teardown(() => database.close())
  let [wall, elapsed] = [startMs, 0.25]
  const clock = openSteadyClock({ database, wallMs: () => wall, elapsedMs: () => elapsed })
  for (let day = 0; day < 30; day++) {
    await clock.saveIfDue()
    // The machine is suspended at night.
    wall += dayMs
    elapsed += 16 * hourMs
    t.equal(clock.doubt(), undefined)
    t.equal(clock.now(), wall)
  }
  wall += yearMs
  t.ok(clock.doubt())
  t.ok(Number.isInteger(clock.now()), 'whole milliseconds, as the database takes them')
})

t.test(
  "reports a message's send time to other nodes by the more reliable of two clocks",
  async (t) => {
    const path = join(temporaryDirectory(t), 'messages.sqlite')
    let [wall, elapsed] = [startMs, 0]
    const open = () => {
      const database = openMailboxDatabase(path)
      t.teardown(() => database.close())
      const clock = openSteadyClock({ database, wallMs: () => wall, elapsedMs: () => elapsed })
      return { clock, times: createSentTimes(clock, () => retentionMs) }
    }
    const before = open()
    await before.clock.saveIfDue()
    const waitingMs = before.clock.now()
    wall += 20 * dayMs
    const { clock, times } = open()
    t.equal(times.toDate(waitingMs), wall, 'what waited while the node was off has not become old')
    clock.trustSystemClock()
    t.equal(times.toDate(waitingMs), wall)
    wall -= 60 * dayMs
    elapsed += hourMs / 2
    t.equal(
      times.toDate(clock.now()),
      startMs + 20 * dayMs + hourMs / 2,
      'nor by a clock that is behind',
    )
  },
)
