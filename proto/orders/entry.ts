/** The entries of an order. See docs/protocol/orders.md, "Entries". */
import { bytesToHex } from '../basics/bytes.js'
import { decodeCanonical, encode, expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  memberContactLengthMax,
  memberLabelLengthMax,
  nodeKeyBytes,
  orderEntryBytesMax,
  orderSaltBytes,
} from '../limits.js'
import { expectNormalName } from '../names/names.js'
import * as wire from '../wire.js'

/** The reasons for a suspension. The number on the wire is the index plus one. */
export const suspensionReasons = [
  'other',
  'spam',
  'harassment',
  'impersonation',
  'offensive-name',
  'illegal-content',
  'compromised',
] as const

/** The reason that the operators give for a suspension. */
export type SuspensionReason = (typeof suspensionReasons)[number]

export type NameEntry =
  | { readonly kind: 'suspend'; readonly name: string; readonly reason: SuspensionReason }
  | { readonly kind: 'lift'; readonly name: string }

export interface LabelEntry {
  readonly kind: 'label'
  readonly nodeKey: Uint8Array
  /** Untrusted text, which must be shown beside the node key's prefix. An empty label removes the earlier one. */
  readonly label: string
  /** Untrusted text that says how to reach the operator. It may be empty. */
  readonly contact: string
}

export type OrderEntry = NameEntry | LabelEntry

/** Returns the key under which entries about the same name, or the same member, replace each other. */
export function subjectOf(entry: OrderEntry): string {
  return entry.kind === 'label' ? `:${bytesToHex(entry.nodeKey)}` : entry.name
}

/**
 * Encodes an entry, without validating it.
 * @param salt `orderSaltBytes` random bytes. Without them, the hashes in a proof would reveal the order's other names
 *   to a dictionary search.
 */
export function encodeOrderEntry(entry: OrderEntry, salt: Uint8Array): Uint8Array {
  if (entry.kind === 'label') {
    const { nodeKey, label, contact } = entry
    return encode(wire.OrderEntry, { salt, nodeKey, label, contact })
  }
  const reason = entry.kind === 'lift' ? 0 : suspensionReasons.indexOf(entry.reason) + 1
  return encode(wire.OrderEntry, { salt, name: entry.name, reason })
}

/**
 * Decodes an entry. An unknown reason becomes `other`, so that later versions can add reasons.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function decodeOrderEntry(bytes: Uint8Array): OrderEntry {
  const { salt, name, reason, nodeKey, label, contact } = decodeCanonical(
    wire.OrderEntry,
    bytes,
    orderEntryBytesMax,
    'Order entry',
  )
  expectLength(salt, orderSaltBytes, 'Salt')
  if (name ? nodeKey.length || label || contact : reason || (contact && !label)) {
    throw new RefusedError('malformed', 'Order entry: its fields do not belong together.')
  }
  if (!name) {
    return {
      kind: 'label',
      nodeKey: expectLength(nodeKey, nodeKeyBytes, 'Node key'),
      label: expectDisplayText(label, memberLabelLengthMax, 'label'),
      contact: expectDisplayText(contact, memberContactLengthMax, 'contact'),
    }
  }
  expectNormalName(name)
  if (reason === 0) return { kind: 'lift', name }
  return { kind: 'suspend', name, reason: suspensionReasons[reason - 1] ?? 'other' }
}

/**
 * Matches control, invisible and bidirectional characters. The ranges are fixed, because Unicode's categories grow with
 * the runtime's version, and all programs must accept the same orders.
 */
const forbiddenCharacters =
  /[^\x20-\x7e\xa0-\u{10ffff}]|[\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e007f}]/u

function expectDisplayText(text: string, lengthMax: number, what: string): string {
  if (text.length <= lengthMax && !forbiddenCharacters.test(text)) return text
  throw new RefusedError(
    'malformed',
    `A ${what} has at most ${lengthMax} characters, and no control or invisible ones.`,
  )
}
