/** What the driver needs of the world. CONTRIBUTING.md, "One registration, from the command line to disk". */

import type { CertifiedList, CertifiedSlot, Closing, Cover } from '../proto/decisions/closing.js'
import type { Evidence } from '../proto/decisions/evidence.js'
import type { ProvenVote } from '../proto/decisions/votes.js'
import type { RefusedError } from '../proto/errors.js'
import type { CertifiedManifest, ManifestChain } from '../proto/members/manifest.js'
import type { Voucher } from '../proto/members/voucher.js'
import type { Certificate } from '../proto/names/certificate.js'
import type { Signatures, Signer, Verified } from '../proto/signatures/signatures.js'
import type { EncodedCertificate, PeerMessage } from './messages.js'
import type { PlantedFault } from './rules/planted-faults.js'
import type { RangeSet } from './rules/range-set.js'
import type { Timeouts } from './rules/round-timeouts.js'
import type { Hex, Slot, ValidClaim } from './rules/slot.js'

/** A certificate with when this member first stored it, by its own clock. */
export interface StoredCertificate {
  readonly certificate: Certificate
  readonly storedAtMs: number
}

/** With its exact encoding, if that is at hand: it need not be made again. */
export interface WrittenCertificate extends StoredCertificate {
  readonly encoded?: Uint8Array | undefined
}

/** A CLOSE with all that it covers, verified. */
export interface CoveredClosing {
  readonly closing: Verified<Closing>
  readonly cover: Verified<Cover>
}

/** Some of the certified slots that a CLOSE covers. */
export interface CoverPage {
  readonly epoch: number
  readonly member: number
  /** Index of the first. A page has `partCertifiedMax` (proto/limits.ts), the last one perhaps fewer. */
  readonly from: number
  readonly certified: readonly CertifiedSlot[]
}

/** The highest number of a member's vote batches in an epoch that is known here, our own included. */
export interface BatchNumber {
  readonly epoch: number
  /** Index in the epoch's manifest. */
  readonly member: number
  readonly number: number
  /** A vote of that batch, which proves the number to its signer; undefined for our own. */
  readonly vote: ProvenVote | undefined
}

/** Everything that one turn of the driver changes: it becomes durable as a whole or not at all. */
export interface Writes {
  readonly batchNumbers: readonly BatchNumber[]
  /** Undecided slots, each replacing what was stored of it. */
  readonly slots: readonly Slot[]
  /** Slots that were dropped without a decision. */
  readonly dropped: readonly Hex[]
  /** Each also ends its slot's undecided state; of one that is stored already, the earlier time stays. */
  readonly certificates: readonly WrittenCertificate[]
  /** By rising epoch, following the newest stored. */
  readonly manifests: readonly CertifiedManifest[]
  /** Of a CLOSE with many names, in turns before it: its own cover is then what `coverPages` gives. */
  readonly coverPages?: readonly CoverPage[] | undefined
  readonly closings: readonly CoveredClosing[]
  /** The newest epoch in which this member has settled. */
  readonly settled?: number | undefined
  readonly evidence: readonly Evidence[]
  /** Where names are by invitation. Those of earlier days than `firstDay` are forgotten. */
  readonly vouchers?: { readonly taken: readonly Voucher[]; readonly firstDay: number } | undefined
  /**
   * Whether a power failure may undo it, together with all that was written later: no vote rests on it, and others have
   * it too. A crash of the process may not undo it.
   */
  readonly mayBeLost?: boolean
}

/** Reads see what was committed, also while it is not yet durable. Throwing is a fault: the driver stops. */
export interface MemberStore {
  certificateAt(name: string, sequence: number): StoredCertificate | undefined
  /** The highest sequence of a name. */
  newest(name: string): StoredCertificate | undefined
  certificateOf(slot: Uint8Array): StoredCertificate | undefined
  /** The same, for others. */
  encodedOf(slot: Uint8Array): EncodedCertificate | undefined
  /** The id that is certified for a slot. */
  idOf(slot: Uint8Array): Uint8Array | undefined
  /**
   * Certified name slots by rising slot, up to so many. Manifest slots are certified by the chain.
   * @param after where the last ones ended; undefined: from the first on
   */
  certifiedAfter(after: Uint8Array | undefined, countMax: number): readonly CertifiedSlot[]
  /** The same as ranges, without reading them all. It stands for the set as it is whenever it is asked. */
  rangeSet(): RangeSet
  /** The chain from the genesis, which was verified before it was stored. */
  manifests(): readonly CertifiedManifest[]
  /** All undecided slots, as last written; of votes and proposals only our own, no timers. */
  slots(): readonly Slot[]
  /** What they cover of certified slots is read when it is looked at. */
  closings(epoch: number): readonly CoveredClosing[]
  /** The pages written for a CLOSE that will cover so many names. */
  coverPages(epoch: number, member: number, length: number): CertifiedList
  /** The newest epoch in which this member has settled; 0 in a new store. */
  settled(): number
  evidence(): readonly Evidence[]
  batchNumber(epoch: number, member: number): BatchNumber | undefined
  vouchers(): readonly Voucher[]
  /**
   * One transaction. `onDurable` is called once it is on disk, or written if it may be lost: at once or later,
   * and never after a fault.
   */
  commit(writes: Writes, onDurable: () => void): void
}

