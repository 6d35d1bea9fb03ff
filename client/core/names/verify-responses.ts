/**
 * Verifies the manifests, presences, certificates and absences that nodes return. The client trusts nothing before
 * these checks, and all of them work offline. See docs/protocol/names.md, "Certificates".
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import {
  type CertifiedManifest,
  extendChain,
  type ManifestChain,
  newestManifestOf,
  verifyGenesisAndStartChain,
} from '../../../proto/members/manifest.js'
import { type Presence, verifyPresenceSignature } from '../../../proto/members/presence.js'
import { type SignedNameAbsence, verifyAbsenceSignature } from '../../../proto/names/absence.js'
import { type Certificate, openCertificate } from '../../../proto/names/certificate.js'
import type { SignatureVerifier, Verified } from '../../../proto/signatures/signatures.js'
import { ClientError, misbehaviour, shortAddress } from '../errors.js'

/** Runs a check from `proto`, and converts its RefusedError into a `misbehaviour` error that names the node. */
export function blameNodeOnFailure<T>(
  node: string,
  statement: 'manifest' | 'presence' | 'absence' | 'checkpoint' | 'proof',
  check: () => T,
): T {
  try {
    return check()
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw misbehaviour(node, statement, error.message, error)
  }
}

/**
 * Verifies a node's manifests and appends them to the known chain. Without a known chain they must begin with the
 * genesis, which must hash to the federation id. Manifests of known epochs must equal the known ones.
 * @param node The node's mixnet address, for error messages.
 * @param extend Verifies and appends one manifest. The default refuses a federation recovery.
 * @throws ClientError `misbehaviour` (manifest)
 */
export function verifyAndExtendChain(
  known: ManifestChain | undefined,
  manifests: readonly CertifiedManifest[],
  federationId: Uint8Array,
  signatures: SignatureVerifier,
  node: string,
  extend = extendChain,
): ManifestChain {
  return blameNodeOnFailure(node, 'manifest', () => {
    let chain = known
    for (const one of manifests) {
      const same = chain?.[one.manifest.epoch]
      if (same === undefined) {
        chain =
          chain === undefined
            ? verifyGenesisAndStartChain(one, federationId, signatures)
            : extend(chain, one, signatures)
      } else if (!equalBytes(same.manifest.id, one.manifest.id)) {
        throw new RefusedError(
          'malformed',
          `Manifest ${one.manifest.epoch} is not the one that is pinned here.`,
        )
      }
    }
    if (chain !== undefined) return chain
    throw new RefusedError('malformed', 'The genesis is missing.')
  })
}

/**
 * Verifies the presence that a node returned about itself. It must name the address that we contacted, which binds the
 * node key to that address.
 * @throws ClientError `misbehaviour` (presence)
 */
