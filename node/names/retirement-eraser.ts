/**
 * Erases the data of retired names. See docs/who-can-see-what.md, "What retiring a name leaves".
 *
 * The stored RETIRE is the only record of the work, so every erasure can be repeated. A pass over all names after each
 * start finishes what a crash has interrupted, and what an earlier version never began. The mailboxes and the outbox
 * are not handled here: they follow every change of a name's devices, and make the same pass themselves.
 */
import type { Timers } from '../../cluster/ports.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { NameStore } from '../store/store.js'
import { startSweeping } from '../sweeping.js'

/** The number of names checked in one step of the pass. A step takes a few milliseconds. */
const namesPerStep = 256

export interface RetirementEraserDeps {
  readonly names: Pick<NameStore, 'newest' | 'retiredNamesAfter'>
  /**
   * Deletes a name's stored data. It must queue its writes before it first yields. Otherwise the name could be registered
   * again meanwhile, and lose its new data.
   */
  readonly eraseStoredData: (name: string) => Promise<unknown>
  readonly endSessions: (name: string) => void
  /** Does the periodic part of erasing, for a store that has no sweep of its own. */
  readonly sweep: () => void
  readonly timers: Pick<Timers, 'after'>
  readonly sweepMs: number
  readonly onFault: (fault: unknown) => void
}

export interface RetirementEraser {
  /** Handles a newly stored certificate, whether this node has decided it or fetched it later. */
  onCertified(certificate: Certificate): void
  close(): Promise<void>
}

export function startRetirementEraser(deps: RetirementEraserDeps): RetirementEraser {
  const { names, eraseStoredData, endSessions, timers, sweepMs, onFault } = deps
  /** The last name that the pass has checked. Undefined once it has checked all. */
  let checkedUpTo: string | undefined = ''

  async function sweep(): Promise<boolean> {
    if (checkedUpTo === undefined) {
      deps.sweep()
      return false
    }
    const { retired, last } = names.retiredNamesAfter(checkedUpTo, namesPerStep)
    checkedUpTo = last
    await Promise.all(retired.map(eraseStoredData))
    return true
  }

  async function eraseIfStillRetired(name: string): Promise<void> {
    // A node that is catching up stores several certificates at once, so the name may be in use again.
    if (names.newest(name)?.certificate.registration.action !== 'retire') return
    endSessions(name)
    await eraseStoredData(name)
  }

  return {
    onCertified({ registration: { name, action } }) {
      if (action === 'retire') eraseIfStillRetired(name).catch(onFault)
    },
    close: startSweeping({ timers, sweepMs, sweep, onFault }),
  }
}
