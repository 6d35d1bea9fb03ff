/**
 * The interfaces between the driver and its environment: store, overlay, timers, keys and settings. See
 * CONTRIBUTING.md, "One registration, from the command line to disk".
 */

import type { Checkpoint } from '../proto/checkpoints/checkpoint.js'
import type {
  CertifiedList,
  CertifiedSlot,
  CloseContent,
  EpochClose,
} from '../proto/decisions/epoch-close.js'
import type { Evidence } from '../proto/decisions/evidence.js'
import type { ProvenVote } from '../proto/decisions/votes.js'
import type { RefusedError } from '../proto/errors.js'
import type { CertifiedManifest, Manifest, ManifestChain } from '../proto/members/manifest.js'
import type { Voucher } from '../proto/members/voucher.js'
import type { Certificate } from '../proto/names/certificate.js'
import type { SignatureVerifier, Signer, Verified } from '../proto/signatures/signatures.js'
import type { EncodedCertificate, PeerMessage } from './messages.js'
import type { RangeSet } from './rules/range-set.js'
import type { RoundTimeouts } from './rules/round-timeouts.js'
import type { Hex, Slot, ValidClaim } from './rules/slot.js'

/** A certificate with the time at which this member first stored it, by its own clock. */
export interface StoredCertificate {
  readonly certificate: Certificate
  readonly storedAtMs: number
}

/** A certificate to store. If its exact encoding is available, it is included so that it need not be encoded again. */
export interface WrittenCertificate extends StoredCertificate {
  readonly encoded?: Uint8Array | undefined
  /** Whether it replaces a corrupt copy of the same registration. */
  readonly isRepair?: boolean | undefined
}

/** A verified epoch close (`closing`) with its verified content (`cover`). */
export interface CloseWithContent {
  readonly closing: Verified<EpochClose>
  readonly cover: Verified<CloseContent>
}

/** One page of the certified slots in the content of an epoch close. */
export interface CloseContentPage {
  readonly epoch: number
  readonly member: number
  /**
   * The index of the page's first slot. A page has `partCertifiedMax` slots (proto/limits.ts); the last may have fewer.
   */
  readonly from: number
  readonly certified: readonly CertifiedSlot[]
}

/** The highest known number of a member's vote batches in an epoch. It is also kept for this member itself. */
export interface BatchNumber {
  readonly epoch: number
  /** The member's index in the epoch's manifest. */
  readonly member: number
  readonly number: number
  /** A vote from that batch, which proves the number to its signer. Undefined for our own batches. */
  readonly vote: ProvenVote | undefined
}

/** All changes of one turn of the driver. They become durable atomically. */
export interface TurnWrites {
  readonly batchNumbers: readonly BatchNumber[]
  /** The undecided slots to store. Each replaces its stored version. */
  readonly slots: readonly Slot[]
  /** Slots that were dropped without a decision. */
  readonly dropped: readonly Hex[]
  /**
   * The certificates to store. Each also removes its slot's undecided state. If one is stored already, the earlier time
   * is kept.
   */
  readonly certificates: readonly WrittenCertificate[]
  /** The slots whose certificates are deleted as forged, after `certificates` have been stored. */
  readonly discarded?: readonly Uint8Array[] | undefined
  /** The manifests to append after the newest stored one, in ascending order of epoch. */
  readonly manifests: readonly CertifiedManifest[]
  /**
   * The pages of a large epoch close, which are written in the turns before the close itself. Its content is then the
   * list that `MemberStore.coverPages` returns.
   */
  readonly coverPages?: readonly CloseContentPage[] | undefined
  readonly closings: readonly CloseWithContent[]
  /** The newest epoch in which this member has settled. */
  readonly settled?: number | undefined
  /** The checkpoint with which this node has sealed all earlier epochs. */
  readonly seal?: Checkpoint | undefined
  readonly evidence: readonly Evidence[]
  /** The new vouchers, if names are by invitation. Vouchers of days before `firstDay` are deleted. */
  readonly vouchers?: { readonly taken: readonly Voucher[]; readonly firstDay: number } | undefined
  /**
   * Whether a power failure may undo this write, together with all later ones. That is allowed if no vote depends on it
   * and other nodes have the data too. A crash of the process must not undo it.
   */
  readonly mayBeLost?: boolean
}

