/** Turns the values that a user has entered into records. */
import { parsePastedAddress } from '../../../proto/invites/mixnet-address.js'
import {
  expectValidRecord,
  knownRecordTypes,
  type NameRecord,
} from '../../../proto/records/record-values.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'

/** Matches the private keys of OpenSSH, PEM, PuTTY and age, whose files lie beside the public ones. */
const privateKeyPattern = /PRIVATE KEY-----|PRIVATE KEY BLOCK|PuTTY-User-Key|AGE-SECRET-KEY-/

/** @throws ClientError `invalid-input` */
export function parseEnteredRecords(type: string, given: string | readonly string[]): NameRecord[] {
  if (!knownRecordTypes.includes(type) && !type.startsWith('x-')) {
    const sentence = `The type must be one of ${knownRecordTypes.join(', ')}, or begin with x-.`
    throw new ClientError('invalid-input', sentence)
  }
  const values = [given].flat()
  if (values.length === 0) throw new ClientError('invalid-input', 'A record needs a value.')
  if (values.some((value) => privateKeyPattern.test(value))) {
    const sentence = 'This is a private key, and records are public. Give the public key.'
    throw new ClientError('invalid-input', sentence)
  }
  return values.map((value) =>
    asInvalidInput(() => expectValidRecord({ type, value: normalize(type, value.trim()) })),
  )
}

function normalize(type: string, value: string): string {
  if (type === 'nym') return parsePastedAddress(value) ?? value
  // The comment of a key usually names its user and computer.
  if (type === 'ssh') return value.replace(/^(\S+)[ \t]+(\S+).*$/, '$1 $2')
  return type === 'url' && !/\s/.test(value) && URL.canParse(value) ? new URL(value).href : value
}