/** Node keys, hex: how members call each other. */
export type NodeId = Hex

/** Never throws: what cannot be sent is lost. */
export interface Overlay {
  /** To everyone, as far as they can be reached; best effort. */
  broadcast(message: PeerMessage): void
  /** To one node; best effort. */
  send(to: NodeId, message: PeerMessage): void
  /** Nodes that can be reached now. */
  peers(): readonly NodeId[]
}

export interface Timers {
  /** Milliseconds since 1970, by this member's own clock. */
  now(): number
  /** @returns how to call it off */
  after(ms: number, run: () => void): () => void
  /** Runs something after the events that already wait, so that what comes together is one turn. */
  defer(run: () => void): void
}

/** Voting keys, one for an epoch; in no backup or export. */
export interface VotingKeys {
  /** Undefined when there is none, or it is erased. */
  signer(epoch: number): Signer | undefined
  erase(epoch: number): void
}

/** Verifies certificates before the driver takes them, off its thread when that pays. */
export interface Verification {
  /**
   * Decodes and opens each (proto/names/certificate.ts) under the chain as it is.
   * @param done is told, once and never within this call, which of them hold; with `undefined` when none
   *   was looked at. It may come later than that of a later call.
   */
  open(
    certificates: readonly EncodedCertificate[],
    chain: ManifestChain,
    done: (holds: readonly boolean[] | undefined) => void,
  ): void
}

export interface DriverSettings {
  readonly timeouts: Timeouts
  /** The slow tick at which undecided slots are sent again, ms. */
  readonly resendMs: number
  /** Between two reconciliations with a peer, ms. */
  readonly reconcileMs: number
  /**
   * How long the first q members of a slot are given to decide it before it is sent to everyone
   * (slots/vote-recipients.ts), ms. 0: at once.
   */
  readonly firstQuorumMs: number
  /** Inputs that may wait. */
  readonly queueMax: number
  /** Undecided slots that may be open. */
  readonly slotsMax: number
  /** Names that a turn goes through at the change of an epoch, and those on a page; else the defaults. */
  readonly namesOfTurn?: number | undefined
  readonly namesOfPage?: number | undefined
}

export interface DriverParts {
  readonly store: MemberStore
  readonly overlay: Overlay
  readonly timers: Timers
  readonly keys: VotingKeys
  readonly signatures: Signatures
  /** Our own, 32 bytes: tells which member we are. */
  readonly nodeKey: Uint8Array
  readonly settings: DriverSettings
  /** Without it everything is verified in its turn. */
  readonly verification?: Verification | undefined
  /**
   * Told of every certificate once it is durable, decided here or fetched, before anybody is answered. None
   * of these may throw, nor may an answer: it would stop the driver.
   */
  readonly onCertified?: ((certificate: Certificate) => void) | undefined
  readonly onManifest?: ((chain: ManifestChain) => void) | undefined
  /** Told once; nothing is received or sent after it. */
  readonly onFault: (fault: unknown) => void
  /** For the simulator's mutants only. */
  readonly planted?: PlantedFault | undefined
  /** For the simulator's members of earlier versions only: a retired name is kept from its former owner too. */
  readonly keepsOutFormerOwners?: boolean | undefined
  /** For these, too: prevotes go to all first q members, and none are handed out. */
  readonly gathersNoVotes?: boolean | undefined
}

/** What becomes of a claim. */
export type Answer =
  | { readonly outcome: 'certified' | 'taken'; readonly certificate: Certificate }
  | { readonly outcome: 'decided'; readonly manifest: CertifiedManifest; readonly won: boolean }
  | { readonly outcome: 'refused'; readonly refusal: RefusedError }
  | { readonly outcome: 'faulted'; readonly fault: unknown }

