/**
 * Tests the relaying of client messages between overlays, with real libp2p on loopback: delivery, backpressure and
 * penalties.
 */
import t, { type Test } from 'tap'
import { createFrameReader, withLengthPrefix } from '../../cluster/overlay/framing.js'
import { relayConcurrentMessagesMax, relayInFlightMax } from '../../cluster/overlay/limits.js'
import type { KnownNode, OverlayOptions } from '../../cluster/overlay/open-overlay.js'
import { relayProtocolId } from '../../cluster/overlay/relay-streams.js'
import { strangerRate } from '../../cluster/overlay/stranger-rate-limits.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { envelopeBytesMax, relayFrameBytesMax } from '../../proto/limits.js'
import {
  decodeRelayFrame,
  encodeRelayFrame,
  type RelayedMessage,
  type RelayOutcome,
} from '../../proto/requests/relay.js'
import { labelBytes, testTimeMs } from '../support/federation.js'
import { until } from '../support/until.js'
import { type CleanUp, knownAs, openNode, type RigNode } from './overlay-rig.js'
import { openStranger, type Stranger } from './overlay-stranger.js'
import { federation } from './peer-samples.js'

const { federationId } = federation
const protocol = relayProtocolId(federationId)

function messageOf(label: string, envelopeBytes = 100): RelayedMessage {
  return {
    recipient: 'alice',
    messageId: labelBytes(label, 16),
    receiptHash: labelBytes(label),
    envelope: new Uint8Array(envelopeBytes).fill(label.length),
    sentAtMs: testTimeMs,
  }
}

const storedOf = ({ recipient, messageId }: RelayedMessage): RelayOutcome => ({
  recipient,
  messageId,
  refusal: undefined,
})
const frameOf = (message: RelayedMessage) =>
  withLengthPrefix(encodeRelayFrame(federationId, { kind: 'message', message }))
const outcomeFrameOf = (outcome: RelayOutcome) =>
  withLengthPrefix(encodeRelayFrame(federationId, { kind: 'outcome', outcome }))

/** Creates a fake mailbox that records incoming messages. It holds back its answers while `isShut` is set. */
function mailbox(answer: (message: RelayedMessage) => RelayOutcome = storedOf) {
  const taken: RelayedMessage[] = []
  const waiting: (() => void)[] = []
  const box = {
    taken,
    isShut: false,
    open() {
      box.isShut = false
      for (const go of waiting.splice(0)) go()
    },
    async take(_: string, message: RelayedMessage) {
      taken.push(message)
      if (box.isShut) await new Promise<void>((resolve) => waiting.push(resolve))
      return answer(message)
    },
  }
  return box
}

const ids = (messages: readonly RelayedMessage[]) =>
  messages.map(({ messageId }) => bytesToHex(messageId))

async function openPair(
  t: CleanUp,
  labels: readonly [string, string],
  ofSecond: Partial<OverlayOptions>,
  ofFirst: Partial<OverlayOptions> = {},
) {
  const known: KnownNode[] = []
  const shared = { known: () => known, faultInjection: true }
  const a = await openNode(t, federationId, labels[0], { ...shared, ...ofFirst })
  const b = await openNode(t, federationId, labels[1], { ...shared, ...ofSecond })
  known.push(knownAs(a), knownAs(b))
  for (const { overlay } of [a, b]) overlay.onKnownNodesChanged()
  await until(() => areJoined(a, b))
  return { a, b }
}

function areJoined(a: RigNode, b: RigNode): boolean {
  return a.overlay.peers().includes(b.id) && b.overlay.peers().includes(a.id)
}

const faultsOf = ({ overlay }: RigNode, id: string) =>
  overlay.stats().peers.find(({ nodeKey }) => nodeKey === id)?.faults

