/**
 * The notice with which a member tells the others that its operator has approved a proposal. See
 * docs/protocol/epochs.md, "Open proposals".
 */
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../codec.js'
import {
  approvalNoticeBytesMax,
  claimBytesMax,
  hashBytes,
  nodeKeyBytes,
  signatureBytes,
  signedApprovalNoticeBytesMax,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { verifyNodeSignature } from '../signatures/node-signature.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { type ApprovedManifest, approvedManifestToWire, readApprovedManifest } from './manifest.js'

/** The kind of a notice whose content is an `ApprovedManifest`. */
export const manifestProposalKind = 1
/** The kind of a notice whose content is an `Order` with the approval of the notice's member. */
export const orderProposalKind = 2

export interface ApprovalNoticeContent {
  readonly federationId: Uint8Array
  /** The epoch whose members approve. */
  readonly epoch: number
  readonly nodeKey: Uint8Array
  readonly approvedAtMs: number
  /** The kind of `content`. Any number is well-formed, so that later versions can add kinds. */
  readonly kind: number
  readonly content: Uint8Array
}

export interface ApprovalNotice extends ApprovalNoticeContent {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

export function signApprovalNotice(content: ApprovalNoticeContent, signer: Signer): ApprovalNotice {
  const bytes = encode(wire.ApprovalNotice, content)
  return {
    ...content,
    bytes,
    signature: signer.sign(domainSeparatedBytes('approval-notice', bytes)),
  }
}

export function encodeApprovalNotice({ bytes, signature }: ApprovalNotice): Uint8Array {
  return encode(wire.SignedApprovalNotice, { notice: bytes, signature })
}

/**
 * Decodes a signed notice. It neither verifies the notice nor decodes its content.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeApprovalNotice(encoded: Uint8Array): ApprovalNotice {
  const { notice: bytes, signature } = decodeCanonical(
    wire.SignedApprovalNotice,
    encoded,
    signedApprovalNoticeBytesMax,
    'Signed approval notice',
  )
  const one = decodeCanonical(wire.ApprovalNotice, bytes, approvalNoticeBytesMax, 'Approval notice')
  return {
    bytes,
    signature: expectLength(signature, signatureBytes, 'Signature of an approval notice'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    epoch: one.epoch,
    nodeKey: expectLength(one.nodeKey, nodeKeyBytes, 'Node key'),
    approvedAtMs: expectTimestampMs(one.approvedAtMs, 'Time of an approval'),
    kind: one.kind,
    content: one.content,
  }
}

/**
 * Verifies the signature against the node key in the notice. It does not check the federation, the content, or that the
 * signer is a member.
 * @throws RefusedError `bad-signature`
 */
export function verifyApprovalNotice(
  one: ApprovalNotice,
  signatures: SignatureVerifier,
): Verified<ApprovalNotice> {
  return verifyNodeSignature(
    one,
    'approval-notice',
    signatures,
    'The approval notice is not signed by its member.',
  )
}

export function encodeProposedManifest(proposal: ApprovedManifest): Uint8Array {
  return encode(wire.ApprovedManifest, approvedManifestToWire(proposal))
}

/**
 * Decodes a manifest with its approvals, without verifying them.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeProposedManifest(bytes: Uint8Array): ApprovedManifest {
  return readApprovedManifest(
    decodeCanonical(wire.ApprovedManifest, bytes, claimBytesMax, 'Proposed manifest'),
  )
}