/** Writes that change nothing, as a base for those that change one kind of data. */
export const emptyWrites: TurnWrites = {
  batchNumbers: [],
  slots: [],
  dropped: [],
  certificates: [],
  manifests: [],
  closings: [],
  evidence: [],
}

/**
 * The durable store of a member. Reads see committed writes even before these are durable. Any exception is a fault
 * that stops the driver.
 */
export interface MemberStore {
  certificateAt(name: string, sequence: number): StoredCertificate | undefined
  /** Returns the name's certificate with the highest sequence number. */
  newest(name: string): StoredCertificate | undefined
  certificateOf(slot: Uint8Array): StoredCertificate | undefined
  /** Returns the certificate of a slot in its stored encoding, for sending to peers. */
  encodedCertificateOfSlot(slot: Uint8Array): EncodedCertificate | undefined
  /** Returns the registration id that is certified for a slot. */
  certifiedIdOfSlot(slot: Uint8Array): Uint8Array | undefined
  /**
   * Returns up to `countMax` certified name slots in ascending order. Manifest slots are not included, since the chain
   * certifies them.
   * @param after The last slot of the previous call, or undefined to start at the beginning.
   */
  certifiedAfter(after: Uint8Array | undefined, countMax: number): readonly CertifiedSlot[]
  /** Returns the certified name slots as a range set, without reading them all. It is a live view of the store. */
  rangeSet(): RangeSet
  /** Returns the manifest chain from the genesis on. It was verified before it was stored. */
  manifests(): readonly CertifiedManifest[]
  /** Returns all undecided slots as last written. They contain only our own votes and proposals, and no timers. */
  undecidedSlots(): readonly Slot[]
  /** Returns the stored closes of an epoch. Their lists of certified slots are read lazily. */
  epochCloses(epoch: number): readonly CloseWithContent[]
  /** Returns the pages written for an epoch close as one list of `length` certified slots. */
  coverPages(epoch: number, member: number, length: number): CertifiedList
  /** Returns the newest epoch in which this member has settled, or 0 in a new store. */
  settledEpoch(): number
  /** Returns the newest checkpoint with which this node has sealed all earlier epochs, if any. */
  seal(): Checkpoint | undefined
  evidence(): readonly Evidence[]
  batchNumber(epoch: number, member: number): BatchNumber | undefined
  vouchers(): readonly Voucher[]
  /**
   * Writes all changes in one transaction. `onDurable` is called once they are on disk or, with `mayBeLost`, once they
   * are written. It may be called synchronously or later, but never after a fault.
   */
  commit(writes: TurnWrites, onDurable: () => void): void
}

/** A node key in hex, by which nodes identify each other. */
export type NodeId = Hex

/** The network between nodes. Its methods never throw: a message that cannot be sent is dropped. */
export interface Overlay {
  /** Sends a message to all reachable nodes, without a delivery guarantee. */
  broadcast(message: PeerMessage): void
  /** Sends a message to one node, without a delivery guarantee. */
  send(to: NodeId, message: PeerMessage): void
  /** Returns the nodes that are currently reachable. */
  peers(): readonly NodeId[]
}

export interface Timers {
  /** Returns the milliseconds since 1970, by this member's own clock. */
  now(): number
  /**
   * Calls `run` after `ms` milliseconds.
   * @returns A function that cancels the timer.
   */
  after(ms: number, run: () => void): () => void
  /** Calls `run` after the events that are already pending, so that inputs that arrive together share one turn. */
  defer(run: () => void): void
}

