/**
 * Handles the epoch closes (CLOSE) of the other members of the previous epoch: records them, requests their content,
 * verifies it, and searches it for hidden locks. See docs/protocol/deciding.md, "Evidence", and
 * docs/protocol/epochs.md, "Epoch close".
 */
import { assert } from '../../proto/basics/assert.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedList,
  type CloseContent,
  type EpochClose,
  summariseCloseContent,
  verifyCloseContentInSteps,
  verifyEpochClose,
} from '../../proto/decisions/epoch-close.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { manifestAtEpoch } from '../../proto/members/manifest.js'
import { markAsVerified, type Verified } from '../../proto/signatures/signatures.js'
import { searchedCertificatesMax } from '../limits.js'
import type { CloseWithContent, DriverDeps, NodeId } from '../ports.js'
import type { OpenSlots } from '../slots/open-slots.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { EvidencePool } from '../state/evidence-pool.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import { findUncoveredSlots, type SliceSizes, storeCertifiedPages } from './close-content.js'
import type { IncrementalTask, IncrementalTaskQueue } from './incremental-tasks.js'

export interface ClosingsOfOthersDeps {
  readonly driver: Pick<DriverDeps, 'store' | 'signatures'>
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly openSlots: OpenSlots
  readonly evidencePool: EvidencePool
  readonly work: IncrementalTaskQueue
  readonly portions: SliceSizes
  /** Returns our own close of the previous epoch, or `writing` while its content is still being built. */
  readonly ours: () => CloseWithContent | 'writing' | undefined
  /**
   * Called with each verified epoch close while this member has not settled. The returned task may span several turns.
   * @param isAllCertified Whether all names in the close are known to be certified on this node.
   */
  readonly onChecked: (
    covered: CloseWithContent,
    isAllCertified: boolean,
    turn: Turn,
  ) => IncrementalTask
}

/**
 * The time allowed for the content of an epoch close to arrive grows by one tick for every this many names. After that
 * it is requested again.
 */
const namesPerTick = 262_144

const noLocks = summariseCloseContent({ certified: [], locks: [] })

export class PeerCloses {
  readonly #deps: ClosingsOfOthersDeps
  /** The first epoch close seen from each member. This includes our own, and those that were not used for settling. */
  readonly #seen = new Map<number, Verified<EpochClose>>()
  /** The members for whose epoch close the complete content has been verified. */
  readonly #verifiedMembers = new Set<number>()
  /** The contents that are being verified or queued for it. The key is `sender/member`, and the value is the member. */
  readonly #checking = new Map<string, number>()
  /** For each member, the nodes that were asked for its content, and the ticks left until those requests expire. */
  readonly #contentRequests = new Map<number, { readonly nodes: Set<NodeId>; ticks: number }>()

  constructor(deps: ClosingsOfOthersDeps) {
    this.#deps = deps
  }

  clear(): void {
    this.#seen.clear()
    this.#verifiedMembers.clear()
    this.#checking.clear()
    this.#contentRequests.clear()
  }

  /** Records an epoch close that needs no verification: our own, or one loaded from our disk. */
  addWithoutVerifying(closing: Verified<EpochClose>): void {
    this.#seen.set(closing.member, closing)
    this.#verifiedMembers.add(closing.member)
  }

  // ---------------------------------------------------------------- requesting content

