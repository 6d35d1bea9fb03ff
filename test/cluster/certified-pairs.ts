/** Derives certified (slot, id) pairs from labels, so that test runs are reproducible. */
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { labelBytes } from '../support/federation.js'

export function pair(label: string, id = label): CertifiedSlot {
  return { slot: labelBytes(label), id: labelBytes(`id of ${id}`) }
}

export function pairs(count: number, label: string): CertifiedSlot[] {
  return Array.from({ length: count }, (_, i) => pair(`${label} ${i}`))
}

/** Returns a pair whose slot hash begins with `prefix`, as if an attacker had searched for it. */
export function pairWithPrefix(prefix: string, label: string): CertifiedSlot {
  const { slot, id } = pair(label)
  return { slot: hexToBytes(prefix + bytesToHex(slot).slice(prefix.length)), id }
}

/** A mix of evenly spread slots, slots with a long common prefix, and slots that differ only in the last digit. */
export const somePairs = [
  ...pairs(60, 'some'),
  ...[0, 1, 2, 3].map((i) => pairWithPrefix('abcdef0123', `near ${i}`)),
  ...[0, 1].map((i) => pairWithPrefix('a'.repeat(63), `neighbour ${i + 1}`)),
]