/**
 * The member's voting keys, one per epoch. They are left out of exports and backups, except the backup of a
 * federation's sole member.
 */
export interface VotingKeys {
  /** Returns the signer for an epoch, or undefined if there is no key or it was erased. */
  signer(epoch: number): Signer | undefined
  erase(epoch: number): void
}

/** Verifies certificates before the driver handles them, on another thread when that is worthwhile. */
export interface CertificateVerifier {
  /**
   * Decodes and verifies each certificate (proto/names/certificate.ts) against the given chain.
   * @param done Called exactly once, never synchronously, with whether each certificate is valid, or with undefined if
   *   none was checked. Calls may complete out of order.
   */
  verifyCertificates(
    certificates: readonly EncodedCertificate[],
    chain: ManifestChain,
    done: (verdicts: readonly boolean[] | undefined) => void,
  ): void
}

export interface DriverSettings {
  readonly timeouts: RoundTimeouts
  /** The interval of the resend tick, at which undecided slots are sent again. */
  readonly resendMs: number
  /** The interval between two reconciliations with a peer. */
  readonly reconcileMs: number
  /**
   * The time that the first quorum of a slot gets to decide it before the slot is broadcast (slots/vote-recipients.ts).
   * With 0, every slot is broadcast immediately.
   */
  readonly firstQuorumMs: number
  /**
   * The maximum number of queued claims from owners. The queue quotas of peers are fractions of it (input-queue.ts).
   */
  readonly queueMax: number
  /** The maximum number of open, undecided slots. */
  readonly slotsMax: number
  /**
   * The number of names handled per turn during an epoch change, and the number stored per page. Both have defaults.
   */
  readonly namesOfTurn?: number | undefined
  readonly namesOfPage?: number | undefined
}

/** Something that has the signatures of a quorum, but that the federation cannot have decided. */
export interface Forgery {
  /** `succession` is a certificate that does not follow from its predecessor. The others are signed with old keys. */
  readonly kind: 'certificate' | 'order' | 'manifest' | 'succession'
  /** The epoch whose voting keys have signed it. */
  readonly epoch: number
  readonly name?: string | undefined
  /** The peer that passed it on. Undefined if this node had stored it, and has discarded it now. */
  readonly from: NodeId | undefined
}

export interface DriverDeps {
  readonly store: MemberStore
  readonly overlay: Overlay
  readonly timers: Timers
  readonly keys: VotingKeys
  readonly signatures: SignatureVerifier
  /** This node's 32-byte public key, which identifies it among the members of a manifest. */
  readonly nodeKey: Uint8Array
  readonly settings: DriverSettings
  /**
   * Whether this node's own operator has approved a manifest. The answer must come from a local record and not from the
   * manifest's approvals, which anybody with a backup of the node key can sign. By default no manifest is approved.
   */
  readonly isApprovedByOperator?: ((manifest: Manifest) => boolean) | undefined
  /** The verifier for fetched certificates. Without one, the driver verifies everything within its turns. */
  readonly verification?: CertificateVerifier | undefined
  /**
   * Called for every certificate, decided here or fetched, once it is durable and before any owner is answered. Neither
   * these callbacks nor an owner's answer callback may throw, since that would stop the driver.
   */
  readonly onCertified?: ((certificate: Certificate) => void) | undefined
  readonly onManifest?: ((chain: ManifestChain) => void) | undefined
  /** Called for each forgery that this node refuses or discards. */
  readonly onForgery?: ((forgery: Forgery) => void) | undefined
  /** Called once, when a fault stops the driver. Nothing is received or sent afterwards. */
  readonly onFault: (fault: unknown) => void
  /**
   * Makes the quarantine of a retired name apply to its former owner too. Only the simulator sets it, to model older
   * members.
   */
  readonly keepsOutFormerOwners?: boolean | undefined
  /**
   * Sends prevotes to the whole first quorum, and distributes no polkas. Only the simulator sets it, to model older
   * members.
   */
  readonly gathersNoVotes?: boolean | undefined
}

