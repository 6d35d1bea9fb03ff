import { parseAddress } from './address.js'
import { replySurbsMax } from './settings.js'
import { CarrierError } from './transport.js'

/**
 * Validates the arguments of a send. Every transport calls this first.
 * @throws CarrierError `invalid-address`, `oversized`
 */
export function checkSendArguments(
  address: string,
  bytes: Uint8Array,
  replySurbs: number,
  bytesMax: number,
): void {
  parseAddress(address)
  checkMessageSize(bytes, bytesMax)
  if (!Number.isInteger(replySurbs) || replySurbs < 0 || replySurbs > replySurbsMax) {
    throw new RangeError(`replySurbs is an integer from 0 to ${replySurbsMax}, not ${replySurbs}`)
  }
}

/**
 * Checks that a message does not exceed the size limit.
 * @throws CarrierError `oversized`
 */
export function checkMessageSize(bytes: Uint8Array, bytesMax: number): void {
  if (bytes.length > bytesMax) {
    const text = `a message has at most ${bytesMax} bytes here, this one has ${bytes.length}`
    throw new CarrierError('oversized', text)
  }
}

export function unknownTagError(): CarrierError {
  const text =
    'no message came with this sender tag, or it is of an earlier run: it has no reply SURBs'
  return new CarrierError('unknown-tag', text)
}

export function corruptIdentityError(detail: string): CarrierError {
  const text = `the stored mixnet identity is corrupt: ${detail}; remove it to get a new address`
  return new CarrierError('identity', text)
}

export function transportClosedError(): CarrierError {
  return new CarrierError('closed', 'the carrier is closed')
}