t.test('relays messages in both directions and returns an outcome for each', async (t) => {
  const boxes = [mailbox(), mailbox()] as const
  const { a, b } = await openPair(
    t,
    ['relays 0', 'relays 1'],
    { relay: boxes[1] },
    { relay: boxes[0] },
  )
  const there = Array.from({ length: 20 }, (_, i) => messageOf(`there ${i}`))
  const back = [messageOf('back'), { ...messageOf('carried back'), carried: true }]
  const outcomes = await Promise.all([
    ...there.map((one) => a.overlay.relay(b.id, one)),
    ...back.map((one) => b.overlay.relay(a.id, one)),
  ])
  t.strictSame(outcomes, [...there, ...back].map(storedOf))
  t.strictSame(boxes[1].taken, there)
  t.strictSame(boxes[0].taken, back)
  const largest = messageOf('largest', envelopeBytesMax)
  t.strictSame(await a.overlay.relay(b.id, largest), storedOf(largest))
  t.strictSame(boxes[1].taken.at(-1), largest)
  t.equal(faultsOf(a, b.id), 0)
  t.equal(faultsOf(b, a.id), 0)
})

t.test('returns a refusal to the sender unchanged', async (t) => {
  const refusal = {
    ...({ code: 'mailbox-full', sentence: 'The mailbox is full.', retry: true } as const),
    retryAfterMs: 60_000,
  }
  const box = mailbox((message) => ({ ...storedOf(message), refusal }))
  const { a, b } = await openPair(t, ['refused', 'refuses'], { relay: box })
  t.strictSame((await a.overlay.relay(b.id, messageOf('unwelcome'))).refusal, refusal)
})

t.test('a dropped connection fails pending relays, and retrying them is harmless', async (t) => {
  const box = mailbox()
  box.isShut = true
  const { a, b } = await openPair(t, ['cut off', 'cuts off'], { relay: box })
  const message = messageOf('interrupted')
  const first = a.overlay.relay(b.id, message)
  const again = a.overlay.relay(b.id, message)
  await until(() => box.taken.length === 1)
  a.overlay.setBlocked([b.id])
  for (const one of [first, again]) {
    await t.rejects(one, { name: 'RelayError', reason: 'cut' })
  }
  await t.rejects(a.overlay.relay(b.id, message), { name: 'RelayError', reason: 'not-connected' })
  box.open()
  a.overlay.setBlocked([])
  await until(() => areJoined(a, b))
  t.strictSame(await a.overlay.relay(b.id, message), storedOf(message))
  t.strictSame(ids(box.taken), ids([message, message]), 'the same on the way was brought once')
})

t.test(
  'a node that fails to store a message closes the stream, and a retry succeeds',
  async (t) => {
    let isBroken = true
    const box = mailbox((message) => {
      if (isBroken) throw new Error('The disk is full.')
      return storedOf(message)
    })
    const { a, b } = await openPair(t, ['asks again', 'broken'], { relay: box })
    await t.rejects(a.overlay.relay(b.id, messageOf('lost')), { name: 'RelayError', reason: 'cut' })
    t.ok(b.logged.includes('could not accept a message'))
    isBroken = false
    t.strictSame(await a.overlay.relay(b.id, messageOf('lost')), storedOf(messageOf('lost')))
    t.equal(faultsOf(b, a.id), 0)
  },
)

t.test('relaying to a node without relay support fails with not-supported', async (t) => {
  const { a, b } = await openPair(t, ['speaks', 'does not speak'], {})
  await t.rejects(a.overlay.relay(b.id, messageOf('unspoken')), {
    name: 'RelayError',
    reason: 'not-supported',
  })
  t.ok(areJoined(a, b), 'and stays a peer')
})

t.test('relaying to a peer that never answers times out', async (t) => {
  const box = mailbox()
  box.isShut = true
  const { a, b } = await openPair(
    t,
    ['waits', 'silent'],
    { relay: box },
    { relay: { ...mailbox(), silenceMs: 50 } },
  )
  await t.rejects(a.overlay.relay(b.id, messageOf('unheard')), {
    name: 'RelayError',
    reason: 'silent',
  })
})

