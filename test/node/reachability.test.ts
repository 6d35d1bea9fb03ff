/** Tests how a node detects and reports whether it is reachable over the mixnet. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { Frame, TransportEvents, TransportState } from '../../client/mixnet/transport.js'
import { createLoggers } from '../../node/loggers.js'
import { createLoopProbes } from '../../node/mixnet/loop-probes.js'
import { ReachabilityMonitor } from '../../node/mixnet/reachability.js'
import { sanitizeReason } from '../../node/mixnet/transport-reason.js'
import { networkClock } from '../messaging/network-clock.js'
import { matches } from '../support/matches.js'

const minuteMs = 60_000

/** Creates a `Reachability` in simulated time, on a mixnet whose faults the test controls. */
async function selfOnNetwork() {
  const faults = { loss: 0, duplication: 0, isSlow: false }
  const network = createMemoryNetwork(faults)
  const clock = networkClock(network)
  const lines: Record<string, unknown>[] = []
  const unknown: Frame[] = []
  const states: { readonly state: TransportState; readonly atMs: number }[] = []
  const self = new ReachabilityMonitor({
    settings: { loopProbeMs: 3 * minuteMs, loopProbePatienceMs: 30_000 },
    timers: { now: () => clock.nowMs(), after: (ms, run) => clock.startTimer(ms, run) },
    elapsedMs: () => clock.elapsedMs(),
    random: randomBytes,
    log: createLoggers('info', { write: (line) => lines.push(JSON.parse(line)) }).mixnet,
  })
  const take = (frame: Frame) => self.take(frame) || unknown.push(frame)
  const events: TransportEvents = {
    onFrame(frame) {
      if (faults.isSlow) clock.startTimer(40_000, () => take(frame))
      else take(frame)
    },
    onState(state, reason) {
      states.push({ state, atMs: clock.elapsedMs() })
      self.handleTransportState(state, reason)
    },
  }
  const carrier = await network.open(events)
  return { faults, network, clock, lines, unknown, states, self, carrier }
}

t.test('a node is reachable once its own loop probe has returned', async (t) => {
  const { clock, self, carrier, unknown, faults } = await selfOnNetwork()
  faults.duplication = 1
  matches(t, self, { state: 'connecting', isReachable: false, isForClients: false })
  self.open(carrier)
  matches(t, self, { state: 'connecting' }, 'an open carrier is not enough')
  await clock.settle()
  matches(t, self, { state: 'connected', isReachable: true, isForClients: true, roundTripMs: 0 })
  t.strictSame(self.probes, { sent: 1, returned: 1, lost: 0 })
  await clock.pass(9 * minuteMs)
  t.strictSame(self.probes, { sent: 4, returned: 4, lost: 0 }, 'one more each three minutes')
  t.strictSame(unknown, [], 'none passes for a request, however often it comes')
  self.stop()
  await clock.pass(9 * minuteMs)
  t.equal(self.probes.sent, 4)
})

t.test('tolerates one lost probe, and is unreachable after two', async (t) => {
  const { clock, self, carrier, faults, lines } = await selfOnNetwork()
  self.open(carrier)
  await clock.pass(1_000)
  faults.loss = 1
  await clock.pass(3 * minuteMs + 30_000)
  matches(t, self, { state: 'connected', probes: { lost: 1 } })
  const sinceMs = clock.nowMs() - 31_000
  await clock.pass(40_000)
  matches(t, self, {
    state: 'reconnecting',
    isForClients: false,
    isGatewayConnected: true,
    reason: /gateway is connected, but messages do not arrive/,
  })
  t.equal(self.sinceMs, sinceMs, 'since the first that was lost had left')
  t.equal(carrier.state, 'connected')
  faults.loss = 0
  await clock.pass(2 * minuteMs)
  matches(t, self, { state: 'connected', reason: undefined, isForClients: true })
  t.strictSame(
    lines.map(({ msg, state }) => [msg, state]),
    [
      ['mixnet', 'connected'],
      ['the mixnet cannot be reached', 'reconnecting'],
      ['mixnet', 'connected'],
    ],
  )
})

t.test('stays connecting and explains why if probes are lost at startup', async (t) => {
  const { clock, self, carrier, faults, lines } = await selfOnNetwork()
  faults.loss = 1
  self.open(carrier)
  await clock.pass(1_000)
  matches(t, self, { state: 'connecting', reason: undefined })
  await clock.pass(2_000)
  matches(t, self, { state: 'connecting', reason: /checking whether clients can reach this node/ })
  matches(t, lines, [{ state: 'connecting', reason: /checking whether clients/ }])
  t.equal(lines.length, 1)
  faults.loss = 0
  await clock.pass(10_000)
  matches(t, self, { state: 'connected', reason: undefined })
})

t.test('keeps advertising the node during a brief gateway outage', async (t) => {
  const { clock, self, carrier, network } = await selfOnNetwork()
  self.open(carrier)
  await clock.pass(1_000)
  network.interrupt()
  const { sent } = self.probes
  await clock.pass(20_000)
  matches(t, self, { state: 'reconnecting', reason: 'the network is interrupted' })
  matches(t, self, { isReachable: false, isForClients: true, isGatewayConnected: false })
  await clock.pass(20_000)
  matches(t, self, { isForClients: false }, 'longer than a carrier takes to heal')
  t.equal(self.probes.sent, sent, 'nothing is sent meanwhile')
  network.restore()
  t.equal(self.state, 'reconnecting', 'until a message has come back')
  await clock.settle()
  matches(t, self, { state: 'connected', isForClients: true, probes: { sent: sent + 1, lost: 0 } })
})

