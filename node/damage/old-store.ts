/** Reads the parts of a database of names that damage has spared. */
import { statSync } from 'node:fs'
import { emptyWrites, type TurnWrites } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { nodeSignatures } from '../keys/signatures.js'
import { FederationError, verifyStoredChain } from '../membership/federation.js'
import { StoreFault } from '../store/fault.js'
import { type NameStore, openNameStore } from '../store/store.js'

/** Whether stored data may have caused this error, rather than a bug. */
export function isDataError(error: unknown): error is Error {
  return (
    error instanceof StoreFault ||
    error instanceof RefusedError ||
    error instanceof FederationError ||
    (error instanceof Error && error.name === 'SqliteError')
  )
}

export function unlessDamaged<Result>(read: () => Result): Result | undefined {
  try {
    return read()
  } catch (error) {
    if (isDataError(error)) return undefined
    throw error
  }
}

export function hasContent(path: string): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0
}

/** Returns the result of `read`, or undefined if the store is missing or that part of it is damaged. */
export function tryReadStore<Result>(
  path: string,
  read: (store: NameStore) => Result,
): Result | undefined {
  // SQLite deletes the log of an empty database when it opens it.
  if (!hasContent(path)) return undefined
  return unlessDamaged(() => {
    const store = openNameStore(path, { readonly: true })
    try {
      return read(store)
    } finally {
      store.close()
    }
  })
}

export function tryReadChain(path: string): ManifestChain | undefined {
  return tryReadStore(path, (store) => verifyStoredChain(store.manifests(), nodeSignatures))
}

export const noWrites: TurnWrites = {
  ...emptyWrites,
  // Closing the new store syncs it. An explicit sync could start a thread that keeps the log open beyond that.
  mayBeLost: true,
}

/** Returns the writes that carry the readable evidence and vouchers over to a new store. */
export function readEvidenceAndVouchers(path: string): TurnWrites {
  const taken = tryReadStore(path, (store) => store.vouchers()) ?? []
  return {
    ...noWrites,
    evidence: tryReadStore(path, (store) => store.evidence()) ?? [],
    vouchers: taken.length === 0 ? undefined : { taken, firstDay: 0 },
  }
}