export function verifyPresenceAt(
  address: string,
  presence: Presence,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Presence> {
  return blameNodeOnFailure(address, 'presence', () => {
    if (presence.mixnetAddress !== address) {
      throw new RefusedError('malformed', 'It names another mixnet address.')
    }
    return verifyPresenceInChain(presence, chain, signatures)
  })
}

/**
 * Verifies that a presence belongs to this federation, and comes from a mirror or from a member of the epoch that it
 * names. That epoch need not be the newest: a lagging member may have been replaced since, and is not lying.
 * @throws RefusedError
 */
export function verifyPresenceInChain(
  presence: Presence,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Presence> {
  const { federationId, role, nodeKey, epoch } = presence
  if (!equalBytes(federationId, chain[0].manifest.federationId)) {
    throw new RefusedError('wrong-federation', 'It is of another federation.')
  }
  if (role === 'member' && !isMemberInEpoch(nodeKey, chain, epoch)) {
    throw new RefusedError('malformed', `It claims to be a member of epoch ${epoch}.`)
  }
  return verifyPresenceSignature(presence, signatures)
}

export function isMemberInEpoch(nodeKey: Uint8Array, chain: ManifestChain, epoch: number): boolean {
  const members = chain[epoch]?.manifest.members ?? []
  return members.some((member) => equalBytes(member.nodeKey, nodeKey))
}

/**
 * Verifies a certificate that a node returned for a name.
 * @returns Undefined if the certificate's epoch is unknown. The caller then fetches the manifests and tries again.
 * @throws ClientError `misbehaviour` (certificate), or `outdated` if it is from before a federation recovery
 */
export function verifyCertificateFor(
  name: string,
  certificate: Certificate,
  chain: ManifestChain,
  signatures: SignatureVerifier,
  node: string,
): Verified<Certificate> | undefined {
  const { registration } = certificate
  if (registration.name !== name) {
    const message = `it is for '${registration.name}', not for '${name}'.`
    throw misbehaviour(node, 'certificate', message)
  }
  try {
    return openCertificate(certificate, chain, signatures)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    if (error.code === 'unknown-epoch') return undefined
    if (error.code === 'old-epoch') throw new ClientError('outdated', error.message, { node })
    throw misbehaviour(node, 'certificate', error.message, error)
  }
}

export interface AbsenceRequest {
  readonly name: string
  readonly requestId: Uint8Array
  /** The key of the node that was asked, from its presence. */
  readonly nodeKey: Uint8Array
  readonly node: string
  /** The epoch of the fresh checkpoint against which the node has proved the absence, if it has. */
  readonly provenEpoch?: number | undefined
}

/**
 * Verifies an absence, the signed statement that a name is not registered. It must be signed by the node that was
 * asked, for this request, in the newest epoch. Without a fresh proof, only members can confirm that a name is free: a
 * mirror that says so is not lying, but anyone can run a mirror.
 * @returns Undefined if the absence is from an unknown later epoch. The caller then fetches the manifests and tries
 *   again.
 * @throws ClientError `misbehaviour` (absence), `outdated`, `refused` (not a member)
 */
export function verifyAbsenceFor(
  { name, requestId, nodeKey, node, provenEpoch }: AbsenceRequest,
  absence: SignedNameAbsence,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<SignedNameAbsence> | undefined {
  const { epoch } = newestManifestOf(chain).manifest
  const fault = whyAbsenceIsInvalid()
  if (fault !== undefined) throw misbehaviour(node, 'absence', fault)
  const verified = blameNodeOnFailure(node, 'absence', () =>
    verifyAbsenceSignature(absence, signatures),
  )
  if (absence.epoch > epoch) return undefined
  if (absence.epoch < epoch) {
    const message = `The node says that '${name}' is free, but only for epoch ${absence.epoch}.`
    throw new ClientError('outdated', message, { node })
  }
  if (provenEpoch !== epoch && !isMemberInEpoch(nodeKey, chain, epoch)) {
    const message = `Node ${shortAddress(node)} is not a member in epoch ${epoch}. Only members can confirm that '${name}' is free.`
    throw new ClientError('refused', message, { node })
  }
  return verified

  function whyAbsenceIsInvalid(): string | undefined {
    if (!equalBytes(absence.federationId, chain[0].manifest.federationId)) {
      return 'it is of another federation.'
    }
    if (absence.name !== name) return `it is for '${absence.name}', not for '${name}'.`
    if (!equalBytes(absence.requestId, requestId)) return 'it is for another request.'
    if (!equalBytes(absence.nodeKey, nodeKey)) return 'it is signed by another node.'
    return undefined
  }
}

/**
 * Checks a verified certificate against the newest one that was verified before.
 * @throws ClientError `outdated` for a lower sequence number, `contradiction` for a different registration with the
 *   same number
 */
export function assertNotOlder(
  certificate: Verified<Certificate>,
  stored: Certificate | undefined,
  node: string,
): void {
  if (stored === undefined) return
  const { name, sequence, id } = certificate.registration
  if (sequence < stored.registration.sequence) {
    throw new ClientError(
      'outdated',
      `The node gives registration ${sequence} of '${name}', but ${stored.registration.sequence} has been verified here before.`,
      { node },
    )
  }
  if (sequence === stored.registration.sequence && !equalBytes(id, stored.registration.id)) {
    throw new ClientError(
      'contradiction',
      `'${name}' has two different registrations with number ${sequence}: more members are dishonest than the federation tolerates. Trust neither.`,
      { node },
    )
  }
}
