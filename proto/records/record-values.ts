/** Validates the types and values of records. The rules depend on no version of Unicode or of a URL parser, so all programs agree. */
import { base64, bech32 } from '@scure/base'
import { asciiBytes, equalBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import { tryParseMixnetAddress } from '../invites/mixnet-address.js'

/** One entry of a name's record set. A type can have several entries. */
export interface NameRecord {
  /** `nym`, `ssh`, `age`, `url`, `text`, or a type that this version does not know. */
  readonly type: string
  /** One line of text. */
  readonly value: string
}

interface ValueRule {
  readonly expected: string
  /** May also throw for an invalid value. */
  readonly accepts: (value: string) => boolean
}

/** Matches controls, line breaks, changes of the writing direction, and lone surrogates. */
const unsafeCharacters = /[\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069\ufeff]/u

const anyLine: ValueRule = { expected: 'one line of text', accepts: (value) => value !== '' }

const rules: ReadonlyMap<string, ValueRule> = new Map([
  ['nym', { expected: 'a complete Nym address', accepts: isNymAddress }],
  ['ssh', { expected: 'an SSH public key, such as ssh-ed25519 AAAA…', accepts: isSshKey }],
  ['age', { expected: 'an age recipient, which begins with age1', accepts: isAgeRecipient }],
  ['url', { expected: 'an https:// or http:// address without a user name', accepts: isWebUrl }],
  ['text', anyLine],
])

export const knownRecordTypes: readonly string[] = [...rules.keys()]

/** @throws RefusedError `malformed`, whose message never quotes the value */
export function expectValidRecord({ type, value }: NameRecord): NameRecord {
  if (!/^[a-z][a-z0-9-]{0,31}$/.test(type))
    throw new RefusedError('malformed', 'A record type has up to 32 of a to z, 0 to 9 and -.')
  const rule = rules.get(type) ?? anyLine
  if (!unsafeCharacters.test(value) && isAccepted(rule, value)) return { type, value }
  throw new RefusedError('malformed', `A record of type ${type} must be ${rule.expected}.`)
}

function isAccepted({ accepts }: ValueRule, value: string): boolean {
  try {
    return accepts(value)
  } catch {
    return false
  }
}

function isNymAddress(value: string): boolean {
  return tryParseMixnetAddress(value) !== undefined
}

function isWebUrl(value: string): boolean {
  return /^https?:\/\/([\w.-]+|\[[\da-f:]+\])(:\d{1,5})?\/[!-~]*$/.test(value)
}

/** Checks the form of RFC 4253, section 6.6. Options and comments are refused, so the value is safe in `authorized_keys`. */
function isSshKey(value: string): boolean {
  const [, type = '', encoded = ''] = /^((?:ssh|ecdsa|sk)-[\w.@-]+) (\S+)$/.exec(value) ?? []
  const blob = base64.decode(encoded)
  const view = new DataView(blob.buffer, blob.byteOffset, blob.length)
  const fields: Uint8Array[] = []
  let end = 0
  while (end < blob.length) {
    const start = end + 4
    end = start + view.getUint32(end)
    fields.push(blob.subarray(start, end))
  }
  const [name, key] = fields
  if (!name || !key || end !== blob.length || !equalBytes(name, asciiBytes(type))) return false
  return type !== 'ssh-ed25519' || (fields.length === 2 && key.length === 32)
}

/** Accepts an X25519 recipient, or one with a longer prefix, such as that of a plugin. */
function isAgeRecipient(value: string): boolean {
  if (!/^age1[a-z0-9-]+$/.test(value)) return false
  const { prefix, words } = bech32.decode(value as `age1${string}`, false)
  return prefix !== 'age' || bech32.fromWords(words).length === 32
}
