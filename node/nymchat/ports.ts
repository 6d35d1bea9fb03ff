/** The interfaces through which the nymCHAT server uses the rest of the node, and its settings. */

import type { SenderTag } from '../../client/mixnet/transport.js'
import type { Suspensions } from '../../cluster/orders/order-book.js'
import type { Driver, StoredCertificate, Timers } from '../../cluster/ports.js'
import { nymchatConfirmMs } from '../../proto/limits.js'
import type { ProofOfWorkInput } from '../../proto/names/proof-of-work.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'
import type { Federation } from '../membership/federation.js'
import type { ReplyBlockExpiry } from '../mixnet/reply-block-expiry.js'

/** A message to be stored in a mailbox here or relayed to a home node. */
export interface NymchatEnvelope {
  readonly recipient: string
  /** The 16-byte id, which is derived from the message, so that a repeat has the same one. */
  readonly messageId: Uint8Array
  /** The message in the stored format of proto/nymchat/message.ts. */
  readonly envelope: Uint8Array
  /**
   * A 32-byte hash derived from the message. A nymCHAT client has no receipt key with which to ask for the delivery
   * state.
   */
  readonly receiptHash: Uint8Array
}

export interface WaitingMessage {
  /** The message's position in the device's queue. Positions are at least 1, and rise. */
  readonly place: number
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
}

/** Access to the mailboxes and the relay. Any error other than a RefusedError is a fault of this node. */
export interface NymchatMailbox {
  /**
   * Stores a message durably in the recipient's mailbox if this is a home node of the name, and otherwise queues it for
   * relay. A repeat with the same recipient and id gets the same result, and is stored only once.
   * @throws RefusedError `mailbox-full`, and the other refusals of the mailboxes
   */
  store(message: NymchatEnvelope): Promise<'stored' | 'queued'>
  /**
   * Returns a device's waiting messages behind position `after`, in order. It returns at least one if any are waiting.
   */
  waiting(
    name: string,
    device: Uint8Array,
    after: number,
    bytesMax: number,
  ): Promise<{ readonly messages: readonly WaitingMessage[]; readonly more: boolean }>
  /** Deletes messages from a device's queue, at most `acknowledgedMax` in one call. Unknown ids are ignored. */
  acknowledge(name: string, device: Uint8Array, messageIds: readonly Uint8Array[]): Promise<void>
}

/** Computes proofs of work off the main thread. */
export interface ProofOfWorkSolver {
  /**
   * Finds a proof of work. Each sender may have one job at a time, so no other sender waits for more than one of its
   * jobs.
   * @returns A counter that gives at least `bits` bits of work.
   * @throws RefusedError `busy`
   */
  find(worked: ProofOfWorkInput, bits: number, senderTag: SenderTag): Promise<number>
}

export interface NymchatSettings {
  /** The maximum number of pending challenges, for registrations and logins each. The oldest are forgotten first. */
  readonly pendingMax: number
  /** How long a challenge stays valid. */
  readonly challengeMs: number
  /**
   * The timeout of a registration, for proof of work and consensus together. After it, the client is told that it
   * failed.
   */
  readonly decideMs: number
  /** The maximum number of names with a route. Those that were silent for longest are forgotten first. */
  readonly routesMax: number
  /** A pushed message counts as delivered if its client sends a frame at least this long after the push. */
  readonly confirmMs: number
  /** The most bytes of waiting messages that are read at once. */
  readonly fetchBytesMax: number
  /** Limits on queued frames: their number and bytes for one sender, and the bytes for all senders together. */
  readonly queueFramesMax: number
  readonly queueBytesMax: number
  readonly queuesBytesMax: number
}

export const defaultNymchatSettings: NymchatSettings = {
  pendingMax: 20_000,
  // Enough for a round trip through the mixnet, while the user types a passphrase in between.
  challengeMs: 10 * 60_000,
  // nymCHAT's clients wait forever. A proof of 18 bits takes a second, and a busy node has a queue of them.
  decideMs: 60_000,
  routesMax: 50_000,
  confirmMs: nymchatConfirmMs,
  fetchBytesMax: 262_144,
  queueFramesMax: 64,
  queueBytesMax: 2 * 1_048_576,
  queuesBytesMax: 64 * 1_048_576,
}

export interface NymchatDeps {
  readonly federation: Pick<Federation, 'id' | 'chain' | 'current' | 'nodeKey'>
  readonly signatures: SignatureVerifier
  /**
   * Validates and compresses a P-256 point.
   * @param point The uncompressed point, 65 bytes.
   * @returns The key in compressed SEC1 form, or undefined if the point is invalid.
   */
  readonly keyOfPoint: (point: Uint8Array) => Uint8Array | undefined
  /** The P-256 key that signs the server's replies. */
  readonly replyKey: Signer
  readonly names: { newest(name: string): StoredCertificate | undefined }
  readonly orders: Suspensions
  readonly driver: Pick<Driver, 'submit'>
  readonly timers: Pick<Timers, 'now' | 'after'>
  readonly work: ProofOfWorkSolver
  readonly mailbox: NymchatMailbox
  /** Returns `length` random bytes. */
  readonly random: (length: number) => Uint8Array
  /** Hands a reply to the transport. Returns whether the transport accepted it, and never throws. */
  readonly reply: (senderTag: SenderTag, text: string) => Promise<boolean>
  /** Computes when reply blocks expire. By default, they are assumed to have the longest possible lifetime. */
  readonly replyBlocksEndMs?: ReplyBlockExpiry
  /** Called with any thrown error that is not a refusal. */
  readonly onFault: (fault: unknown) => void
  readonly settings: NymchatSettings
}
