/**
 * The event loop of a member. Each iteration (a "turn") takes queued inputs, applies them, writes the result to disk,
 * and only then sends messages and answers clients. External events are always queued and never change state directly.
 * See CONTRIBUTING.md, "One registration, from the command line to disk".
 */
import { bytesToHex } from '../proto/basics/bytes.js'
import { RefusedError, refusedBy } from '../proto/errors.js'
import type { ManifestChain } from '../proto/members/manifest.js'
import type { Voucher } from '../proto/members/voucher.js'
import { type Input, InputQueue, type Once } from './input-queue.js'
import { Member } from './member.js'
import type { PeerMessage } from './messages.js'
import type {
  Answer,
  Driver,
  DriverParts,
  DriverStatus,
  EpochWork,
  Known,
  NameContest,
  NodeId,
  VotingKeys,
  Writes,
} from './ports.js'
import type { Hex, Timer, ValidClaim } from './rules/slot.js'
import { type CachedSignatures, cachedSignatures } from './signature-cache.js'
import { Turn } from './state/turn.js'

/**
 * The longest wait before an unanswered sync request is repeated. If the reconciliation interval is short, a fraction
 * of that interval is used instead.
 */
const answerMsMax = 2_000
const answersOfInterval = 4

/** Creates a driver and starts it immediately. The store must contain at least the genesis manifest. */
export function createDriver(parts: DriverParts): Driver {
  return new Loop(parts)
}

class Loop implements Driver {
  readonly #parts: DriverParts
  readonly #member: Member
  readonly #queue: InputQueue
  /**
   * The callbacks of owners that still wait for an answer, whether their claim is in the queue, in a turn or in a slot.
   */
  readonly #unanswered = new Set<(answer: Answer) => void>()
  #scheduled = false
  #committing = false
  /** The slots whose certificates are being written and are not yet on disk. */
  readonly #undurable = new Set<Hex>()
  #stopped: { readonly fault: unknown } | undefined
  #closing: (() => void) | undefined
  /** The kinds of singleton input that are scheduled on a timer or already queued. Each is pending at most once. */
  readonly #expected = new Set<Once>()
  readonly #timers = new Set<() => void>()

