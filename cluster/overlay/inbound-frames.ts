/**
 * Decodes and checks the frames of peers, and passes their messages on. A frame that no honest node would send counts
 * as a fault of the peer.
 */
import { RefusedError } from '../../proto/errors.js'
import { gossipFrameBytesMax, streamFrameBytesMax } from '../../proto/limits.js'
import { decodePushFrame } from '../../proto/requests/push.js'
import { decodeRelayFrame, type RelayFrame } from '../../proto/requests/relay.js'
import { decodePeerFrame } from '../wire/peer-frame.js'
import type { WireMessage } from '../wire/peer-message.js'
import { gossipTopicOf, type Topic } from '../wire/topics.js'
import type { Verdict } from './gossip.js'
import type { OverlayOptions } from './options.js'
import type { PeerScores } from './peer-scores.js'
import type { Peer } from './peer-table.js'
import {
  allStrangersRate,
  createTokenBucket,
  messageCostBytes,
  type TokenBucket,
} from './stranger-rate-limits.js'

export interface InboundFramesDeps
  extends Pick<OverlayOptions, 'federationId' | 'isMember' | 'receive' | 'log'> {
  readonly scores: PeerScores
  /** Returns the time in milliseconds, from any monotonic clock. */
  readonly now: () => number
  /** Whether the node is a member, or one that this node dials itself. Such nodes are not rate-limited. */
  readonly isMemberOrDialTarget: (node: string) => boolean
  /** Called when a peer has committed too many faults, and its connections must be closed. */
  readonly cutOff: (peer: Peer) => void
}

export interface InboundFrames {
  /**
   * Handles a frame of peer messages.
   * @param topic The gossip topic, or undefined if the frame came from a stream.
   */
  handlePeerFrame(topic: Topic | undefined, peer: Peer, frame: Uint8Array): Verdict
  /**
   * Decodes a frame from a relay stream, which must be of the given kind. Messages count against the rate limit.
   * Outcomes do not, because there is only one for each message that this node sent.
   * @returns Undefined if the frame is refused or its sender is banned.
   */
  decodeRelayFrameFrom<Kind extends RelayFrame['kind']>(
    kind: Kind,
    peer: Peer,
    frame: Uint8Array,
  ): Extract<RelayFrame, { kind: Kind }> | undefined
  /**
   * Decodes a frame from a push stream.
   * @returns The push token, or undefined if the frame is refused or its sender is banned.
   */
  decodePushTokenFrom(peer: Peer, frame: Uint8Array): Uint8Array | undefined
  /** Returns how long reading from the peer's streams must pause to stay within the rate limits. */
  rateLimitPauseMs(peer: Peer): number
  /** Records that the peer did something that no honest node does, and disconnects it after too many faults. */
  recordPeerFault(peer: Peer): void
}

export function createInboundFrames(deps: InboundFramesDeps): InboundFrames {
  return new CheckedFrames(deps)
}

class CheckedFrames implements InboundFrames {
  readonly #deps: InboundFramesDeps
  /** The rate limit that all strangers share. */
  readonly #sharedLimit: TokenBucket

  constructor(deps: InboundFramesDeps) {
    this.#deps = deps
    this.#sharedLimit = createTokenBucket(deps.now, allStrangersRate)
  }

