/**
 * Broadcasts over gossipsub. A node sends each frame to all its peers; nodes that it cannot reach learn of the frame
 * from the heartbeat's lists (IHAVE) and request it.
 *
 * There is no mesh. Members are connected to each other, so forwarding immediately would only make every frame arrive n
 * - 1 times, and strangers could push members out of a mesh. See docs/protocol/peer-wire.md, "Gossip".
 */
import { createHash } from 'node:crypto'
import {
  type GossipSub,
  gossipsub,
  type Message,
  StrictNoSign,
  TopicValidatorResult,
} from '@chainsafe/libp2p-gossipsub'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { frameBytesTarget, frameMessagesMax, gossipFrameBytesMax } from '../../proto/limits.js'
import { encodePeerFrame } from '../wire/peer-frame.js'
import { type Topic, topics } from '../wire/topics.js'
import { gossipHeartbeatMs, gossipRpcBytesMax, gossipWaitingBytesMax } from './limits.js'

/** The number of heartbeats during which a frame is advertised, and the number after which it is forgotten. */
const heartbeatsListed = 3
const heartbeatsKept = 12

export function topicName(federationId: Uint8Array, topic: Topic): string {
  return `/rookery/${bytesToHex(federationId)}/${topic}/1`
}

function gossipMessageIdOf(frame: Uint8Array): Uint8Array {
  return createHash('sha256').update(frame).digest()
}

/**
 * Configures the gossipsub service of a federation.
 * @param appScore Returns this node's own score for a peer id.
 */
export function configureGossipsub(federationId: Uint8Array, appScore: (peer: string) => number) {
  const names = topics.map((topic) => topicName(federationId, topic))
  return gossipsub({
    globalSignaturePolicy: StrictNoSign,
    msgIdFn: ({ data }) => gossipMessageIdOf(data),
    allowedTopics: names,
    fallbackToFloodsub: false,
    emitSelf: false,
    // Send each frame to all subscribed peers, and encode it only once.
    floodPublish: true,
    batchPublish: true,
    allowPublishToZeroTopicPeers: true,
    D: 0,
    Dlo: 0,
    Dhi: 0,
    Dscore: 0,
    Dout: 0,
    doPX: false,
    tagMeshPeers: false,
    Dlazy: 16,
    gossipFactor: 1,
    heartbeatInterval: gossipHeartbeatMs,
    mcacheGossip: heartbeatsListed,
    mcacheLength: heartbeatsKept,
    maxInboundDataLength: gossipRpcBytesMax,
    maxOutboundBufferSize: gossipWaitingBytesMax,
    maxInboundStreams: 2,
    maxOutboundStreams: 2,
    decodeRpcLimits: {
      maxSubscriptions: 32,
      maxMessages: 4_096,
      maxControlMessages: 64,
      maxPeerInfos: 16,
      maxIhaveMessageIDs: 5_000,
      maxIwantMessageIDs: 5_000,
      maxIdontwantMessageIDs: 512,
    },
    scoreParams: {
      appSpecificScore: appScore,
      appSpecificWeight: 1,
      // Do not penalise shared IP addresses: containers, test clusters and whole offices have them.
      IPColocationFactorWeight: 0,
      // Penalise broken promises only mildly: an advertised frame may have expired by the time it is requested.
      behaviourPenaltyWeight: -1,
      behaviourPenaltyThreshold: 10,
      behaviourPenaltyDecay: 0.9,
      topics: Object.fromEntries(names.map((name) => [name, topicScore])),
    },
    scoreThresholds: {
      gossipThreshold: -20,
      publishThreshold: -50,
      graylistThreshold: -100,
      acceptPXThreshold: 1_000,
      opportunisticGraftThreshold: 0,
    },
  })
}

/**
 * The scoring of each topic. Only rejected frames count, and the penalty grows with their square: after 11 of them, a
 * peer is ignored for a while.
 */
const topicScore = {
  topicWeight: 1,
  timeInMeshWeight: 0,
  timeInMeshQuantum: 1_000,
  timeInMeshCap: 1,
  firstMessageDeliveriesWeight: 0,
  firstMessageDeliveriesDecay: 0.5,
  firstMessageDeliveriesCap: 1,
  meshMessageDeliveriesWeight: 0,
  meshMessageDeliveriesDecay: 0.5,
  meshMessageDeliveriesCap: 1,
  meshMessageDeliveriesThreshold: 1,
  meshMessageDeliveriesWindow: 10,
  meshMessageDeliveriesActivation: 1_000,
  meshFailurePenaltyWeight: 0,
  meshFailurePenaltyDecay: 0.5,
  invalidMessageDeliveriesWeight: -1,
  invalidMessageDeliveriesDecay: 0.9,
}

export type Verdict = 'accept' | 'ignore' | 'reject'

