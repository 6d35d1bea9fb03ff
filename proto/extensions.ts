/** The extension list, by which a message gains fields that its earlier receivers do not know. */
import { RefusedError } from './errors.js'
import type * as wire from './wire.js'

export interface Extension {
  /** A receiver ignores an unknown odd type, and refuses the message for an unknown even one. */
  readonly type: number
  readonly value: Uint8Array
}

/** The maximum number of extensions in one message. */
export const extensionsMax = 32

/**
 * Returns the values of the known extensions in a list, by their type.
 * @throws RefusedError `malformed` if the list is too long, its types do not ascend strictly from 1, or an even type is unknown
 */
export function readExtensions(
  list: readonly wire.Extension.$Properties[] | null | undefined,
  knownTypes: readonly number[],
  what: string,
): Map<number, Uint8Array> {
  if ((list?.length ?? 0) > extensionsMax)
    throw new RefusedError('malformed', `${what}: more than ${extensionsMax} extensions.`)
  const values = new Map<number, Uint8Array>()
  let previous = 0
  for (const extension of list ?? []) {
    const type = extension.type ?? 0
    if (type <= previous)
      throw new RefusedError('malformed', `${what}: the types of its extensions do not ascend.`)
    previous = type
    if (knownTypes.includes(type)) values.set(type, extension.value ?? new Uint8Array())
    else if (type % 2 === 0)
      throw new RefusedError('malformed', `${what}: extension ${type} is required, but unknown.`)
  }
  return values
}

/** Returns the list for the wire, in ascending order. Types without a value are left out. */
export function writeExtensions(
  values: Iterable<readonly [type: number, value: Uint8Array | undefined]>,
): Extension[] {
  return [...values]
    .flatMap(([type, value]) => (value === undefined ? [] : [{ type, value }]))
    .sort((a, b) => a.type - b.type)
}
