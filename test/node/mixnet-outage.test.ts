/** Tests what a node that is unreachable over the mixnet reports to its operator, its clients and other nodes. */
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { startNode } from '../../node/start-node.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { Caller, expectKind, nodeOptions, startTestNode, testClock } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'

/** Short probe timeouts. They cause no false alarms here, because no message comes back at all. */
const impatient = { loopProbeMs: 100, loopProbePatienceMs: 100 }
const hello = { kind: 'hello', versions: [1], knownEpoch: undefined } as const

t.test('an open transport alone does not make a node healthy', async (t) => {
  const clock = testClock()
  const faults = { loss: 1 }
  const network = createMemoryNetwork(faults)
  const node = await startTestNode(t, { clock, network, settings: impatient })
  await until(() => node.status().mixnet === 'reconnecting', 'lost probes are noticed')
  clock.advance(60_000)
  const reason = /gateway is connected, but messages do not arrive/
  matches(t, node.status(), { state: 'serving', mixnetReason: reason })
  matches(t, node.status().warnings, [
    /^Clients have not reached this node for 60 s.*gateway is conn/,
  ])
  const health = await askOperatorJson(node.paths.operatorSocket, 'health')
  matches(t, health, {
    healthy: false,
    reasons: [/^Clients have not reached this node for 60 s: the gateway/],
  })

  const { self } = expectKind(await new Caller(node, clock).ask(hello), 'hello')
  t.equal(self.mixnetAddress, node.address, 'who asks has reached it, and relies on the address')
  t.ok(self.loopProbesSent > 0)
  t.equal(self.loopProbesReturned, 0)

  faults.loss = 0
  await until(() => node.status().mixnet === 'connected', 'it heals')
  matches(t, node.status(), { mixnetReason: undefined, warnings: [] })
  const healed = await askOperatorJson(node.paths.operatorSocket, 'health')
  matches(t, healed, { healthy: true, reasons: [] })
  clock.advance(5_000)
  const later = expectKind(await new Caller(node, clock).ask(hello), 'hello')
  t.ok(later.self.loopProbesReturned > 0)
  matches(t, node.status().requests, { requests: 2, dropped: { anonymous: 0 } }, 'no request')
})

t.test('startup fails if the transport gives up before any probe has returned', async (t) => {
  const first = await startTestNode(t)
  await first.close()
  const network = createMemoryNetwork({ loss: 1 })
  const starting = startNode({
    ...nodeOptions(first.paths.directory),
    async openCarrier(events) {
      const carrier = await network.open(events)
      setImmediate(() => events.onState?.('failed', 'the gateway refuses us.'))
      return carrier
    },
  })
  await t.rejects(starting, {
    message: 'The connection to the mixnet failed permanently: the gateway refuses us.',
  })
})

t.test('other nodes do not advertise an unreachable node to clients', async (t) => {
  let aheadMs = 0
  const clock = () => Date.now() + aheadMs
  const several = foundTestNodeCluster(t, 3, clock)
  const [first, second] = several.directories
  if (first === undefined || second === undefined) throw new RangeError('three members')
  const asked = await several.start(first)
  const network = createMemoryNetwork({ seed: 2 })
  const other = await several.start(second, { network })
  const addresses = async () => {
    const answer = await new Caller(asked, clock).ask({ kind: 'presence', after: undefined })
    return expectKind(answer, 'presence').nodes.map(({ mixnetAddress }) => mixnetAddress)
  }
  const isTold = () => asked.status().peers[0]?.mixnetAddress === other.address
  await until(isTold, 'the other one is there')
  t.strictSame((await addresses()).sort(), [asked.address, other.address].sort())

  network.interrupt()
  await until(() => other.status().mixnet === 'reconnecting', 'it knows')
  aheadMs += 31_000
  await until(() => !isTold(), 'it takes its address back')
  t.strictSame(await addresses(), [asked.address])
  matches(t, asked.status().peers[0], { connected: true, state: 'serving' }, 'a member as before')

  network.restore()
  await until(isTold, 'it can be asked again')
  t.equal((await addresses()).length, 2)
})
