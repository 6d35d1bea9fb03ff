/** Valid and invalid slot proofs. Each case states its result, which is not computed by the verifier under test. */
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import { concatBytes } from '../../proto/basics/bytes.js'
import { type SlotProof, slotProofToWire } from '../../proto/checkpoints/slot-proof.js'
import { encode } from '../../proto/codec.js'
import { type CertifiedSlot, certifiedSlotLeafHash } from '../../proto/decisions/epoch-close.js'
import * as wire from '../../proto/wire.js'
import { labelBytes } from '../support/federation.js'

export interface SlotProofCase {
  readonly why: string
  readonly root: Uint8Array
  readonly slot: Uint8Array
  readonly proof: Uint8Array
  /** The slot's id, `absent`, or the message with which the proof is refused. */
  readonly result: Uint8Array | 'absent' | RegExp
}

const slotAt = (first: number, second = 0) =>
  concatBytes(Uint8Array.of(first, second), new Uint8Array(30))
const pairAt = (first: number): CertifiedSlot => ({
  slot: slotAt(first),
  id: labelBytes(`id ${first}`),
})

/** The sets of the cases. In `deep`, the way to the slot 0x5555… has eleven forks, so `sides` has two bytes. */
export const slotSets = {
  empty: [],
  one: [pairAt(0x40)],
  eight: [0x10, 0x20, 0x30, 0x50, 0x60, 0x90, 0xc0, 0xd0].map(pairAt),
  deep: Array.from({ length: 12 }, (_, bit) => {
    const number = 0x5555 ^ (0x8000 >> bit)
    return { slot: slotAt(number >> 8, number & 0xff), id: labelBytes(`deep ${bit}`) }
  }),
} satisfies Record<string, CertifiedSlot[]>

const [empty, one, eight, deep] = Object.values(slotSets).map(FrozenSet.of) as [S, S, S, S]
type S = FrozenSet

function withProof(
  why: string,
  { root }: FrozenSet,
  slot: Uint8Array,
  result: SlotProofCase['result'],
  proof: SlotProof,
  fields: wire.SlotProof.$Properties = {},
): SlotProofCase {
  const encoded = encode(wire.SlotProof, { ...slotProofToWire(proof), ...fields })
  return { why, root, slot, proof: encoded, result }
}

function validCases(): SlotProofCase[] {
  const valid = (why: string, set: FrozenSet, slot: Uint8Array, id?: Uint8Array) =>
    withProof(why, set, slot, id ?? 'absent', set.prove(slot))
  return [
    valid('the empty set', empty, slotAt(0x40)),
    valid('below the only slot', one, slotAt(0x3f)),
    valid('the only slot', one, slotAt(0x40), pairAt(0x40).id),
    valid('above the only slot', one, slotAt(0x41)),
    valid('the lowest possible slot', eight, slotAt(0)),
    valid('the first slot', eight, slotAt(0x10), pairAt(0x10).id),
    valid('between two siblings', eight, slotAt(0x28)),
    valid('a slot in the middle', eight, slotAt(0x50), pairAt(0x50).id),
    valid('between the two halves', eight, slotAt(0x80)),
    valid('the last slot', eight, slotAt(0xd0), pairAt(0xd0).id),
    valid('the highest possible slot', eight, new Uint8Array(32).fill(0xff)),
    valid('a path of more than eight hashes', deep, slotAt(0x55, 0x55)),
  ]
}

/** Every case but the last few claims that a slot of `eight` is absent, although the set has it. */
function invalidCases(): SlotProofCase[] {
  const invalid = (why: string, first: number, result: RegExp, proof: SlotProof, fields = {}) =>
    withProof(why, eight, slotAt(first), result, proof, fields)
  const around = (first: number) => eight.prove(slotAt(first))
  const leaf = (first: number, path: readonly Uint8Array[] = []) => ({ ...pairAt(first), path })
  const hashOf = (first: number) => certifiedSlotLeafHash(pairAt(first))
  const [differs, notBetween] = [/the digest differs/, /not between its neighbours/]
  const inner = around(0x28)
  const { before, path } = around(0x50)
  const flipped = inner.path.map(({ hash, isLeft }) => ({ hash, isLeft: !isLeft }))
  const last = { hash: hashOf(0x60), isLeft: false }
  return [
    invalid('a set that is not empty, without neighbours', 0x50, differs, empty.prove(slotAt(0))),
    invalid('the proof for a lower slot', 0x50, notBetween, inner),
    invalid('the proof for a higher slot', 0x50, notBetween, around(0x80)),
    invalid('the slot itself as the later neighbour', 0x30, notBetween, inner),
    invalid('a leaf that is skipped in the path of the later neighbour', 0x20, differs, {
      ...around(0x18),
      after: leaf(0x30, [hashOf(0x20)]),
    }),
    invalid('a leaf that is skipped in the path of the earlier neighbour', 0x30, differs, {
      ...around(0x40),
      before: leaf(0x20, [hashOf(0x30), hashOf(0x10)]),
    }),
    // This path leads to the right digest, but hides all later leaves.
    invalid('a path with one neighbour', 0x60, /one neighbour is missing/, {
      before,
      after: undefined,
      path: [last, ...path],
    }),
    invalid('an inner leaf as the last one', 0x90, differs, { ...around(0x80), after: undefined }),
    invalid('an inner leaf as the first one', 0x60, differs, {
      ...around(0x80),
      before: undefined,
    }),
    invalid('another id', 0x20, differs, { ...inner, before: { ...leaf(0x20), id: slotAt(1) } }),
    invalid('wrong sides', 0x28, differs, { ...inner, path: flipped }),
    invalid('no sides', 0x28, /sides do not match/, inner, { sides: new Uint8Array() }),
    invalid('a side beyond the path', 0x28, /sides do not match/, inner, {
      sides: Uint8Array.of(0x81),
    }),
    invalid('a further byte of sides', 0x28, /sides do not match/, inner, {
      sides: Uint8Array.of(1, 0),
    }),
    invalid('a path of 33 bytes', 0x28, /wrong length/, inner, { path: new Uint8Array(33) }),
  ]
}

export const slotProofCases: readonly SlotProofCase[] = [...validCases(), ...invalidCases()]
