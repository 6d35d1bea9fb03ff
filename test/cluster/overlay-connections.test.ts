/** Tests the overlay with real libp2p on loopback: delivery, reconnection and refused peers. */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { topicName } from '../../cluster/overlay/gossip.js'
import type { KnownNode } from '../../cluster/overlay/open-overlay.js'
import { encodePeerMessage } from '../../cluster/wire/peer-message.js'
import { gossipTopicOf } from '../../cluster/wire/topics.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { signEpochClose, summariseCloseContent } from '../../proto/decisions/epoch-close.js'
import { labelBytes, testSigner } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { type CleanUp, idOf, knownAs, openNode, type RigNode } from './overlay-rig.js'
import { openStranger } from './overlay-stranger.js'
import { federation, messages } from './peer-samples.js'

const { federationId } = federation

/** Opens two connected nodes. Also returns their shared list of known nodes, which the test can extend. */
async function openPair(t: CleanUp, labels: readonly [string, string]) {
  const known: KnownNode[] = []
  const open = (label: string) =>
    openNode(t, federationId, label, { known: () => known, faultInjection: true })
  const [a, b] = [await open(labels[0]), await open(labels[1])]
  known.push(knownAs(a), knownAs(b))
  for (const { overlay } of [a, b]) overlay.onKnownNodesChanged()
  await until(() => areJoined(a, b))
  return { a, b, known, open }
}

function areJoined(a: RigNode, b: RigNode): boolean {
  return a.overlay.peers().includes(b.id) && b.overlay.peers().includes(a.id)
}

t.test('every message kind arrives, sent directly or broadcast', async (t) => {
  const { a, b } = await openPair(t, ['kinds 0', 'kinds 1'])
  t.strictSame(a.connected, [b.id])
  t.strictSame(b.connected, [a.id])
  const samples = Object.values(messages).filter((one) => one.kind !== 'cover-part')
  const receivedAs = () =>
    b.received.map(({ message }) => bytesToHex(encodePeerMessage(message))).sort()
  for (const message of samples) a.overlay.send(b.id, message as PeerMessage)
  await until(() => b.received.length >= samples.length)
  t.strictSame(
    receivedAs(),
    samples.map((one) => bytesToHex(encodePeerMessage(one))).sort(),
    'to one',
  )
  t.ok(
    b.received.every(({ from }) => from === a.id),
    'by whom it says',
  )
  const told = b.received.length
  for (const message of samples) a.overlay.broadcast(message as PeerMessage)
  await until(() => b.received.length >= told + samples.length)
  const kinds = b.received.slice(told).map(({ message }) => message.kind)
  t.strictSame(kinds.sort(), samples.map(({ kind }) => kind).sort(), 'to everyone')
  const timed = b.received
    .slice(told)
    .filter(({ message }) => message.kind === 'certificate' && message.storedAtMs !== undefined)
  t.strictSame(timed, [], 'a sender’s own word is not gossiped')
  const stats = b.overlay.stats()
  t.equal(stats.peers[0]?.faults, 0)
  t.equal(stats.peers[0]?.messagesReceived, b.received.length)
  const byGossip = samples.filter((one) => gossipTopicOf(one as PeerMessage) !== undefined).length
  t.equal(a.overlay.stats().gossipMessagesSent, byGossip)
})

t.test('an identical message that is broadcast again is delivered again', async (t) => {
  const { a, b } = await openPair(t, ['again 0', 'again 1'])
  const message = messages.votes as PeerMessage
  for (let i = 1; i <= 3; i++) {
    a.overlay.broadcast(message)
    await until(() => b.received.length === i)
  }
  t.equal(b.received.length, 3)
})

