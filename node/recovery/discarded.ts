/** Lists the registrations that a node had before a recovery, and that the recovered federation does not have. */
import { closeSync, fsyncSync, openSync, rmSync, writeFileSync } from 'node:fs'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { NameStore } from '../store/store.js'
import { storedCertificatesOf } from './stopped-node.js'

export interface DiscardedRegistration {
  readonly name: string
  readonly sequence: number
  readonly action: string
  readonly id: string
}

export interface DiscardedList {
  readonly count: number
  /** The file that lists all of them, one on each line. Undefined if there are none. */
  readonly file: string | undefined
  readonly first: readonly DiscardedRegistration[]
}

const shownMax = 20

export function formatDiscarded({ name, sequence, action, id }: DiscardedRegistration): string {
  return `${name} ${sequence} ${action} ${id}`
}

export function writeDiscardedList(path: string, old: NameStore, next: NameStore): DiscardedList {
  const first: DiscardedRegistration[] = []
  let count = 0
  const file = openSync(path, 'w', 0o600)
  try {
    for (const { registration } of storedCertificatesOf(old)) {
      const { name, sequence, action, slot, id } = registration
      if (equalBytes(next.certifiedIdOfSlot(slot) ?? new Uint8Array(), id)) continue
      const one = { name, sequence, action, id: bytesToHex(id) }
      writeFileSync(file, `${formatDiscarded(one)}\n`)
      count += 1
      if (count <= shownMax) first.push(one)
    }
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
  if (count === 0) rmSync(path)
  return { count, file: count === 0 ? undefined : path, first }
}
