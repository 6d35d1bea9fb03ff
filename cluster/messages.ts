/**
 * The messages that nodes exchange, in decoded form. Broadcasts travel by gossip, and messages to one node by a stream.
 * Nothing in a message can be trusted until its signatures are checked (slots/signature-checks.ts). See
 * docs/protocol/peer-wire.md, "Messages".
 */

import type { Checkpoint } from '../proto/checkpoints/checkpoint.js'
import type { CloseContent, EpochClose } from '../proto/decisions/epoch-close.js'
import type { Evidence } from '../proto/decisions/evidence.js'
import type { ProposalOffer } from '../proto/decisions/proposal.js'
import type { RoundId } from '../proto/decisions/rounds.js'
import type { ProvenVote, VoteBatch, VoteProof } from '../proto/decisions/votes.js'
import type { ApprovalNotice } from '../proto/members/approval-notice.js'
import type { CertifiedManifest } from '../proto/members/manifest.js'
import type { NymNodeList } from '../proto/members/nym-node-list.js'
import type { Presence } from '../proto/members/presence.js'
import type { QualityReport } from '../proto/members/quality-report.js'
import type { Voucher } from '../proto/members/voucher.js'
import type { Certificate } from '../proto/names/certificate.js'
import type { Claim } from '../proto/names/claim.js'
import type { Order } from '../proto/orders/order.js'
import type { RangeMessage } from './rules/reconciliation.js'

/** A polka: the quorum of prevotes that proves a valid value. It is checked as one proof, whatever its round. */
export interface PolkaMessage extends RoundId {
  readonly kind: 'polka'
  readonly slot: Uint8Array
  readonly value: Uint8Array
  readonly prevotes: readonly VoteProof[]
  /** Whether the message arrived by stream rather than by gossip. The receiver sets this; it is not sent. */
  readonly isDirect?: boolean
}

/**
 * A certificate in its stored encoding. The node that requested it decodes it, and may verify it off the main thread.
 */
export interface EncodedCertificate {
  /** The encoding defined in proto/names/certificate.ts, of at most `certificateBytesMax` bytes. */
  readonly bytes: Uint8Array
  /** The time at which the sender first stored the certificate, by its own clock. */
  readonly storedAtMs: number
}

/**
 * A node's epoch status, from which peers learn which manifests and epoch closes it lacks. `standing` is its wire name.
 */
export interface EpochStatusMessage {
  readonly kind: 'standing'
  /** The epoch of the newest manifest that the node knows. */
  readonly epoch: number
  /** Whether the node has settled in that epoch. A mirror that does not need to settle also sends true. */
  readonly settled: boolean
}

/** Whether a node can vote, or why it cannot. `VotingState` in proto/rookery.proto describes the values. */
export type VotingState = 'yes' | 'no-key' | 'old-copy' | 'waiting'

