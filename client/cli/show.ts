/** Converts certificates, lookups and presences to JSON for programs, and to lines of text for the user. */
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import { fingerprintOf } from '../core/fingerprint.js'
import type { LookupResult } from '../core/names/lookup.js'
import { showTime } from '../core/show-time.js'
import { shortKey } from '../library/home-nodes/nodes.js'
import { quorumData, quorumText } from './show-quorum.js'

/**
 * Returns the certificate's number of votes, and the quorum and size of its epoch. This client has already verified
 * that the votes suffice.
 */
function certifiedBy({ epoch, precommits }: Certificate, chain: ManifestChain) {
  const manifest = chain[epoch]?.manifest
  return {
    votes: precommits.length,
    quorum: manifest?.quorum ?? 0,
    members: manifest?.members.length ?? 0,
  }
}

/** Converts a certificate to JSON. Only a verified certificate is accepted, so `verified` is always true. */
export function certificateData(certificate: Verified<Certificate>, chain: ManifestChain) {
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
    certifiedBy: certifiedBy(certificate, chain),
  }
}

/** Converts a lookup result of any status to JSON. */
export function lookupData(found: LookupResult, chain: ManifestChain) {
  const { status, name, node, quorum } = found
  const asked = {
    assurance: quorum ? 'quorum' : 'one',
    quorum: quorum && quorumData(quorum),
    node,
  }
  if (status === 'pending') {
    return { status, verified: false, name, id: bytesToHex(found.id), ...asked }
  }
  if (status === 'absent') {
    return { status, verified: true, name, epoch: found.absence.epoch, ...asked }
  }
  const { certificate, formerHolder, settled } = found
  return {
    status,
    ...certificateData(certificate, chain),
    settled,
    keyChanged: formerHolder !== undefined,
    ...(formerHolder && { formerFingerprint: formerHolder.fingerprint }),
    ...asked,
  }
}

/**
 * Formats a certificate as a table.
 * @param quorumAnswers The answer of each member, if a quorum was asked.
 */
export function certificateLines(
  shown: Omit<ReturnType<typeof certificateData>, 'verified'>,
  asked?: ReturnType<typeof quorumData>,
): string[] {
  const { name, fingerprint, sequence, action, issuedAt, epoch } = shown
  const { votes, quorum, members } = shown.certifiedBy
  const devices = shown.devices.map((key) => fingerprintOf(hexToBytes(key)))
  const homeNodes = shown.homeNodes.map((key) => shortKey(hexToBytes(key)))
  return table([
    ['name', name],
    ['owner key', fingerprint],
    ['sequence', `${sequence} (${action}, ${issuedAt})`],
    ['devices', devices.length === 0 ? 'the owner key itself' : devices],
    ['home nodes', homeNodes.length === 0 ? 'none' : homeNodes],
    ['certified by', `${votes} of ${members} members (quorum ${quorum}), epoch ${epoch}`],
    ['verified', 'yes, on this computer'],
    ...(asked ? [['newest', quorumText(asked)] as const] : []),
  ])
}

export function presenceData(presence: Verified<Presence>) {
  return {
    nodeKey: bytesToHex(presence.nodeKey),
    mixnetAddress: presence.mixnetAddress,
    role: presence.role,
    state: presence.state,
    version: presence.version,
    epoch: presence.epoch,
    names: presence.namesCount,
    issuedAt: showTime(presence.issuedAtMs),
  }
}

/** Formats rows as aligned `label  value` lines. Each value of a list gets its own line in the value column. */
export function table(
  rows: readonly (readonly [label: string, value: string | readonly string[]])[],
): string[] {
  const width = Math.max(...rows.map(([label]) => label.length)) + 2
  return rows.flatMap(([label, value]) =>
    [value].flat().map((line, i) => (i === 0 ? label : '').padEnd(width) + line),
  )
}
