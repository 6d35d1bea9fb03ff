/** A node's signed statement that it knows no registration of a name. See docs/protocol/names.md, "Asking a quorum". */

import { decodeCanonical, encode, expectLength, expectPresent } from '../codec.js'
import {
  absenceBytesMax,
  hashBytes,
  nodeKeyBytes,
  requestIdBytes,
  signatureBytes,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { verifyNodeSignature } from '../signatures/node-signature.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { expectNormalName } from './names.js'

export interface AbsenceContent {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly name: string
  readonly requestId: Uint8Array
  readonly nodeKey: Uint8Array
}

export interface SignedNameAbsence extends AbsenceContent {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

export function signAbsence(content: AbsenceContent, signer: Signer): SignedNameAbsence {
  const bytes = encode(wire.Absence, content)
  return { ...content, bytes, signature: signer.sign(domainSeparatedBytes('absence', bytes)) }
}

export function absenceToWire(one: SignedNameAbsence): wire.SignedAbsence.$Properties {
  return { absence: one.bytes, signature: one.signature }
}

/**
 * Converts a signed absence from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function readAbsence(
  signed: wire.SignedAbsence.$Properties | null | undefined,
): SignedNameAbsence {
  const { absence, signature } = expectPresent(signed, 'Signed absence')
  const bytes = absence ?? new Uint8Array()
  const one = decodeCanonical(wire.Absence, bytes, absenceBytesMax, 'Absence')
  return {
    bytes,
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Absence signature'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    epoch: one.epoch,
    name: expectNormalName(one.name),
    requestId: expectLength(one.requestId, requestIdBytes, 'Request id'),
    nodeKey: expectLength(one.nodeKey, nodeKeyBytes, 'Node key'),
  }
}

/**
 * Verifies the signature against the node key in the absence. It does not check which node that is, nor which request
 * the absence answers.
 * @throws RefusedError `bad-signature`
 */
export function verifyAbsenceSignature(
  one: SignedNameAbsence,
  signatures: SignatureVerifier,
): Verified<SignedNameAbsence> {
  return verifyNodeSignature(one, 'absence', signatures, 'The absence is not signed by its node.')
}
