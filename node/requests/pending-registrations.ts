/**
 * Tracks the registrations that were submitted to the consensus driver and are not decided yet, and the requests that
 * wait for them. After a timeout, a request is answered with `pending`. The certificate is then pushed by reply block
 * once it exists, and repeating the request at any node returns it too (docs/protocol/requests.md, "Names").
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import type { ClaimOutcome, Driver, Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Registration } from '../../proto/names/registration.js'
import type { RegisterOutcome, ResponseBody } from '../../proto/requests/requests.js'
import { markAsVerified, type Verified } from '../../proto/signatures/signatures.js'
import type { ReplyBlockExpiry } from '../mixnet/reply-block-expiry.js'
import { notifiedLaterMax } from './limits.js'

export interface PendingRegistrationsDeps {
  readonly driver: Pick<Driver, 'submit'>
  readonly timers: Pick<Timers, 'now' | 'after'>
  readonly replyBlocksEndMs: ReplyBlockExpiry
  /** How long a request waits before it is answered `pending`. */
  readonly pendingMs: number
  /** The maximum number of undecided registrations. Each competing registration for a name counts. */
  readonly undecidedMax: number
  /** Sends an unsolicited response to a sender tag. It may be lost. */
  readonly push: (senderTag: SenderTag, body: ResponseBody) => void
}

export interface PendingRegistrations {
  readonly size: number
  /**
   * Submits a registration for consensus, and waits for the result. Repeated requests share one submission.
   * @param claim A registration that satisfies the consensus rule valid(v).
   * @param voucher The registration's voucher, if it needs one.
   * @throws RefusedError `busy`, and the driver's refusals of claims
   * @throws StoreFault
   */
  decide(
    claim: Verified<Registration>,
    senderTag: SenderTag,
    voucher?: Voucher | undefined,
  ): Promise<RegisterOutcome>
  /** Answers all waiting requests with `pending`. */
  stopWaiting(): void
}

interface WaitingRequest {
  resolve(outcome: RegisterOutcome): void
  reject(reason: unknown): void
  cancelTimer(): void
  /** Answers the request with `pending`. It is called when the request's timeout has passed. */
  answerPending(): void
}

interface PendingClaim {
  readonly askers: Set<WaitingRequest>
  /** The sender tags to push the certificate to, each with the time at which its reply blocks expire. */
  readonly notifiedLater: Map<SenderTag, number>
}

export function createPendingRegistrations(deps: PendingRegistrationsDeps): PendingRegistrations {
  const { driver, timers, replyBlocksEndMs, pendingMs, undecidedMax, push } = deps
  const claims = new Map<string, PendingClaim>()

  function notifyWaitersOfOutcome(
    key: string,
    { askers, notifiedLater }: PendingClaim,
    answer: ClaimOutcome,
  ): void {
    claims.delete(key)
    for (const waiter of askers) {
      waiter.cancelTimer()
      settleWaitingRequest(waiter, answer)
    }
    if (answer.outcome !== 'certified' && answer.outcome !== 'taken') return
    const { certificate } = answer
    for (const [senderTag, endMs] of notifiedLater) {
      if (timers.now() < endMs) push(senderTag, { kind: 'decided', certificate })
    }
  }

  function waitForOutcomeOrPending(
    { askers, notifiedLater }: PendingClaim,
    id: Uint8Array,
    senderTag: SenderTag,
  ) {
    notifiedLater.delete(senderTag)
    const endMs = replyBlocksEndMs(timers.now())
    return new Promise<RegisterOutcome>((resolve, reject) => {
      const answerPending = () => {
        askers.delete(waiter)
        if (notifiedLater.size < notifiedLaterMax) notifiedLater.set(senderTag, endMs)
        resolve({ outcome: 'pending', id })
      }
      const cancelTimer = timers.after(pendingMs, answerPending)
      const waiter: WaitingRequest = { resolve, reject, cancelTimer, answerPending }
      askers.add(waiter)
    })
  }

  return {
    get size() {
      return claims.size
    },
    decide(registration, senderTag, voucher) {
      const key = bytesToMapKey(registration.id)
      const known = claims.get(key)
      if (known !== undefined) return waitForOutcomeOrPending(known, registration.id, senderTag)
      if (claims.size >= undecidedMax) {
        throw new RefusedError(
          'busy',
          'Too many registrations at the same time. Try again in a moment.',
          1_000,
        )
      }
      const pending: PendingClaim = { askers: new Set(), notifiedLater: new Map() }
      claims.set(key, pending)
      const outcome = waitForOutcomeOrPending(pending, registration.id, senderTag)
      const claim = markAsVerified({ kind: 'registration', registration } as const)
      driver.submit(claim, (answer) => notifyWaitersOfOutcome(key, pending, answer), voucher)
      return outcome
    },
    stopWaiting() {
      for (const { askers } of claims.values()) {
        for (const waiter of [...askers]) {
          waiter.cancelTimer()
          waiter.answerPending()
        }
      }
    },
  }
}

function settleWaitingRequest(waiter: WaitingRequest, answer: ClaimOutcome): void {
  switch (answer.outcome) {
    case 'certified':
    case 'taken':
      waiter.resolve(answer)
      return
    case 'refused':
      waiter.reject(answer.refusal)
      return
    case 'faulted':
      waiter.reject(answer.fault)
      return
    case 'decided':
      waiter.reject(new Error('A manifest was decided in the slot of a name'))
  }
}
