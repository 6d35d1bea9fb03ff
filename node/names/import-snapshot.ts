/** Imports a snapshot of names into the store of a stopped node. */

import { followsEntry, forgeryTestOf } from '../../cluster/recovery/base.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { type CertifiedManifest, firstValidEpochOf } from '../../proto/members/manifest.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { NameStore } from '../store/store.js'
import { readAndVerifySnapshot, SnapshotError, type SnapshotItem } from './snapshot.js'

/** The most certificates written in one transaction. */
const batchMax = 500

export interface ImportDeps {
  readonly store: NameStore
  readonly signatures: SignatureVerifier
  /** Opens the snapshot file. It is called twice, because the file is read twice. */
  readonly open: () => AsyncIterable<Uint8Array>
  /** The current time in milliseconds since 1970. Quarantines of names in the snapshot begin at this time. */
  readonly nowMs: number
  /**
   * Whether this node is a member. A member must get newer manifests from the other members, together with the epoch
   * closes.
   */
  readonly isMember: boolean
  readonly onProgress?: (step: 'verified' | 'stored', certificates: number) => void
}

export interface ImportResult {
  readonly manifestsAdded: number
  readonly certificatesAdded: number
  readonly certificates: number
  /** The number of certificates that were left out as forged, if any. */
  readonly leftOut?: number
}

/**
 * Verifies the whole snapshot, and only then imports it. Stored data is never replaced, and an interrupted import can
 * be completed by running it again.
 * @throws SnapshotError, StoreFault
 */
export async function importSnapshot(deps: ImportDeps): Promise<ImportResult> {
  const { store, onProgress = () => undefined } = deps
  const isForged = forgeryTestOf(store)
  let seen = 0
  for await (const item of readVerifiedSnapshotItems(deps)) {
    if (item.kind === 'chain') assertChainMatches(deps, item.chain)
    else {
      if (!isForged(item.certificate)) assertNoConflict(store, item.certificate)
      seen += 1
      if (seen % 1_000 === 0) onProgress('verified', seen)
    }
  }
  const before = store.counts().certificates
  let manifestsAdded = 0
  let batch: Certificate[] = []
  let stored = 0
  let leftOut = 0
  // The file is sorted by name and sequence, so a predecessor is the last of the batch, or is stored.
  const isSound = (certificate: Certificate) => {
    const { name, sequence } = certificate.registration
    const known = sequence > 0 ? store.certificateAt(name, sequence - 1)?.certificate : undefined
    return (
      !isForged(certificate) && followsEntry(certificate, known ?? batch.at(-1), deps.signatures)
    )
  }
  for await (const item of readVerifiedSnapshotItems(deps)) {
    if (item.kind === 'chain') manifestsAdded = storeMissingManifests(store, item.chain)
    else if (isSound(item.certificate)) batch.push(item.certificate)
    else leftOut += 1
    if (batch.length < batchMax) continue
    storeCertificateBatch(deps, batch)
    stored += batch.length
    batch = []
    onProgress('stored', stored)
  }
  storeCertificateBatch(deps, batch)
  const certificatesAdded = store.counts().certificates - before
  return { manifestsAdded, certificatesAdded, certificates: seen, ...(leftOut > 0 && { leftOut }) }
}

/** Reads the snapshot. Both passes verify it, because the file may have changed in between. */
function readVerifiedSnapshotItems({
  store,
  signatures,
  open,
}: ImportDeps): AsyncIterable<SnapshotItem> {
  const [genesis] = store.manifests()
  if (genesis === undefined) throw new RangeError('A store to import into has a genesis')
  return readAndVerifySnapshot(open(), signatures, genesis.manifest.federationId)
}

function assertChainMatches(
  { store, isMember }: ImportDeps,
  chain: readonly CertifiedManifest[],
): void {
  const own = store.manifests()
  if (firstValidEpochOf(chain) !== firstValidEpochOf(own)) {
    throw new SnapshotError(
      firstValidEpochOf(chain) > firstValidEpochOf(own)
        ? 'This file contains a recovery that this node has not installed. Use: rookery-node recover install FILE'
        : 'This file is from before a recovery, so its certificates are no longer valid. Nothing was changed.',
    )
  }
  for (const [epoch, { manifest }] of own.entries()) {
    const same = chain[epoch]
    if (same !== undefined && !equalBytes(same.manifest.id, manifest.id)) {
      throw new SnapshotError(
        `This file has other members in epoch ${epoch} than this node. Nothing was changed.`,
      )
    }
  }
  if (!isMember || chain.length <= own.length) return
  throw new SnapshotError(
    `This file goes up to epoch ${chain.length - 1}, but this member is in epoch ${own.length - 1}. ` +
      'Start the node, so that it gets the later epochs from the other members.',
  )
}

function assertNoConflict(store: NameStore, { registration }: Certificate): void {
  const { slot, id, name, sequence } = registration
  const stored = store.certificateOf(slot)?.certificate.registration
  if (stored === undefined || equalBytes(stored.id, id)) return
  throw new SnapshotError(
    `This node and the file have different certificates for registration ${sequence} of ${name}: more members are ` +
      'dishonest than the federation can tolerate. Keep both, and compare the evidence with the other operators.',
  )
}

function storeMissingManifests(store: NameStore, chain: readonly CertifiedManifest[]): number {
  const added = chain.slice(store.manifests().length)
  for (const manifest of added) store.addManifest(manifest)
  return added.length
}

function storeCertificateBatch({ store, nowMs }: ImportDeps, batch: readonly Certificate[]): void {
  if (batch.length === 0) return
  store.commit(
    {
      batchNumbers: [],
      slots: [],
      dropped: [],
      manifests: [],
      closings: [],
      evidence: [],
      certificates: batch.map((certificate) => ({ certificate, storedAtMs: nowMs })),
    },
    () => undefined,
  )
}
