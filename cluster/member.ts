/**
 * Routes each input of a member to the component that handles it. The components only read the store. They collect
 * everything that must be written, sent or answered in the current turn. See docs/protocol/deciding.md.
 */

import { bytesToHex, hexToBytes } from '../proto/basics/bytes.js'
import { catchRefusal, RefusedError } from '../proto/errors.js'
import {
  type CertifiedManifest,
  type ManifestChain,
  manifestSlotId,
} from '../proto/members/manifest.js'
import type { Voucher } from '../proto/members/voucher.js'
import type { Certificate } from '../proto/names/certificate.js'
import { nameSlotId } from '../proto/names/registration.js'
import { DecisionEffects } from './decision-effects.js'
import { ClosedEpochs } from './epochs/closed-epochs.js'
import { EpochChange } from './epochs/epoch-change.js'
import { EpochMessages } from './epochs/epoch-messages.js'
import { Handover } from './epochs/handover.js'
import type { PeerMessage } from './messages.js'
import type {
  ClaimOutcome,
  DriverDeps,
  DriverStatus,
  EpochWork,
  NameLookupResult,
  NodeId,
  VouchersOfMember,
} from './ports.js'
import type { Hex, Polka, RoundTimer, ValidClaim } from './rules/slot.js'
import { ClaimTiming } from './slots/claim-timing.js'
import { IncomingClaims } from './slots/incoming-claims.js'
import { OpenSlots } from './slots/open-slots.js'
import { RestartCheck } from './slots/restart-check.js'
import { SlotMessages } from './slots/slot-messages.js'
import { VoteRecipients } from './slots/vote-recipients.js'
import { WaitingOwners } from './slots/waiting-owners.js'
import { BatchNumbers } from './state/batch-numbers.js'
import { CertifiedNames } from './state/certified-names.js'
import { EvidencePool } from './state/evidence-pool.js'
import { OwnMembership } from './state/own-membership.js'
import type { Turn } from './state/turn.js'
import { Vouchers } from './state/vouchers.js'
import { CheckpointOffers } from './sync/checkpoint-offers.js'
import { IncomingCertificates } from './sync/incoming-certificates.js'
import { Reconciler } from './sync/reconciler.js'
import { SyncResponder } from './sync/sync-responder.js'

export class Member {
  readonly #deps: DriverDeps
  readonly #waitingOwners = new WaitingOwners()
  // Shared state.
  readonly membership: OwnMembership
  readonly numbers: BatchNumbers
  readonly #certified: CertifiedNames
  readonly #vouchers: Vouchers
  readonly #evidencePool: EvidencePool
  // Slots.
  readonly openSlots: OpenSlots
  readonly #voteRecipients: VoteRecipients
  readonly #slotMessages: SlotMessages
  readonly #incomingClaims: IncomingClaims
  readonly #restartCheck: RestartCheck
  readonly #decisionEffects: DecisionEffects
  // Epochs.
  readonly closedEpochs: ClosedEpochs
  readonly #epochChange: EpochChange
  readonly #epochMessages: EpochMessages
  // Syncing certificates with peers.
  readonly #reconciler: Reconciler
  readonly #syncResponder: SyncResponder
  readonly #incomingCertificates: IncomingCertificates

