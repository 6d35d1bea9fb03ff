/** Verifies statements that name the node which has signed them. */
import { RefusedError } from '../errors.js'
import { domainSeparatedBytes } from './domains.js'
import { markAsVerified, type SignatureVerifier, type Verified } from './signatures.js'

interface SignedByNode {
  readonly nodeKey: Uint8Array
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

/**
 * Verifies the signature of a statement against the node key in it. It does not check whose key that is.
 * @throws RefusedError `bad-signature`, with `errorMessage`
 */
export function verifyNodeSignature<Statement extends SignedByNode>(
  statement: Statement,
  domain: Parameters<typeof domainSeparatedBytes>[0],
  signatures: SignatureVerifier,
  errorMessage: string,
): Verified<Statement> {
  const { nodeKey, bytes, signature } = statement
  if (!signatures.verifyEd25519(nodeKey, domainSeparatedBytes(domain, bytes), signature)) {
    throw new RefusedError('bad-signature', errorMessage)
  }
  return markAsVerified(statement)
}