t.test('large CLOSE content is requested and arrives complete', async (t) => {
  const { a, b } = await openPair(t, ['cover 0', 'cover 1'])
  const certified = Array.from({ length: 50_000 }, (_, i) => {
    const slot = new Uint8Array(32)
    new DataView(slot.buffer).setUint32(0, i)
    return { slot, id: slot }
  })
  const whole = { certified, locks: [] }
  const [member] = federation.members
  if (member === undefined) throw new Error('a federation has members')
  const content = { federationId, epoch: 0, member: 0, ...summariseCloseContent(whole) }
  const closing = signEpochClose(content, member.voting(0))
  b.overlay.send(a.id, { kind: 'want-cover', epoch: closing.epoch, member: closing.member })
  await until(() => a.received.length === 1)
  a.overlay.send(b.id, { kind: 'closing', closing, cover: whole })
  await until(() => b.received.length === 1)
  const [received] = b.received
  matches(t, received?.message, { kind: 'closing' })
  const cover = received?.message.kind === 'closing' ? received.message.cover : undefined
  t.equal(cover?.certified.length, 50_000)
  t.strictSame(cover?.certified.slice(49_999, 50_000), certified.slice(-1))
})

t.test('thousands of direct and broadcast messages arrive without loss or penalties', async (t) => {
  const { a, b } = await openPair(t, ['busy 0', 'busy 1'])
  const claim = messages['claim of a name'] as PeerMessage
  const certificate = messages['certificate with a time'] as PeerMessage
  const count = 10_000
  for (let i = 0; i < count; i++) {
    a.overlay.broadcast(claim)
    a.overlay.send(b.id, certificate)
    // Yields to the event loop occasionally, as a driver does between turns.
    if (i % 500 === 499) await new Promise((resolve) => setImmediate(resolve))
  }
  await until(() => b.received.length >= 2 * count)
  t.equal(b.received.length, 2 * count)
  const [peer] = b.overlay.stats().peers
  t.equal(peer?.faults, 0)
  t.ok((peer?.score ?? -1) >= 0, `score ${peer?.score}`)
  t.ok((peer?.framesReceived ?? count) < count / 20, `${peer?.framesReceived} frames`)
  t.equal(a.overlay.stats().peers[0]?.messagesDropped, 0)
  t.ok(areJoined(a, b))
})

t.test('votes and certificates that exceed one message are split into several', async (t) => {
  const { a, b } = await openPair(t, ['pages 0', 'pages 1'])
  const { votes } = messages.votes as Extract<PeerMessage, { kind: 'votes' }>
  const [vote] = votes
  if (vote === undefined) throw new Error('no sample')
  const page = { bytes: new Uint8Array(24_576), storedAtMs: 1 }
  a.overlay.send(b.id, { kind: 'certificates', certificates: new Array(64).fill(page) })
  a.overlay.send(b.id, { kind: 'votes', votes: new Array(384).fill(vote) })
  const counts = () =>
    b.received.map(({ message }) => {
      if (message.kind === 'votes') return message.votes.length
      return message.kind === 'certificates' ? message.certificates.length : 0
    })
  await until(() => counts().reduce((total, count) => total + count, 0) === 64 + 384)
  t.strictSame(counts(), [10, 10, 10, 10, 10, 10, 4, 256, 128])
})

