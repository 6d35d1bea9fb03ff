/**
 * The file in which a proposed manifest passes from operator to operator, each of whom adds an approval. It also shows
 * the manifest in readable form, but only the encoded bytes are signed.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { signatureBytes } from '../../proto/limits.js'
import {
  approvalSigningBytes,
  decodeManifest,
  type Manifest,
  type ManifestApproval,
} from '../../proto/members/manifest.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { MembershipError } from './members-count.js'

export interface ManifestProposal {
  readonly manifest: Manifest
  /** The approvals, sorted by the member's index in the previous epoch. */
  readonly approvals: readonly ManifestApproval[]
}

/**
 * Returns the JSON object of a proposal file.
 * @param before The previous manifest, whose members approve.
 */
export function proposalToJson(
  { manifest, approvals }: ManifestProposal,
  before: Manifest,
): object {
  return {
    rookery: 'proposal',
    version: 1,
    federationId: bytesToHex(manifest.federationId),
    epoch: manifest.epoch,
    members: manifest.members.map(({ nodeKey, votingKey, multiaddrs }) => ({
      nodeKey: bytesToHex(nodeKey),
      votingKey: votingKey === undefined ? null : bytesToHex(votingKey),
      multiaddrs,
    })),
    policy: manifest.policy,
    approvalsNeeded: before.quorum,
    approvals: approvals.map(({ member, signature }) => ({
      nodeKey: bytesToHex(before.members[member]?.nodeKey ?? new Uint8Array()),
      signature: bytesToHex(signature),
    })),
    manifest: Buffer.from(manifest.bytes).toString('base64'),
  }
}

/**
 * Reads a proposal and verifies every approval in it.
 * @param parsed The parsed JSON of the file.
 * @param before The previous manifest, whose members approve.
 * @throws MembershipError
 */
export function parseAndVerifyProposal(
  parsed: unknown,
  before: Manifest,
  signatures: SignatureVerifier,
): ManifestProposal {
  const { approvals, ...fields } = requireProposalFileFields(parsed)
  const manifest = decodeProposedManifest(fields.manifest)
  assertReadableFieldsMatch(fields, manifest)
  const message = approvalSigningBytes(before.federationId, manifest.bytes)
  const opened = approvals.map((one) => {
    const { nodeKey, signature } = (one ?? {}) as Record<string, unknown>
    const member = before.members.findIndex((listed) => bytesToHex(listed.nodeKey) === nodeKey)
    const approval = { member, signature: parseSignatureHex(signature, signatureBytes) }
    const key = before.members[member]?.nodeKey
    if (key !== undefined && signatures.verifyEd25519(key, message, approval.signature)) {
      return approval
    }
    throw new MembershipError(
      `The approval of ${String(nodeKey).slice(0, 8)} is not valid: this node is not a member in epoch ` +
        `${before.epoch}, or it approved something else.`,
    )
  })
  opened.sort((a, b) => a.member - b.member)
  const isRepeated = opened.some((one, i) => opened[i - 1]?.member === one.member)
  if (isRepeated) throw new MembershipError('The proposal has the same approval twice.')
  return { manifest, approvals: opened }
}

/**
 * Returns the epoch that a proposal is for, without verifying the proposal.
 * @throws MembershipError
 */
export function epochOfProposal(parsed: unknown): number {
  return decodeProposedManifest(requireProposalFileFields(parsed).manifest).epoch
}

function requireProposalFileFields(parsed: unknown) {
  const fields = (parsed ?? {}) as Record<string, unknown>
  const { rookery, version, approvals } = fields
  if (rookery !== 'proposal' || version !== 1 || !Array.isArray(approvals)) {
    throw new MembershipError('This is not a proposal file of this version.')
  }
  return { ...fields, approvals: approvals as readonly unknown[], manifest: fields.manifest }
}

function decodeProposedManifest(text: unknown): Manifest {
  try {
    return decodeManifest(new Uint8Array(Buffer.from(String(text), 'base64')))
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new MembershipError(`The proposal cannot be read: ${cause.message}`, { cause })
  }
}

/** Checks that the readable part of the file says the same as the bytes that are approved. */
function assertReadableFieldsMatch(
  fields: Readonly<Record<string, unknown>>,
  manifest: Manifest,
): void {
  const expected = proposalToJson({ manifest, approvals: [] }, manifest) as Record<string, unknown>
  for (const key of ['federationId', 'epoch', 'members', 'policy']) {
    if (key in fields && JSON.stringify(fields[key]) !== JSON.stringify(expected[key])) {
      throw new MembershipError(
        `The proposal was changed: its ${key} does not match the signed content.`,
      )
    }
  }
}

function parseSignatureHex(text: unknown, length: number): Uint8Array {
  if (typeof text === 'string' && /^[0-9a-f]*$/.test(text) && text.length === 2 * length) {
    return hexToBytes(text)
  }
  throw new MembershipError(`The signature of an approval must have ${2 * length} hex digits.`)
}

/** Returns the approvals with this one added. It replaces an earlier approval by the same member. */
export function withApproval(
  approvals: readonly ManifestApproval[],
  one: ManifestApproval,
): readonly ManifestApproval[] {
  const others = approvals.filter(({ member }) => member !== one.member)
  return [...others, one].sort((a, b) => a.member - b.member)
}

export function isSameManifest(one: Manifest, other: Manifest | undefined): boolean {
  return other !== undefined && equalBytes(one.id, other.id)
}