t.test('a slow mailbox applies backpressure and loses no message', async (t) => {
  const box = mailbox()
  box.isShut = true
  const victim = await openNode(t, federationId, 'slow', { relay: box })
  const stranger = await openStranger(t, federationId, 'hasty')
  await stranger.meet(victim)
  const stream = await stranger.stream(protocol)
  const outcomes = outcomesOf(stream)
  const many = Array.from({ length: 3 * relayConcurrentMessagesMax }, (_, i) =>
    messageOf(`hasty ${i}`),
  )
  for (const one of many) stream.send(frameOf(one))
  await until(() => box.taken.length >= relayConcurrentMessagesMax)
  // If the node kept reading, more messages would have arrived by the end of this wait.
  await new Promise((resolve) => setTimeout(resolve, 100))
  t.equal(box.taken.length, relayConcurrentMessagesMax)
  t.equal(outcomes.length, 0)
  while (outcomes.length < many.length) {
    box.open()
    await new Promise((resolve) => setImmediate(resolve))
  }
  t.strictSame(ids(box.taken), ids(many))
  t.strictSame(new Set(outcomes), new Set(ids(many)))
})

t.test('refuses locally as busy when too much is in flight to one peer', async (t) => {
  const box = mailbox()
  box.isShut = true
  const { a, b } = await openPair(t, ['eager', 'takes its time'], { relay: box })
  const small = Array.from({ length: relayInFlightMax }, (_, i) => messageOf(`small ${i}`))
  const waiting = small.map((one) => a.overlay.relay(b.id, one))
  await t.rejects(a.overlay.relay(b.id, messageOf('one more')), {
    name: 'RelayError',
    reason: 'busy',
  })
  box.open()
  t.strictSame(await Promise.all(waiting), small.map(storedOf))
  box.isShut = true
  const large = Array.from({ length: 15 }, (_, i) => messageOf(`large ${i}`, envelopeBytesMax))
  const waitingToo = large.map((one) => a.overlay.relay(b.id, one))
  const oneMore = messageOf('and more', envelopeBytesMax)
  await t.rejects(a.overlay.relay(b.id, oneMore), { name: 'RelayError', reason: 'busy' })
  await until(() => box.taken.length === small.length + large.length)
  box.open()
  t.strictSame(await Promise.all(waitingToo), large.map(storedOf))
  t.strictSame(await a.overlay.relay(b.id, oneMore), storedOf(oneMore), 'and there is room again')
})

/** Collects the ids of the messages whose outcomes arrive on the stream. */
function outcomesOf(stream: Awaited<ReturnType<Stranger['stream']>>): string[] {
  const heard: string[] = []
  const cut = createFrameReader(relayFrameBytesMax)
  stream.addEventListener('message', ({ data }) => {
    for (const frame of cut(data.subarray())) {
      const one = decodeRelayFrame(frame, federationId)
      if (one.kind === 'outcome') heard.push(bytesToHex(one.outcome.messageId))
    }
  })
  return heard
}

/** Sends 10% more than a stranger's burst limit at once, and checks that all of it arrives. */
async function sendBurst(t: Test, from: 'a member' | 'a stranger'): Promise<{ tookMs: number }> {
  const count = Math.ceil((1.1 * strangerRate.burstBytes) / envelopeBytesMax)
  const many = Array.from({ length: count }, (_, i) => messageOf(`much ${i}`, envelopeBytesMax))
  const box = mailbox()
  const victim = await openNode(t, federationId, `reader of ${from}`, {
    relay: box,
    isMember: () => from === 'a member',
  })
  const sender = await openStranger(t, federationId, `burst of ${from}`)
  await sender.meet(victim)
  const stream = await sender.stream(protocol)
  const outcomes = outcomesOf(stream)
  const startedMs = performance.now()
  for (const one of many) stream.send(frameOf(one))
  await until(() => outcomes.length === many.length)
  t.strictSame(ids(box.taken), ids(many), 'nothing is lost')
  t.equal(faultsOf(victim, sender.id), 0)
  return { tookMs: performance.now() - startedMs }
}

t.test('a stranger has to wait until its rate limit has refilled', async (t) => {
  const { tookMs } = await sendBurst(t, 'a stranger')
  const leastMs = ((0.05 * strangerRate.burstBytes) / strangerRate.bytesPerSecond) * 1_000
  t.ok(tookMs > leastMs, `${tookMs} ms, at least ${leastMs}`)
})

