/** The names and keys of a world's nodes, and its start time. */
import type { Signer } from '../../proto/signatures/signatures.js'
import { fakeEd25519Signer } from './signatures.js'

/** The Unix time at which every world begins, on 21 November 2026. Members' clocks are offset from it. */
export const worldStartMs = 1_795_228_759_123

export function nameOfNode(index: number): string {
  return `node ${index}`
}

export function keyOfNode(index: number): Signer {
  return fakeEd25519Signer(nameOfNode(index))
}
