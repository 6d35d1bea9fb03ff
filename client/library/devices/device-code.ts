/**
 * What a new device shows, and the device that holds the owner key is given: `rookery-device:NAME@KEY.CHECK`. The
 * checksum is of the federation too, so that a code of another one, or with a slip in it, adds nothing.
 */
import { asciiBytes, bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { pastedText } from '../../../proto/basics/pasted-text.js'
import { RefusedError } from '../../../proto/errors.js'
import { ownerKeyBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import { sha256OfParts } from '../../../proto/signatures/sha256.js'
import { ClientError } from '../../core/errors.js'

const scheme = 'rookery-device:'
const checkDigits = 8

/** The content of the code with which a new device asks to join a name. */
export interface DeviceCode {
  readonly federationId: Uint8Array
  /** In normal form. */
  readonly name: string
  /** P-256, SEC1 compressed. */
  readonly key: Uint8Array
}

export function deviceCode(code: DeviceCode): string {
  return `${scheme}${code.name}@${bytesToHex(code.key)}.${checkOf(code)}`
}

/** Whether a text looks like a device code. It does not verify the code. */
export function isDeviceCode(text: string): boolean {
  return pastedText(text).toLowerCase().includes(scheme)
}

const digits = { key: 2 * ownerKeyBytes, check: checkDigits }
const form = new RegExp(
  `${scheme}/*([^@]+)@([0-9a-f]{${digits.key}})\\.([0-9a-f]{${digits.check}})`,
)

/**
 * Finds the code in what was pasted: with line breaks in it, in quotes, or with words around it.
 * @throws ClientError `invalid-input` that says which part is wrong, `invalid-name`
 */
export function parseDeviceCode(text: string, federationId: Uint8Array): DeviceCode {
  const { check, ...said } = partsOfCode(text)
  const code = { federationId, ...said }
  if (checkOf(code) === check) return code
  throw new ClientError('invalid-input', { code: 'device-code-invalid' })
}

/** For whoever does not know the federation yet. Does not look for slips. @throws ClientError as `parseDeviceCode` */
export function nameInDeviceCode(text: string): string {
  return partsOfCode(text).name
}

function partsOfCode(text: string): Omit<DeviceCode, 'federationId'> & { readonly check: string } {
  const joined = pastedText(text).toLowerCase().replace(/\s/g, '')
  const [, name = '', hex = '', check = ''] = form.exec(joined) ?? []
  if (hex === '') {
    const begins = joined.includes(scheme)
    const what = begins ? 'This device code is cut off or damaged' : 'This is not a device code'
    throw new ClientError(
      'invalid-input',
      `${what}. Its format is ${scheme}NAME@${digits.key} hex digits.${digits.check} hex digits.`,
    )
  }
  return { name: nameIn(name), key: hexToBytes(hex), check }
}

function nameIn(text: string): string {
  try {
    return expectNormalName(text)
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-name', error.message)
    throw error
  }
}

function checkOf({ federationId, name, key }: DeviceCode): string {
  const hash = sha256OfParts(asciiBytes(`${scheme}${name}@`), federationId, key)
  return bytesToHex(hash).slice(0, checkDigits)
}
