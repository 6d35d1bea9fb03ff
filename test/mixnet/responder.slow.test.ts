import t from 'tap'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { openResponder } from '../../node/responder/open-responder.js'
import { clientCases, serverCases } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { createInMemoryIdentityStore } from './in-memory-identity-store.js'
import { Inbox } from './inbox.js'
import { startTestNetwork } from './test-network.js'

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
