/** Verifies the file that `rookery lookup --proof` writes. See docs/protocol/checkpoints.md, "Proof files". */
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import type { ExpectedFederation, ProvenAnswer } from '../../../proto/checkpoints/proof-file.js'
import { RefusedError } from '../../../proto/errors.js'
import { containsInvite, parseInvite } from '../../../proto/invites/invite.js'
import type { ManifestChain } from '../../../proto/members/manifest.js'
import { newestRecoveryOf, recoveryFingerprintOf } from '../../../proto/members/recovery.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import { ClientError } from '../../core/errors.js'
import type { Suspension } from '../../core/names/suspension.js'

/** The options of `checkProofFile`. */
export interface ProofFileOptions {
  /** The federation that the file must be from: its id in hex, or an invite. After a recovery, give an invite that names it. */
  readonly federation?: string | undefined
}

/** What a proof file proves about a name. */
export interface ProvenName {
  readonly name: string
  /** `held` if the name is registered, `retired` if its last owner gave it up, and `absent` if nobody has registered it. */
  readonly status: 'held' | 'retired' | 'absent'
  /** The name's newest registration. It may be from after `atMs`. */
  readonly certificate: Verified<Certificate> | undefined
  readonly suspension: Suspension | undefined
  /** The time of the checkpoint. The file omits nothing that was certified by then, and says nothing about later changes. */
  readonly atMs: number
  /** The federation id, in hex. */
  readonly federationId: string
  /** The verified manifests, from the genesis to the epoch of the checkpoint. */
  readonly manifests: ManifestChain
  /** The newest recovery in the file, if there is one. Unless the invite names it, compare it with what the operators have published. */
  readonly recovery: { readonly fingerprint: string; readonly isInInvite: boolean } | undefined
}

/**
 * Verifies a proof file offline, without a home. Anyone can create a federation, so give `federation` or compare the
 * result's `federationId`. The function accepts a file of any age, and cannot know of a later epoch or recovery.
 * @param text The content of the file.
 * @throws ClientError `invalid-input` (the message says which check failed)
 */
export async function checkProofFile(
  text: string,
  { federation }: ProofFileOptions = {},
): Promise<ProvenName> {
  if (typeof text !== 'string' || !['string', 'undefined'].includes(typeof federation)) {
    throw new ClientError('invalid-input', 'The proof file and the federation must be strings.')
  }
  const { readProofFile, verifyProofFile } = await import(
    '../../../proto/checkpoints/proof-file.js'
  )
  const { parseJsonFile } = await import('../polls/json-file.js')
  try {
    const expected = federation === undefined ? undefined : parseFederation(federation)
    const file = readProofFile(parseJsonFile(text, 'The proof file'))
    return toProvenName(verifyProofFile(file, portableSignatures, expected), expected)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw new ClientError('invalid-input', error.message)
  }
}

function parseFederation(text: string): ExpectedFederation {
  if (containsInvite(text)) return parseInvite(text)
  const id = text.trim().toLowerCase()
  if (/^[0-9a-f]{64}$/.test(id)) return { federationId: hexToBytes(id) }
  throw new RefusedError(
    'malformed',
    'Give the federation as an invite, or as its id of 64 hex digits.',
  )
}

function toProvenName(
  { name, chain, checkpoint, certificate, order }: ProvenAnswer,
  expected: ExpectedFederation | undefined,
): ProvenName {
  const statusIfFound = certificate?.registration.action === 'retire' ? 'retired' : 'held'
  const recoveryId = newestRecoveryOf(chain)?.recovery.id
  return {
    name,
    status: certificate ? statusIfFound : 'absent',
    certificate,
    suspension:
      order?.kind === 'suspend' ? { reason: order.reason, sinceMs: order.issuedAtMs } : undefined,
    atMs: checkpoint.timeMs,
    federationId: bytesToHex(chain[0].manifest.federationId),
    manifests: chain,
    recovery: recoveryId && {
      fingerprint: recoveryFingerprintOf(recoveryId),
      isInInvite: expected?.recoveryId !== undefined && equalBytes(expected.recoveryId, recoveryId),
    },
  }
}
