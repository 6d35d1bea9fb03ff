/** Tests the overlay components that need no network: framing, peer scores, rate limits, batching and identities. */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { createFrameReader, withLengthPrefix } from '../../cluster/overlay/framing.js'
import { createBatchingPublisher, topicName } from '../../cluster/overlay/gossip.js'
import { deriveLibp2pPrivateKey, nodeIdOf, peerIdOf } from '../../cluster/overlay/identity.js'
import { createInboundFrames } from '../../cluster/overlay/inbound-frames.js'
import { createPeerScores } from '../../cluster/overlay/peer-scores.js'
import { createTokenBucket, strangerRate } from '../../cluster/overlay/stranger-rate-limits.js'
import { createCloseContentJoiner } from '../../cluster/wire/close-content-parts.js'
import { decodePeerFrame, encodePeerFrame } from '../../cluster/wire/peer-frame.js'
import { encodePeerMessage } from '../../cluster/wire/peer-message.js'
import { bytesToHex, concatBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { frameBytesTarget, frameMessagesMax, gossipFrameBytesMax } from '../../proto/limits.js'
import { testSigner } from '../support/federation.js'
import { idOf, seedOf } from './overlay-rig.js'
import { federation, messages as samples } from './peer-samples.js'

const { federationId } = federation
const { votes } = samples

// ---------------------------------------------------------------- framing

const frames = [0, 1, 127, 128, 300, 16_383, 16_384, 70_000].map((length) =>
  new Uint8Array(length).fill(length % 251),
)

t.test('reassembles frames from a stream, however it is chunked', async (t) => {
  const stream = concatBytes(...frames.map(withLengthPrefix))
  for (const size of [1, 2, 3, 1_000, 65_536, stream.length]) {
    const cut = createFrameReader(70_000)
    const out: Uint8Array[] = []
    for (let at = 0; at < stream.length; at += size) out.push(...cut(stream.slice(at, at + size)))
    t.strictSame(out.map(bytesToHex), frames.map(bytesToHex), `in pieces of ${size}`)
  }
})

t.test('refuses an oversized frame as soon as its length prefix arrives', async (t) => {
  const long = withLengthPrefix(new Uint8Array(200)).slice(0, 2)
  t.throws(() => createFrameReader(199)(long), { code: 'oversized' })
  t.strictSame(createFrameReader(200)(long), [], 'as long as it may be: the rest is awaited')
  t.throws(() => createFrameReader(2 ** 30)(hexToBytes('ffffffff01')), { code: 'oversized' })
  t.throws(() => createFrameReader(100)(hexToBytes('8000')), { code: 'malformed' }, 'padded')
  t.strictSame(createFrameReader(100)(new Uint8Array()), [])
})

// ---------------------------------------------------------------- peer scores and rate limits

t.test('bans a peer after a number of faults that no honest peer commits', async (t) => {
  let now = 0
  const conduct = createPeerScores(
    () => now,
    () => 1_000,
  )
  const faulty = (count: number) => Array.from({ length: count }, () => conduct.fault('liar'))
  t.notOk(faulty(16).includes(true), '16 are borne')
  t.equal(conduct.faults('liar'), 16)
  t.notOk(conduct.isBanned('liar'))
  t.strictSame(faulty(1), [true])
  t.ok(conduct.isBanned('liar'))
  now = 999
  t.ok(conduct.isBanned('liar'))
  now = 1_000
  t.notOk(conduct.isBanned('liar'), 'for a while')
  t.equal(conduct.faults('liar'), 0, 'and begins anew')
  t.notOk(conduct.isBanned('another'))
})

t.test('never bans an honest busy peer', async (t) => {
  const conduct = createPeerScores(
    () => 0,
    () => 1_000,
  )
  for (let i = 0; i < 1_000_000; i++) conduct.good('busy')
  for (let fault = 0; fault < 100; fault++) {
    t.notOk(conduct.fault('busy'), 'one fault in 256 frames')
    for (let i = 0; i < 256; i++) conduct.good('busy')
  }
})

t.test('tracks only a bounded number of peers, because identities are free', async (t) => {
  const conduct = createPeerScores(
    () => 0,
    () => 1_000,
  )
  conduct.fault('first')
  for (let i = 0; i < 4_096; i++) conduct.fault(`stranger ${i}`)
  t.equal(conduct.faults('first'), 0)
  t.equal(conduct.faults('stranger 4095'), 1)
})

t.test('limits a stranger to a burst size and a sustained rate', async (t) => {
  let now = 0
  const allowance = createTokenBucket(() => now, { bytesPerSecond: 1_000, burstBytes: 5_000 })
  t.ok(allowance.take(5_000))
  t.equal(allowance.waitMs, 0)
  t.notOk(allowance.take(1_000))
  t.equal(allowance.waitMs, 1_000)
  now = 500
  t.equal(allowance.waitMs, 500)
  now = 1_000
  t.equal(allowance.waitMs, 0)
  t.notOk(allowance.take(1))
  now = 3_600_000
  t.ok(allowance.take(5_000), 'it fills, and does not overflow')
  t.notOk(allowance.take(100_000))
  t.equal(allowance.waitMs, 5_000, 'no more than one bucket is owed')
})

/**
 * Feeds in `count` gossip frames from one peer while the clock stands still, and returns the verdicts and side effects.
 */
function gossipOf(isMemberOrDialTarget: boolean, count: number) {
  const sent: string[] = []
  const conduct = createPeerScores(
    () => 0,
    () => 1_000,
  )
  const inboundFrames = createInboundFrames({
    federationId,
    scores: conduct,
    now: () => 0,
    isMember: () => false,
    isMemberOrDialTarget: () => isMemberOrDialTarget,
    receive: () => undefined,
    cutOff: ({ node }) => sent.push(`cut off ${node}`),
    log: { debug: () => undefined, info: () => undefined, warn: () => undefined },
  })
  const peer = {
    node: 'node',
    peerId: peerIdOf(idOf('node')),
    connections: [],
    usableSinceMs: 0,
    isAwaited: false,
    received: { frames: 0, messages: 0, bytes: 0 },
    allowance: createTokenBucket(() => 0, strangerRate),
    joiner: createCloseContentJoiner(),
  }
  const messages = [encodePeerMessage(votes as PeerMessage)]
  const frame = encodePeerFrame({ federationId, number: 1, messages })
  const verdicts = Array.from({ length: count }, () =>
    inboundFrames.handlePeerFrame('votes', peer, frame),
  )
  return { sent, verdicts, frame, received: peer.received.frames }
}

t.test('rate-limits gossip from a stranger, but not from a member', async (t) => {
  const busy = gossipOf(true, 20_000)
  t.strictSame(new Set(busy.verdicts), new Set(['accept']))
  t.strictSame(busy.sent, [])
  const stranger = gossipOf(false, 20_000)
  const allowed = Math.floor(strangerRate.burstBytes / stranger.frame.length)
  t.equal(stranger.received, allowed)
  t.equal(stranger.verdicts.filter((verdict) => verdict === 'accept').length, allowed)
  t.strictSame(stranger.sent, ['cut off node'])
})

// ---------------------------------------------------------------- publishing

function recordingPublisher() {
  const sent: { topic: string; frame: Uint8Array }[] = []
  const publisher = createBatchingPublisher(federationId, 10, (topic, frame) =>
    sent.push({ topic, frame }),
  )
  const read = () =>
    sent.map(({ topic, frame }) => ({
      topic,
      count: decodePeerFrame(frame, federationId, gossipFrameBytesMax).length,
    }))
  return { publisher, sent, read }
}

t.test('batches the messages of one turn into one frame per topic', async (t) => {
  const { publisher, sent, read } = recordingPublisher()
  const message = encodePeerMessage({ kind: 'standing', epoch: 1, settled: true })
  for (let i = 0; i < 5; i++) {
    publisher.publish('claims', message)
    publisher.publish('votes', message)
  }
  t.equal(sent.length, 0, 'while the turn lasts')
  await Promise.resolve()
  t.strictSame(read(), [
    { topic: topicName(federationId, 'claims'), count: 5 },
    { topic: topicName(federationId, 'votes'), count: 5 },
  ])
  publisher.publish('votes', message)
  await Promise.resolve()
  publisher.publish('votes', message)
  await Promise.resolve()
  const [third, fourth] = sent.slice(2).map(({ frame }) => bytesToHex(frame))
  t.not(third, fourth, 'what is sent again is another frame')
  t.strictSame(publisher.counts.framesSent, 4)
  t.strictSame(publisher.counts.messagesSent, 12)
})

t.test('sends a frame as soon as it is full', async (t) => {
  const { publisher, sent, read } = recordingPublisher()
  const small = encodePeerMessage({ kind: 'standing', epoch: 1, settled: true })
  for (let i = 0; i <= frameMessagesMax; i++) publisher.publish('votes', small)
  t.strictSame(read(), [{ topic: topicName(federationId, 'votes'), count: frameMessagesMax }])
  await Promise.resolve()
  t.equal(sent.length, 2)
  const large = new Uint8Array(frameBytesTarget - 1)
  publisher.publish('closings', large)
  t.equal(sent.length, 2)
  publisher.publish('closings', large)
  t.equal(sent.length, 3, 'at once')
  t.ok((sent[2]?.frame.length ?? 0) <= gossipFrameBytesMax)
})

// ---------------------------------------------------------------- identities

t.test('a node key is a libp2p identity', async (t) => {
  const { publicKey } = testSigner('node of somebody')
  const node = bytesToHex(publicKey)
  t.equal(nodeIdOf(peerIdOf(node)), node)
  const key = await deriveLibp2pPrivateKey(seedOf('somebody'))
  t.strictSame(key.publicKey.raw, testSigner('somebody node').publicKey)
  t.throws(() => peerIdOf('00'))
})
