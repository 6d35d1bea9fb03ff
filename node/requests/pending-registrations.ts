/**
 * Tracks the registrations that were submitted to the consensus driver and are not decided yet, and the requests that
 * wait for them. After a timeout, a request is answered with `pending`. The certificate is then pushed by reply block
 * once it exists, and repeating the request at any node returns it too (docs/protocol/requests.md, "Names").
 */
import type { SenderTag } from '../../client/mixnet/carrier.js'
import type { Answer, Driver, Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Registration } from '../../proto/names/registration.js'
import type { RegisterOutcome, ResponseBody } from '../../proto/requests/requests.js'
import { type Verified, verified } from '../../proto/signatures/signatures.js'
import { byteKey } from '../limits/byte-key.js'
import type { ReplyBlocksEnd } from '../mixnet/reply-blocks.js'

/** The most sender tags to which one registration's certificate is pushed later. Its owner uses only a few. */
const notifiedLaterMax = 8

export interface PendingRegistrationsParts {
  readonly driver: Pick<Driver, 'submit'>
  readonly timers: Pick<Timers, 'now' | 'after'>
  readonly replyBlocksEndMs: ReplyBlocksEnd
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

interface Asker {
  resolve(outcome: RegisterOutcome): void
  reject(reason: unknown): void
  cancelTimer(): void
  /** Answers the request with `pending`. It is called when the request's timeout has passed. */
  answerPending(): void
}

interface Claimed {
  readonly askers: Set<Asker>
  /** The sender tags to push the certificate to, each with the time at which its reply blocks expire. */
  readonly notifiedLater: Map<SenderTag, number>
}

export function createPendingRegistrations(parts: PendingRegistrationsParts): PendingRegistrations {
  const { driver, timers, replyBlocksEndMs, pendingMs, undecidedMax, push } = parts
  const claims = new Map<string, Claimed>()

  function onAnswer(key: string, { askers, notifiedLater }: Claimed, answer: Answer): void {
    claims.delete(key)
    for (const asker of askers) {
      asker.cancelTimer()
      settle(asker, answer)
    }
    if (answer.outcome !== 'certified' && answer.outcome !== 'taken') return
    const { certificate } = answer
    for (const [senderTag, endMs] of notifiedLater) {
      if (timers.now() < endMs) push(senderTag, { kind: 'decided', certificate })
    }
  }

  function wait({ askers, notifiedLater }: Claimed, id: Uint8Array, senderTag: SenderTag) {
    notifiedLater.delete(senderTag)
    const endMs = replyBlocksEndMs(timers.now())
    return new Promise<RegisterOutcome>((resolve, reject) => {
      const answerPending = () => {
        askers.delete(asker)
        if (notifiedLater.size < notifiedLaterMax) notifiedLater.set(senderTag, endMs)
        resolve({ outcome: 'pending', id })
      }
      const cancelTimer = timers.after(pendingMs, answerPending)
      const asker: Asker = { resolve, reject, cancelTimer, answerPending }
      askers.add(asker)
    })
  }

  return {
    get size() {
      return claims.size
    },
    decide(registration, senderTag, voucher) {
      const key = byteKey(registration.id)
      const known = claims.get(key)
      if (known !== undefined) return wait(known, registration.id, senderTag)
      if (claims.size >= undecidedMax) {
        throw new RefusedError(
          'busy',
          'Too many registrations at the same time. Try again in a moment.',
          1_000,
        )
      }
      const claimed: Claimed = { askers: new Set(), notifiedLater: new Map() }
      claims.set(key, claimed)
      const outcome = wait(claimed, registration.id, senderTag)
      const claim = verified({ kind: 'registration', registration } as const)
      driver.submit(claim, (answer) => onAnswer(key, claimed, answer), voucher)
      return outcome
    },
    stopWaiting() {
      for (const { askers } of claims.values()) {
        for (const asker of [...askers]) {
          asker.cancelTimer()
          asker.answerPending()
        }
      }
    },
  }
}

function settle(asker: Asker, answer: Answer): void {
  switch (answer.outcome) {
    case 'certified':
    case 'taken':
      asker.resolve(answer)
      return
    case 'refused':
      asker.reject(answer.refusal)
      return
    case 'faulted':
      asker.reject(answer.fault)
      return
    case 'decided':
      asker.reject(new Error('A manifest was decided in the slot of a name'))
  }
}
