/** Builds the manifest and the record of a recovery. See docs/protocol/recovery.md, "The record". */
import {
  decodeManifest,
  encodeManifest,
  type ManifestChain,
  type Member,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import { createRecoveredManifest, type RecoveredManifest } from '../../proto/members/recovery.js'
import { createRecoveryRecord } from '../../proto/members/recovery-record.js'
import type { BaseHasher } from './base.js'

/**
 * Returns a recovery without approvals. It keeps the policy of the last manifest.
 * @throws RefusedError if these members do not make a valid manifest
 */
export function createUnsignedRecovery(
  chain: ManifestChain,
  members: readonly Member[],
  base: Pick<BaseHasher, 'digest' | 'count'>,
  preparedAtMs: number,
): RecoveredManifest {
  const { federationId, epoch, id: previous, policy } = newestManifestOf(chain).manifest
  const manifest = decodeManifest(
    encodeManifest({ federationId, epoch: epoch + 1, previous, members, policy }),
  )
  const record = createRecoveryRecord({
    manifestId: manifest.id,
    baseDigest: base.digest,
    baseCount: base.count,
    preparedAtMs,
  })
  return createRecoveredManifest(manifest, record, [])
}
