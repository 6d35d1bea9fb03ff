/**
 * Formats and parses device codes: `rookery-device:NAME@KEY.CHECK`. A new device shows its code, and the user enters it
 * on the device with the owner key. The checksum also covers the federation id, so a code with a typo or from another
 * federation is rejected.
 */
import { asciiBytes, bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { normalizePastedText } from '../../../proto/basics/pasted-text.js'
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
  /** The name, in normal form. */
  readonly name: string
  /** The new device's public key: P-256, SEC1 compressed. */
  readonly key: Uint8Array
}

export function formatDeviceCode(code: DeviceCode): string {
  return `${scheme}${code.name}@${bytesToHex(code.key)}.${deviceCodeChecksumHex(code)}`
}

/** Whether a text looks like a device code. It does not verify the code. */
export function isDeviceCode(text: string): boolean {
  return normalizePastedText(text).toLowerCase().includes(scheme)
}

const digits = { key: 2 * ownerKeyBytes, check: checkDigits }
const codePattern = new RegExp(
  `${scheme}/*([^@]+)@([0-9a-f]{${digits.key}})\\.([0-9a-f]{${digits.check}})`,
)

/**
 * Finds and verifies the device code in pasted text, which may have line breaks, quotes or other words around the code.
 * @throws ClientError `invalid-input`, whose message says which part is wrong; `invalid-name`
 */
export function parseDeviceCode(text: string, federationId: Uint8Array): DeviceCode {
  const { check, ...fields } = splitDeviceCode(text)
  const code = { federationId, ...fields }
  if (deviceCodeChecksumHex(code) === check) return code
  throw new ClientError('invalid-input', { code: 'device-code-invalid' })
}

/**
 * Returns the name in a device code without verifying the checksum, for callers that do not know the federation yet.
 * @throws The same errors as `parseDeviceCode`.
 */
export function nameInDeviceCode(text: string): string {
  return splitDeviceCode(text).name
}

function splitDeviceCode(
  text: string,
): Omit<DeviceCode, 'federationId'> & { readonly check: string } {
  const joined = normalizePastedText(text).toLowerCase().replace(/\s/g, '')
  const [, name = '', hex = '', check = ''] = codePattern.exec(joined) ?? []
  if (hex === '') {
    const hasScheme = joined.includes(scheme)
    const problem = hasScheme
      ? 'This device code is cut off or damaged'
      : 'This is not a device code'
    throw new ClientError(
      'invalid-input',
      `${problem}. Its format is ${scheme}NAME@${digits.key} hex digits.${digits.check} hex digits.`,
    )
  }
  return { name: requireNormalName(name), key: hexToBytes(hex), check }
}

function requireNormalName(text: string): string {
  try {
    return expectNormalName(text)
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-name', error.message)
    throw error
  }
}

function deviceCodeChecksumHex({ federationId, name, key }: DeviceCode): string {
  const hash = sha256OfParts(asciiBytes(`${scheme}${name}@`), federationId, key)
  return bytesToHex(hash).slice(0, checkDigits)
}
