/**
 * Finds stored registrations that do not follow from their predecessors, which versions before 0.4.0 accepted. A pass
 * over all changed names runs after each start. The members' copies repair a corrupt signature or fill a gap. A name that
 * stays broken is forged, and is not served. See docs/protocol/old-keys.md, "Succession".
 */
import type { Driver, NameLookupResult, StoredCertificate, Timers } from '../../cluster/ports.js'
import { expectSuccession } from '../../cluster/rules/validity.js'
import { slotBefore } from '../../cluster/sync/waiting-successors.js'
import { catchRefusal } from '../../proto/errors.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { NameAndSequence, NameStore } from '../store/store.js'
import { startSweeping } from '../sweeping.js'

/** The number of registrations in one step. A step takes a few milliseconds, or 30 if all are key rotations. */
const registrationsPerStep = 128
const recheckMs = 10_000

export interface SuccessionAuditDeps {
  readonly names: Pick<NameStore, 'newest' | 'certificateAt' | 'registrationsAfter'>
  readonly driver: Pick<Driver, 'askStoredTimes' | 'lookUpName'>
  readonly timers: Pick<Timers, 'after'>
  readonly onFault: (fault: unknown) => void
}

export class SuccessionAudit {
  readonly close: () => Promise<void>
  readonly #deps: SuccessionAuditDeps
  /** The sequence numbers of the registrations that failed the check, by name, in the order of the next checks. */
  readonly #broken = new Map<string, number[]>()
  /** The last registration that the pass has checked. Undefined once it has checked all. */
  #checkedUpTo: NameAndSequence | undefined = { name: '', sequence: 0 }

  constructor(deps: SuccessionAuditDeps) {
    const { timers, onFault } = deps
    this.#deps = deps
    this.close = startSweeping({
      timers,
      onFault,
      firstMs: 0,
      sweepMs: recheckMs,
      sweep: async () => this.#step(),
    })
  }

  get brokenNames(): readonly string[] {
    return [...this.#broken.keys()].sort()
  }

  /** Looks up a name as the driver does. For a broken name, this node answers as if it were still catching up. */
  lookUpName(name: string): NameLookupResult {
    return this.#isBroken(name) ? { kind: 'unsettled' } : this.#deps.driver.lookUpName(name)
  }

  /** Returns a name's newest certificate, unless the name is broken. */
  newest(name: string): StoredCertificate | undefined {
    return this.#isBroken(name) ? undefined : this.#deps.names.newest(name)
  }

  #isBroken(name: string): boolean {
    return (
      this.#broken.get(name)?.some((sequence) => this.#slotToRepair({ name, sequence })) ?? false
    )
  }

  /** @returns Whether the pass has further steps. */
  #step(): boolean {
    if (this.#checkedUpTo === undefined) {
      for (const [name, sequences] of [...this.#broken].slice(0, registrationsPerStep)) {
        this.#broken.delete(name)
        for (const sequence of sequences) this.#check({ name, sequence })
      }
      if (this.#broken.size === 0) void this.close()
      return false
    }
    const page = this.#deps.names.registrationsAfter(this.#checkedUpTo, registrationsPerStep)
    this.#checkedUpTo = page.at(-1)
    for (const one of page) if (one.sequence > 0) this.#check(one)
    return true
  }

  #check(one: NameAndSequence): void {
    const slot = this.#slotToRepair(one)
    if (slot === undefined) return
    this.#broken.set(one.name, [...(this.#broken.get(one.name) ?? []), one.sequence])
    this.#deps.driver.askStoredTimes(slot)
  }

  /** Returns the slot of which a sound copy is needed, or undefined if the registration follows or is gone. */
  #slotToRepair({ name, sequence }: NameAndSequence): Uint8Array | undefined {
    const [registration, predecessor] = [sequence, sequence - 1].map(
      (one) => this.#deps.names.certificateAt(name, one)?.certificate.registration,
    )
    if (registration === undefined) return undefined
    if (predecessor === undefined) return slotBefore(registration)
    return (
      catchRefusal(() => expectSuccession(registration, predecessor, nodeSignatures)) &&
      registration.slot
    )
  }
}
