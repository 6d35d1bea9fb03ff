/**
 * One member: gives each input to the part that it concerns. The parts collect in a turn what must be written, sent and
 * answered, and do nothing themselves but read the store. docs/protocol/deciding.md.
 */
import { bytesToHex, hexToBytes } from '../proto/basics/bytes.js'
import { RefusedError } from '../proto/errors.js'
import {
  type CertifiedManifest,
  type ManifestChain,
  manifestSlot,
} from '../proto/members/manifest.js'
import type { Voucher } from '../proto/members/voucher.js'
import type { Certificate } from '../proto/names/certificate.js'
import { nameSlot } from '../proto/names/registration.js'
import { DecisionEffects } from './decision-effects.js'
import { EpochChange } from './epochs/epoch-change.js'
import { EpochMessages } from './epochs/epoch-messages.js'
import type { PeerMessage } from './messages.js'
import type {
  Answer,
  DriverParts,
  DriverStatus,
  EpochWork,
  Known,
  NodeId,
  VouchersOfMember,
} from './ports.js'
import type { Hex, Polka, Timer, ValidClaim } from './rules/slot.js'
import { ClaimTiming } from './slots/claim-timing.js'
import { IncomingClaims } from './slots/incoming-claims.js'
import { LastVotes } from './slots/last-votes.js'
import { OpenSlots } from './slots/open-slots.js'
import { SlotMessages } from './slots/slot-messages.js'
import { VoteRecipients } from './slots/vote-recipients.js'
import { WaitingOwners } from './slots/waiting-owners.js'
import { BatchNumbers } from './state/batch-numbers.js'
import { CertifiedNames } from './state/certified-names.js'
import { EvidencePool } from './state/evidence-pool.js'
import { OwnMembership } from './state/own-membership.js'
import type { Turn } from './state/turn.js'
import { Vouchers } from './state/vouchers.js'
import { ComparisonAnswers } from './sync/comparison-answers.js'
import { IncomingCertificates } from './sync/incoming-certificates.js'
import { Reconciler } from './sync/reconciler.js'

export class Member {
  readonly #parts: DriverParts
  readonly #waitingOwners = new WaitingOwners()
  // What it knows.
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
  readonly #lastVotes: LastVotes
  readonly #decisionEffects: DecisionEffects
  // Epochs.
  readonly #epochChange: EpochChange
  readonly #epochMessages: EpochMessages
  // What others have certified.
  readonly #reconciler: Reconciler
  readonly #comparisonAnswers: ComparisonAnswers
  readonly #incomingCertificates: IncomingCertificates

