/** Verifies that a name has signed some content. */
import { equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { encodeText } from '../../../proto/basics/utf8.js'
import { RefusedError } from '../../../proto/errors.js'
import { keysAllowedToLogIn } from '../../../proto/names/registration.js'
import {
  expectNamespace,
  isSignatureOf,
  type NameSignature,
  parseNameSignature,
} from '../../../proto/records/name-signature.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { fingerprintOf } from '../../core/fingerprint.js'
import { normalizeName } from '../../core/names/lookup.js'
import type { SignedContent, VerifiedSigner, VerifyOptions } from '../interface/records.js'
import { lookUpConfirmedOwner } from './confirmed-owner.js'

interface SignedInput {
  readonly content: SignedContent
  readonly signature: string
  readonly namespace: string
}

/** @throws ClientError `invalid-input` */
export function digestOf(content: SignedContent): Uint8Array {
  if (typeof content === 'string') return sha256(encodeText(content))
  if (content instanceof Uint8Array) return sha256(content)
  if (typeof content?.sha256 === 'string' && /^[0-9a-f]{64}$/i.test(content.sha256))
    return hexToBytes(content.sha256.toLowerCase())
  const sentence = 'The content must be bytes, text, or a sha256 of 64 hex digits.'
  throw new ClientError('invalid-input', sentence)
}

export async function verifyNameSignature(
  context: Context,
  input: SignedInput,
  deadline: Deadline,
  options: VerifyOptions,
): Promise<VerifiedSigner> {
  const { name, namespace, device } = checkOffline(context, input, options.name)
  const { registration } = await context.about(name, deadline, (about) =>
    lookUpConfirmedOwner(about, name, deadline, options),
  )
  if (!keysAllowedToLogIn(registration).some((key) => equalBytes(key, device))) {
    const sentence = `'${name}' does not list the device that has made this signature.`
    throw new ClientError('signer-removed', sentence)
  }
  const owner = fingerprintOf(registration.ownerKey)
  return { name, namespace, owner, device: fingerprintOf(device) }
}

/** Makes the checks that need no lookup. */
function checkOffline(
  { federation }: Context,
  { content, signature, namespace }: SignedInput,
  expectedName: string | undefined,
): NameSignature {
  asInvalidInput(() => expectNamespace(namespace))
  const digest = digestOf(content)
  const parsed = parseOrRefuse(signature)
  if (!equalBytes(parsed.federationId, federation.id))
    throw badSignature('The signature is from another federation.')
  if (parsed.namespace !== namespace)
    throw badSignature(`The signature has the namespace '${parsed.namespace}', not '${namespace}'.`)
  if (expectedName !== undefined && parsed.name !== normalizeName(expectedName))
    throw badSignature(
      `The signature names '${parsed.name}', not '${normalizeName(expectedName)}'.`,
    )
  if (!isSignatureOf(parsed, digest, federation.signatures))
    throw badSignature('The signature does not match the content.')
  return parsed
}

function parseOrRefuse(signature: string): NameSignature {
  try {
    return parseNameSignature(signature)
  } catch (error) {
    throw error instanceof RefusedError ? badSignature(error.message) : error
  }
}

function badSignature(sentence: string): ClientError {
  return new ClientError('bad-signature', sentence)
}
