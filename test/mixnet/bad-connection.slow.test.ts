/** Tests the transport with the real SDK against the faults of a bad connection. The cases mostly wait, so they run together. */
import { setTimeout as pause } from 'node:timers/promises'
import t, { type Test } from 'tap'
import { injectMixnetFault } from '../../tools/cluster/mixnet-faults.js'
import { utf8 } from './inbox.js'
import { startNetwork } from './transports.js'

t.jobs = 6

/** Opens a user's transport at the first gateway. */
async function start(t: Test, gateways: number, options = {}) {
  const { network, open } = await startNetwork(t, { gateways })
  const keys = network.gateways.map(({ identity }) => identity)
  const user = await open({ preferredGateway: keys[0], mayMove: true, ...options })
  return {
    ...user,
    openPeer: () => open({ preferredGateway: keys[1] }),
    inject: (fault: string, fields = {}) =>
      injectMixnetFault(network.apiUrl, { fault, gateway: 0, ...fields }),
    sendToSelf: () => user.carrier.send(user.carrier.address, utf8('lost'), 0),
    gatewayIndex: () => keys.indexOf(user.carrier.address.split('@')[1]),
    counters: () => network.counters().nodes.find(({ identity }) => identity === keys[0]),
  }
}

t.test('a user leaves a gateway that forwards nothing', async (t) => {
  const { inbox, hears, inject, sendToSelf, gatewayIndex } = await start(t, 2)
  await inject('isolate-gateway')
  await sendToSelf()
  await inbox.reason(/messages do not arrive through the mixnet/)
  await inbox.state('connected', 1)
  await hears('at the other gateway')
  t.equal(gatewayIndex(), 1)
})

t.test('a user at the only gateway is offline until it forwards again', async (t) => {
  const { carrier, inbox, inject, sendToSelf } = await start(t, 1)
  await inject('isolate-gateway')
  await sendToSelf()
  await inbox.reason(/messages do not arrive through the mixnet/)
  t.equal(carrier.state, 'reconnecting')
  await inject('isolate-gateway', { on: false })
  await inbox.state('connected', 1)
})

t.test("a recipient's dead gateway causes a probe, and no move", async (t) => {
  const { carrier, inbox, inject, openPeer, gatewayIndex, counters } = await start(t, 2)
  const peer = await openPeer()
  await inject('stop-gateway', { gateway: 1 })
  await carrier.send(peer.carrier.address, utf8('anybody there?'), 0)
  // Nobody writes to this gateway, so its first packet from the mixnet is the probe.
  while (counters().receivedTotal === 0) await pause(200)
  await pause(15_000)
  t.equal(gatewayIndex(), 0)
  t.strictSame(inbox.frames, [], 'the probe is not passed on')
})

t.test('a client whose keys have expired is replaced at the same address', async (t) => {
  const { carrier, inbox, hears, inject, sendToSelf } = await start(t, 2)
  const { address } = carrier
  for (const _ of [1, 2]) await inject('rotate-keys')
  await sendToSelf()
  await inbox.reason(/has changed its keys/)
  await hears('with the new keys')
  t.equal(carrier.address, address)
})

t.test('a dead socket is replaced', async (t) => {
  const { inbox, hears, inject, sendToSelf } = await start(t, 1)
  await hears('before')
  await inject('freeze-connections')
  await sendToSelf()
  await inbox.state('reconnecting')
  await t.resolves(hears('on a new connection'))
})

for (const mayMove of [true, false]) {
  t.test(`a ${mayMove ? 'user' : 'node'} on a slow uplink sends few packets twice`, async (t) => {
    const { carrier, inbox, inject, counters } = await start(t, 1, { mayMove })
    await inject('limit-uplink', { kbits: 128 })
    await carrier.send(carrier.address, new Uint8Array(60 * 1_600), 0)
    await inbox.frame(() => true, 'the message')
    const packets = Math.floor(counters().traffic.receivedBytes / 2_450)
    t.ok(packets >= 60 && packets < 80, `${packets} packets for 60`)
  })
}
