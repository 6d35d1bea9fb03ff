/** Certificates and lookup results in the JSON form that programs receive. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import {
  fingerprintOf,
  type ManifestChain,
  newestManifestOf,
  type QuorumView,
} from '../../library/helpers.js'
import type {
  Certificate,
  LookupResult,
  ProvenName,
  ResolvedName,
  Suspension,
  Verified,
} from '../../library/index.js'
import { freshnessToJson } from './notice-data.js'

export function quorumViewToJson({ epoch, needed, agreeing, members }: QuorumView) {
  return {
    epoch,
    members: members.length,
    needed,
    agreeing,
    answers: members.map(({ member, nodeKey, node, said, sequence, reason }) => ({
      member,
      nodeKey: bytesToHex(nodeKey),
      node,
      said,
      sequence,
      reason,
    })),
  }
}

/**
 * Returns the certificate's number of votes, and the quorum and size of its epoch. This client has already verified
 * that the votes suffice.
 */
function voteCountAndQuorumOf({ epoch, precommits }: Certificate, chain: ManifestChain) {
  const manifest = chain[epoch]?.manifest
  return {
    votes: precommits.length,
    quorum: manifest?.quorum ?? 0,
    members: manifest?.members.length ?? 0,
  }
}

/** Converts a certificate to JSON. Only a verified certificate is accepted, so `verified` is always true. */
export function certificateToJson(certificate: Verified<Certificate>, chain: ManifestChain) {
  const { registration, epoch, round } = certificate
  return {
    verified: true,
    name: registration.name,
    action: registration.action,
    sequence: registration.sequence,
    ownerKey: bytesToHex(registration.ownerKey),
    fingerprint: fingerprintOf(registration.ownerKey),
    devices: registration.devices.map(bytesToHex),
    homeNodes: registration.homeNodes.map(bytesToHex),
    issuedAt: showTime(registration.issuedAtMs),
    registrationId: bytesToHex(registration.id),
    epoch,
    round,
    certifiedBy: voteCountAndQuorumOf(certificate, chain),
  }
}

/** Returns the field `suspension` of a result. It is absent unless the name is suspended. */
export function suspensionField(suspension: Suspension | undefined) {
  const field: { suspension?: { reason: Suspension['reason']; since: string } } = {}
  if (suspension)
    field.suspension = { reason: suspension.reason, since: showTime(suspension.sinceMs) }
  return field
}

/** Converts a lookup result of any status to JSON. */
export function lookupResultToJson(found: LookupResult, chain: ManifestChain) {
  const { status, name, node, quorum } = found
  const asked = {
    assurance: quorum ? 'quorum' : 'one',
    quorum: quorum && quorumViewToJson(quorum),
    freshness: freshnessToJson(found.freshness),
    node,
  }
  if (status === 'pending') {
    return { status, verified: false, name, id: bytesToHex(found.id), ...asked }
  }
  if (status === 'absent') {
    return { status, verified: true, name, epoch: found.absence.epoch, ...asked }
  }
  const { certificate, formerHolder, settled, pinned } = found
  return {
    status,
    ...certificateToJson(certificate, chain),
    settled,
    ...(pinned && { pinned }),
    ...suspensionField(found.suspension),
    keyChanged: formerHolder !== undefined,
    ...(formerHolder && { formerFingerprint: formerHolder.fingerprint }),
    ...asked,
  }
}

export function provenNameToJson(
  { name, status, certificate, suspension, atMs, federationId, manifests, recovery }: ProvenName,
  { isFederationChecked }: { readonly isFederationChecked: boolean },
) {
  const { epoch, members, quorum } = newestManifestOf(manifests).manifest
  return {
    name,
    status,
    asOf: showTime(atMs),
    federationId,
    isFederationChecked,
    checkpoint: { epoch, members: members.length, quorum },
    registration: certificate && certificateToJson(certificate, manifests),
    ...suspensionField(suspension),
    recovery,
  }
}

export function resolvedNameToJson({
  values: _,
  issuedAtMs,
  expiresAtMs,
  ...others
}: ResolvedName) {
  return { ...others, issuedAt: showTime(issuedAtMs), expiresAt: showTime(expiresAtMs) }
}
