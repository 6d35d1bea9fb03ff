/**
 * The epoch key: a P-256 key pair that only the members of a group's epoch can derive. A commit that goes to the
 * sequencer is sealed for it too. So a member who loses the slot can open the winning commit at once, although that
 * envelope is addressed to the group's creator.
 */
import { mlsExporter } from 'ts-mls/keySchedule.js'
import { p256PrivateKey, p256Signer } from '../../../proto/signatures/portable-signatures.js'
import type { Opener } from '../../core/hpke.js'
import { createHpkeOpener } from '../../core/hpke.js'
import type { DeviceMlsEngine } from './engine.js'
import { type MlsGroupHandle, requireUnspentState } from './group.js'

const label = 'rookery commit'
/** The seed is long enough to be uniform modulo the order of the curve (FIPS 186-5, A.2.1). */
const seedBytes = 48

export interface EpochKey {
  /** The public key: SEC1 compressed, 33 bytes. */
  readonly publicKey: Uint8Array
  readonly opener: Opener
}

/**
 * Derives a secret with the MLS exporter. Only the members of the epoch can compute it, and it differs for each label.
 */
export function exportEpochSecret(
  { suite }: DeviceMlsEngine,
  group: MlsGroupHandle,
  label: string,
  bytes: number,
): Promise<Uint8Array> {
  const { exporterSecret } = requireUnspentState(group).keySchedule
  return mlsExporter(exporterSecret, label, new Uint8Array(), bytes, suite)
}

/**
 * Returns the 32-byte epoch authenticator, by which members check that they are in the same state (RFC 9420 section
 * 8.7).
 */
export function epochAuthenticator(group: MlsGroupHandle): Uint8Array {
  return requireUnspentState(group).keySchedule.epochAuthenticator
}

export async function deriveEpochKeyPair(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
): Promise<EpochKey> {
  const seed = await exportEpochSecret(engine, group, label, seedBytes)
  const privateKey = p256PrivateKey(seed)
  return { publicKey: p256Signer(privateKey).publicKey, opener: createHpkeOpener(privateKey) }
}
