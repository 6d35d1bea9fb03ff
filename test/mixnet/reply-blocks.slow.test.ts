/**
 * Tests responses sent by reply block while selected packets are lost, with Nym's SDK at both ends and a node's
 * settings.
 */
import { randomBytes } from 'node:crypto'
import t, { type Test } from 'tap'
import { deadlineIn } from '../../client/core/deadlines.js'
import { systemClock } from '../../client/core/ports.js'
import { RequestExchange } from '../../client/core/requests/exchange.js'
import { RoundTripEstimator } from '../../client/core/requests/round-trips.js'
import { encryptedChunkBytes } from '../../client/messaging/files/encrypted-chunks.js'
import { openCarrier } from '../../client/mixnet/open-carrier.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  decodeRequest,
  encodeRequest,
  encodeResponse,
  type RequestBody,
} from '../../proto/requests/requests.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import { until } from '../support/until.js'
import { Inbox } from './inbox.js'

const [nodeGateway, askerGateway] = [0, 1]
const piece = new Uint8Array(randomBytes(encryptedChunkBytes))
const piecePackets = 16
/** A timeout so long that no request is retransmitted during a test. */
const neverMs = 600_000

const takePiece = (number: number): RequestBody => ({
  kind: 'take-piece',
  fileId: new Uint8Array(32),
  number,
  bytesMax: encryptedChunkBytes,
})

/**
 * Starts a mixnet and a node's transport, which answers a chunk request with a chunk and any other request with one
 * packet.
 */
async function startAnswerer(t: Test, ackPatienceMs: number) {
  const net = await startLocalnet({ mixesPerLayer: 1 })
  t.teardown(() => net.close())
  const open = async (gateway: number, events: TransportEvents) => {
    const preferredGateway = net.gateways[gateway]?.identity ?? ''
    const { apiUrl } = net
    const carrier = await openCarrier(
      { kind: 'local', apiUrl, preferredGateway, ackPatienceMs },
      events,
    )
    t.teardown(() => carrier.close())
    return carrier
  }
  const node = await open(nodeGateway, {
    onFrame({ bytes, senderTag }) {
      const { id, body } = decodeRequest(bytes)
      const answer = { kind: 'take-piece', ...(body.kind === 'take-piece' && { piece }) } as const
      if (senderTag) void node.reply(senderTag, encodeResponse({ requestId: id, body: answer }))
    },
  })
  const gateway = (index: number) => net.counters().nodes.filter((one) => one.clients)[index]
  return {
    net,
    address: node.address,
    openAsker: (events: TransportEvents) => open(askerGateway, events),
    lost: () => gateway(askerGateway)?.dropped.lost ?? 0,
    arrivedAtNode: () => gateway(nodeGateway)?.receivedTotal ?? 0,
  }
}

t.test(
  'two concurrent chunk requests survive three lost packets without a retransmission',
  async (t) => {
    const { net, address, openAsker, lost } = await startAnswerer(t, 5_000)
    const { signal } = new AbortController()
    const exchange = await RequestExchange.open(
      {
        openCarrier: openAsker,
        random: (length) => new Uint8Array(randomBytes(length)),
        clock: systemClock,
        roundTrips: new RoundTripEstimator({ firstMs: neverMs, factor: 1, longestMs: neverMs }),
        onUnasked() {},
        onForeign() {},
        onRepeat: () => t.fail('a request is repeated'),
      },
      signal,
    )
    const ask = (number: number) =>
      exchange.ask(address, takePiece(number), deadlineIn(systemClock, 45_000))
    net.faults.loseDeliveries(askerGateway, [piecePackets - 1])
    const first = ask(0)
    await until(() => lost() === 1)
    // If the second request carried no reply blocks of its own, the node's request for more would be one of these two
    // packets.
    net.faults.loseDeliveries(askerGateway, [0, 1])
    const answers = await Promise.all([first, ask(1)])
    const pieces = answers.map(
      ({ body }) => body.kind === 'take-piece' && body.piece && bytesToHex(body.piece),
    )
    t.strictSame(pieces, [bytesToHex(piece), bytesToHex(piece)])
    t.equal(lost(), 3)
  },
)

t.test(
  "a released client's retransmission unblocks a response that has run out of reply blocks",
  async (t) => {
    const { net, address, openAsker, lost } = await startAnswerer(t, neverMs)
    const inbox = new Inbox()
    const asker = await openAsker(inbox)
    const request = encodeRequest({ id: new Uint8Array(16), body: takePiece(0) })
    // A released client sends one reply block for the second of two chunks. The node uses it to request more, and that
    // request is lost.
    net.faults.loseDeliveries(askerGateway, [0])
    await asker.send(address, request, 1)
    await until(() => lost() === 1)
    await asker.send(address, request, 1)
    await t.resolves(inbox.frame(({ bytes }) => bytes.length > piece.length, 'the piece'))
  },
)

t.test('a short request with two reply blocks triggers no request for more', async (t) => {
  const { address, openAsker, arrivedAtNode } = await startAnswerer(t, neverMs)
  const inbox = new Inbox()
  const asker = await openAsker(inbox)
  const lookup = { kind: 'lookup', name: 'alice', more: [] } as const
  for (const [i, blocks] of [2, 1, 1].entries()) {
    await asker.send(address, encodeRequest({ id: new Uint8Array(16), body: lookup }), blocks)
    await inbox.until(() => inbox.frames.length > i, 'an answer')
  }
  await until(() => arrivedAtNode() >= 6)
  t.equal(arrivedAtNode(), 6, 'the node gets three requests and the acks of three answers')
})