  constructor(driver: DriverDeps, chain: ManifestChain) {
    const { store, signatures, settings, overlay } = driver
    const membership = new OwnMembership(driver, chain)
    const certified = new CertifiedNames(store, membership)
    const vouchers = new Vouchers({ store, membership, signatures })
    const claimTiming = new ClaimTiming(membership, certified, vouchers, driver)
    const evidencePool = new EvidencePool(membership, signatures, store)
    const numbers = new BatchNumbers(store)
    const known = { membership, certified, vouchers, claimTiming, evidencePool, numbers }
    const waitingOwners = this.#waitingOwners

    const openSlots = new OpenSlots({
      ...known,
      driver,
      recipientsOf: (votes) => this.#voteRecipients.initialRecipientsOfVotes(votes),
      gathererOf: (key, vote) => this.#voteRecipients.gatheringCoordinatorOf(key, vote),
      polkaRecipientsOf: (vote) => this.#voteRecipients.polkaRecipientsOf(vote),
      onDecided: (slot, decided, turn) => this.#decisionEffects.onDecided(slot, decided, turn),
    })
    const isOff = settings.firstQuorumMs === 0
    const gathersVotes = driver.gathersNoVotes !== true
    const voteRecipients = new VoteRecipients({ ...known, openSlots, overlay, isOff, gathersVotes })
    const slotMessages = new SlotMessages({ ...known, openSlots, signatures })
    const offers = new CheckpointOffers(driver, membership)
    const handover = new Handover({ driver, membership, offers })
    const epochChange = new EpochChange({
      ...known,
      driver,
      openSlots,
      handover,
      onDropped: ({ key }, turn) =>
        waitingOwners.refuseAllOnceDurable(key, oldEpochError(membership), turn),
    })
    const closedEpochs = new ClosedEpochs({
      ...known,
      driver,
      openSlots,
      offers,
      handover,
      epochChange,
      onSealed: (turn) => {
        this.#incomingCertificates.forgetWaiting()
        // The comparisons with peers have waited for this. They need the certificates of this turn in the store.
        turn.needsReconcile = true
      },
    })
    const { catchUp } = closedEpochs
    const { reconcileMs } = settings
    const reconciler = new Reconciler({ store, certified, membership, catchUp, reconcileMs })
    const slots = { openSlots, slotMessages, voteRecipients, waitingOwners }
    const decisionEffects = new DecisionEffects({
      ...slots,
      driver,
      membership,
      epochChange,
      closedEpochs,
      reconciler,
    })

    this.#deps = driver
    this.membership = membership
    this.numbers = numbers
    this.#certified = certified
    this.#vouchers = vouchers
    this.#evidencePool = evidencePool
    this.openSlots = openSlots
    this.#voteRecipients = voteRecipients
    this.#slotMessages = slotMessages
    this.#incomingClaims = new IncomingClaims({ ...slots, membership, certified, vouchers })
    this.#restartCheck = new RestartCheck({
      membership,
      numbers,
      signatures,
      onSure: ({ epoch }, turn) => {
        if (epoch === membership.current.epoch) openSlots.resumeCurrentEpochSlots(turn)
        else epochChange.settleIfPossible(turn)
      },
    })
    this.#decisionEffects = decisionEffects
    this.closedEpochs = closedEpochs
    this.#epochChange = epochChange
    this.#epochMessages = new EpochMessages({ membership, epochChange, driver })
    this.#reconciler = reconciler
    const isMember = (node: NodeId) => membership.isCurrentMember(node)
    this.#syncResponder = new SyncResponder({ store, certified, isMember })
    this.#incomingCertificates = new IncomingCertificates({
      ...known,
      ...slots,
      driver,
      signatures,
      closedEpochs,
      reconciler,
      certify: (stored, turn) => decisionEffects.recordCertificateAndNotify(stored, turn),
    })
  }

  get exposed(): readonly number[] {
    return this.#evidencePool.exposed
  }

  /**
   * The number of slots with two different certificates, which means that more members are faulty than the federation
   * tolerates.
   */
  get contradicted(): number {
    return this.#incomingCertificates.contradicted
  }

  /** Looks up the newest certified or pending registration of a name. See docs/protocol/names.md, "Asking a quorum". */
  lookUpName(name: string): NameLookupResult {
    const { knows, current } = this.membership
    const { epoch } = current
    const newest = this.#certified.newestCertificateOf(name)?.certificate
    const locked = this.#lockInNextSlotOfName(name, newest)
    if (locked !== undefined) return { kind: 'pending', value: hexToBytes(locked.value), epoch }
    if (newest !== undefined)
      return { kind: 'certificate', certificate: newest, settled: knows, epoch }
    return knows ? { kind: 'absent', epoch } : { kind: 'unsettled' }
  }

  /**
   * Returns this member's lock in the slot after the name's newest certificate, if any. Usually no slot is open at all.
   */
  #lockInNextSlotOfName(name: string, newest: Certificate | undefined): Polka | undefined {
    if (this.openSlots.size === 0) return undefined
    const sequence = (newest?.registration.sequence ?? -1) + 1
    const slot = nameSlotId(this.membership.federationId, name, sequence)
    return this.openSlots.get(bytesToHex(slot))?.locked
  }

  // ---------------------------------------------------------------- turns and timers

  /**
   * Runs in the first turn after a start: resumes settling, asks peers for our last votes, and wakes the open slots.
   */
  resumeAfterStartup(turn: Turn): void {
    this.#epochChange.resumeAfterStartup(turn)
    this.#restartCheck.askPeersForOwnLastVotes(turn)
    this.openSlots.resumeCurrentEpochSlots(turn)
  }

  /** Whether a task that spans several turns is running. */
  get hasWork(): boolean {
    return this.#epochChange.hasWork
  }

  get epochWork(): EpochWork | undefined {
    return this.#epochChange.progress
  }

  /** Runs the next slice of the task that spans several turns. */
  runNextTaskSlice(turn: Turn): void {
    this.#epochChange.runNextTaskSlice(turn)
  }

  /** Ends a turn: signs the votes that it cast, and enters the next epoch if the turn has a new manifest. */
  finishTurn(turn: Turn): void {
    this.closedEpochs.catchUp.advance(turn)
    for (const key of this.#voteRecipients.takeContestedSlots())
      this.openSlots.rebroadcastSlotNow(key, turn)
    this.openSlots.signPendingVotesAndProposals(turn)
    while (turn.manifest !== undefined) {
      const next = turn.manifest
      turn.manifest = undefined
      this.#enterNextEpoch(next, turn)
      this.openSlots.signPendingVotesAndProposals(turn)
    }
  }

  #enterNextEpoch(next: CertifiedManifest, turn: Turn): void {
    const { federationId } = this.membership
    const key = bytesToHex(manifestSlotId(federationId, next.manifest.epoch))
    this.openSlots.dropFromMemoryAndDisk(key, turn)
    this.openSlots.dates.clear()
    this.#voteRecipients.clear()
    this.#epochChange.enterNextEpoch(next, turn)
    this.closedEpochs.onNextEpoch(turn)
    this.#incomingCertificates.forgetWaiting()
    this.#waitingOwners.answerAllOnceDurable(key, turn, ({ value }) => ({
      outcome: 'decided',
      manifest: next,
      won: value === bytesToHex(next.manifest.id),
    }))
    this.#restartCheck.askPeersForOwnLastVotes(turn)
  }

  onRoundTimeout(key: Hex, timer: RoundTimer, turn: Turn): void {
    this.openSlots.applyInputToSlot(key, { kind: 'timeout', timer }, turn)
  }

  /** Resends messages that may have been lost: to all peers at the resend tick, or to one that has just connected. */
  resendPossiblyLost(turn: Turn, to?: NodeId): void {
    this.#epochMessages.allowAnsweringAgain(to)
    if (to === undefined) this.closedEpochs.offers.onTick()
    if (to === undefined) this.openSlots.resendOnTick(turn)
    else this.openSlots.resendAllTo(turn, to)
    this.#epochChange.resendUntilSettled(turn, to)
    this.#restartCheck.askPeersForOwnLastVotes(turn, to)
  }

  /**
   * Sends this node's epoch status to a peer, which replies with the manifests and epoch closes that this node lacks.
   */
  sendEpochStatus(turn: Turn, to: NodeId): void {
    turn.queueSend(this.membership.standing, to)
  }

  /** Sends a newly connected peer everything that it may have missed. */
  catchUpConnectedPeer(turn: Turn, peer: NodeId): void {
    this.reconcileNamesWithPeer(turn, peer)
    this.resendPossiblyLost(turn, peer)
    this.#evidencePool.sendAll(turn, peer)
  }

  reconcileNamesWithPeer(turn: Turn, peer: NodeId): void {
    this.sendEpochStatus(turn, peer)
    this.#reconciler.compareWith(peer, turn)
  }

  /** Runs at each reconciliation interval, and compares the certified names with those of reachable peers. */
  reconcileNamesWithPeers(turn: Turn, reachable: readonly NodeId[]): void {
    for (const peer of this.#reconciler.compareWithReachablePeers(reachable, turn))
      this.sendEpochStatus(turn, peer)
  }

  /** Repeats sync requests that are still unanswered, since they may have been lost. */
  retryUnansweredSyncRequests(turn: Turn, retryMs: number): void {
    this.#reconciler.retryUnansweredRequests(turn, retryMs)
    this.closedEpochs.catchUp.retry(turn, retryMs)
  }

  askStoredTimes(slot: Uint8Array, turn: Turn): void {
    const members = this.#deps.overlay
      .peers()
      .filter((peer) => this.membership.isCurrentMember(peer))
    this.#incomingCertificates.askStoredTimes(slot, members, turn)
  }

  /** Whether this node has requested certificates from the peer that have not arrived yet. */
  awaitsCertificatesFrom(from: NodeId): boolean {
    return this.#reconciler.awaitsCertificatesFrom(from)
  }

  syncStatus(nowMs: number): Pick<DriverStatus, 'synced' | 'divergingRange' | 'lag' | 'peers'> {
    return this.#reconciler.status(nowMs)
  }

  /** Handles slots that their first quorum has not decided in time: broadcasts them, or asks more members for votes. */
  escalateOverdueSlots(turn: Turn): void {
    for (const key of this.#voteRecipients.tickAndTakeTimedOutSlots())
      this.openSlots.rebroadcastSlotNow(key, turn)
    for (const { key, members } of this.#voteRecipients.takeExtraVoters()) {
      this.openSlots.requestMoreVotes(key, members, turn)
    }
  }

  /** Whether some slot was sent only to its first quorum, so that the interval timer must keep running. */
  get needsIntervalTimer(): boolean {
    return this.#voteRecipients.size > 0
  }

  // ---------------------------------------------------------------- incoming claims and messages

  /** Handles a claim that an owner submitted directly to this node. */
  submitOwnerClaim(
    claim: ValidClaim,
    answer: (answer: ClaimOutcome) => void,
    voucher: Voucher | undefined,
    turn: Turn,
  ): void {
    this.#incomingClaims.submitOwnerClaim(claim, answer, voucher, turn)
  }

  /** Returns the vouchers that must be sent ahead of a message with a first claim, if names are by invitation. */
  vouchersToSendBefore(message: PeerMessage): readonly Voucher[] {
    const claim =
      message.kind === 'claim'
        ? message.claim
        : message.kind === 'proposal'
          ? message.offer.claim
          : undefined
    if (claim?.kind !== 'registration' || this.#vouchers.isEmpty) return []
    return this.#vouchers.toSendAheadOf(bytesToHex(claim.registration.id))
  }

  get vouchers(): readonly VouchersOfMember[] {
    return this.#vouchers.byMember
  }

  /**
   * Handles a message from a peer, unless it relies on keys of a closed epoch that do not count.
   * @param verdicts For a `certificates` message, which of the certificates are already verified.
   * @throws RefusedError if the message is invalid. Its invalid part has changed no state.
   */
  onMessage(
    from: NodeId,
    message: PeerMessage,
    turn: Turn,
    verdicts?: readonly boolean[] | undefined,
  ): void {
    const { handover, catchUp } = this.closedEpochs
    if (message.kind === 'checkpoint') catchUp.onCheckpoint(message.checkpoint, from)
    handover.recordMessageFrom(from, turn)
    for (const [sender, postponed] of handover.takePostponed(turn))
      catchRefusal(() => this.#dispatch(sender, postponed, turn))
    if (handover.admitOrPostpone(message, from, turn)) this.#dispatch(from, message, turn, verdicts)
  }

  #dispatch(from: NodeId, message: PeerMessage, turn: Turn, verdicts?: readonly boolean[]): void {
    switch (message.kind) {
      case 'claim':
        this.#incomingClaims.onPeerClaim(message, from, turn)
        return
      case 'voucher':
        this.#slotMessages.onVoucher(message, turn)
        return
      case 'batch':
        this.#slotMessages.onVoteBatch(message, from, turn)
        return
      case 'votes':
        this.#slotMessages.onResentVotes(message.votes, from, turn)
        for (const key of this.#voteRecipients.takeSlotsResentByPeer(message.votes)) {
          this.openSlots.rebroadcastSlotNow(key, turn)
        }
        return
      case 'polka':
        this.#slotMessages.onPolka(message, from, turn)
        this.#voteRecipients.onPolka(message, from)
        return
      case 'proposal':
        this.#slotMessages.onProposal(message, from, turn)
        return
      case 'certificate':
        this.#incomingCertificates.handlePeerCertificate({ ...message, from }, turn)
        this.#voteRecipients.recordCoordinatorProgress(from)
        return
      case 'manifest':
        this.#epochMessages.onManifest(message.manifest, from, turn)
        return
      case 'closing':
        this.#epochMessages.onEpochClose(message, from, turn)
        return
      case 'evidence':
        this.#evidencePool.verifyStoreAndBroadcast(message.evidence, turn)
        return
      case 'standing':
        this.#reconciler.onEpochStatus(from, message)
        this.#epochMessages.onEpochStatus(message, from, turn)
        return
      case 'want-claim':
        this.#slotMessages.onWantClaim(message.slot, bytesToHex(message.value), from, turn)
        return
      case 'want-certificate':
        this.#slotMessages.sendDecisionIfDecided(message.slot, from, turn)
        return
      case 'want-cover':
        this.#epochChange.onContentRequest(message.epoch, message.member, from, turn)
        return
      case 'want-batch-number':
        this.#restartCheck.answerWithLastSeenVote(message, from, turn)
        return
      case 'batch-number':
        this.#restartCheck.compareAnswerWithDisk(message, from, turn)
        return
      case 'want-ranges':
        this.#syncResponder.onWantRanges(message.ranges, from, turn)
        return
      case 'ranges':
        this.#reconciler.onRangesAnswer(message.ranges, from, turn)
        return
      case 'checkpoint-ranges':
        this.closedEpochs.catchUp.onRanges(message, from, turn)
        return
      case 'want-certificates':
        this.#syncResponder.onWantCertificates(message.slots, from, turn)
        return
      case 'certificates':
        this.#incomingCertificates.onRequestedCertificates(message, from, turn, verdicts)
        return
    }
  }
}

function oldEpochError({ current }: OwnMembership): RefusedError {
  return new RefusedError(
    'old-epoch',
    `The registration is for an old epoch, but this is epoch ${current.epoch}.`,
  )
}
