/** Opens the data directory of a stopped node for one step of a recovery. */

import {
  acquireExclusiveFileLock,
  type ExclusiveFileLock,
  LockedError,
} from '../../client/platform/sqlite/file-lock.js'
import { type BaseSource, entriesOfNode, RecoveryError } from '../../cluster/recovery/base.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { type Certificate, decodeCertificate } from '../../proto/names/certificate.js'
import type { DataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { type NameStore, openNameStore } from '../store/store.js'

export interface StoppedNode {
  readonly paths: DataPaths
  readonly store: NameStore
  readonly chain: ManifestChain
}

/** Receives the number of registrations that a step has handled so far. */
export type OnProgress = (count: number) => void

const progressInterval = 20_000

/** Passes items through, and reports their number from time to time. */
export function* withProgress<Item>(items: Iterable<Item>, report: OnProgress): Generator<Item> {
  let count = 0
  for (const item of items) {
    yield item
    count += 1
    if (count % progressInterval === 0) report(count)
  }
}

/**
 * Runs `use` while the data directory is locked.
 * @throws RecoveryError if the node is running
 */
export function withLockedDirectory<Result>(paths: DataPaths, use: () => Result): Result {
  let lock: ExclusiveFileLock
  try {
    lock = acquireExclusiveFileLock(paths.lock)
  } catch (cause) {
    if (!(cause instanceof LockedError)) throw cause
    const message = `The node in ${paths.directory} is running, or another command uses it. Stop it, and repeat this step.`
    throw new RecoveryError(message, { cause })
  }
  try {
    return use()
  } finally {
    lock.release()
  }
}

/** Runs `use` on the store of a data directory that is locked already. */
export function withOpenStore<Result>(
  paths: DataPaths,
  use: (node: StoppedNode) => Result,
): Result {
  const store = openNameStore(paths.store)
  try {
    return use({ paths, store, chain: verifyStoredChain(store.manifests(), nodeSignatures) })
  } finally {
    store.close()
  }
}

export function withStoppedNode<Result>(
  paths: DataPaths,
  use: (node: StoppedNode) => Result,
): Result {
  return withLockedDirectory(paths, () => withOpenStore(paths, use))
}

export function* storedCertificatesOf(store: NameStore): Generator<Certificate> {
  for (const bytes of store.certificates()) yield decodeCertificate(bytes)
}

/** Returns the node's certificates and locks. */
export function ownEntriesOf({ paths, store }: StoppedNode): BaseSource {
  const entries = entriesOfNode(storedCertificatesOf(store), store.undecidedSlots())
  return { label: paths.store, entries }
}