t.test('reconnects to a restarted peer, at the same address or a new one', async (t) => {
  const { a, b, known, open } = await openPair(t, ['restart 0', 'restart 1'])
  const { multiaddrs } = b.overlay
  const [, place] = multiaddrs[0]?.match(/^(.*)\/p2p\//) ?? []
  await b.overlay.close()
  await until(() => a.overlay.peers().length === 0)
  const again = await openNode(t, federationId, 'restart 1', {
    known: () => [],
    listen: [place ?? ''],
  })
  t.strictSame(again.overlay.multiaddrs, multiaddrs)
  await until(() => areJoined(a, again))
  t.equal(a.connected.length, 2, 'it is told anew')
  await again.overlay.close()
  const elsewhere = await open('restart 1')
  t.notSame(elsewhere.overlay.multiaddrs, again.overlay.multiaddrs)
  known.splice(1, 1, knownAs(elsewhere))
  a.overlay.onKnownNodesChanged()
  await until(() => areJoined(a, elsewhere))
  a.overlay.send(elsewhere.id, { kind: 'standing', epoch: 3, settled: true })
  await until(() => elsewhere.received.length === 1)
  matches(t, elsewhere.received[0]?.message, { kind: 'standing', epoch: 3 })
})

t.test('does not redial a node that was removed from the known nodes', async (t) => {
  const { a, b, known } = await openPair(t, ['gone 0', 'gone 1'])
  known.splice(0)
  a.overlay.onKnownNodesChanged()
  t.ok(areJoined(a, b), 'what stands, stands')
  await b.overlay.close()
  await until(() => a.overlay.peers().length === 0)
  a.overlay.send(b.id, { kind: 'standing', epoch: 3, settled: true })
  t.strictSame(a.overlay.peers(), [], 'what cannot be sent is lost')
})

t.test('blocking a node disconnects it, and unblocking reconnects it', async (t) => {
  const { a, b } = await openPair(t, ['parted 0', 'parted 1'])
  a.overlay.setBlocked([b.id])
  await until(() => a.overlay.peers().length + b.overlay.peers().length === 0)
  b.overlay.onKnownNodesChanged()
  a.overlay.send(b.id, { kind: 'standing', epoch: 1, settled: true })
  // Waits long enough for a connection to form if one were allowed.
  await new Promise((resolve) => setTimeout(resolve, 500))
  t.notOk(areJoined(a, b))
  t.equal(b.received.length, 0)
  a.overlay.setBlocked([])
  await until(() => areJoined(a, b))
  a.overlay.send(b.id, { kind: 'standing', epoch: 2, settled: true })
  await until(() => b.received.length === 1)
  matches(t, b.received[0]?.message, { epoch: 2 })
  const sane = await openNode(t, federationId, 'sane')
  t.throws(() => sane.overlay.setBlocked([b.id]), /not to be injected/)
})

t.test('detects a wrong identity at a known address', async (t) => {
  const b = await openNode(t, federationId, 'impostor')
  const nodeKey = testSigner('somebody else node').publicKey
  const addresses = b.overlay.multiaddrs.map((text) => text.replace(/\/p2p\/.*/, ''))
  const a = await openNode(t, federationId, 'deceived', {
    known: () => [{ nodeKey, multiaddrs: addresses }],
  })
  await until(() => a.overlay.stats().wrongIdentity.length > 0)
  t.strictSame(a.overlay.stats().wrongIdentity, [idOf('somebody else')])
  t.ok(a.logged.includes('another node answers at this address'))
  t.strictSame(a.overlay.peers(), [])
  t.strictSame(b.overlay.peers(), [])
})

t.test('refuses a node of another federation', async (t) => {
  const b = await openNode(t, labelBytes('another federation'), 'foreigner')
  const a = await openNode(t, federationId, 'native', { known: () => [knownAs(b)] })
  await until(() => a.logged.includes('not a node of this federation'))
  await until(() => a.overlay.stats().connections === 0)
  t.strictSame(a.overlay.peers(), [])
  t.strictSame(b.overlay.peers(), [])
  t.strictSame(a.connected, [])
})

t.test('closing leaves no sockets or timers behind', async (t) => {
  const sockets = () =>
    process.getActiveResourcesInfo().filter((name) => /TCP|Timeout/.test(name)).length
  const before = sockets()
  const { a, b } = await openPair(t, ['closed 0', 'closed 1'])
  await Promise.all([a.overlay.close(), b.overlay.close()])
  await a.overlay.close()
  a.overlay.broadcast({ kind: 'standing', epoch: 0, settled: true })
  a.overlay.broadcast(messages.votes as PeerMessage)
  a.overlay.send(b.id, { kind: 'standing', epoch: 0, settled: true })
  await until(() => sockets() <= before)
  t.strictSame(a.overlay.peers(), [])
})

t.test('a status report goes only to peers that subscribe to its topic', async (t) => {
  const node = await openNode(t, federationId, 'reporting')
  const older = await openStranger(t, federationId, 'older version')
  older.libp2p.services.gossip.unsubscribe(topicName(federationId, 'status'))
  await older.meet(node)
  await until(() => node.overlay.peers().includes(older.id))
  const report = messages['status-report'] as PeerMessage
  node.overlay.broadcast(report)
  node.overlay.send(older.id, report)
  // This message follows the reports on the same stream, so they would be counted by the time that it is.
  node.overlay.send(older.id, messages.standing as PeerMessage)
  const sent = () => node.overlay.stats().peers[0]?.messagesSent ?? 0
  await until(() => sent() > 0)
  t.equal(sent(), 1)
})