export type PeerMessage =
  | {
      readonly kind: 'claim'
      readonly claim: Claim
      /** Whether the claim arrived by stream, so that not every node has it. The receiver sets this; it is not sent. */
      readonly isDirect?: boolean
    }
  | { readonly kind: 'batch'; readonly batch: VoteBatch }
  | { readonly kind: 'votes'; readonly votes: readonly ProvenVote[] }
  | PolkaMessage
  | { readonly kind: 'proposal'; readonly offer: ProposalOffer }
  | {
      readonly kind: 'certificate'
      readonly certificate: Certificate
      readonly storedAtMs?: number
    }
  | { readonly kind: 'manifest'; readonly manifest: CertifiedManifest }
  /**
   * An epoch close (`closing` on the wire). It is announced without its content (`cover`), which may be large. Members
   * that need the content request it.
   */
  | { readonly kind: 'closing'; readonly closing: EpochClose; readonly cover?: CloseContent }
  | { readonly kind: 'evidence'; readonly evidence: Evidence }
  /** A voucher, used if names are by invitation. It is sent to every recipient of its claim, ahead of the claim. */
  | { readonly kind: 'voucher'; readonly voucher: Voucher }
  /** A node's signed statement about itself. It goes to the node's presence table, not to the driver. */
  | { readonly kind: 'presence'; readonly presence: Presence }
  /** A node's measurements of the mixnet. The node handles them, not the driver. */
  | { readonly kind: 'quality'; readonly report: QualityReport }
  /** The Nym nodes that a member lists for the federation's own mixnet. The node handles them, not the driver. */
  | { readonly kind: 'nym-nodes'; readonly list: NymNodeList }
  /** A member's notice that its operator has approved a proposal. The node handles it, not the driver. */
  | { readonly kind: 'approval-notice'; readonly notice: ApprovalNotice }
  /** An order with a quorum of approvals. This and the next two go to orders/order-sync.ts, not to the driver. */
  | { readonly kind: 'order'; readonly order: Order }
  | { readonly kind: 'orders-digest'; readonly count: number; readonly digest: Uint8Array }
  /** Requests the orders whose ids lie strictly between the bounds, except the known ones. */
  | {
      readonly kind: 'want-orders'
      readonly after: Uint8Array | undefined
      readonly before: Uint8Array | undefined
      readonly known: readonly Uint8Array[]
    }
  /**
   * A checkpoint with q signatures, a proposal with its proposer's signature, or a vote with its sender's. These and the
   * next message go to checkpoints/checkpoint-service.ts, not to the driver.
   */
  | { readonly kind: 'checkpoint'; readonly checkpoint: Checkpoint }
  | { readonly kind: 'checkpoint-proposal'; readonly checkpoint: Checkpoint }
  | { readonly kind: 'checkpoint-vote'; readonly checkpoint: Checkpoint }
  /** Like `want-ranges` and `ranges`, but about the set that has this digest. */
  | {
      readonly kind: 'want-checkpoint-ranges'
      readonly namesRoot: Uint8Array
      readonly ranges: RangeMessage
    }
  | {
      readonly kind: 'checkpoint-ranges'
      readonly namesRoot: Uint8Array
      readonly ranges: RangeMessage
    }
  | EpochStatusMessage
  /** A node's report about itself, for the operators of its peers. The node handles it, not the driver. */
  | {
      readonly kind: 'status-report'
      readonly epoch: number
      readonly voting: VotingState
      readonly names: number
    }
  /** Requests a claim by slot and id. The answer is the claim, or the slot's certificate. */
  | { readonly kind: 'want-claim'; readonly slot: Uint8Array; readonly value: Uint8Array }
  /** Requests the certificate of a slot. */
  | { readonly kind: 'want-certificate'; readonly slot: Uint8Array }
  /** Requests the content of a member's epoch close. */
  | { readonly kind: 'want-cover'; readonly epoch: number; readonly member: number }
  /** Requests the highest batch number that the receiver has seen among the sender's own votes in an epoch. */
  | { readonly kind: 'want-batch-number'; readonly epoch: number; readonly member: number }
  /**
   * The answer to `want-batch-number`: a vote from that batch, signed by the requester's own key, or undefined if none
   * is known. Without this proof, a faulty node could silence a member by reporting a high number.
   */
  | {
      readonly kind: 'batch-number'
      readonly epoch: number
      readonly member: number
      readonly vote: ProvenVote | undefined
    }
  /**
   * Asks which certificates the receiver has in up to `askedRangesMax` ranges, and gives the sender's own summary of
   * each. The answer is a single `ranges` message.
   */
  | { readonly kind: 'want-ranges'; readonly ranges: RangeMessage }
  | { readonly kind: 'ranges'; readonly ranges: RangeMessage }
  /**
   * Requests up to `wantedSlotsMax` certificates. The answer is one or more `certificates` messages, which omit those
   * that the receiver does not have.
   */
  | { readonly kind: 'want-certificates'; readonly slots: readonly Uint8Array[] }
  /** Up to `messageCertificatesMax` requested certificates. */
  | { readonly kind: 'certificates'; readonly certificates: readonly EncodedCertificate[] }

export type MessageOf<Kind extends PeerMessage['kind']> = Extract<
  PeerMessage,
  { readonly kind: Kind }
>
