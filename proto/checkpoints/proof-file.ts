/**
 * A proof file holds the answer to a lookup with everything that is needed to verify it offline. See
 * docs/protocol/checkpoints.md, "Proof files".
 */

import { base64 } from '@scure/base'
import { bytesToHex, equalBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import { hasPinnedManifest, type ManifestPin } from '../invites/manifest-pin.js'
import { proofFileManifestsMax } from '../limits.js'
import { areRecoveriesTrusted, verifyChainFromFile } from '../members/chain-from-file.js'
import { decodeCertifiedManifest, type ManifestChain } from '../members/manifest.js'
import { type Certificate, decodeCertificate, openCertificate } from '../names/certificate.js'
import { expectNameFitsGrammar, expectNormalName, widestNameGrammar } from '../names/names.js'
import type { NameEntry } from '../orders/entry.js'
import { type OrderedEntry, openNameOrder } from '../orders/proof.js'
import type { SignatureVerifier, Verified } from '../signatures/signatures.js'
import { type Checkpoint, decodeCheckpoint, verifyCheckpoint } from './checkpoint.js'
import { isCertificateIncluded, isOrderIncluded } from './inclusion.js'
import { verifyNameProof } from './name-proof.js'

/** The content of a proof file. All bytes are encoded messages. */
export interface ProofFile {
  readonly name: string
  /** The certified manifests from the genesis to the checkpoint's epoch. */
  readonly manifests: readonly Uint8Array[]
  /** Undefined if the name is not registered. */
  readonly certificate: Uint8Array | undefined
  /** The proof of the order that applies to the name, if there is one. */
  readonly order: Uint8Array | undefined
  readonly checkpoint: Uint8Array
  readonly nameProof: Uint8Array
  /** The proof that the checkpoint includes the certificate. One of an earlier epoch needs it. */
  readonly inclusion?: Uint8Array | undefined
}

/** What the reader of a proof file knows about the federation, usually from an invite. */
export interface ExpectedFederation {
  readonly federationId: Uint8Array
  readonly recoveryId?: Uint8Array | undefined
  readonly manifest?: ManifestPin | undefined
}

/** The verified parts of a proof file. */
export interface ProvenAnswer {
  readonly name: string
  readonly chain: ManifestChain
  readonly checkpoint: Verified<Checkpoint>
  readonly certificate: Verified<Certificate> | undefined
  readonly order: Verified<OrderedEntry<NameEntry>> | undefined
}

const format = 'rookery-name-proof'
const version = 1

/** Returns the JSON text of a proof file. */
export function writeProofFile(file: ProofFile): string {
  const json = {
    format,
    version,
    name: file.name,
    manifests: file.manifests.map((one) => base64.encode(one)),
    certificate: file.certificate && base64.encode(file.certificate),
    order: file.order && base64.encode(file.order),
    checkpoint: base64.encode(file.checkpoint),
    nameProof: base64.encode(file.nameProof),
    inclusion: file.inclusion && base64.encode(file.inclusion),
  }
  return `${JSON.stringify(json, undefined, 1)}\n`
}

/**
 * Checks the shape of a proof file's parsed JSON, without decoding its messages.
 * @throws RefusedError `malformed`, `oversized`, `unsupported-version`
 */
export function readProofFile(json: Readonly<Record<string, unknown>>): ProofFile {
  if (json.format !== format) {
    throw new RefusedError('malformed', 'This is not a file from rookery lookup --proof.')
  }
  if (typeof json.version === 'number' && json.version > version) {
    const message = 'This proof file was written by a newer version of Rookery. Update Rookery.'
    throw new RefusedError('unsupported-version', message)
  }
  if (json.version !== version) throw damagedError('version')
  const { name, manifests, certificate, order } = json
  if (typeof name !== 'string') throw damagedError('name')
  if (!Array.isArray(manifests)) throw damagedError('manifests')
  if (manifests.length > proofFileManifestsMax) {
    const message = `The proof file has more than ${proofFileManifestsMax} manifests.`
    throw new RefusedError('oversized', message)
  }
  return {
    name,
    manifests: manifests.map((one) => readBytes(one, 'manifests')),
    certificate: certificate == null ? undefined : readBytes(certificate, 'certificate'),
    order: order == null ? undefined : readBytes(order, 'order'),
    checkpoint: readBytes(json.checkpoint, 'checkpoint'),
    nameProof: readBytes(json.nameProof, 'nameProof'),
    ...(json.inclusion != null && { inclusion: readBytes(json.inclusion, 'inclusion') }),
  }
}

function readBytes(value: unknown, field: string): Uint8Array {
  try {
    if (typeof value === 'string') return base64.decode(value)
  } catch {
    // The error is thrown below.
  }
  throw damagedError(field)
}

function damagedError(field: string): RefusedError {
  return new RefusedError('malformed', `In the proof file, "${field}" is missing or damaged.`)
}

/**
 * Verifies a proof file. It does not check the age of the checkpoint, and cannot know of a later epoch or recovery.
 * @param expected Without it, the file may be of any federation, including one that its author has made up.
 * @throws RefusedError, with a message that names the part which is invalid
 */
export function verifyProofFile(
  file: ProofFile,
  verifier: SignatureVerifier,
  expected?: ExpectedFederation,
): ProvenAnswer {
  // Another spelling of a registered name, such as `@bob`, has other slots, and so its absence could be proved.
  const name = inPart('name', () =>
    expectNameFitsGrammar(expectNormalName(file.name), widestNameGrammar),
  )
  const chain = inPart('list of members', () =>
    verifyChainFromFile(file.manifests.map(decodeCertifiedManifest), verifier),
  )
  expectTrustedChain(chain, expected)
  const checkpoint = inPart('checkpoint', () =>
    verifyCheckpoint(decodeCheckpoint(file.checkpoint), chain, verifier),
  )
  const certificate = inPart('certificate', () => {
    if (file.certificate === undefined) return undefined
    const decoded = decodeCertificate(file.certificate)
    if (decoded.registration.name === name) return openCertificate(decoded, chain, verifier)
    throw new RefusedError('malformed', `It is for '${decoded.registration.name}', not '${name}'.`)
  })
  const order = inPart('order', () => {
    if (file.order === undefined) return undefined
    if (certificate !== undefined) return openNameOrder(file.order, name, chain, verifier)
    throw new RefusedError('malformed', 'Only a certificate comes with an order.')
  })
  const { federationId } = chain[0].manifest
  const answer = { federationId, name, sequence: certificate?.registration.sequence, order }
  const rank = inPart('name proof', () => verifyNameProof(file.nameProof, checkpoint, answer))
  inPart('certificate', () => {
    if (certificate && !isCertificateIncluded(certificate, checkpoint, file.inclusion))
      throw notIncludedError(certificate.epoch)
  })
  inPart('order', () => {
    if (order && !isOrderIncluded(order, checkpoint, rank)) throw notIncludedError(order.epoch)
  })
  return { name, chain, checkpoint, certificate, order }
}

function notIncludedError(epoch: number): RefusedError {
  const message = `It is of the closed epoch ${epoch}, and the file does not show that the checkpoint includes it. Ask for a file from Rookery 0.4.0 or later.`
  return new RefusedError('old-epoch', message)
}

function expectTrustedChain(chain: ManifestChain, expected: ExpectedFederation | undefined): void {
  const { federationId } = chain[0].manifest
  if (expected && !equalBytes(expected.federationId, federationId)) {
    const message = `The proof file is from federation ${bytesToHex(federationId)}, not from ${bytesToHex(expected.federationId)}.`
    throw new RefusedError('wrong-federation', message)
  }
  const recoveryId = expected?.recoveryId
  if (
    recoveryId &&
    !chain.some(({ recovery }) => recovery && equalBytes(recovery.id, recoveryId))
  ) {
    const message =
      'The proof file lacks the recovery that the invite names. Proofs from before a recovery are no longer valid.'
    throw new RefusedError('old-epoch', message)
  }
  if (expected?.manifest && !hasPinnedManifest(chain, expected.manifest)) {
    const message = `The proof file lacks the members of epoch ${expected.manifest.epoch} that the invite names. It is older than the invite, or forged with old keys. To accept an older file, give the federation id instead.`
    throw new RefusedError('old-epoch', message)
  }
  if (!areRecoveriesTrusted(chain, recoveryId)) {
    const message =
      'The proof file is from a successor of the federation. To check it, give an invite that names that successor.'
    throw new RefusedError('wrong-federation', message)
  }
}

/** Runs the checks of one part of the file, and names that part in a refusal. */
function inPart<T>(part: string, check: () => T): T {
  try {
    return check()
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw new RefusedError(error.code, `The ${part} in the proof file is invalid. ${error.message}`)
  }
}