  handlePeerFrame(topic: Topic | undefined, peer: Peer, frame: Uint8Array): Verdict {
    const { scores, log } = this.#deps
    if (scores.isBanned(peer.node)) return 'ignore'
    if (!this.#isWithinAllowance(topic, peer, frame.length)) return 'ignore'
    const messages = this.#decodeMessages(topic, peer, frame)
    if (messages === undefined) {
      this.recordPeerFault(peer)
      return 'reject'
    }
    if (topic === undefined) this.#chargeRateLimit(peer, messageCostBytes * messages.length)
    addToReceivedCounters(peer, messages.length, frame)
    const verdicts = messages.map((message) => this.#reassembleAndDeliver(topic, peer, message))
    if (verdicts.includes('reject')) {
      log.debug({ node: peer.node, topic }, 'rejected')
      this.recordPeerFault(peer)
      return 'reject'
    }
    scores.good(peer.node)
    // An ignored message may not have been verified, so do not forward the frame: this node could be blamed for it.
    return verdicts.includes('ignore') ? 'ignore' : 'accept'
  }

  decodeRelayFrameFrom<Kind extends RelayFrame['kind']>(
    kind: Kind,
    peer: Peer,
    frame: Uint8Array,
  ): Extract<RelayFrame, { kind: Kind }> | undefined {
    if (kind === 'message') this.#chargeRateLimit(peer, frame.length + messageCostBytes)
    const decode = () => this.#decodeRelayOfKind(frame, kind) as Extract<RelayFrame, { kind: Kind }>
    return this.#decodeAndScore(peer, frame, decode)
  }

  decodePushTokenFrom(peer: Peer, frame: Uint8Array): Uint8Array | undefined {
    this.#chargeRateLimit(peer, frame.length + messageCostBytes)
    return this.#decodeAndScore(peer, frame, () => decodePushFrame(frame))
  }

  /**
   * Runs `decode`, and scores the peer by the result.
   * @returns Undefined if the frame is refused or its sender is banned.
   */
  #decodeAndScore<One>(peer: Peer, frame: Uint8Array, decode: () => One): One | undefined {
    const { scores, log } = this.#deps
    if (scores.isBanned(peer.node)) return undefined
    try {
      const decoded = decode()
      addToReceivedCounters(peer, 1, frame)
      scores.good(peer.node)
      return decoded
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      log.debug({ node: peer.node, refusal: error.message }, 'refused')
      this.recordPeerFault(peer)
      return undefined
    }
  }

  rateLimitPauseMs(peer: Peer): number {
    if (this.#deps.isMemberOrDialTarget(peer.node)) return 0
    return Math.max(peer.allowance.waitMs, this.#sharedLimit.waitMs)
  }

  recordPeerFault(peer: Peer): void {
    if (this.#deps.scores.fault(peer.node)) this.#deps.cutOff(peer)
  }

  // ---------------------------------------------------------------- rate limits for strangers

  /**
   * Charges a frame to the rate limits of strangers. Beyond the limit, a stream frame is still accepted, since the
   * stream pauses afterwards. A gossip frame is ignored, and counts as a fault if the stranger has used up its own
   * allowance.
   */
  #isWithinAllowance(topic: Topic | undefined, peer: Peer, bytes: number): boolean {
    if (this.#deps.isMemberOrDialTarget(peer.node)) return true
    const isOwnEnough = peer.allowance.take(bytes)
    const isSharedEnough = this.#sharedLimit.take(bytes)
    if (topic === undefined || (isOwnEnough && isSharedEnough)) return true
    if (!isOwnEnough) this.recordPeerFault(peer)
    return false
  }

  #chargeRateLimit(peer: Peer, bytes: number): void {
    if (this.#deps.isMemberOrDialTarget(peer.node)) return
    peer.allowance.take(bytes)
    this.#sharedLimit.take(bytes)
  }

  // ---------------------------------------------------------------- decoding

  /**
   * Decodes the messages of a frame.
   * @returns Undefined if the frame is refused.
   */
  #decodeMessages(
    topic: Topic | undefined,
    peer: Peer,
    frame: Uint8Array,
  ): readonly WireMessage[] | undefined {
    const { federationId, log } = this.#deps
    const bytesMax = topic === undefined ? streamFrameBytesMax : gossipFrameBytesMax
    try {
      const messages = decodePeerFrame(frame, federationId, bytesMax)
      if (topic !== undefined)
        for (const message of messages) expectMessageOnItsTopic(message, topic)
      return messages
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      log.debug({ node: peer.node, topic, refusal: error.message }, 'refused')
      return undefined
    }
  }

  /**
   * Decodes a relay frame.
   * @throws RefusedError if it is malformed or of another kind.
   */
  #decodeRelayOfKind(frame: Uint8Array, kind: RelayFrame['kind']): RelayFrame {
    const decoded = decodeRelayFrame(frame, this.#deps.federationId)
    if (decoded.kind === kind) return decoded
    throw new RefusedError('malformed', `No ${decoded.kind} belongs here.`)
  }

  #reassembleAndDeliver(topic: Topic | undefined, peer: Peer, message: WireMessage): Verdict {
    const whole = message.kind === 'cover-part' ? peer.joiner.take(message) : message
    if (whole === undefined) return 'ignore'
    const isDirect = (whole.kind === 'claim' || whole.kind === 'polka') && topic === undefined
    return this.#deps.receive(peer.node, isDirect ? { ...whole, isDirect } : whole) ?? 'accept'
  }
}

function addToReceivedCounters({ received }: Peer, messages: number, frame: Uint8Array): void {
  received.frames += 1
  received.messages += messages
  received.bytes += frame.length
}

/**
 * Throws unless the message belongs on this topic. Each kind of message has one topic, and gossip must not carry
 * statements that hold only for their sender, such as the time at which a certificate was stored.
 */
function expectMessageOnItsTopic(message: WireMessage, topic: Topic): void {
  const isTimed = message.kind === 'certificate' && message.storedAtMs !== undefined
  if (message.kind !== 'cover-part' && !isTimed && gossipTopicOf(message) === topic) return
  throw new RefusedError('malformed', `A message of kind ${message.kind} among ${topic}.`)
}
