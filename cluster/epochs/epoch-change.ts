/**
 * Moves a member from one epoch to the next: it signs its close (CLOSE) of the old epoch, and settles in the new one.
 * See docs/protocol/epochs.md.
 */
import {
  type CertifiedSlot,
  type CloseContent,
  type EpochClose,
  type SlotLock,
  signEpochClose,
  summariseCloseContent,
  summariseHashedContent,
  type UnsignedEpochClose,
} from '../../proto/decisions/epoch-close.js'

import {
  type CertifiedManifest,
  type Manifest,
  manifestAtEpoch,
} from '../../proto/members/manifest.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { servedToNonMembersMax } from '../limits.js'
import type { CloseWithContent, DriverDeps, EpochWork, NodeId } from '../ports.js'
import {
  closeContentOf,
  highestRoundLockBySlot,
  restartUndecidedSlots,
  withoutPolkasBefore,
} from '../rules/close-and-settle.js'
import type { Slot } from '../rules/slot.js'
import type { ClaimTiming } from '../slots/claim-timing.js'
import type { OpenSlots } from '../slots/open-slots.js'
import { isValidClaim } from '../slots/signature-checks.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { EvidencePool } from '../state/evidence-pool.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import {
  buildOwnCloseContent,
  createReadAheadLookup,
  type SliceSizes,
  sliceSizesOf,
} from './close-content.js'
import type { Handover } from './handover.js'
import { type IncrementalTask, IncrementalTaskQueue } from './incremental-tasks.js'
import { PeerCloses } from './peer-closes.js'
import { EpochCloseCollector, type Listing } from './settling.js'

export interface EpochChangeDeps {
  readonly driver: DriverDeps
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly openSlots: OpenSlots
  readonly claimTiming: ClaimTiming
  readonly evidencePool: EvidencePool
  readonly handover: Pick<Handover, 'isSealed' | 'hasSealed'>
  /** Called for each slot that is dropped at the start of an epoch because none of its claims can still be decided. */
  readonly onDropped: (slot: Slot, turn: Turn) => void
}

export class EpochChange {
  readonly #deps: EpochChangeDeps
  readonly #settling = new EpochCloseCollector()
  readonly #tasks = new IncrementalTaskQueue()
  readonly #sliceSizes: SliceSizes
  readonly #peerCloses: PeerCloses
  /** The epoch whose close is being built, if any. */
  #epochBeingClosed: number | undefined
  /**
   * The contents sent since the last tick, as `recipient/member`. Each is a large answer to a small request, so it is
   * sent only once per tick.
   */
  readonly #served = new Set<string>()
  #servedToNonMembers = 0
  readonly #lockValidity = new WeakMap<EpochClose, boolean>()