  constructor(parts: DriverParts) {
    const signatures = cachedSignatures(parts.signatures)
    this.#parts = { ...parts, signatures, keys: remembered(parts.keys, signatures) }
    this.#member = new Member(this.#parts, chainOf(parts))
    const { membership } = this.#member
    this.#queue = new InputQueue({
      queueMax: parts.settings.queueMax,
      wasMemberLately: (node) => membership.wasMemberLately(node),
    })
    this.#enqueue({ kind: 'start' })
    this.#every(parts.settings.resendMs, () => this.#enqueue({ kind: 'tick' }))
    this.#every(parts.settings.reconcileMs, () => this.#enqueue({ kind: 'reconcile' }))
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
      ...this.#member.syncStatus(this.#parts.timers.now()),
    }
  }

  contests(countMax: number): readonly NameContest[] {
    return this.#member.openSlots.contests(countMax)
  }

  look(name: string): Known {
    const known = this.#member.look(name)
    if (known.kind !== 'certificate') return known
    const { slot, id } = known.certificate.registration
    // A certificate that is still being written is reported as pending, because our own vote in it is not yet on disk.
    return this.#undurable.has(bytesToHex(slot))
      ? { kind: 'pending', value: id, epoch: known.epoch }
      : known
  }

  submit(claim: ValidClaim, answer: (answer: Answer) => void, voucher?: Voucher | undefined): void {
    if (this.#stopped !== undefined) {
      answer({ outcome: 'faulted', fault: this.#stopped.fault })
    } else if (this.#closing !== undefined) {
      answer({ outcome: 'refused', refusal: stopping() })
    } else if (!this.#queue.takesClaims) {
      const refusal = new RefusedError(
        'busy',
        'Too many registrations are waiting. Try again in a moment.',
        1_000,
      )
      answer({ outcome: 'refused', refusal })
    } else {
      const once = (given: Answer) => {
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
    const isMany = message.kind === 'certificates'
    if (isMany && !this.#member.expectsCertificates(from)) return 'ignore'
    const sharers = this.#queue.reserve(from, message)
    if (sharers === undefined) return 'ignore'
    const { verification } = this.#parts
    if (!isMany || verification === undefined) {
      this.#enqueue({ kind: 'message', from, sharers, message })
      return undefined
    }
    verification.open(message.certificates, this.chain, (holds) => {
      if (this.#closing !== undefined) return
      this.#enqueue({ kind: 'message', from, sharers, message, holds })
    })
    return undefined
  }

  connected(peer: NodeId): void {
    if (this.#closing !== undefined) return
    if (!this.#queue.awaits(peer)) this.#enqueue({ kind: 'connected', peer })
  }

  askStoredTimes(slot: Uint8Array): void {
    if (this.#closing === undefined) this.#enqueue({ kind: 'ask-stored-times', slot })
  }

  fail(fault: unknown): void {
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
      const refusal = stopping()
      for (const answer of [...this.#unanswered]) answer({ outcome: 'refused', refusal })
      idle()
    }
    if (this.#stopped !== undefined || (!this.#committing && this.#queue.size === 0)) {
      this.#closing()
    }
  }

  // ---------------------------------------------------------------- the loop

  #enqueue(input: Input): void {
    if (this.#stopped !== undefined) return
    this.#queue.add(input)
    this.#schedule()
  }

  #schedule(): void {
    if (this.#scheduled || this.#committing) return
    this.#scheduled = true
    this.#parts.timers.defer(() => this.#run())
  }

  #run(): void {
    this.#scheduled = false
    if (!this.#committing) this.#try(() => this.#turn())
  }

  #try(act: () => void): void {
    if (this.#stopped !== undefined) return
    try {
      act()
    } catch (fault) {
      this.#fault(fault)
    }
  }

  #turn(): void {
    const turn = new Turn(this.#parts.timers.now())
    this.#queue.takeTurn((input) => {
      // A refusal means that the input was invalid. It has changed no state, so the turn continues.
      refusedBy(() => this.#dispatch(input, turn))
      // A new manifest ends the turn, so that the remaining inputs are handled in the new epoch.
      return turn.manifest !== undefined
    })
    this.#member.finish(turn)
    const early = this.#parts.planted === 'vote-before-durable'
    if (early) this.#send(turn.sends.splice(0))
    const writes = turn.writes(() => this.#member.numbers.takeRisen())
    if (writes === undefined) {
      this.#afterDurable(turn)
      return
    }
    this.#committing = true
    for (const { certificate } of writes.certificates) {
      this.#undurable.add(bytesToHex(certificate.registration.slot))
    }
    if (!this.#sendClaims(turn)) this.#commit(turn, writes)
    else this.#parts.timers.defer(() => this.#try(() => this.#commit(turn, writes)))
  }

  #commit(turn: Turn, writes: Writes): void {
    this.#parts.store.commit(writes, () => {
      this.#committing = false
      this.#undurable.clear()
      if (this.#stopped === undefined) this.#afterDurable(turn)
    })
  }

  /**
   * Sends the turn's claims before the turn is on disk. That is safe because their owners signed them, not this member.
   * @returns Whether any claim was sent.
   */
  #sendClaims(turn: Turn): boolean {
    const claims = turn.sends.filter(({ message }) => message.kind === 'claim')
    if (claims.length === 0 || this.#parts.overlay.peers().length === 0) return false
    turn.sends = turn.sends.filter(({ message }) => message.kind !== 'claim')
    this.#send(claims)
    return true
  }

  #dispatch(input: Input, turn: Turn): void {
    switch (input.kind) {
      case 'start':
        this.#member.start(turn)
        return
      case 'tick':
        this.#member.sendAgain(turn)
        return
      case 'submit':
        this.#member.submit(input.claim, input.answer, input.voucher, turn)
        return
      case 'message':
        this.#member.onMessage(input.from, input.message, turn, input.holds)
        return
      case 'timer':
        this.#member.onTimer(input.key, input.timer, turn)
        return
      case 'connected':
        this.#member.welcome(turn, input.peer)
        return
      case 'ask-stored-times':
        this.#member.askStoredTimes(input.slot, turn)
        return
      case 'reconcile':
        this.#member.reconcileAll(turn, this.#parts.overlay.peers())
        return
      case 'interval':
        this.#expected.delete('interval')
        this.#member.onInterval(turn)
        return
      case 'work':
        this.#expected.delete('work')
        this.#member.goOn(turn)
        return
      case 'recheck':
        this.#expected.delete('recheck')
        this.#member.recheck(turn, this.#answerMs)
        return
    }
  }

  #afterDurable(turn: Turn): void {
    try {
      // Send in order of urgency: peers wait for our votes, then owners for their answers. Nothing waits for
      // certificates.
      const isUrgent = ({ message }: Turn['sends'][number]) => message.kind !== 'certificate'
      this.#send(turn.sends.filter(isUrgent))
      for (const { key, statement } of turn.timers) this.#startTimer(key, statement)
      if (turn.hasAsked) this.#expect('recheck', this.#answerMs)
      for (const run of turn.afterDurable) run()
      this.#send(turn.sends.filter((one) => !isUrgent(one)))
      if (this.#member.countsIntervals) {
        this.#expect('interval', this.#parts.settings.firstQuorumMs / 2)
      }
    } catch (fault) {
      this.#fault(fault)
      return
    }
    this.#goOnWithWork()
    if (this.#queue.size > 0) this.#schedule()
    else this.#closing?.()
  }

  /**
   * Queues the next slice of epoch-change work behind the inputs that already wait. A closing driver abandons the work,
   * which begins again after the next start.
   */
  #goOnWithWork(): void {
    if (!this.#member.hasWork || this.#expected.has('work') || this.#closing !== undefined) return
    this.#expected.add('work')
    this.#queue.add({ kind: 'work' })
  }

  #send(sends: Turn['sends']): void {
    for (const { to, message } of sends) {
      // Vouchers go first: a peer that gets a claim without its voucher has to wait, and cannot request it.
      for (const voucher of this.#member.vouchersFor(message)) {
        this.#sendOne(to, { kind: 'voucher', voucher })
      }
      this.#sendOne(to, message)
    }
  }

  #sendOne(to: NodeId | undefined, message: PeerMessage): void {
    const { overlay } = this.#parts
    if (to === undefined) overlay.broadcast(message)
    else overlay.send(to, message)
  }

  // ---------------------------------------------------------------- timers

  #startTimer(key: Hex, timer: Timer): void {
    if (this.#closing !== undefined || !this.#member.openSlots.awaits(key, timer)) return
    this.#after(timer.afterMs, () => this.#enqueue({ kind: 'timer', key, timer }))
  }

  #after(ms: number, run: () => void): void {
    const cancel = this.#parts.timers.after(ms, () => {
      this.#timers.delete(cancel)
      run()
    })
    this.#timers.add(cancel)
  }

  #every(ms: number, run: () => void): void {
    this.#after(ms, () => {
      this.#every(ms, run)
      run()
    })
  }

  #cancelTimers(): void {
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  #expect(kind: Once, ms: number): void {
    if (this.#expected.has(kind) || this.#closing !== undefined) return
    this.#expected.add(kind)
    this.#after(ms, () => this.#enqueue({ kind }))
  }

  get #answerMs(): number {
    return Math.min(answerMsMax, this.#parts.settings.reconcileMs / answersOfInterval)
  }

  #fault(fault: unknown): void {
    this.fail(fault)
    this.#parts.onFault(fault)
  }
}

function stopping(): RefusedError {
  return new RefusedError('stopping-down', 'The node is stopping.', 5_000)
}

/** Wraps the voting keys so that the signatures they make are cached as valid and never verified by this node. */
function remembered(keys: VotingKeys, signatures: CachedSignatures): VotingKeys {
  return {
    signer(epoch) {
      const signer = keys.signer(epoch)
      return signer && signatures.signing(signer)
    },
    erase: (epoch) => keys.erase(epoch),
  }
}

/** Loads the manifest chain without verifying it, since it was verified before it was stored. */
function chainOf({ store }: DriverParts): ManifestChain {
  const [genesis, ...later] = store.manifests()
  if (genesis === undefined) throw new RangeError('A driver starts from a store with a genesis')
  return [genesis, ...later]
}
