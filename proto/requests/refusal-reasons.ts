/** The extension that gives a refusal a machine-readable reason. See docs/protocol/requests.md, "Extensions". */

import { decodeCanonical, encode } from '../codec.js'
import { type RefusalCode, RefusedError } from '../errors.js'
import { refusalMessageLengthMax } from '../limits.js'
import { describeReason, parameterNamesOf, type Reason } from '../reasons.js'
import * as wire from '../wire.js'
import { welcomeExtension } from './kept-welcomes.js'
import { positionExtension } from './queue-position.js'
import { recordsExtension } from './records.js'

export const reasonExtension = 1
/** The extension types of requests and responses that this version knows, in ascending order. */
export const requestExtensionTypes: readonly number[] = [
  reasonExtension,
  positionExtension,
  welcomeExtension,
  recordsExtension,
]

/** A refusal with a reason from the catalog. A client that does not ask for reasons gets only the message. */
export class RefusedWithReason extends RefusedError {
  constructor(
    code: RefusalCode,
    readonly reason: Reason,
    message: string = describeReason(reason),
  ) {
    super(code, message)
  }
}

export function encodeRefusalReason(reason: Reason): Uint8Array {
  const values: Readonly<Record<string, string>> = reason
  const parameters = (parameterNamesOf(reason.code) ?? []).map((name) => values[name] ?? '')
  return encode(wire.RefusalReason, { code: reason.code, parameters })
}

/**
 * Returns the reason, or undefined if a later version has added its code. The caller checks its characters.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeRefusalReason(bytes: Uint8Array): Reason | undefined {
  const { code, parameters } = decodeCanonical(
    wire.RefusalReason,
    bytes,
    refusalMessageLengthMax,
    'Reason',
  )
  const names = parameterNamesOf(code)
  if (names === undefined) return undefined
  if (names.length !== parameters.length)
    throw new RefusedError('malformed', 'A reason has the wrong number of parameters.')
  return { code, ...Object.fromEntries(names.map((name, i) => [name, parameters[i]])) } as Reason
}
