/**
 * The version byte that begins every request and response, and fields that several of them share. See
 * docs/protocol/requests.md, "Frames".
 */
import { concatBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import { challengeBytesMax } from '../limits.js'

/**
 * The first byte of every request and response. A frame with another first byte that reaches a node is treated as
 * nymCHAT's.
 */
export const protocolVersion = 1

export function addVersionByte(bytes: Uint8Array): Uint8Array {
  return concatBytes(Uint8Array.of(protocolVersion), bytes)
}

/**
 * Checks and removes the version byte.
 * @throws RefusedError `unsupported-version`
 */
export function stripVersionByte(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== protocolVersion) {
    throw new RefusedError('unsupported-version', `Only version ${protocolVersion} is spoken here.`)
  }
  return bytes.subarray(1)
}

/**
 * Validates the length of a challenge.
 * @throws RefusedError `malformed`
 */
export function expectChallengeLength(bytes: Uint8Array | null | undefined): Uint8Array {
  const challenge = bytes ?? new Uint8Array()
  if (challenge.length >= 1 && challenge.length <= challengeBytesMax) return challenge
  throw new RefusedError('malformed', `A challenge has 1 to ${challengeBytesMax} bytes.`)
}
