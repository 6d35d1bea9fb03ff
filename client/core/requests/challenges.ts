/**
 * Asks nodes for challenges. A challenge that came with a Hello, or was requested while another request was under way,
 * saves a round trip.
 */
import type { HelloChallenges, RequestBody } from '../../../proto/requests/requests.js'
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

  /** Keeps the challenges that came with the answer to a Hello, which was sent at `askedAtMs`. */
  storeFromHello(address: string, challenges: HelloChallenges, askedAtMs: number): void {
    for (const purpose of ['register', 'login'] as const) {
      const challenge = Promise.resolve(challenges[purpose])
      this.#prefetched.set(`${purpose} ${address}`, { askedAtMs, challenge })
    }
  }

  /**
   * Requests the challenge for the next `take`, unless a recent one is ready. If the request fails, `take` makes another
   * and reports the error.
   */
  prefetch(address: string, purpose: ChallengePurpose, deadline: Deadline): void {
    const key = `${purpose} ${address}`
    if (this.#findUsable(key) !== undefined) return
    const challenge = this.#ask(address, purpose, deadline)
    challenge.catch(() => {})
    this.#prefetched.set(key, { askedAtMs: this.#clock.elapsedMs(), challenge })
  }

  /** Returns a challenge that has not been returned before. @throws ClientError as `Federation.ask` */
  async take(address: string, purpose: ChallengePurpose, deadline: Deadline): Promise<Uint8Array> {
    const key = `${purpose} ${address}`
    const early = this.#findUsable(key)
    this.#prefetched.delete(key)
    const challenge = early && (await resultWithinDeadline(early, deadline).catch(() => undefined))
    return challenge ?? this.#ask(address, purpose, deadline)
  }

  #findUsable(key: string): Promise<Uint8Array> | undefined {
    const early = this.#prefetched.get(key)
    const isUsable =
      early !== undefined && this.#clock.elapsedMs() - early.askedAtMs < challengeUsableMs
    return isUsable ? early.challenge : undefined
  }
}
