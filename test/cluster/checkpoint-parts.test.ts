/** Tests the parts of the checkpoint service in situations that running nodes reach only rarely. */
import t from 'tap'
import { CheckpointFollower } from '../../cluster/checkpoints/follower.js'
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import { OwnSets } from '../../cluster/checkpoints/own-sets.js'
import { CheckpointVoter } from '../../cluster/checkpoints/voter.js'
import { orderLeafOf } from '../../proto/checkpoints/name-proof.js'

const bytes = (fill: number) => new Uint8Array(32).fill(fill)
const federationId = bytes(1)
const hourMs = 3_600_000

/** Returns the context of a node in epoch 1 of a federation with one member. It accepts every signature. */
function contextAt(clock: { nowMs: number }) {
  const members = [{ nodeKey: bytes(2), votingKey: bytes(3) }]
  const verified: Uint8Array[] = []
  return {
    verified,
    driver: {
      chain: [{ manifest: { federationId, epoch: 1, quorum: 1, members } }],
      signingState: () => undefined,
    },
    signatures: { verifyEd25519: (_, message) => verified.push(message) > 0 },
    timers: { now: () => clock.nowMs, after: () => () => {} },
    settings: { takeoverMs: 5_000 },
    memberIndexOf: () => 0,
    newestTimeMs: () => Number.NEGATIVE_INFINITY,
  }
}

const checkpoint = {
  epoch: 1,
  timeMs: 2 * hourMs,
  namesRoot: bytes(4),
  ordersRoot: bytes(5),
  signatures: [{ member: 0, signature: new Uint8Array(64) }],
}

t.test('a clock no longer counts as behind once it is corrected', async (t) => {
  const clock = { nowMs: hourMs }
  const follower = new CheckpointFollower(contextAt(clock))
  follower.onCheckpoint('peer', checkpoint)
  t.ok(follower.isClockBehind)
  clock.nowMs = checkpoint.timeMs
  t.notOk(follower.isClockBehind)
})

t.test("a proposal of an earlier epoch does not use up its sender's turn", async (t) => {
  const context = contextAt({ nowMs: hourMs })
  const voter = new CheckpointVoter(context)
  for (const epoch of [0, 1, 1]) voter.onProposal('peer', { ...checkpoint, epoch })
  t.equal(context.verified.length, 1)
})

t.test('the set of orders follows the book, and keeps its earlier versions', async (t) => {
  const applied = new Map()
  const book = {
    digest: bytes(0),
    appliedToNames: () => [...applied].map(([name, order]) => ({ name, order })),
  }
  const own = new OwnSets({ orders: book })
  for (let i = 1; i <= 40; i++) {
    const order = { federationId, epoch: 0, issuedAtMs: i, id: bytes(i) }
    for (const name of [`user${i}`, `user${i >> 1}`]) applied.set(name, order)
    book.digest = order.id
    const leaves = [...applied].map(([name, one]) => orderLeafOf(federationId, name, one))
    t.strictSame(own.orders().root, FrozenSet.of(leaves).root)
  }
  const earlier = own.orders()
  applied.set('user1', applied.get('user40'))
  // The further orders are labels, which change the book but not the set.
  for (let i = 41; i <= 50; i++) {
    book.digest = bytes(i)
    t.notSame(own.orders().root, earlier.root)
  }
  t.equal(own.ordersWithRoot(earlier.root), earlier)
})