  /**
   * Handles an epoch close that arrived without its content, and asks the sender for the content once.
   * @throws RefusedError
   */
  onEpochClose(closing: EpochClose, from: NodeId, turn: Turn): void {
    if (!this.#verifyAndRecord(closing, turn)) return
    const { membership } = this.#deps
    const { epoch, member } = closing
    if (this.#hasCloseContentOf(member) || this.#tryAvoidDownload(closing, turn)) return
    const asked = this.#contentRequests.get(member) ?? newContentRequest(closing)
    if (asked.nodes.has(from)) return
    // Ask more members than can be faulty in either epoch, so that at least one that has the content is asked.
    const members = [
      ...membership.current.members,
      ...manifestAtEpoch(membership.chain, epoch).members,
    ]
    const isMember = members.some(({ nodeKey }) => bytesToHex(nodeKey) === from)
    if (!isMember || asked.nodes.size > 2 * faultsTolerated(members.length)) return
    asked.nodes.add(from)
    this.#contentRequests.set(member, asked)
    turn.queueSend({ kind: 'want-cover', epoch, member }, from)
  }

  /**
   * Runs at each tick, and requests missing content from the signer of each epoch close. If the signer is gone, other
   * members announce that they have the content, and are asked then.
   */
  requestMissingContent(turn: Turn): void {
    for (const [member, asked] of this.#contentRequests) {
      asked.ticks -= 1
      if (asked.ticks <= 0) this.#contentRequests.delete(member)
    }
    for (const closing of this.#seen.values()) this.#requestFromSigner(closing, turn)
  }

  /** Called when our own epoch close is complete. Requests the content of the large closes that differ from ours. */
  onOwnCloseSigned(turn: Turn): void {
    for (const closing of this.#seen.values()) {
      if (this.#exceedsOnePage(closing)) this.#requestFromSigner(closing, turn)
    }
  }

  #requestFromSigner(closing: EpochClose, turn: Turn): void {
    const { epoch, member } = closing
    const signer = this.#deps.membership.nodeIdOfMember(member, epoch)
    if (
      signer === undefined ||
      this.#hasCloseContentOf(member) ||
      this.#contentRequests.has(member)
    )
      return
    if (this.#tryAvoidDownload(closing, turn)) return
    turn.queueSend({ kind: 'want-cover', epoch, member }, signer)
    const asked = newContentRequest(closing)
    if (asked.ticks > 1) this.#contentRequests.set(member, { ...asked, nodes: new Set([signer]) })
  }

  /** Whether this node has the content of the member's epoch close, verified or awaiting verification. */
  #hasCloseContentOf(member: number): boolean {
    return this.#verifiedMembers.has(member) || [...this.#checking.values()].includes(member)
  }

  #exceedsOnePage({ certifiedCount }: EpochClose): boolean {
    return certifiedCount > this.#deps.portions.perPage
  }

  /**
   * Avoids downloading a large content. Members that are in sync close with the same names, so our own list can often
   * be verified in its place. While our own list is still being built, no large content is requested.
   * @returns Whether the content must not be requested.
   */
  #tryAvoidDownload(closing: EpochClose, turn: Turn): boolean {
    if (!this.#exceedsOnePage(closing)) return false
    if (this.#deps.ours() === 'writing') return true
    const checked = this.#seen.get(closing.member)
    const certified = this.#sameAsOurs(closing)
    if (checked === undefined || certified === undefined) return false
    this.#queueVerification(checked, { certified, locks: [] }, 'ours', turn)
    return true
  }

  /**
   * Returns the certified slots of our own epoch close if the given close commits to exactly these and has no locks.
   */
  #sameAsOurs(closing: EpochClose): CertifiedList | undefined {
    const ours = this.#deps.ours()
    if (ours === undefined || ours === 'writing') return undefined
    const isSame =
      closing.certifiedCount === ours.closing.certifiedCount &&
      equalBytes(closing.certifiedRoot, ours.closing.certifiedRoot) &&
      closing.locksCount === 0 &&
      equalBytes(closing.locksRoot, noLocks.locksRoot)
    return isSame ? ours.cover.certified : undefined
  }

  // ---------------------------------------------------------------- verifying content

  /**
   * Verifies the signature of an epoch close. A second, different close by the same member becomes evidence.
   * @returns Whether this is the member's first close of the previous epoch, or a copy of it.
   * @throws RefusedError
   */
  #verifyAndRecord(closing: EpochClose, turn: Turn): boolean {
    const { membership, driver, evidencePool } = this.#deps
    if (closing.epoch !== membership.current.epoch - 1) return false
    const first = this.#seen.get(closing.member)
    if (first !== undefined && equalBytes(first.bytes, closing.bytes)) return true
    const checked = verifyEpochClose(closing, membership.chain, driver.signatures)
    if (first !== undefined) {
      evidencePool.verifyStoreAndBroadcast({ kind: 'closings', first, second: checked }, turn)
      return false
    }
    this.#seen.set(closing.member, checked)
    return true
  }

  /**
   * Queues the content of an epoch close for verification. Even a settled member checks it once, to find hidden locks.
   * Each sender may have its own copy queued, so that a corrupt copy cannot keep out a good one.
   * @throws RefusedError
   */
  onCloseContent(closing: EpochClose, cover: CloseContent, from: NodeId, turn: Turn): void {
    const { member } = closing
    if (!this.#verifyAndRecord(closing, turn) || this.#verifiedMembers.has(member)) return
    // Content is requested only from members of the last two epochs, so ignore it from any other node.
    if (this.#checking.has(`${from}/${member}`) || !this.#deps.membership.wasMemberLately(from))
      return
    // Use the epoch close as it was first seen, because the signature of this copy was not verified.
    const checked = this.#seen.get(member)
    assert(checked !== undefined, 'a CLOSE is seen before it is checked')
    this.#queueVerification(checked, cover, from, turn)
  }

  #queueVerification(
    closing: Verified<EpochClose>,
    cover: CloseContent,
    from: string,
    turn: Turn,
  ): void {
    const copyKey = `${from}/${closing.member}`
    this.#checking.set(copyKey, closing.member)
    this.#deps.work.addAndRunIfFirst(this.#verifyAndStoreContent(closing, cover, copyKey), turn)
  }

  /**
   * Verifies the content, searches it for hidden locks, and stores it if this member still needs it to settle.
   * @throws RefusedError if the content does not match the epoch close.
   */
  *#verifyAndStoreContent(
    closing: Verified<EpochClose>,
    cover: CloseContent,
    copyKey: string,
  ): IncrementalTask {
    const { membership, driver, portions } = this.#deps
    const { epoch, member } = closing
    const isOurs = this.#sameAsOurs(closing) === cover.certified
    let turn = yield
    try {
      if (this.#verifiedMembers.has(member)) return
      if (!isOurs) turn = yield* this.#verifyContent(closing, cover, turn)
    } finally {
      this.#checking.delete(copyKey)
    }
    this.#verifiedMembers.add(member)
    const content = markAsVerified(cover)
    turn = yield* this.#findHiddenLocks(closing, content, isOurs, turn)
    if (membership.settled) return
    let { certified } = content
    if (!isOurs) {
      const kept = yield* storeCertifiedPages(
        driver.store,
        { epoch, member },
        certified,
        portions,
        turn,
      )
      certified = kept.certified
      turn = kept.turn
    }
    if (membership.settled) return
    const held = { closing, cover: markAsVerified({ certified, locks: content.locks }) }
    yield* this.#deps.onChecked(held, isOurs, turn)
  }

  /**
   * Checks the content against the signed epoch close, one slice per turn.
   * @returns The turn in which the check finished.
   * @throws RefusedError if the content does not match the epoch close.
   */
  *#verifyContent(
    closing: Verified<EpochClose>,
    cover: CloseContent,
    first: Turn,
  ): Generator<undefined, Turn, Turn> {
    const { membership, driver, portions, work } = this.#deps
    const { certifiedCount: of } = closing
    const { perTurn } = portions
    let turn = first
    let names = 0
    const parts = { chain: membership.chain, signatures: driver.signatures, atOnce: perTurn }
    for (const _ of verifyCloseContentInSteps(closing, cover, parts)) {
      names = Math.min(names + perTurn, of)
      work.progress = { doing: 'checking', names, of }
      turn = yield
    }
    return turn
  }

  /**
   * Searches for slots that the signer precommitted but left out of its epoch close, and records the evidence.
   * @returns The turn in which the search finished.
   */
  *#findHiddenLocks(
    closing: Verified<EpochClose>,
    cover: CloseContent,
    isOurs: boolean,
    first: Turn,
  ): Generator<undefined, Turn, Turn> {
    const { driver, certified, openSlots, evidencePool, portions } = this.#deps
    const { store } = driver
    // Our certified set is our own close's list plus later additions, so an equal count means that nothing is missing.
    const isAll = isOurs && store.rangeSet().count === closing.certifiedCount
    const { slots, turn } = isAll
      ? { slots: [], turn: first }
      : yield* findUncoveredSlots(store, cover.certified, searchedCertificatesMax, portions, first)
    const certificates = slots
      .slice(0, searchedCertificatesMax)
      .flatMap((slot) => certified.certificateOfSlot(slot, turn)?.certificate ?? [])
    evidencePool.findHiddenLock(closing, cover, openSlots.all, certificates, turn)
    return turn
  }
}

function newContentRequest({ certifiedCount }: EpochClose) {
  return { nodes: new Set<NodeId>(), ticks: 1 + Math.floor(certifiedCount / namesPerTick) }
}
