/** Tests that a claim which has waited at the gateway of an offline node takes no commit slot. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { encodeRequest } from '../../proto/requests/requests.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { startHomeNodeOfAda } from './support/ada.js'
import { Caller, memoryIdentity, startTestNode } from './support/node.js'

const bytes = (length: number) => new Uint8Array(randomBytes(length))
const claim = () =>
  ({
    kind: 'send',
    recipient: 'ada',
    messageId: bytes(16),
    envelope: bytes(1_400),
    receiptHash: bytes(32),
    order: { group: new Uint8Array(32), epoch: 1 },
  }) as const

t.test('a restarted node refuses a claim that its gateway has stored', async (t) => {
  const [network, identity] = [createMemoryNetwork(), memoryIdentity()]
  const { node, clock } = await startHomeNodeOfAda(t, { network, identity })
  await node.close()
  const client = await network.open({ onFrame: () => undefined })
  t.teardown(() => client.close())
  await client.send(node.address, encodeRequest({ id: bytes(16), body: claim() }), 10)
  const dataDirectory = node.paths.directory
  const restarted = await startTestNode(t, { network, identity, clock, dataDirectory })
  await until(() => restarted.status().requests.answers > 0, 'the claim is handled')
  matches(t, restarted.status().requests, { requests: 1, refusals: 1 })
  matches(t, await new Caller(restarted, clock).ask(claim()), { outcome: 'stored' })
})

t.test('a node gives slots again once a probe has ended after an interruption', async (t) => {
  const faults = { loss: 0 }
  const network = createMemoryNetwork(faults)
  const settings = { loopProbeMs: 100, loopProbePatienceMs: 100 }
  const { node, clock } = await startHomeNodeOfAda(t, { network, settings })
  network.interrupt()
  faults.loss = 1
  network.restore()
  const early = await new Caller(node, clock).ask(claim())
  matches(t, early, { code: 'not-ready' })
  await until(() => /do not arrive/.test(node.status().mixnetReason ?? ''), 'a probe is lost')
  matches(t, await new Caller(node, clock).ask(claim()), { outcome: 'stored' })
})