/** The outcome of a submitted claim. */
export type ClaimOutcome =
  | { readonly outcome: 'certified' | 'taken'; readonly certificate: Certificate }
  | { readonly outcome: 'decided'; readonly manifest: CertifiedManifest; readonly won: boolean }
  | { readonly outcome: 'refused'; readonly refusal: RefusedError }
  | { readonly outcome: 'faulted'; readonly fault: unknown }

/** The result of a name lookup, with the epoch in which it holds. See docs/protocol/names.md, "Asking a quorum". */
export type NameLookupResult =
  /**
   * The newest known certificate. Only a settled member can be sure that no newer one was certified in an earlier
   * epoch.
   */
  | {
      readonly kind: 'certificate'
      readonly certificate: Certificate
      readonly settled: boolean
      readonly epoch: number
    }
  /**
   * This member precommitted a value, or adopted a lock on it when settling. The name is neither registered nor absent.
   */
  | { readonly kind: 'pending'; readonly value: Uint8Array; readonly epoch: number }
  | { readonly kind: 'absent'; readonly epoch: number }
  /** This node has not settled in its epoch, so it may not know what was certified earlier. */
  | { readonly kind: 'unsettled' }

/** The sync status of a peer with which this node compares its certified names. */
export interface PeerStatus {
  readonly peer: NodeId
  /** The epoch that the peer last reported, or undefined before its first report. */
  readonly epoch: number | undefined
  readonly settled: boolean | undefined
  /** The number of names that the peer last reported. */
  readonly names: number | undefined
  /** The time of the last completed comparison with the peer, by this node's clock. Undefined if there was none. */
  readonly comparedAtMs: number | undefined
  /** Whether that comparison found the same names on both sides, apart from very recent ones. */
  readonly agrees: boolean
}

/** The reason why a node currently does not vote. */
export interface NotVoting {
  readonly code:
    | 'mirror'
    /** The manifest lists no voting key for this member. */
    | 'unlisted'
    /** This node does not have the voting key that the manifest lists. */
    | 'no-key'
    | 'settling'
    /** Other nodes have votes by this member that its disk lacks, so it was restored from an old copy. */
    | 'restored'
    /** The member is still asking the others for its last votes. */
    | 'asking'
  /** A human-readable explanation. */
  readonly reason: string
}

/** The progress of a member during an epoch change, which takes long when there are many names. */
export interface EpochWork {
  /**
   * The current task: building its own epoch close, verifying another member's, or finding which of the listed names it
   * lacks.
   */
  readonly doing: 'closing' | 'checking' | 'comparing'
  readonly names: number
  readonly of: number
}

export interface DriverStatus {
  readonly epoch: number
  readonly settled: boolean
  /** The progress of the epoch change, or undefined if no such work is running. */
  readonly epochWork: EpochWork | undefined
  /** True if this member currently votes, and otherwise the reason why it does not. */
  readonly voting: true | NotVoting
  readonly undecided: number
  readonly waiting: number
  /** The indexes of the current members against which there is evidence of misbehaviour. */
  readonly exposed: readonly number[]
  /**
   * The number of slots for which two different certificates were seen, which means that more members are faulty than
   * the federation tolerates.
   */
  readonly contradicted: number
  /** The members that have issued vouchers, if names are by invitation. */
  readonly vouchers: readonly VouchersOfMember[]
  /**
   * Whether a quorum of the current members, including this node if it is one, was found to have the same names within
   * the last two reconciliation intervals. Names certified since one interval before a comparison may differ, as they
   * always do under load. No older name may differ, on either side.
   */
  readonly synced: boolean
  /** The hex prefix of the smallest slot range that was last found to differ. The empty string means all slots. */
  readonly divergingRange: string | undefined
  /**
   * The number of names that this node lacks: those whose slots it knows to be missing, or the surplus that f+1 members
   * report.
   */
  readonly lag: number
  /** The reachable peers that have reported their status or were compared with. */
  readonly peers: readonly PeerStatus[]
}

