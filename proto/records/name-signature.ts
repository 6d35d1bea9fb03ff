/** Signatures that a device makes for other programs, as its name. See docs/protocol/records.md, "Signatures". */
import { base64urlnopad } from '@scure/base'
import { decodeCanonical, encode, expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import { hashBytes, ownerKeyBytes, signatureBytes } from '../limits.js'
import { expectNormalName } from '../names/names.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type { SignatureVerifier, Signer } from '../signatures/signatures.js'
import * as wire from '../wire.js'

const prefix = 'rookery-signature-1:'
const bytesMax = 512

interface Claim {
  readonly federationId: Uint8Array
  readonly name: string
  readonly namespace: string
  readonly device: Uint8Array
}

export interface NameSignature extends Claim {
  readonly signature: Uint8Array
}

/** @throws RefusedError `malformed` */
export function expectNamespace(namespace: string): string {
  if (/^[!-~]{1,128}$/.test(namespace)) return namespace
  throw new RefusedError('malformed', 'A namespace has 1 to 128 ASCII characters, without spaces.')
}

function signedBytesOf(
  { federationId, name, namespace, device }: Claim,
  digest: Uint8Array,
): Uint8Array {
  const claim = encode(wire.NameSignature, { federationId, name, namespace, device })
  return domainSeparatedBytes('name-signature', expectLength(digest, hashBytes, 'Digest'), claim)
}

/**
 * Returns a signature as one line of text.
 * @param digest The SHA-256 of the content.
 * @throws RefusedError `malformed`
 */
export function createNameSignature(
  given: Omit<Claim, 'device'>,
  digest: Uint8Array,
  signer: Signer,
): string {
  const claim = { ...given, namespace: expectNamespace(given.namespace), device: signer.publicKey }
  const signature = signer.sign(signedBytesOf(claim, digest))
  return prefix + base64urlnopad.encode(encode(wire.NameSignature, { ...claim, signature }))
}

/**
 * Parses a signature without verifying it. White space is ignored, because mail programs wrap lines.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function parseNameSignature(text: string): NameSignature {
  const message = decodeCanonical(wire.NameSignature, bytesOf(text), bytesMax, 'The signature')
  return {
    federationId: expectLength(message.federationId, hashBytes, 'Federation id'),
    name: expectNormalName(message.name),
    namespace: expectNamespace(message.namespace),
    device: expectLength(message.device, ownerKeyBytes, 'Device key'),
    signature: expectLength(message.signature, signatureBytes, 'Signature'),
  }
}

function bytesOf(text: string): Uint8Array {
  const line = text.replace(/\s/g, '')
  if (!line.startsWith(prefix) || line.length > 2 * bytesMax)
    throw new RefusedError('malformed', `A signature is a short text that begins with ${prefix}`)
  try {
    return base64urlnopad.decode(line.slice(prefix.length))
  } catch {
    throw new RefusedError('malformed', 'The signature is cut off or damaged.')
  }
}

/** Whether the stated device has signed the content. The caller must still check that the name lists that device. */
export function isSignatureOf(
  parsed: NameSignature,
  digest: Uint8Array,
  signatures: SignatureVerifier,
): boolean {
  return signatures.verifyP256(parsed.device, signedBytesOf(parsed, digest), parsed.signature)
}
