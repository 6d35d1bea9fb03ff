import t from 'tap'
import {
  type NymWasmTransportOptions,
  openNymWasmTransport,
} from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { clientCases, serverCases } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { createInMemoryIdentityStore } from './in-memory-identity-store.js'
import { Inbox } from './inbox.js'
import { startTestNetwork } from './test-network.js'

/** A message size limit that is far above Nym's packet sizes, but still quick to transmit. */
const messageBytesMax = 128 * 1024

t.test('the Nym WASM transport passes the conformance suite', async (t) => {
  const network = await startTestNetwork({ gateways: 2 })
  const open = (events: TransportEvents, more: Partial<NymWasmTransportOptions> = {}) =>
    openNymWasmTransport(
      {
        apiUrl: network.apiUrl,
        coverTraffic: false,
        averageHopDelayMs: 0,
        messageBytesMax,
        ...more,
      },
      events,
    )
  const peer: ServerTransport = await open(new Inbox(answerEchoes(() => peer)))

  await t.test('as a client', async (t) => {
    for (const { name, run } of clientCases) {
      const peerAddress = peer.address
      await t.test(name, () => run({ open, peerAddress, messageBytesMax }))
    }
  })
  await t.test('as a server', async (t) => {
    const identityStore = createInMemoryIdentityStore()
    for (const { name, run } of serverCases) {
      const openKept = (events: TransportEvents) => open(events, { identityStore })
      await t.test(name, () => run({ open, openAsker: open, openKept, messageBytesMax }))
    }
    t.equal(identityStore.saves, 1, 'the identity was saved once, after the first connection')
  })
  await peer.close()
  await network.close()
})