/** The number of first claims for which a member has issued vouchers in about the last week. */
export interface VouchersOfMember {
  readonly member: NodeId
  readonly given: number
  /**
   * How many voucher numbers the member used for two registrations. Such a member is dishonest, or its disk is an old
   * copy.
   */
  readonly usedTwice: number
}

/** A name that has several rival claims, or whose first round reached no decision. */
export interface NameContest {
  readonly name: string
  /** The number of claims known to this node. */
  readonly claims: number
  readonly round: number
  readonly step: Slot['step']
  /** The number of members whose votes in this round are known to this node. */
  readonly voters: number
}

/** The state of a member that currently votes, as far as signing a checkpoint depends on it. */
export interface SigningState {
  readonly epoch: number
  /** The member's index in the epoch's manifest. */
  readonly member: number
  readonly signer: Signer
  /** Returns the name slots that the member has precommitted or decided, but that its store may lack. */
  unstoredSlots(): readonly Uint8Array[]
}

export interface Driver {
  readonly status: DriverStatus
  /** The same as `status.epochWork`, without the cost of computing the whole status. */
  readonly epochWork: EpochWork | undefined
  /** Returns up to `countMax` contested names that are still being decided, oldest first. */
  contestedNames(countMax: number): readonly NameContest[]
  readonly chain: ManifestChain
  /**
   * Submits a claim that an owner sent to this node. The claim must satisfy valid(v) (rules/validity.ts). `answer` is
   * called exactly once.
   * @param voucher The voucher for a first claim, if names are by invitation.
   */
  submit(
    claim: ValidClaim,
    answer: (answer: ClaimOutcome) => void,
    voucher?: Voucher | undefined,
  ): void
  /**
   * Queues a message from a peer.
   * @returns `ignore` if it does not fit the queue, so that gossip does not forward it.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: an implementation that accepts the message returns nothing.
  receive(from: NodeId, message: PeerMessage): void | 'ignore'
  /** Notifies the driver that a peer has become reachable. */
  connected(peer: NodeId): void
  lookUpName(name: string): NameLookupResult
  /** Returns undefined unless this member currently votes. */
  signingState(): SigningState | undefined
  /**
   * Returns the time at which this member first precommitted or stored a slot. It is minus infinity for an old slot, and
   * for one that the member found at startup or inherited from the previous epoch.
   */
  dateOfSlot(key: Hex): number
  /** Asks the members for their copies of a certificate, which may correct its stored time or repair it. */
  askStoredTimes(slot: Uint8Array): void
  /** Notifies the driver of a checkpoint that this node has begun to serve. Those of peers go to `receive`. */
  onOwnCheckpoint(checkpoint: Checkpoint): void
  /** The newest valid checkpoint of the current epoch that any node has announced, even if this node cannot serve it. */
  readonly announcedCheckpoint: Checkpoint | undefined
  /** The newest checkpoint with which this node has sealed all earlier epochs. */
  readonly seal: Checkpoint | undefined
  /** Whether the driver may still discard stored certificates, because no checkpoint has confirmed them yet. */
  readonly mayDiscard: boolean
  /** Whether the handover is going on, so that signatures of this closed epoch count if they come from this peer. */
  acceptsInHandover(epoch: number, from: NodeId): boolean
  /** Notifies the driver that `VotingKeys` no longer returns some keys. It casts no vote with them from now on. */
  onVotingKeysRemoved(): void
  /** Stops the driver because the store failed elsewhere. Waiting owners are answered with that fault. */
  stopWithFault(fault: unknown): void
  /**
   * Stops accepting inputs. `idle` is called once all accepted inputs are durable, their messages are sent, and no
   * timer runs.
   */
  close(idle: () => void): void
}
