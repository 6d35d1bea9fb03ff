/** The extension by which a login reports the end of the device's queue. See docs/protocol/requests.md, "Extensions". */

import { bytesToHex } from '../basics/bytes.js'
import { expectLength, expectSafeInteger } from '../codec.js'

export const positionExtension = 3

/** A queue begins at a random position from this one to 2⁴⁷. A lower position may be from an early node, and guessable. */
export const secretPositionMin = 2 ** 42

/** @throws RefusedError `malformed` */
export function decodeQueuePosition(value: Uint8Array): number {
  const what = 'Queue position'
  return expectSafeInteger(Number.parseInt(bytesToHex(expectLength(value, 8, what)), 16), what)
}
