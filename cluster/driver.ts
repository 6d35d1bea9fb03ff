/**
 * The event loop of a member. Each iteration (a "turn") takes queued inputs, applies them, writes the result to disk,
 * and only then sends messages and answers clients. External events are always queued and never change state directly.
 * See CONTRIBUTING.md, "One registration, from the command line to disk".
 */

import { bytesToHex, hexToBytes } from '../proto/basics/bytes.js'
import type { Checkpoint } from '../proto/checkpoints/checkpoint.js'
import { catchRefusal, RefusedError } from '../proto/errors.js'
import type { ManifestChain } from '../proto/members/manifest.js'
import type { Voucher } from '../proto/members/voucher.js'
import { type DriverInput, InputQueue, type SingletonInput } from './input-queue.js'
import { syncRetryMsMax } from './limits.js'
import { Member } from './member.js'
import type { PeerMessage } from './messages.js'
import type {
  ClaimOutcome,
  Driver,
  DriverDeps,
  DriverStatus,
  EpochWork,
  NameContest,
  NameLookupResult,
  NodeId,
  SigningState,
  TurnWrites,
  VotingKeys,
} from './ports.js'
import type { Hex, RoundTimer, ValidClaim } from './rules/slot.js'
import { type CachedSignatures, withSignatureCache } from './signature-cache.js'
import { Turn } from './state/turn.js'

const syncRetriesPerInterval = 4

/** Creates a driver and starts it immediately. The store must contain at least the genesis manifest. */
export function createDriver(deps: DriverDeps): Driver {
  return new DriverLoop(deps)
}

class DriverLoop implements Driver {
  readonly #deps: DriverDeps
  readonly #member: Member
  readonly #queue: InputQueue
  /**
   * The callbacks of owners that still wait for an answer, whether their claim is in the queue, in a turn or in a slot.
   */
  readonly #unanswered = new Set<(answer: ClaimOutcome) => void>()
  #scheduled = false
  #committing = false
  /** The slots whose certificates are being written and are not yet on disk. */
  readonly #slotsBeingWritten = new Set<Hex>()
  #stopped: { readonly fault: unknown } | undefined
  #closing: (() => void) | undefined
  /** The kinds of singleton input that are scheduled on a timer or already queued. Each is pending at most once. */
  readonly #pendingSingletons = new Set<SingletonInput>()
  readonly #timers = new Set<() => void>()