t.test('a member is not rate-limited', async (t) => {
  // The token bucket refills by this clock. While it is frozen, a rate-limited sender can never finish the burst.
  const frozenMs = performance.now()
  performance.now = () => frozenMs
  t.teardown(() => Reflect.deleteProperty(performance, 'now'))
  await sendBurst(t, 'a member')
})

t.test('malformed frames count as faults, and enough of them get the peer banned', async (t) => {
  const box = mailbox()
  const victim = await openNode(t, federationId, 'victim of nonsense', { relay: box })
  const liar = await openStranger(t, federationId, 'talks nonsense')
  await liar.meet(victim)
  const stream = await liar.stream(protocol)
  const nonsense = [
    withLengthPrefix(Uint8Array.of(1, 2, 3)),
    withLengthPrefix(new Uint8Array()),
    outcomeFrameOf(storedOf(messageOf('never asked'))),
    withLengthPrefix(
      encodeRelayFrame(labelBytes('elsewhere'), { kind: 'message', message: messageOf('foreign') }),
    ),
  ]
  const good = messageOf('good')
  for (let i = 0; i < 16; i++) stream.send(nonsense[i % nonsense.length] as Uint8Array)
  stream.send(frameOf(good))
  await until(() => box.taken.length === 1)
  t.equal(faultsOf(victim, liar.id), 16, 'borne')
  stream.send(nonsense[0] as Uint8Array)
  stream.send(frameOf(good))
  await until(() => !liar.isConnected())
  t.equal(box.taken.length, 1, 'and nothing after it')
})

t.test('an oversized frame closes its stream and counts as a fault', async (t) => {
  const victim = await openNode(t, federationId, 'victim of large ones', { relay: mailbox() })
  const liar = await openStranger(t, federationId, 'too large')
  await liar.meet(victim)
  const stream = await liar.stream(protocol)
  const closed = new Promise((resolve) => stream.addEventListener('close', resolve))
  stream.send(withLengthPrefix(new Uint8Array(relayFrameBytesMax + 1)).subarray(0, 4))
  await closed
  t.equal(faultsOf(victim, liar.id), 1)
})

t.test('unsolicited outcomes count as faults and resolve no pending relay', async (t) => {
  const asker = await openNode(t, federationId, 'asks', {})
  const liar = await openStranger(t, federationId, 'answers wrongly')
  await liar.libp2p.handle(protocol, (stream) => {
    const cut = createFrameReader(relayFrameBytesMax)
    stream.addEventListener('message', ({ data }) => {
      for (const frame of cut(data.subarray())) {
        const asked = decodeRelayFrame(frame, federationId)
        if (asked.kind !== 'message') continue
        stream.send(outcomeFrameOf(storedOf(messageOf('another'))))
        stream.send(frameOf(messageOf('no outcome')))
        stream.send(outcomeFrameOf(storedOf(asked.message)))
        stream.send(outcomeFrameOf(storedOf(asked.message)))
      }
    })
  })
  await liar.meet(asker)
  await until(() => asker.overlay.peers().includes(liar.id))
  const asked = messageOf('asked')
  t.strictSame(await asker.overlay.relay(liar.id, asked), storedOf(asked))
  await t.resolves(
    until(() => faultsOf(asker, liar.id) === 3),
    'three of four answers were held against it',
  )
})

t.test('stops reading from a peer that does not read its outcomes', async (t) => {
  const box = mailbox()
  const victim = await openNode(t, federationId, 'writes', { relay: box, isMember: () => true })
  const deaf = await openStranger(t, federationId, 'reads nothing')
  await deaf.meet(victim)
  const stream = await deaf.stream(protocol)
  stream.pause()
  let sent = 0
  let taken = 0
  // The node accepts each batch until the peer's receive window for outcomes is full.
  for (let isTaken = true; isTaken && sent < 100_000;) {
    for (let i = 0; i < 1_000; i++) stream.send(frameOf(messageOf(`unread ${sent++}`, 1)))
    isTaken = false
    for (let i = 0; i < 500 && !isTaken; i++) {
      await new Promise((resolve) => setTimeout(resolve, 2))
      isTaken = box.taken.length === sent
    }
    taken = box.taken.length
  }
  t.ok(taken < sent, `${taken} of ${sent} were taken`)
})