t.test('stops advertising the node if nym-api does not list its gateway', async (t) => {
  const { clock, self, carrier } = await selfOnNetwork()
  self.open(carrier)
  await clock.pass(1_000)
  self.handleGatewayListing(false)
  matches(t, self, { state: 'reconnecting', isReachable: false, isForClients: true })
  await clock.pass(60_000)
  matches(t, self, { isForClients: false, reason: /new clients cannot find the node/ })
  self.handleGatewayListing(true)
  matches(t, self, { state: 'connected', isForClients: true, reason: undefined })
})

t.test('restarts a stuck client with increasing delays', async (t) => {
  const { clock, self, carrier, faults, states } = await selfOnNetwork()
  const renewals = () => states.filter(({ state }) => state === 'reconnecting')
  self.open(carrier)
  await clock.pass(1_000)
  faults.loss = 1
  await clock.pass(4 * minuteMs)
  t.equal(renewals().length, 0, 'not at the first losses')
  await clock.pass(12 * 60 * minuteMs)
  const times = renewals().map(({ atMs }) => atMs)
  const pauses = times.slice(1).map((atMs, i) => atMs - (times[i] ?? 0))
  t.ok(pauses.length >= 6, `${pauses.length} pauses`)
  t.ok(pauses.length <= 24, `${pauses.length} pauses`)
  t.ok(
    pauses.every((ms, i) => ms >= Math.min(60, 2 ** (i + 1)) * minuteMs),
    `growing: ${pauses}`,
  )
  t.equal(self.state, 'reconnecting')
  faults.loss = 0
  await clock.pass(4 * minuteMs)
  t.equal(self.state, 'connected')
})

t.test('a late probe counts as lost, and is not handled as a request', async (t) => {
  const network = createMemoryNetwork()
  const clock = networkClock(network)
  const frames: Frame[] = []
  const told: string[] = []
  const probes = createLoopProbes({
    timeoutMs: 30_000,
    random: randomBytes,
    elapsedMs: () => clock.elapsedMs(),
    timers: { after: (ms, run) => clock.startTimer(ms, run) },
    onReturned: (sentAtMs) => told.push(`returned ${sentAtMs}`),
    onLost: (sentAtMs) => told.push(`lost ${sentAtMs}`),
    onLate: (sentAtMs) => told.push(`late ${sentAtMs}`),
  })
  const carrier = await network.open({ onFrame: (frame) => frames.push(frame) })
  probes.send(carrier)
  await clock.pass(30_000)
  probes.send(carrier)
  await clock.pass(1)
  const [late, inTime] = frames
  if (late === undefined || inTime === undefined) throw new RangeError('two frames')
  t.equal(late.senderTag, undefined, 'no reply blocks')
  t.notSame(late.bytes, inTime.bytes)
  for (const frame of [late, inTime, late, inTime]) t.ok(probes.take(frame))
  t.strictSame(told, ['lost 0', 'late 0', 'returned 30000'])
  t.strictSame(probes.counts, { sent: 2, returned: 1, lost: 1 })
  t.notOk(probes.take({ bytes: randomBytes(late.bytes.length) }), 'somebody else’s')
  t.notOk(probes.take({ bytes: late.bytes.subarray(1) }))
})

t.test('a late probe shows that the client is not stuck', async (t) => {
  const { clock, self, carrier, faults, states } = await selfOnNetwork()
  faults.isSlow = true
  self.open(carrier)
  await clock.pass(60 * minuteMs)
  t.equal(self.state, 'reconnecting')
  t.strictSame(
    states.map(({ state }) => state),
    ['connected'],
    'never started anew',
  )
})

t.test('logs a readable reason once for each change', async (t) => {
  const { self, lines } = await selfOnNetwork()
  lines.length = 0
  self.handleTransportState('reconnecting', 'no route to host')
  self.handleTransportState('reconnecting', 'no route to host')
  self.handleTransportState('reconnecting', undefined)
  self.handleTransportState('reconnecting', 'the gateway refuses us')
  matches(t, lines, [{ reason: 'no route to host' }, { reason: 'the gateway refuses us' }])
  t.equal(lines.length, 2)

  const tag = '7jVNBhmWqz9WSJiFzmCNdb'
  const gateway = 'BY3mRfpkpAQE1bXxkvQLxyG3JkrWRbmPrPG3BfFrqqkz'
  const table: readonly [string, string][] = [
    ['no answer.', 'no answer'],
    ['\u001b[2Jfirst\r\nsecond\u202e', '[2Jfirst second'],
    [`unknown tag ${tag}!`, 'unknown tag …!'],
    [`gateway ${gateway} is gone`, `gateway ${gateway} is gone`],
    ['x'.repeat(301), `${'x'.repeat(300)}…`],
  ]
  for (const [said, plain] of table) t.equal(sanitizeReason(said), plain)
})
