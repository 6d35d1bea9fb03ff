import t from 'tap'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { openResponder } from '../../node/responder/open-responder.js'
import { until } from '../support/until.js'
import { clientCases, serverCases } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { createInMemoryIdentityStore } from './in-memory-identity-store.js'
import { Inbox } from './inbox.js'
import { startTestNetwork } from './test-network.js'
import { sendUntilReceived } from './transports.js'

const messageBytesMax = 128 * 1024

t.test('the responder passes the conformance suite, with the SDK as its peer', async (t) => {
  const network = await startTestNetwork({ gateways: 2 })
  t.teardown(() => network.close())
  const options = {
    apiUrl: network.apiUrl,
    coverTraffic: false,
    averageHopDelayMs: 0,
    messageBytesMax,
  }
  // One identity serves all cases, because each registration starts the SDK.
  const identityStore = createInMemoryIdentityStore()
  const open = (events: TransportEvents) => openResponder({ ...options, identityStore }, events)
  const openAsker = (events: TransportEvents) => openNymWasmTransport(options, events)
  const peer: ServerTransport = await openAsker(new Inbox(answerEchoes(() => peer)))
  t.teardown(() => peer.close())

  for (const { name, run } of clientCases)
    await t.test(name, () => run({ open, peerAddress: peer.address, messageBytesMax }))
  for (const { name, run } of serverCases)
    await t.test(name, () => run({ open, openAsker, openKept: open, messageBytesMax }))
  t.equal(identityStore.saves, 1, 'the SDK registered the identity once')
})

t.test(
  'the responder outlasts the faults of its gateway, and a change of the mix keys',
  async (t) => {
    // Short epochs make the responder download the new keys soon.
    const network = await startTestNetwork({ gateways: 1, epochSeconds: 3, rotationEpochs: 1_000 })
    t.teardown(() => network.close())
    const inbox = new Inbox()
    const identityStore = createInMemoryIdentityStore()
    const options = {
      apiUrl: network.apiUrl,
      coverTraffic: false,
      averageHopDelayMs: 0,
      identityStore,
    }
    const transport = await openResponder(options, inbox)
    t.teardown(() => transport.close())
    const faults = {
      'the bandwidth ends': () => network.faults.endBandwidth(0),
      'the gateway moves': () => network.faults.moveGateway(0),
      'the gateway forgets its clients': () => network.faults.forgetClients(0),
      'the keys change twice': () => {
        network.faults.rotateKeys()
        network.faults.rotateKeys()
      },
    }
    for (const [name, inject] of Object.entries(faults)) {
      await inject()
      await sendUntilReceived(transport, transport.address, inbox, name)
      await until(() => transport.responder?.packets?.pending === 0, `acks arrive after ${name}`)
    }
    t.ok(identityStore.saves >= 2, 'the new gateway key is saved')
    network.faults.charge(0, true)
    network.faults.endBandwidth(0)
    await transport.send(transport.address, new Uint8Array(1), 0)
    await inbox.reason(/paid|pay/)
    await transport.close()
    const reasonAtStart = async (pattern: RegExp) => {
      const [events, stop] = [new Inbox(), new AbortController()]
      const opening = openResponder(options, Object.assign(events, { signal: stop.signal }))
      await Promise.race([events.reason(pattern), opening.then((opened) => opened.close())])
      stop.abort()
      await t.rejects(opening, `a start reports ${pattern}, and does not connect`)
    }
    await reasonAtStart(/paid|pay/)
    await network.stopGateway(0)
    await reasonAtStart(/cannot be reached/)
  },
)

t.test('the responder downloads the topology when packets to itself are lost', async (t) => {
  // With epochs of a day, no regular download happens during the test.
  const network = await startTestNetwork({ gateways: 1, epochSeconds: 86_400 })
  t.teardown(() => network.close())
  const inbox = new Inbox()
  const identityStore = createInMemoryIdentityStore()
  const transport = await openResponder(
    { apiUrl: network.apiUrl, coverTraffic: false, averageHopDelayMs: 0, identityStore },
    inbox,
  )
  t.teardown(() => transport.close())
  network.faults.rotateKeys()
  network.faults.rotateKeys()
  await t.resolves(sendUntilReceived(transport, transport.address, inbox, 'with the new keys'))
})