/** What a lookup may be answered with, and the epoch in which it stands. docs/protocol/names.md, "Asking a quorum". */
export type Known =
  /** The newest known; only a settled member knows that no newer one was certified before its epoch. */
  | {
      readonly kind: 'certificate'
      readonly certificate: Certificate
      readonly settled: boolean
      readonly epoch: number
    }
  /** Precommitted, or locked at settling: neither held nor absent. */
  | { readonly kind: 'pending'; readonly value: Uint8Array; readonly epoch: number }
  | { readonly kind: 'absent'; readonly epoch: number }
  /** Not settled in its epoch, so it may not know what was certified before. */
  | { readonly kind: 'unsettled' }

/** What is known of a node that this one compares its certified names with. */
export interface PeerStatus {
  readonly peer: NodeId
  /** As it last said; undefined before. */
  readonly epoch: number | undefined
  readonly settled: boolean | undefined
  /** How many names it last said that it has. */
  readonly names: number | undefined
  /** When a comparison with it was last completed, by this node's clock; undefined: never. */
  readonly comparedAtMs: number | undefined
  /** Whether that found the same names on both sides, but for those of the last moments. */
  readonly agrees: boolean
}

/** Why a node does not vote now. */
export interface NotVoting {
  readonly code:
    | 'mirror'
    /** Its manifest lists no voting key of it. */
    | 'unlisted'
    /** The listed key is not here. */
    | 'no-key'
    | 'settling'
    /** Others hold votes of it that its disk does not. */
    | 'restored'
    /** It asks others for its last votes. */
    | 'asking'
  /** A sentence. */
  readonly reason: string
}

/** Progress of a member at the change of an epoch, which takes long when there are many names. */
export interface EpochWork {
  /** Writing its CLOSE; checking that of another member; looking which of its names are not here. */
  readonly doing: 'closing' | 'checking' | 'comparing'
  readonly names: number
  readonly of: number
}

export interface DriverStatus {
  readonly epoch: number
  readonly settled: boolean
  /** Undefined: there is none. */
  readonly epochWork: EpochWork | undefined
  /** Whether this member votes now, and if not, why. */
  readonly voting: true | NotVoting
  readonly undecided: number
  readonly waiting: number
  /** Members of the current epoch that evidence exposes, by index. */
  readonly exposed: readonly number[]
  /** Slots of which two certificates were seen: more members lie than the federation bears. */
  readonly contradicted: number
  /** Where names are by invitation: those who have vouched for somebody. */
  readonly vouchers: readonly VouchersOfMember[]
  /**
   * Whether q members of the current epoch, this one included if it is one, were found to hold the same
   * names within the last two intervals of reconciliation. Names that were certified since the interval
   * before a comparison may differ, as they always do under load; nothing older may, on either side.
   */
  readonly synced: boolean
  /** The smallest range that was last found to differ, as the hex digits with which its slots begin; '': all slots. */
  readonly divergingRange: string | undefined
  /** Names that are missing here: known by slot, or by how many more f+1 members say that they have. */
  readonly lag: number
  /** Nodes that were heard of or compared with, while they can be reached. */
  readonly peers: readonly PeerStatus[]
}

/** For how many first names a member has vouched in about a week. */
export interface VouchersOfMember {
  readonly member: NodeId
  readonly given: number
  /** Numbers that it has used for two registrations: it lies, or its disk is an old copy. */
  readonly usedTwice: number
}

/** A name that several claim, or whose first round decided nothing. */
export interface NameContest {
  readonly name: string
  /** That are known here. */
  readonly claims: number
  readonly round: number
  readonly step: Slot['step']
  /** Members whose votes of this round are known here. */
  readonly voters: number
}

export interface Driver {
  readonly status: DriverStatus
  /** As in `status`, without the cost of the rest. */
  readonly epochWork: EpochWork | undefined
  /** Those that are being decided, the oldest first. */
  contests(countMax: number): readonly NameContest[]
  readonly chain: ManifestChain
  /**
   * A claim at our own door, of which valid(v) holds (rules/validity.ts). Answered exactly once.
   * @param voucher for the first claim of a name, where names are by invitation
   */
  submit(claim: ValidClaim, answer: (answer: Answer) => void, voucher?: Voucher | undefined): void
  /** @returns `ignore` for what does not fit the queue, so that gossip does not hand it on */
  // biome-ignore lint/suspicious/noConfusingVoidType: whoever has nothing to say of it returns nothing.
  receive(from: NodeId, message: PeerMessage): void | 'ignore'
  /** A node can be reached from now on. */
  connected(peer: NodeId): void
  look(name: string): Known
  /** Asks the other members when they stored a certificate, and lowers the stored time if enough of them had it earlier. */
  askStoredTimes(slot: Uint8Array): void
  /** The store has failed elsewhere: owners who wait are answered with that fault. */
  fail(fault: unknown): void
  /** Takes nothing more; `idle` is called when what was taken is durable and sent, and no timer runs. */
  close(idle: () => void): void
}