  constructor(driver: DriverParts, chain: ManifestChain) {
    const { store, signatures, settings, overlay, planted } = driver
    const membership = new OwnMembership(driver, chain)
    const certified = new CertifiedNames(store, membership)
    const vouchers = new Vouchers({ store, membership, signatures, planted })
    const claimTiming = new ClaimTiming(membership, certified, vouchers, driver)
    const evidencePool = new EvidencePool(membership, signatures, store)
    const numbers = new BatchNumbers(store)
    const known = { membership, certified, vouchers, claimTiming, evidencePool, numbers }
    const waitingOwners = this.#waitingOwners

    const openSlots = new OpenSlots({
      ...known,
      driver,
      recipientsOf: (votes) => this.#voteRecipients.recipientsOf(votes),
      gathererOf: (key, vote) => this.#voteRecipients.gathererOf(key, vote),
      polkaRecipientsOf: (vote) => this.#voteRecipients.polkaRecipientsOf(vote),
      onDecided: (slot, decided, turn) => this.#decisionEffects.onDecided(slot, decided, turn),
    })
    const isOff = settings.firstQuorumMs === 0
    const gathersVotes = driver.gathersNoVotes !== true
    const voteRecipients = new VoteRecipients({ ...known, openSlots, overlay, isOff, gathersVotes })
    const slotMessages = new SlotMessages({ ...known, openSlots, signatures, planted })
    const epochChange = new EpochChange({
      ...known,
      driver,
      openSlots,
      onDropped: ({ key }, turn) => waitingOwners.refuse(key, namesOldEpoch(membership), turn),
    })
    const { reconcileMs } = settings
    const reconciler = new Reconciler({ store, certified, membership, reconcileMs })
    const slots = { openSlots, slotMessages, voteRecipients, waitingOwners }
    const decisionEffects = new DecisionEffects({
      ...slots,
      driver,
      membership,
      epochChange,
      reconciler,
    })

    this.#parts = driver
    this.membership = membership
    this.numbers = numbers
    this.#certified = certified
    this.#vouchers = vouchers
    this.#evidencePool = evidencePool
    this.openSlots = openSlots
    this.#voteRecipients = voteRecipients
    this.#slotMessages = slotMessages
    this.#incomingClaims = new IncomingClaims({ ...slots, membership, certified, vouchers })
    this.#lastVotes = new LastVotes({
      membership,
      numbers,
      signatures,
      onSure: ({ epoch }, turn) => {
        if (epoch === membership.current.epoch) openSlots.wake(turn)
        else epochChange.trySettle(turn)
      },
    })
    this.#decisionEffects = decisionEffects
    this.#epochChange = epochChange
    this.#epochMessages = new EpochMessages({ membership, epochChange, signatures })
    this.#reconciler = reconciler
    const isMember = (node: NodeId) => membership.isMember(node)
    this.#comparisonAnswers = new ComparisonAnswers({ store, certified, isMember })
    this.#incomingCertificates = new IncomingCertificates({
      ...known,
      ...slots,
      signatures,
      reconciler,
      certify: (stored, turn) => decisionEffects.certify(stored, turn),
    })
  }

  get exposed(): readonly number[] {
    return this.#evidencePool.exposed
  }

  /** Slots with two certificates: more members lie than the federation bears. */
  get contradicted(): number {
    return this.#incomingCertificates.contradicted
  }

  /** Highest sequence that is certified, or pending. docs/protocol/names.md, "Asking a quorum". */
  look(name: string): Known {
    const { knows, current } = this.membership
    const { epoch } = current
    const newest = this.#certified.newest(name)?.certificate
    const locked = this.#lockAfter(name, newest)
    if (locked !== undefined) return { kind: 'pending', value: hexToBytes(locked.value), epoch }
    if (newest !== undefined)
      return { kind: 'certificate', certificate: newest, settled: knows, epoch }
    const mayAnswer = knows || this.#parts.planted === 'unsettled-absence'
    return mayAnswer ? { kind: 'absent', epoch } : { kind: 'unsettled' }
  }

  /** In the slot that follows the newest certificate; most of the time nothing is undecided. */
  #lockAfter(name: string, newest: Certificate | undefined): Polka | undefined {
    if (this.openSlots.size === 0) return undefined
    const sequence = (newest?.registration.sequence ?? -1) + 1
    const slot = nameSlot(this.membership.federationId, name, sequence)
    return this.openSlots.get(bytesToHex(slot))?.locked
  }

  // ---------------------------------------------------------------- the course of a turn

  /** After a start, whatever there is to say first. */
  start(turn: Turn): void {
    this.#epochChange.start(turn)
    this.#lastVotes.ask(turn)
    this.openSlots.wake(turn)
  }

  /** Whether something is under way that takes many turns. */
  get hasWork(): boolean {
    return this.#epochChange.hasWork
  }

  get epochWork(): EpochWork | undefined {
    return this.#epochChange.progress
  }

  /** With what takes many turns. */
  goOn(turn: Turn): void {
    this.#epochChange.goOn(turn)
  }

  /** Signs what this turn has cast, and enters the epoch that it has decided. */
  finish(turn: Turn): void {
    for (const key of this.#voteRecipients.takeContested()) this.openSlots.sendAgain(key, turn)
    this.openSlots.signAll(turn)
    while (turn.manifest !== undefined) {
      const next = turn.manifest
      turn.manifest = undefined
      this.#enter(next, turn)
      this.openSlots.signAll(turn)
    }
  }

  #enter(next: CertifiedManifest, turn: Turn): void {
    const { federationId } = this.membership
    const key = bytesToHex(manifestSlot(federationId, next.manifest.epoch))
    this.openSlots.drop(key, turn)
    this.#voteRecipients.clear()
    this.#epochChange.enter(next, turn)
    this.#waitingOwners.answer(key, turn, ({ value }) => ({
      outcome: 'decided',
      manifest: next,
      won: value === bytesToHex(next.manifest.id),
    }))
    this.#lastVotes.ask(turn)
  }

  onTimer(key: Hex, timer: Timer, turn: Turn): void {
    this.openSlots.feed(key, { kind: 'timeout', timer }, turn)
  }

  /** At the slow tick to everyone, and to one node that has just come into reach. */
  sendAgain(turn: Turn, to?: NodeId): void {
    this.#epochMessages.forgetAnswered(to)
    if (to === undefined) this.openSlots.sendSomeAgain(turn)
    else this.openSlots.sendAllAgain(turn, to)
    this.#epochChange.sendAgain(turn, to)
    this.#lastVotes.ask(turn, to)
  }

  /** Says where this node stands: the other one sends what is missing here. */
  greet(turn: Turn, to: NodeId): void {
    turn.send(this.membership.standing, to)
  }

  /** Everything that a node which has just come into reach may have missed. */
  welcome(turn: Turn, peer: NodeId): void {
    this.reconcile(turn, peer)
    this.sendAgain(turn, peer)
    this.#evidencePool.sendAll(turn, peer)
  }

  reconcile(turn: Turn, peer: NodeId): void {
    this.greet(turn, peer)
    this.#reconciler.compareWith(peer, turn)
  }

  /** At the interval. */
  reconcileAll(turn: Turn, reachable: readonly NodeId[]): void {
    for (const peer of this.#reconciler.compareAll(reachable, turn)) this.greet(turn, peer)
  }

  /** What was asked for may have been lost. */
  recheck(turn: Turn, answerMs: number): void {
    this.#reconciler.recheck(turn, answerMs)
  }

  askStoredTimes(slot: Uint8Array, turn: Turn): void {
    const members = this.#parts.overlay.peers().filter((peer) => this.membership.isMember(peer))
    this.#incomingCertificates.askStoredTimes(slot, members, turn)
  }

  /** Whether a peer was asked for certificates that have not come. */
  expectsCertificates(from: NodeId): boolean {
    return this.#reconciler.expects(from)
  }

  syncStatus(nowMs: number): Pick<DriverStatus, 'synced' | 'divergingRange' | 'lag' | 'peers'> {
    return this.#reconciler.status(nowMs)
  }

  /** The first q members have had their time: slots that are not decided are sent to everyone. */
  onInterval(turn: Turn): void {
    for (const key of this.#voteRecipients.takeLate()) this.openSlots.sendAgain(key, turn)
    for (const { key, members } of this.#voteRecipients.takeMoreMembers()) {
      this.openSlots.askMore(key, members, turn)
    }
  }

  /** Whether some slot waits for the end of an interval. */
  get countsIntervals(): boolean {
    return this.#voteRecipients.size > 0
  }

  // ---------------------------------------------------------------- what comes

  /** A claim at this node's own door. */
  submit(
    claim: ValidClaim,
    answer: (answer: Answer) => void,
    voucher: Voucher | undefined,
    turn: Turn,
  ): void {
    this.#incomingClaims.submit(claim, answer, voucher, turn)
  }

  /** That have to be there before a message with a first claim, where names are by invitation. */
  vouchersFor(message: PeerMessage): readonly Voucher[] {
    const claim =
      message.kind === 'claim'
        ? message.claim
        : message.kind === 'proposal'
          ? message.offer.claim
          : undefined
    if (claim?.kind !== 'registration' || this.#vouchers.isEmpty) return []
    return this.#vouchers.aheadOf(bytesToHex(claim.registration.id))
  }

  get vouchers(): readonly VouchersOfMember[] {
    return this.#vouchers.byMember
  }

  /**
   * @param holds of certificates: which of them were verified before
   * @throws RefusedError when the outside was wrong; what it says wrongly has changed nothing
   */
  onMessage(
    from: NodeId,
    message: PeerMessage,
    turn: Turn,
    holds?: readonly boolean[] | undefined,
  ): void {
    switch (message.kind) {
      case 'claim':
        this.#incomingClaims.onClaim(message, from, turn)
        return
      case 'voucher':
        this.#slotMessages.onVoucher(message, turn)
        return
      case 'batch':
        this.#slotMessages.onBatch(message, from, turn)
        return
      case 'votes':
        this.#slotMessages.onVotesAgain(message.votes, from, turn)
        for (const key of this.#voteRecipients.takeAnnounced(message.votes)) {
          this.openSlots.sendAgain(key, turn)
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
        this.#incomingCertificates.on(message, from, turn)
        this.#voteRecipients.heard(from)
        return
      case 'manifest':
        this.#epochMessages.onManifest(message.manifest, from, turn)
        return
      case 'closing':
        this.#epochMessages.onClosing(message, from, turn)
        return
      case 'evidence':
        this.#evidencePool.take(message.evidence, turn)
        return
      case 'standing':
        this.#reconciler.onStanding(from, message)
        this.#epochMessages.onStanding(message, from, turn)
        return
      case 'want-claim':
        this.#slotMessages.onWantClaim(message.slot, bytesToHex(message.value), from, turn)
        return
      case 'want-certificate':
        this.#slotMessages.sendDecision(message.slot, from, turn)
        return
      case 'want-cover':
        this.#epochChange.onWantCover(message.epoch, message.member, from, turn)
        return
      case 'want-batch-number':
        this.#lastVotes.onQuestion(message, from, turn)
        return
      case 'batch-number':
        this.#lastVotes.onAnswer(message, from, turn)
        return
      case 'want-ranges':
        this.#comparisonAnswers.onWantRanges(message.ranges, from, turn)
        return
      case 'ranges':
        this.#reconciler.onRanges(message.ranges, from, turn)
        return
      case 'want-certificates':
        this.#comparisonAnswers.onWantCertificates(message.slots, from, turn)
        return
      case 'certificates':
        this.#incomingCertificates.onMany(message, from, turn, holds)
        return
    }
  }
}

function namesOldEpoch({ current }: OwnMembership): RefusedError {
  return new RefusedError(
    'old-epoch',
    `The registration is for an old epoch, but this is epoch ${current.epoch}.`,
  )
}
