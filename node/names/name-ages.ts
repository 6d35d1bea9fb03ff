/**
 * Determines how long a name has had its owner, by the members' clocks. See docs/protocol/names.md, "The age of a
 * name".
 */

import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import type { StoredCertificate } from '../../cluster/ports.js'
import { isFormerOwner } from '../../cluster/rules/validity.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { RefusedError } from '../../proto/errors.js'

/** How long the other members have to answer before a name counts as too young. */
const answerMs = 3_000
/**
 * The minimum interval between two queries about one name. Members may have been offline, so a later request asks
 * again.
 */
const askAgainMs = 60_000
const questionsMax = 1_024

export interface CertifiedNames {
  newest(name: string): StoredCertificate | undefined
  certificateAt(name: string, sequence: number): StoredCertificate | undefined
}

/**
 * Returns the registrations that were in force at or after `sinceMs`, the newest first. The list ends early at the current owner's
 * claim. An owner who retires a name and takes it back has had it all the time, as for the quarantine.
 */
export function registrationsInForceSince(
  names: CertifiedNames,
  name: string,
  sinceMs: number,
): readonly StoredCertificate[] {
  const found: StoredCertificate[] = []
  for (let current = names.newest(name); current !== undefined;) {
    found.push(current)
    const { registration } = current.certificate
    if (certifiedAtMs(current) <= sinceMs || registration.sequence === 0) break
    current = names.certificateAt(name, registration.sequence - 1)
    const isReclaimed =
      current !== undefined && isFormerOwner(registration, current.certificate.registration)
    if (registration.action === 'claim' && !isReclaimed) break
  }
  return found
}

/**
 * Returns the later of a certificate's storage time and its signed time. The owner chooses the signed time, and a
 * mirror can report any storage time, so either can make a name look younger, but never older.
 */
function certifiedAtMs({ certificate, storedAtMs }: StoredCertificate): number {
  return Math.max(storedAtMs, certificate.registration.issuedAtMs)
}

export interface NameAgesDependencies {
  readonly names: CertifiedNames
  readonly hasOtherMembers: () => boolean
  /** Asks the other members when they stored a slot's certificate. Their answers correct the time in `names`. */
  readonly askStoredTimes: (slot: Uint8Array) => void
}

export class NameAges {
  readonly #dependencies: NameAgesDependencies
  readonly #questions = new RecentEntries<string, { firstMs: number; lastMs: number }>(questionsMax)

  constructor(dependencies: NameAgesDependencies) {
    this.#dependencies = dependencies
  }

  /**
   * Returns whether the name has had its current owner since `sinceMs`.
   * @throws RefusedError `not-ready` while the other members are asked about a claim that this node may have fetched late
   */
  isOwnedSince(name: string, sinceMs: number, nowMs: number): boolean {
    const { names, hasOtherMembers, askStoredTimes } = this.#dependencies
    const oldest = registrationsInForceSince(names, name, sinceMs).at(-1)
    if (oldest === undefined) return false
    if (certifiedAtMs(oldest) <= sinceMs) return true
    const { issuedAtMs, slot } = oldest.certificate.registration
    if (issuedAtMs > sinceMs || !hasOtherMembers()) return false
    const asked = this.#questions.get(bytesToMapKey(slot))
    const firstMs = asked?.firstMs ?? nowMs
    if (asked === undefined || Math.abs(nowMs - asked.lastMs) >= askAgainMs) {
      this.#questions.set(bytesToMapKey(slot), { firstMs, lastMs: nowMs })
      askStoredTimes(slot)
    }
    if (Math.abs(nowMs - firstMs) >= answerMs) return false
    const reason = 'This node is checking the age of your name. Try again in a moment.'
    throw new RefusedError('not-ready', reason, answerMs)
  }
}
