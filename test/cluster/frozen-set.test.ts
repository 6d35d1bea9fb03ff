/** Tests the immutable sets behind checkpoints, their proofs, and the search for a peer's set. */
import t from 'tap'
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import { SetSearch } from '../../cluster/checkpoints/set-search.js'
import { differencesMax } from '../../cluster/checkpoints/settings.js'
import { rangeSetOf } from '../../cluster/rules/range-set.js'
import {
  answerRangeRequest,
  type RangeMessage,
  readRangeRequest,
} from '../../cluster/rules/reconciliation.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import {
  openSlotProof,
  readSlotProof,
  slotProofToWire,
} from '../../proto/checkpoints/slot-proof.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { catchRefusal } from '../../proto/errors.js'
import { pair, pairs, pairWithPrefix, somePairs } from './certified-pairs.js'

const sortedHex = (list: readonly CertifiedSlot[]) =>
  list.map(({ slot }) => bytesToHex(slot)).sort()

t.test('a set has the same ranges as the range set of its pairs, also after changes', async (t) => {
  const [kept, removed, added] = [
    [...somePairs, ...pairs(500, 'kept')],
    pairs(40, 'removed'),
    pairs(30, 'added'),
  ]
  const before = FrozenSet.of([...kept, ...removed])
  const after = before.withChanges({ added, removed })
  for (const [set, content] of [
    [before, [...kept, ...removed]],
    [after, [...kept, ...added]],
  ] as const) {
    const expected = rangeSetOf(content)
    for (const prefix of ['', '0', '7f', 'a', 'ab', 'abc', 'abcdef0123', 'a'.repeat(63)]) {
      t.strictSame(set.summary(prefix), expected.summary(prefix), `the summary of '${prefix}'`)
      t.strictSame(set.pairs(prefix), expected.pairs(prefix), `the pairs of '${prefix}'`)
    }
  }
})

t.test('many changes in one bucket do not take quadratic work', async (t) => {
  let reads = 0
  const added = pairs(1_000, 'crowded').map(({ slot, id }) => ({
    id,
    get slot() {
      reads += 1
      return slot
    },
  }))
  t.equal(FrozenSet.of([]).withChanges({ added, removed: [] }).count, added.length)
  t.ok(reads < 200 * added.length, `the slots were read ${reads} times`)
})

t.test('a proof shows for each slot whether a set has it', async (t) => {
  const absent = [
    ...pairs(100, 'absent'),
    ...['0000', 'ffff', 'abcdef0123', 'a'.repeat(62)].map((prefix) => pairWithPrefix(prefix, 'x')),
  ]
  for (const content of [[], pairs(1, 'one'), pairs(2, 'two'), somePairs, pairs(600, 'many')]) {
    const set = FrozenSet.of(content)
    const { digest } = rangeSetOf(content).summary('')
    const idOf = ({ slot }: CertifiedSlot) =>
      openSlotProof(readSlotProof(slotProofToWire(set.prove(slot))), digest, slot)
    t.strictSame(
      content.map(idOf),
      content.map(({ id }) => id),
      `all of ${content.length} are present`,
    )
    t.strictSame(
      absent.map(idOf),
      absent.map(() => undefined),
      'the others are absent',
    )
  }
})

t.test('no combination of true neighbours and paths hides a slot', async (t) => {
  let tried = 0
  let hidden = 0
  const keys = ['0', '2', '30', '38', '8', 'c', 'f'].map((prefix) => pairWithPrefix(prefix, prefix))
  for (let subset = 1; subset < 2 ** keys.length; subset += 3) {
    const content = keys.filter((_, i) => subset & (1 << i))
    const set = FrozenSet.of(content)
    const proofs = [new Uint8Array(32), ...keys.map(({ slot }) => slot)].map((slot) =>
      set.prove(slot),
    )
    const forged = proofs.flatMap(({ before }) =>
      proofs.flatMap(({ after, path }) => [path, []].map((one) => ({ before, after, path: one }))),
    )
    for (const { slot } of content) {
      for (const proof of forged) {
        tried += 1
        catchRefusal(() => {
          if (openSlotProof(proof, set.root, slot) === undefined) hidden += 1
        })
      }
    }
  }
  t.ok(tried > 10_000)
  t.equal(hidden, 0)
})

/** Runs a search against a peer that answers the newest request first. */
function search(
  own: FrozenSet,
  theirs: FrozenSet,
  { root = theirs.root, requestsMax = 1_000 } = {},
) {
  const asked: RangeMessage[] = []
  let requests = 0
  const running = new SetSearch({
    own,
    root,
    ask: (ranges) => ++requests <= requestsMax && asked.push(ranges) > 0,
  })
  for (let request = asked.pop(); request !== undefined; request = asked.pop()) {
    const answer = answerRangeRequest(theirs, readRangeRequest(request))
    running.receive(root, answer)
    running.receive(root, answer)
  }
  return { result: running.result, requests }
}

t.test(
  "a search rebuilds a peer's set, although answers are reordered and duplicated",
  async (t) => {
    const common = FrozenSet.of(pairs(5_000, 'common'))
    const [newer, missing] = [pairs(300, 'newer'), pairs(50, 'missing')]
    const theirs = common.withChanges({ added: missing, removed: [] })
    const { result } = search(common.withChanges({ added: newer, removed: [] }), theirs)
    if (typeof result !== 'object') return t.fail(`the search ended with ${result}`)
    t.ok(equalBytes(result.set.root, theirs.root))
    t.strictSame(sortedHex(result.removed), sortedHex(newer))
    t.strictSame(sortedHex(result.added), sortedHex(missing))
    t.equal(search(common, common).requests, 0, 'equal sets need no request')
  },
)

t.test('a search fails on lies and at its limits', async (t) => {
  const own = FrozenSet.of(pairs(100, 'common'))
  const withAdded = (added: CertifiedSlot[]) => own.withChanges({ added, removed: [] })
  const theirs = withAdded([pair('new')])
  t.equal(
    search(own, theirs, { root: withAdded([pair('other')]).root }).result,
    'failed',
    'another digest',
  )
  t.equal(search(own, withAdded([pair('common 1', 'forged')])).result, 'failed', 'another id')
  t.equal(search(own, theirs, { requestsMax: 1 }).result, 'failed', 'no allowance')
  t.type(search(own, withAdded(pairs(differencesMax, 'far'))).result, 'object', 'at the limit')
  t.equal(
    search(own, withAdded(pairs(differencesMax + 1, 'far'))).result,
    'failed',
    'past the limit',
  )
})
