/**
 * Learns a server's signing key from its signatures. A nymCHAT server never publishes its key, but an ECDSA signature
 * yields two keys, one of which made it (SEC 1, section 4.1.6). So the first answer to a request gives two candidates,
 * and later answers leave one. From then on, answers signed by any other key are rejected.
 */
import { p256 } from '@noble/curves/nist.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { JsonValue } from '../../proto/nymchat/json.js'
import { signatureOfHex } from '../../proto/nymchat/signature.js'
import { tryEncodeUtf8 } from '../../proto/nymchat/text.js'
import { sha256 } from '../../proto/signatures/sha256.js'

/** Returns the keys that may have signed a text, SEC1 compressed. The list is empty if the signature is malformed. */
export function recoverCandidateSigningKeys(
  content: string,
  signature: JsonValue | undefined,
): Uint8Array[] {
  const message = tryEncodeUtf8(content)
  if (message === undefined) return []
  let rs: Uint8Array
  try {
    rs = signatureOfHex(signature)
  } catch (error) {
    if (error instanceof RefusedError) return []
    throw error
  }
  const one = p256.Signature.fromBytes(rs, 'compact')
  return [0, 1, 2, 3].flatMap((bit) => {
    try {
      return [one.addRecoveryBit(bit).recoverPublicKey(sha256(message)).toBytes(true)]
    } catch {
      // Recovery bits 2 and 3 are valid only for an r that one signature in 2^32 has, so they nearly always fail.
      return []
    }
  })
}

export interface ServerKey {
  /** Whether there are any candidates for the key yet. */
  readonly isKnown: boolean
  /** Whether a reply may be signed by the server. While there are no candidates, any well-formed signature passes. */
  mayHaveSigned(content: string, signature: JsonValue | undefined): boolean
  /** Accepts a reply as the server's, and narrows the candidates to the keys that may have signed it. */
  learn(content: string, signature: JsonValue | undefined): void
}

export function createServerKey(
  known: readonly Uint8Array[] | undefined,
  onChange: (keys: readonly Uint8Array[]) => void = () => undefined,
): ServerKey {
  let candidates = known

  function candidatesMatchingSignature(
    content: string,
    signature: JsonValue | undefined,
  ): readonly Uint8Array[] {
    const signers = recoverCandidateSigningKeys(content, signature)
    return candidates?.filter((key) => signers.some((one) => equalBytes(one, key))) ?? signers
  }

  return {
    get isKnown() {
      return candidates !== undefined
    },
    mayHaveSigned: (content, signature) =>
      candidatesMatchingSignature(content, signature).length > 0,
    learn(content, signature) {
      const remaining = candidatesMatchingSignature(content, signature)
      if (remaining.length === 0 || remaining.length === candidates?.length) return
      candidates = remaining
      onChange(remaining)
    },
  }
}