  constructor(deps: EpochChangeDeps) {
    this.#deps = deps
    const { driver, membership } = deps
    this.#sliceSizes = sliceSizesOf(driver.settings)
    this.#peerCloses = new PeerCloses({
      ...deps,
      work: this.#tasks,
      portions: this.#sliceSizes,
      ours: () => (this.#epochBeingClosed === undefined ? this.#ownClose : 'writing'),
      onChecked: (covered, isHere, turn) => this.#storeCloseAndFindMissing(covered, isHere, turn),
    })
    const before = membership.current.epoch - 1
    for (const covered of driver.store.epochCloses(before)) {
      const { closing } = covered
      const isOurs =
        closing.member === membership.ownMemberIndexIn(manifestAtEpoch(membership.chain, before))
      if (isOurs) membership.markOwnCloseDone(before)
      this.#peerCloses.addWithoutVerifying(closing)
      this.#settling.add(covered, isOurs)
    }
    this.#eraseClosedKeys()
  }

  /** Runs after a start, and begins again any settling work that a crash interrupted. */
  resumeAfterStartup(turn: Turn): void {
    if (!this.#deps.membership.settled)
      this.#tasks.addAndRunIfFirst(this.#findMissingFromNextTurn(), turn)
    this.settleIfPossible(turn)
  }

  get hasWork(): boolean {
    return this.#tasks.isRunning
  }

  get progress(): EpochWork | undefined {
    return this.#tasks.progress
  }

  /**
   * Runs the next slice of the work that spans several turns.
   * @throws RefusedError
   */
  runNextTaskSlice(turn: Turn): void {
    try {
      this.#tasks.runSliceOfOldestTask(turn)
    } finally {
      this.#resumeFindingMissingNames()
    }
  }

  // ---------------------------------------------------------------- closing

  /** Enters the next epoch. All votes that this turn cast in the old epoch must already be signed. */
  enterNextEpoch(next: CertifiedManifest, turn: Turn): void {
    const { membership, driver } = this.#deps
    const closed = membership.current
    this.#tasks.clear()
    this.#epochBeingClosed = undefined
    this.#settling.clear()
    this.#peerCloses.clear()
    this.#served.clear()
    this.#servedToNonMembers = 0
    const { epochToClose: unclosed } = membership
    if (unclosed !== undefined) this.#abandonCloseAndEraseKey(unclosed, turn)
    membership.enterNextEpoch(next)
    turn.manifests.push(next)
    turn.queueSend({ kind: 'manifest', manifest: next })
    const { chain } = membership
    turn.afterDurable.push(() => driver.onManifest?.(chain))
    if (membership.isRestoredCopy(closed.epoch)) this.#abandonCloseAndEraseKey(closed, turn)
    this.settleIfPossible(turn)
  }

  /**
   * Gives up closing an epoch, and erases its voting key. This happens if the member's disk lacks some of its own
   * votes, or if its close is no longer needed.
   */
  #abandonCloseAndEraseKey({ epoch }: Manifest, turn: Turn): void {
    const { driver, membership } = this.#deps
    membership.markOwnCloseDone(epoch)
    turn.afterDurable.push(() => driver.keys.erase(epoch))
  }

  /**
   * Signs the close of an epoch in which this member votes no more. With many names, it only starts the task that does
   * so.
   */
  #startEpochClose(closed: Manifest, turn: Turn): void {
    const { membership, openSlots, certified } = this.#deps
    const member = membership.ownMemberIndexIn(closed)
    if (member === undefined || this.#epochBeingClosed === closed.epoch) return
    const names = certified.allSlotsIfWithinLimit(turn, this.#sliceSizes.perTurn)
    const cover = closeContentOf(names ?? [], openSlots.all)
    if (names !== undefined) {
      this.#signAndBroadcastClose(
        closed,
        { epoch: closed.epoch, member, ...summariseCloseContent(cover) },
        cover,
        turn,
      )
      return
    }
    this.#epochBeingClosed = closed.epoch
    this.#tasks.add(this.#buildAndSignClose(closed, member, cover.locks, turn))
  }

  /**
   * Builds, signs and broadcasts the epoch close over several turns, and erases the voting key once the close is on
   * disk.
   * @param locked The member's locks when the task was created.
   * @param startTurn The turn in which the task was created.
   */
  *#buildAndSignClose(
    closed: Manifest,
    member: number,
    locked: readonly SlotLock[],
    startTurn: Turn,
  ): IncrementalTask {
    const { store } = this.#deps.driver
    const { epoch } = closed
    const onNames = (names: number) => {
      const of = Math.max(names, store.rangeSet().count)
      this.#tasks.progress = { doing: 'closing', names, of }
    }
    let first = yield
    // Slots decided in the starting turn have left no lock, and their certificates are in the store only in the next
    // turn.
    while (first === startTurn) first = yield
    const parts = { store, epoch, member, locked, onNames }
    const { cover, names, turn } = yield* buildOwnCloseContent(parts, this.#sliceSizes, first)
    this.#epochBeingClosed = undefined
    // The member may have learned in the meantime that its disk is an old copy.
    if (!this.#deps.membership.isRestoredCopy(epoch)) {
      const content = { epoch, member, ...summariseHashedContent(names, cover.locks) }
      this.#signAndBroadcastClose(closed, content, cover, turn)
    }
    this.settleIfPossible(turn)
  }

  #signAndBroadcastClose(
    closed: Manifest,
    content: Omit<UnsignedEpochClose, 'federationId'>,
    cover: CloseContent,
    turn: Turn,
  ): void {
    const { driver, membership } = this.#deps
    const signer = membership.ownVotingSignerFor(closed)
    if (signer === undefined) return
    const { federationId } = membership
    const closing = markAsVerified(signEpochClose({ federationId, ...content }, signer))
    this.#peerCloses.addWithoutVerifying(closing)
    this.#storeVerifiedClose({ closing, cover: markAsVerified(cover) }, { isHere: true }, turn)
    membership.markOwnCloseDone(closed.epoch)
    turn.queueSend({ kind: 'closing', closing })
    turn.afterDurable.push(() => driver.keys.erase(closed.epoch))
    this.#peerCloses.onOwnCloseSigned(turn)
  }

  /**
   * Erases the voting keys of closed epochs. A crash may have come between storing an epoch close and erasing its key.
   */
  #eraseClosedKeys(): void {
    const { driver, membership } = this.#deps
    for (let epoch = 0; epoch < membership.current.epoch; epoch++) {
      const isStillToClose = membership.epochToClose?.epoch === epoch
      if (!isStillToClose && driver.keys.signer(epoch) !== undefined) driver.keys.erase(epoch)
    }
  }

  /** Our own close of the previous epoch, if there is one. */
  get #ownClose(): CloseWithContent | undefined {
    const { membership } = this.#deps
    const before = membership.chain.at(-2)?.manifest
    const self = before && membership.ownMemberIndexIn(before)
    return self === undefined ? undefined : this.#settling.of(self)
  }

  /**
   * Stores a verified epoch close and counts it towards settling.
   * @param isHere Whether all its names are known to be certified on this node.
   */
  #storeVerifiedClose(
    covered: CloseWithContent,
    { isHere }: { readonly isHere: boolean },
    turn: Turn,
  ): void {
    this.#settling.add(covered, isHere)
    turn.closings.push(covered)
  }

  // ---------------------------------------------------------------- settling

  /**
   * Handles a peer's close of the previous epoch that arrived without its content.
   * @throws RefusedError
   */
  onEpochClose(closing: EpochClose, from: NodeId, turn: Turn): void {
    this.#peerCloses.onEpochClose(closing, from, turn)
  }

  /**
   * Handles a peer's epoch close that arrived with its content.
   * @throws RefusedError
   */
  onCloseContent(closing: EpochClose, cover: CloseContent, from: NodeId, turn: Turn): void {
    this.#peerCloses.onCloseContent(closing, cover, from, turn)
  }

  *#storeCloseAndFindMissing(
    covered: CloseWithContent,
    isHere: boolean,
    turn: Turn,
  ): IncrementalTask {
    this.#storeVerifiedClose(covered, { isHere }, turn)
    yield* this.#findMissingAndTrySettle(turn, { asks: true })
  }

  /** Finds the names in the collected epoch closes that are not certified on this node, then settles if possible. */
  *#findMissingFromNextTurn(): IncrementalTask {
    yield* this.#findMissingAndTrySettle(yield, { asks: false })
  }

  *#findMissingAndTrySettle(first: Turn, { asks }: { readonly asks: boolean }): IncrementalTask {
    const { certified, membership, driver } = this.#deps
    let turn = first
    while (!membership.settled) {
      const ahead = createReadAheadLookup(driver.store)
      const idOf = (slot: Uint8Array) => ahead(slot) ?? certified.registrationIdOfSlot(slot, turn)
      this.#settling.compare(idOf, this.#sliceSizes.perTurn)
      const { progress } = this.#settling
      if (progress === undefined) break
      this.#tasks.progress = { doing: 'comparing', ...progress }
      turn = yield
    }
    if (membership.settled) return
    if (asks) this.#askForMissing(turn, undefined)
    this.settleIfPossible(turn)
  }

  onContentRequest(epoch: number, member: number, from: NodeId, turn: Turn): void {
    const held = this.#settling.of(member)
    const requestKey = `${from}/${member}`
    if (held?.closing.epoch !== epoch || this.#served.has(requestKey)) return
    if (!this.#deps.membership.wasMemberLately(from)) {
      if (this.#servedToNonMembers >= servedToNonMembersMax) return
      this.#servedToNonMembers += 1
    }
    this.#served.add(requestKey)
    turn.queueSend({ kind: 'closing', ...held }, from)
  }

  sendEpochCloses(turn: Turn, to: NodeId | undefined): void {
    for (const { closing } of this.#settling.closings)
      turn.queueSend({ kind: 'closing', closing }, to)
  }

  /** Returns the members whose collected epoch closes list a registration. */
  listingsOf(registration: CertifiedSlot): Listing[] {
    return [...this.#settling.listingsOf(registration)]
  }

  onSealed(turn: Turn): void {
    if (this.#deps.membership.settled) this.#releaseOldLocks(turn)
    else this.settleIfPossible(turn)
  }

  #releaseOldLocks(turn: Turn): void {
    const { membership, openSlots } = this.#deps
    const { epoch } = membership.current
    openSlots.discardBufferedPolkasBefore(epoch)
    for (const slot of openSlots.all) {
      const released = withoutPolkasBefore(slot, epoch)
      if (released !== slot) openSlots.setAndPersist(released, turn)
    }
  }

  onCertificate(key: string, id: Uint8Array, turn: Turn): void {
    this.#settling.removeFromMissing(key, id)
    this.#resumeFindingMissingNames()
    this.settleIfPossible(turn)
  }

  /**
   * Resumes the search for missing names. Only a limited number are awaited at a time, and some may have arrived while
   * another task was running.
   */
  #resumeFindingMissingNames(): void {
    if (this.#deps.membership.settled || this.hasWork || !this.#settling.isComparable) return
    this.#tasks.add(this.#findMissingFromNextTurn())
  }

  /**
   * Settles in the current epoch if a quorum of epoch closes is complete, or if the closed epochs are sealed.
   *
   * The member first writes its own close, or learns that it never will. Once it votes in the new epoch, it has locks
   * that no close of the old epoch may show, and other members may need its close to settle.
   */
  settleIfPossible(turn: Turn): void {
    const { membership, certified, openSlots, claimTiming } = this.#deps
    if (membership.settled) return
    const { epochToClose: unclosed } = membership
    const { isSealed } = this.#deps.handover
    if (unclosed !== undefined) {
      // Once a quorum has settled, no member needs this close, and it might list what a thief of old keys has sent.
      const isTooLate = isSealed && this.#epochBeingClosed === undefined
      if (isTooLate || membership.isRestoredCopy(unclosed.epoch))
        this.#abandonCloseAndEraseKey(unclosed, turn)
      else {
        if (!membership.isSureOfOwnVotes(unclosed.epoch)) return
        this.#startEpochClose(unclosed, turn)
        if (this.#epochBeingClosed !== undefined) return
      }
    }
    const { epoch } = membership.current
    const complete = isSealed ? [] : this.#quorumOfCloses(turn)
    if (complete === undefined) return
    if (isSealed) this.#releaseOldLocks(turn)
    const { restarted, dropped } = restartUndecidedSlots(
      openSlots.byKey,
      highestRoundLockBySlot(complete.map(({ cover }) => this.#withoutSealedLocks(cover))),
      epoch,
      (slot) => certified.certificateOfSlot(slot, turn) !== undefined,
      (claim) => claimTiming.mayPrevoteNow(claim, turn),
    )
    for (const slot of dropped) {
      openSlots.dropFromMemoryAndDisk(slot.key, turn)
      this.#deps.onDropped(slot, turn)
    }
    for (const slot of restarted) openSlots.setAndPersist(slot, turn)
    membership.markCurrentEpochSettled()
    turn.settled = epoch
    openSlots.resumeCurrentEpochSlots(turn)
  }

  /** A sealed epoch has no undecided slots left, so a lock from there is outdated or forged. */
  #withoutSealedLocks({ locks }: CloseContent): Pick<CloseContent, 'locks'> {
    return { locks: locks.filter(({ epoch }) => !this.#deps.handover.hasSealed(epoch)) }
  }

  /** Returns the complete and valid epoch closes, or undefined if they are fewer than a quorum. */
  #quorumOfCloses(turn: Turn): CloseWithContent[] | undefined {
    const { membership } = this.#deps
    const { quorum } = manifestAtEpoch(membership.chain, membership.current.epoch - 1)
    if (this.#settling.complete.length < quorum) return undefined
    const complete = this.#settling.complete.filter((one) => this.#hasValidLocks(one, turn))
    return complete.length < quorum ? undefined : complete
  }

  /**
   * Whether the claims in the locks of an epoch close are valid exactly as received. A claim's id covers only its
   * signed bytes, so a copy can be corrupt and still match. Every peer that later requested such a copy would refuse
   * it.
   */
  #hasValidLocks({ closing, cover }: CloseWithContent, turn: Turn): boolean {
    const known = this.#lockValidity.get(closing)
    if (known !== undefined) return known
    const { membership, driver, certified } = this.#deps
    const holds = cover.locks.every(({ registration }) => {
      const { name, sequence } = registration
      const superseded =
        sequence === 0
          ? undefined
          : certified.certificateAtSequence(name, sequence - 1, turn)?.certificate.registration
      const verifier = { chain: membership.chain, signatures: driver.signatures }
      return isValidClaim({ kind: 'registration', registration }, superseded, verifier)
    })
    this.#lockValidity.set(closing, holds)
    return holds
  }

  /**
   * Until this member has settled, requests what it lacks and resends the epoch closes that it has.
   * @param to One peer, or undefined for all peers at the tick.
   */
  resendUntilSettled(turn: Turn, to: NodeId | undefined): void {
    const { membership } = this.#deps
    if (to === undefined) {
      this.#served.clear()
      this.#servedToNonMembers = 0
      // The member may have learned in the meantime that it will never be sure of its votes.
      this.settleIfPossible(turn)
    }
    if (membership.settled) return
    turn.queueSend(membership.standing, to)
    if (to === undefined) this.#peerCloses.requestMissingContent(turn)
    this.#askForMissing(turn, to)
    this.sendEpochCloses(turn, to)
  }

  #askForMissing(turn: Turn, to: NodeId | undefined): void {
    const { membership } = this.#deps
    for (const { slots, member } of this.#settling.missing()) {
      const holder = to ?? membership.nodeIdOfMember(member, membership.current.epoch - 1)
      if (holder === undefined) continue
      for (const slot of slots) {
        turn.queueSend({ kind: 'want-certificate', slot }, holder)
      }
    }
  }
}
