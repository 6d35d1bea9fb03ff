/** Asks nodes for challenges. A challenge can be requested early, while another request is under way, which saves a round trip. */
import type { RequestBody } from '../../../proto/requests/requests.js'
import { type Deadline, resultWithinDeadline } from '../deadlines.js'
import { challengeUsableMs } from '../limits.js'
import type { Clock } from '../ports.js'

export type ChallengePurpose = Extract<RequestBody, { kind: 'challenge' }>['purpose']

type AskChallenge = (
  address: string,
  purpose: ChallengePurpose,
  deadline: Deadline,
) => Promise<Uint8Array>

interface PrefetchedChallenge {
  readonly askedAtMs: number
  readonly challenge: Promise<Uint8Array>
}

/** The prefetched challenges of one lane. A challenge is bound to a sender tag, so each lane has its own instance. */
export class PrefetchedChallenges {
  readonly #clock: Clock
  readonly #ask: AskChallenge
  readonly #prefetched = new Map<string, PrefetchedChallenge>()

  constructor(clock: Clock, ask: AskChallenge) {
    this.#clock = clock
    this.#ask = ask
  }

  /** Requests the challenge for the next `take`. If the request fails, `take` makes another and reports the error. */
  prefetch(address: string, purpose: ChallengePurpose, deadline: Deadline): void {
    const challenge = this.#ask(address, purpose, deadline)
    challenge.catch(() => {})
    this.#prefetched.set(`${purpose} ${address}`, { askedAtMs: this.#clock.elapsedMs(), challenge })
  }

  /** Returns a challenge that has not been returned before. @throws ClientError as `Federation.ask` */
  async take(address: string, purpose: ChallengePurpose, deadline: Deadline): Promise<Uint8Array> {
    const key = `${purpose} ${address}`
    const early = this.#prefetched.get(key)
    this.#prefetched.delete(key)
    const isUsable =
      early !== undefined && this.#clock.elapsedMs() - early.askedAtMs < challengeUsableMs
    const challenge = isUsable
      ? await resultWithinDeadline(early.challenge, deadline).catch(() => undefined)
      : undefined
    return challenge ?? this.#ask(address, purpose, deadline)
  }
}