  constructor(deps: DriverDeps) {
    const signatures = withSignatureCache(deps.signatures)
    this.#deps = { ...deps, signatures, keys: withCachedSignatures(deps.keys, signatures) }
    this.#member = new Member(this.#deps, loadStoredManifestChain(deps))
    const { membership } = this.#member
    this.#queue = new InputQueue({
      queueMax: deps.settings.queueMax,
      wasMemberLately: (node) => membership.wasMemberLately(node),
    })
    this.#enqueue({ kind: 'start' })
    this.#runEvery(deps.settings.resendMs, () => this.#enqueue({ kind: 'tick' }))
    this.#runEvery(deps.settings.reconcileMs, () => this.#enqueue({ kind: 'reconcile' }))
  }

  get chain(): ManifestChain {
    return this.#member.membership.chain
  }

  get epochWork(): EpochWork | undefined {
    return this.#member.epochWork
  }

  get status(): DriverStatus {
    const member = this.#member
    const { membership, openSlots, exposed } = member
    return {
      epoch: membership.current.epoch,
      settled: membership.settled,
      epochWork: this.epochWork,
      voting: membership.voting,
      undecided: openSlots.size,
      waiting: this.#queue.size,
      exposed,
      contradicted: this.#member.contradicted,
      // Computed lazily: there may be thousands of vouchers, and few callers read them.
      get vouchers() {
        return member.vouchers
      },
      ...this.#member.syncStatus(this.#deps.timers.now()),
    }
  }

  contestedNames(countMax: number): readonly NameContest[] {
    return this.#member.openSlots.contestedNames(countMax)
  }

  lookUpName(name: string): NameLookupResult {
    const known = this.#member.lookUpName(name)
    if (known.kind !== 'certificate') return known
    const { slot, id } = known.certificate.registration
    // A certificate that is still being written is reported as pending, because our own vote in it is not yet on disk.
    return this.#slotsBeingWritten.has(bytesToHex(slot))
      ? { kind: 'pending', value: id, epoch: known.epoch }
      : known
  }

  signingState(): SigningState | undefined {
    const { membership, openSlots } = this.#member
    const { current } = membership
    const member = membership.ownMemberIndexIn(current)
    if (member === undefined || this.#stopped !== undefined || membership.voting !== true)
      return undefined
    const signer = membership.ownVotingSignerFor(current)
    const unstoredSlots = () => [
      ...openSlots.lockedNameSlots(),
      ...[...this.#slotsBeingWritten].map((key) => hexToBytes(key)),
    ]
    return signer && { epoch: current.epoch, member, signer, unstoredSlots }
  }

  dateOfSlot(key: Hex): number {
    return this.#member.openSlots.dates.dateOf(key)
  }

  submit(
    claim: ValidClaim,
    answer: (answer: ClaimOutcome) => void,
    voucher?: Voucher | undefined,
  ): void {
    if (this.#stopped !== undefined) {
      answer({ outcome: 'faulted', fault: this.#stopped.fault })
    } else if (this.#closing !== undefined) {
      answer({ outcome: 'refused', refusal: nodeStoppingError() })
    } else if (!this.#queue.hasSpaceForClaim) {
      const refusal = new RefusedError(
        'busy',
        'Too many registrations are waiting. Try again in a moment.',
        1_000,
      )
      answer({ outcome: 'refused', refusal })
    } else {
      const once = (given: ClaimOutcome) => {
        if (this.#unanswered.delete(once)) answer(given)
      }
      this.#unanswered.add(once)
      this.#enqueue({ kind: 'submit', claim, answer: once, voucher })
    }
  }

  /**
   * Queues a message from a peer. If the queue is full, the message is dropped as if the network had lost it, and its
   * sender will repeat it.
   */
  receive(from: NodeId, message: PeerMessage): 'ignore' | undefined {
    if (this.#closing !== undefined || this.#stopped !== undefined) return 'ignore'
    if (this.#member.closedEpochs.handover.refuses(message, from)) return 'ignore'
    const isCertificateList = message.kind === 'certificates'
    if (isCertificateList && !this.#member.awaitsCertificatesFrom(from)) return 'ignore'
    const quotaKeys = this.#queue.tryReserveQuota(from, message)
    if (quotaKeys === undefined) return 'ignore'
    const { verification } = this.#deps
    if (!isCertificateList || verification === undefined) {
      this.#enqueue({ kind: 'message', from, sharers: quotaKeys, message })
      return undefined
    }
    verification.verifyCertificates(message.certificates, this.chain, (verdicts) => {
      if (this.#closing !== undefined) return
      this.#enqueue({ kind: 'message', from, sharers: quotaKeys, message, holds: verdicts })
    })
    return undefined
  }

  connected(peer: NodeId): void {
    if (this.#closing !== undefined) return
    const checkpoint = this.#member.closedEpochs.handover.unannouncedSeal
    if (checkpoint) this.#deps.overlay.send(peer, { kind: 'checkpoint', checkpoint })
    if (!this.#queue.hasConnectedInput(peer)) this.#enqueue({ kind: 'connected', peer })
  }

  askStoredTimes(slot: Uint8Array): void {
    if (this.#closing === undefined) this.#enqueue({ kind: 'ask-stored-times', slot })
  }

  onOwnCheckpoint(checkpoint: Checkpoint): void {
    this.receive(this.#member.membership.nodeId, { kind: 'checkpoint', checkpoint })
  }

  get announcedCheckpoint(): Checkpoint | undefined {
    return this.#member.closedEpochs.offers.newest
  }

  get seal(): Checkpoint | undefined {
    return this.#member.closedEpochs.handover.seal
  }

  get mayDiscard(): boolean {
    return !this.#member.closedEpochs.catchUp.isComplete
  }

  acceptsInHandover(epoch: number, from: NodeId): boolean {
    return this.#member.closedEpochs.handover.accepts(epoch, from, this.#deps.timers.now())
  }

  onVotingKeysRemoved(): void {
    this.#member.membership.onVotingKeysRemoved()
  }

  stopWithFault(fault: unknown): void {
    if (this.#stopped !== undefined) return
    this.#stopped = { fault }
    this.#queue.clear()
    this.#cancelTimers()
    for (const answer of [...this.#unanswered]) answer({ outcome: 'faulted', fault })
    this.#closing?.()
  }

  close(idle: () => void): void {
    if (this.#closing !== undefined) return
    this.#cancelTimers()
    this.#closing = () => {
      this.#closing = () => undefined
      this.#cancelTimers()
      // The refused claims stay on disk. Other members decide them, or this one does after its next start.
      const refusal = nodeStoppingError()
      for (const answer of [...this.#unanswered]) answer({ outcome: 'refused', refusal })
      idle()
    }
    if (this.#stopped !== undefined || (!this.#committing && this.#queue.size === 0)) {
      this.#closing()
    }
  }

  // ---------------------------------------------------------------- the loop

  #enqueue(input: DriverInput): void {
    if (this.#stopped !== undefined) return
    this.#queue.add(input)
    this.#scheduleTurn()
  }

  #scheduleTurn(): void {
    if (this.#scheduled || this.#committing) return
    this.#scheduled = true
    this.#deps.timers.defer(() => this.#runScheduledTurn())
  }

  #runScheduledTurn(): void {
    this.#scheduled = false
    if (!this.#committing) this.#runReportingFaults(() => this.#runTurn())
  }

  #runReportingFaults(act: () => void): void {
    if (this.#stopped !== undefined) return
    try {
      act()
    } catch (fault) {
      this.#stopAndReportFault(fault)
    }
  }

  #runTurn(): void {
    const turn = new Turn(this.#deps.timers.now())
    this.#queue.dequeueInputsOfOneTurn((input) => {
      // A refusal means that the input was invalid. It has changed no state, so the turn continues.
      catchRefusal(() => this.#dispatchInput(input, turn))
      // A new manifest ends the turn, so that the remaining inputs are handled in the new epoch.
      return turn.manifest !== undefined
    })
    this.#member.finishTurn(turn)
    const writes = turn.collectWritesToCommit(() => this.#member.numbers.takeUnsaved())
    if (writes === undefined) {
      this.#runEffectsOfDurableTurn(turn)
      return
    }
    this.#committing = true
    for (const { certificate } of writes.certificates) {
      this.#slotsBeingWritten.add(bytesToHex(certificate.registration.slot))
    }
    if (!this.#sendClaimsBeforeDurable(turn)) this.#commitTurnToStore(turn, writes)
    else
      this.#deps.timers.defer(() =>
        this.#runReportingFaults(() => this.#commitTurnToStore(turn, writes)),
      )
  }

  #commitTurnToStore(turn: Turn, writes: TurnWrites): void {
    this.#deps.store.commit(writes, () => {
      this.#committing = false
      this.#slotsBeingWritten.clear()
      if (this.#stopped === undefined) this.#runEffectsOfDurableTurn(turn)
    })
  }

  /**
   * Sends the turn's claims before the turn is on disk. That is safe because their owners signed them, not this member.
   * @returns Whether any claim was sent.
   */
  #sendClaimsBeforeDurable(turn: Turn): boolean {
    const claims = turn.sends.filter(({ message }) => message.kind === 'claim')
    if (claims.length === 0 || this.#deps.overlay.peers().length === 0) return false
    turn.sends = turn.sends.filter(({ message }) => message.kind !== 'claim')
    this.#sendAllWithVouchers(claims)
    return true
  }

  #dispatchInput(input: DriverInput, turn: Turn): void {
    switch (input.kind) {
      case 'start':
        this.#member.resumeAfterStartup(turn)
        return
      case 'tick':
        this.#member.resendPossiblyLost(turn)
        return
      case 'submit':
        this.#member.submitOwnerClaim(input.claim, input.answer, input.voucher, turn)
        return
      case 'message':
        this.#member.onMessage(input.from, input.message, turn, input.holds)
        return
      case 'timer':
        this.#member.onRoundTimeout(input.key, input.timer, turn)
        return
      case 'connected':
        this.#member.catchUpConnectedPeer(turn, input.peer)
        return
      case 'ask-stored-times':
        this.#member.askStoredTimes(input.slot, turn)
        return
      case 'reconcile':
        this.#member.reconcileNamesWithPeers(turn, this.#deps.overlay.peers())
        return
      case 'interval':
        this.#pendingSingletons.delete('interval')
        this.#member.escalateOverdueSlots(turn)
        return
      case 'work':
        this.#pendingSingletons.delete('work')
        this.#member.runNextTaskSlice(turn)
        return
      case 'recheck':
        this.#pendingSingletons.delete('recheck')
        this.#member.retryUnansweredSyncRequests(turn, this.#syncRetryMs)
        return
    }
  }

  #runEffectsOfDurableTurn(turn: Turn): void {
    try {
      // Send in order of urgency: peers wait for our votes, then owners for their answers. Nothing waits for
      // certificates.
      const isUrgent = ({ message }: Turn['sends'][number]) => message.kind !== 'certificate'
      this.#sendAllWithVouchers(turn.sends.filter(isUrgent))
      for (const { key, statement } of turn.timers) this.#startRoundTimer(key, statement)
      if (turn.needsRecheck) this.#scheduleInputUnlessPending('recheck', this.#syncRetryMs)
      if (turn.needsReconcile) this.#queue.add({ kind: 'reconcile' })
      for (const run of turn.afterDurable) run()
      this.#sendAllWithVouchers(turn.sends.filter((one) => !isUrgent(one)))
      if (this.#member.needsIntervalTimer) {
        this.#scheduleInputUnlessPending('interval', this.#deps.settings.firstQuorumMs / 2)
      }
    } catch (fault) {
      this.#stopAndReportFault(fault)
      return
    }
    this.#queuePendingWork()
    if (this.#queue.size > 0) this.#scheduleTurn()
    else this.#closing?.()
  }

  /**
   * Queues the next slice of epoch-change work behind the inputs that already wait. A closing driver abandons the work,
   * which begins again after the next start.
   */
  #queuePendingWork(): void {
    if (!this.#member.hasWork || this.#pendingSingletons.has('work') || this.#closing !== undefined)
      return
    this.#pendingSingletons.add('work')
    this.#queue.add({ kind: 'work' })
  }

  #sendAllWithVouchers(sends: Turn['sends']): void {
    for (const { to, message } of sends) {
      // Vouchers go first: a peer that gets a claim without its voucher has to wait, and cannot request it.
      for (const voucher of this.#member.vouchersToSendBefore(message)) {
        this.#sendOrBroadcast(to, { kind: 'voucher', voucher })
      }
      this.#sendOrBroadcast(to, message)
    }
  }

  #sendOrBroadcast(to: NodeId | undefined, message: PeerMessage): void {
    const { overlay } = this.#deps
    if (to === undefined) overlay.broadcast(message)
    else overlay.send(to, message)
  }

  // ---------------------------------------------------------------- timers

  #startRoundTimer(key: Hex, timer: RoundTimer): void {
    if (this.#closing !== undefined || !this.#member.openSlots.isTimerCurrent(key, timer)) return
    this.#runAfter(timer.afterMs, () => this.#enqueue({ kind: 'timer', key, timer }))
  }

  #runAfter(ms: number, run: () => void): void {
    const cancel = this.#deps.timers.after(ms, () => {
      this.#timers.delete(cancel)
      run()
    })
    this.#timers.add(cancel)
  }

  #runEvery(ms: number, run: () => void): void {
    this.#runAfter(ms, () => {
      this.#runEvery(ms, run)
      run()
    })
  }

  #cancelTimers(): void {
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  #scheduleInputUnlessPending(kind: SingletonInput, ms: number): void {
    if (this.#pendingSingletons.has(kind) || this.#closing !== undefined) return
    this.#pendingSingletons.add(kind)
    this.#runAfter(ms, () => this.#enqueue({ kind }))
  }

  get #syncRetryMs(): number {
    return Math.min(syncRetryMsMax, this.#deps.settings.reconcileMs / syncRetriesPerInterval)
  }

  #stopAndReportFault(fault: unknown): void {
    this.stopWithFault(fault)
    this.#deps.onFault(fault)
  }
}

function nodeStoppingError(): RefusedError {
  return new RefusedError('stopping-down', 'The node is stopping.', 5_000)
}

/** Wraps the voting keys so that the signatures they make are cached as valid and never verified by this node. */
function withCachedSignatures(keys: VotingKeys, signatures: CachedSignatures): VotingKeys {
  return {
    signer(epoch) {
      const signer = keys.signer(epoch)
      return signer && signatures.wrapSigner(signer)
    },
    erase: (epoch) => keys.erase(epoch),
  }
}

/** Loads the manifest chain without verifying it, since it was verified before it was stored. */
function loadStoredManifestChain({ store }: DriverDeps): ManifestChain {
  const [genesis, ...later] = store.manifests()
  if (genesis === undefined) throw new RangeError('A driver starts from a store with a genesis')
  return [genesis, ...later]
}