/** A frame that is `undecided` is ignored, but validated again if another peer delivers it. */
type TopicVerdict = Verdict | 'undecided'

const results: Readonly<Record<TopicVerdict, TopicValidatorResult>> = {
  accept: TopicValidatorResult.Accept,
  ignore: TopicValidatorResult.Ignore,
  reject: TopicValidatorResult.Reject,
  undecided: TopicValidatorResult.Ignore,
}

type PeerIdOf = Parameters<
  GossipSub['topicValidators'] extends Map<string, infer Check> ? Check : never
>[0]

/** The topic to which only non-members subscribe. Members reach decisions themselves, so they need no certificates. */
const mirrorsOnlyTopic: Topic = 'certificates'

/**
 * Subscribes to all topics except `certificates`; call `updateCertificateSubscription` afterwards for that one. Each
 * frame is decoded and handled inside its topic validator, and only once unless the verdict is `undecided`.
 */
export function subscribeToTopics(
  gossip: GossipSub,
  federationId: Uint8Array,
  handleFrame: (topic: Topic, from: PeerIdOf, frame: Uint8Array) => TopicVerdict,
): void {
  for (const topic of topics) {
    const name = topicName(federationId, topic)
    gossip.topicValidators.set(name, (from: PeerIdOf, { data }: Message) => {
      const verdict = data.length > gossipFrameBytesMax ? 'reject' : handleFrame(topic, from, data)
      if (verdict === 'undecided') removeFromSeenCache(gossip, data)
      return results[verdict]
    })
    if (topic !== mirrorsOnlyTopic) gossip.subscribe(name)
  }
}

/**
 * Subscribes a mirror to the `certificates` topic, and unsubscribes a member.
 * @param isMember Whether this node makes certificates itself. A member requests those that it misses.
 */
export function updateCertificateSubscription(
  gossip: GossipSub,
  federationId: Uint8Array,
  isMember: boolean,
): void {
  const name = topicName(federationId, mirrorsOnlyTopic)
  if (isMember) gossip.unsubscribe(name)
  else gossip.subscribe(name)
}

/**
 * Removes a frame from gossipsub's cache of seen messages, to which it was added before validation. The cache is not in
 * gossipsub's public interface, hence the cast.
 */
function removeFromSeenCache(gossip: GossipSub, frame: Uint8Array): void {
  const { seenCache, msgIdToStrFn } = gossip as unknown as {
    readonly seenCache?: { readonly entries?: Map<string, unknown> }
    readonly msgIdToStrFn?: (id: Uint8Array) => string
  }
  const id = msgIdToStrFn?.(gossipMessageIdOf(frame))
  if (id !== undefined) seenCache?.entries?.delete(id)
}

export interface PublisherCounts {
  readonly framesSent: number
  readonly messagesSent: number
  readonly bytesSent: number
}

/** Broadcasts the messages of one turn in as few frames as possible. */
export interface BatchingPublisher {
  publish(topic: Topic, message: Uint8Array): void
  readonly counts: PublisherCounts
}

interface PendingBatch {
  messages: Uint8Array[]
  bytes: number
}

/**
 * Creates a publisher that batches messages by topic.
 * @param firstNumber The start of the frame numbering. Two runs of a node should never produce the same frame.
 */
export function createBatchingPublisher(
  federationId: Uint8Array,
  firstNumber: number,
  send: (topic: string, frame: Uint8Array) => void,
): BatchingPublisher {
  const waiting = new Map<Topic, PendingBatch>()
  const counts = { framesSent: 0, messagesSent: 0, bytesSent: 0 }
  let number = firstNumber
  let isScheduled = false

  function publishBatchAsFrame(topic: Topic, batch: PendingBatch): void {
    const { messages } = batch
    if (messages.length === 0) return
    batch.messages = []
    batch.bytes = 0
    number += 1
    const frame = encodePeerFrame({ federationId, number, messages })
    counts.framesSent += 1
    counts.messagesSent += messages.length
    counts.bytesSent += frame.length
    send(topicName(federationId, topic), frame)
  }

  function publishAllBatches(): void {
    isScheduled = false
    for (const [topic, batch] of waiting) publishBatchAsFrame(topic, batch)
  }

  return {
    counts,
    publish(topic, message) {
      const batch = waiting.get(topic) ?? { messages: [], bytes: 0 }
      waiting.set(topic, batch)
      batch.messages.push(message)
      batch.bytes += message.length
      if (batch.bytes >= frameBytesTarget || batch.messages.length >= frameMessagesMax) {
        publishBatchAsFrame(topic, batch)
      } else if (!isScheduled) {
        // The driver sends all messages of a turn synchronously, so one microtask later the batch is complete.
        isScheduled = true
        queueMicrotask(publishAllBatches)
      }
    },
  }
}
