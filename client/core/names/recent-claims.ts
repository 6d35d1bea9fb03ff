/** Remembers the claim that this client has just completed, so that opening its mailbox needs no lookup. */
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import { recentClaimMsMax } from '../limits.js'
import type { Clock } from '../ports.js'

export class RecentClaims {
  readonly #clock: Pick<Clock, 'elapsedMs'>
  #latest: { readonly certificate: Verified<Certificate>; readonly atMs: number } | undefined

  constructor(clock: Pick<Clock, 'elapsedMs'>) {
    this.#clock = clock
  }

  /** Records a completed change of a name. Any change other than a claim only discards the recorded one. */
  recordChange(certificate: Verified<Certificate>): void {
    const isClaim = certificate.registration.action === 'claim'
    this.#latest = isClaim ? { certificate, atMs: this.#clock.elapsedMs() } : undefined
  }

  /** Returns the certificate if it is of this name and was recorded a moment ago. It is returned only once. */
  take(name: string): Verified<Certificate> | undefined {
    const latest = this.#latest
    if (latest?.certificate.registration.name !== name) return undefined
    this.#latest = undefined
    return this.#clock.elapsedMs() - latest.atMs < recentClaimMsMax ? latest.certificate : undefined
  }
}
