/** Tests that a default client accepts only fresh answers as confirmed, and what it does without one. */
import t, { type Test } from 'tap'
import { contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { fallbackPauseMs } from '../../client/core/limits.js'
// Simulated time would pass while the client loads this module on demand.
import '../../client/core/names/lookup-fallback.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { needsFreshnessNotice } from '../../client/library/freshness-notice.js'
import { createRecipientDirectory } from '../../client/messaging/mail/recipient-directory.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { checkpointFreshMs } from '../../proto/limits.js'
import type { SimulatedClock } from '../../tools/clock/simulated-clock.js'
import { networkClock } from '../messaging/network-clock.js'
import { matches } from '../support/matches.js'
import { everyNode, members, mirror, startCheckpointMembers } from './checkpoint-members.js'

const hourMs = 3_600_000
const byCheckpoint = { state: 'confirmed', by: 'checkpoint' } as const
const byQuorum = { state: 'confirmed', by: 'quorum' } as const
const unsupported = { state: 'unconfirmed', cause: 'unsupported' } as const

/** Starts a federation in which bob has rotated his key. `stale` is its directory of an hour ago. */
async function start(t: Test, options?: { epochs: number }) {
  const place = await startCheckpointMembers(t, options)
  const certificates = [place.first, place.rotated]
  const current = place.snapshot({ certificates })
  const stale = place.snapshot({ certificates: [place.first] }, { ageMs: hourMs })
  place.serve(everyNode, current)
  return { ...place, certificates, current, stale }
}

type Place = Awaited<ReturnType<typeof start>>

function simulatedClock({ network }: Place, aheadMs: number): SimulatedClock {
  const clock = networkClock(network)
  const startMs = Date.now() + aheadMs
  clock.nowMs = () => startMs + clock.elapsedMs()
  return clock
}

t.test('one request to a mirror proves a registration, an absence or a suspension', async (t) => {
  const place = await start(t)
  const served = place.snapshot({ certificates: place.certificates, order: place.suspension })
  place.serve(everyNode, served)
  const client = await place.enterAt(mirror)
  const before = place.requestsAt().length
  const freshness = { ...byCheckpoint, atMs: served.timeMs }
  const node = place.at(mirror).address
  matches(t, await client.lookup('nobody'), { status: 'absent', node, freshness })
  matches(t, await client.lookup('bob'), {
    node,
    holder: { sequence: 1 },
    suspension: { reason: 'spam' },
    freshness,
    proof: { checkpoint: served.checkpoint, order: place.suspension },
  })
  t.equal(place.requestsAt().length - before, 2)
  t.strictSame(place.eventsOf('freshness-changed'), [{ kind: 'freshness-changed', freshness }])
  t.strictSame(client.freshness, freshness)
})

t.test('the names of a batch share a checkpoint, whose signatures are verified once', async (t) => {
  const place = await start(t)
  let verified = 0
  const verifyEd25519: typeof nodeSignatures.verifyEd25519 = (...given) => {
    verified += 1
    return nodeSignatures.verifyEd25519(...given)
  }
  const client = await place.enterAt(0, { signatures: { ...nodeSignatures, verifyEd25519 } })
  verified = 0
  const results = await Promise.all(['ann', 'cat', 'dan'].map((name) => client.lookup(name)))
  matches(t, results, Array(3).fill({ status: 'absent', freshness: byCheckpoint }))
  t.equal(place.lookupsAt().length, 1)
  t.equal(verified, 3 + 3, 'the checkpoint and three absences')
})

const lies: readonly [string, (place: Place) => void, string | undefined][] = [
  [
    'hides the name',
    ({ serve, current }) => serve([mirror], { ...current, certificates: [] }),
    'proof',
  ],
  [
    'serves the revoked key',
    ({ serve, current, first }) => serve([mirror], { ...current, certificates: [first] }),
    'proof',
  ],
  [
    'forges a checkpoint',
    ({ serve, snapshot, first }) =>
      serve([mirror], snapshot({ certificates: [first] }, { signers: 2 })),
    'checkpoint',
  ],
  ['replays an old checkpoint', ({ serve, stale }) => serve([mirror], stale), undefined],
  [
    'replays an old checkpoint, and sets its clock to match',
    ({ serve, stale }) => serve([mirror], stale, { behindMs: hourMs }),
    undefined,
  ],
  [
    'replays a checkpoint from before the name',
    ({ serve, snapshot }) => serve([mirror], snapshot({ certificates: [] }, { ageMs: hourMs })),
    undefined,
  ],
  [
    'omits the proof',
    ({ serve, current, first }) =>
      serve([mirror], { certificates: [first], checkpoint: current.checkpoint }),
    undefined,
  ],
  [
    'omits the checkpoint',
    ({ serve, first }) => serve([mirror], { certificates: [first] }),
    undefined,
  ],
  [
    'pretends to be an old version',
    ({ serve, first }) => serve([mirror], { certificates: [first] }, { isOld: true }),
    undefined,
  ],
  [
    'says that the name is being decided',
    ({ twists }) =>
      twists.set(mirror, (truth) =>
        truth.kind === 'lookup'
          ? { kind: 'lookup', outcome: 'pending', id: new Uint8Array(32), epoch: 0 }
          : truth,
      ),
    undefined,
  ],
]

for (const [what, lie, statement] of lies) {
  t.test(`a new client gets the current key although its mirror ${what}`, async (t) => {
    const place = await start(t)
    lie(place)
    const client = await place.enterAt(mirror)
    matches(t, await client.lookup('bob'), {
      holder: { sequence: 1 },
      formerHolder: undefined,
      freshness: byCheckpoint,
    })
    t.strictSame(
      place.eventsOf('misbehaviour').map(({ reason }) => reason.details.statement),
      statement ? [statement] : [],
    )
    t.strictSame(place.eventsOf('key-changed'), [], 'the user has never seen the former key')
    await client.lookup('nobody')
    t.equal(place.lookupsAt([mirror]).length, 1, 'the mirror is no longer preferred')
  })
}

t.test('a name that is being decided is pending, and raises no notice', async (t) => {
  const place = await start(t)
  const { clock, client } = await enterSimulated(place, 0)
  const pendingAt = (nodes: readonly number[]) => {
    const pending = {
      kind: 'lookup',
      outcome: 'pending',
      id: new Uint8Array(32),
      epoch: 0,
    } as const
    for (const node of nodes)
      place.twists.set(node, (truth) => (truth.kind === 'lookup' ? pending : truth))
  }
  await clock.outcome(client.lookup('bob'))
  pendingAt([0, 1])
  matches(t, await clock.outcome(client.lookup('carol')), { status: 'pending' }, 'a new name')
  pendingAt(everyNode)
  matches(t, await clock.outcome(client.lookup('bob')), { status: 'pending' }, 'a changed name')
  matches(t, client.freshness, byCheckpoint)
  place.serve(everyNode, place.current)
  pendingAt([0])
  const found = await clock.outcome(client.lookup('carol'))
  matches(t, found, { status: 'absent', freshness: byQuorum }, 'one node cannot block a name')
})

t.test('a mirror cannot hide a suspension', async (t) => {
  const place = await start(t)
  const { order, ...withoutOrder } = place.snapshot({
    certificates: place.certificates,
    order: place.suspension,
  })
  place.serve(members, { ...withoutOrder, order: place.suspension })
  place.serve([mirror], withoutOrder)
  const client = await place.enterAt(mirror)
  matches(t, await client.lookup('bob'), {
    suspension: { reason: 'spam' },
    freshness: byCheckpoint,
  })
  matches(t, place.eventsOf('misbehaviour'), [{ node: place.at(mirror).address }])
})

t.test('a node that turns old is not believed, also in the next run', async (t) => {
  const place = await start(t)
  place.serve(everyNode, place.snapshot({ certificates: [place.first] }))
  await (await place.enterAt(0)).lookup('bob')
  place.serve(everyNode, place.current)
  place.serve([0], { certificates: [place.first] }, { isOld: true })
  const client = await place.enterAt(0)
  matches(t, await client.lookup('bob'), {
    holder: { sequence: 1 },
    formerHolder: { sequence: 0 },
    freshness: byCheckpoint,
  })
  t.strictSame(
    new Set(place.lookupsAt().map(({ name }) => name)),
    new Set(['bob']),
    'no search was needed',
  )
})

t.test(
  'an honest member that is cut off is not blamed, and is asked last afterwards',
  async (t) => {
    const place = await start(t)
    place.serve([0], place.snapshot({ certificates: [] }, { ageMs: checkpointFreshMs + 1 }))
    const client = await place.enterAt(0)
    matches(t, await client.lookup('bob'), { status: 'held', freshness: byCheckpoint })
    t.equal(place.lookupsAt().length, 2)
    t.strictSame(place.eventsOf('misbehaviour'), [])
    const { addresses } = contextOf(client).federation.inRandomOrder()
    t.equal(addresses.indexOf(place.at(0).address), 3)
  },
)

t.test('a checkpoint counts only in the newest epoch, whose manifest is fetched', async (t) => {
  const place = await start(t, { epochs: 2 })
  for (const node of everyNode) place.epochs.set(node, 1)
  const client = await place.enterAt(0)
  place.epochs.clear()
  place.serve(everyNode, place.snapshot({ certificates: place.certificates }, { epoch: 1 }))
  matches(t, await client.lookup('bob'), { freshness: byCheckpoint })
  t.equal(client.manifests.length, 2)
  place.serve(everyNode, place.current)
  matches(t, await client.lookup('bob'), { freshness: byQuorum })
  t.strictSame(place.eventsOf('misbehaviour'), [])
})

t.test('a federation of older nodes is asked for a checkpoint once a day', async (t) => {
  const place = await start(t)
  place.serve(everyNode, { certificates: place.certificates }, { isOld: true })
  const lookUpInNewRun = async (aheadMs: number) => {
    const clock = simulatedClock(place, aheadMs)
    const client = await place.enterAt(0, { clock })
    const before = new Set(place.requestsAt())
    matches(t, await clock.outcome(client.lookup('bob')), { freshness: unsupported })
    return place
      .requestsAt()
      .filter((body) => !before.has(body))
      .map(({ kind }) => kind)
      .filter((kind) => kind !== 'presence')
  }
  t.strictSame(await lookUpInNewRun(0), ['lookup', 'hello', 'hello'])
  t.strictSame(await lookUpInNewRun(23 * hourMs), ['lookup'])
  t.strictSame(await lookUpInNewRun(25 * hourMs), ['lookup', 'hello', 'hello'])
})

t.test('one node cannot make a new client believe that the federation is old', async (t) => {
  const place = await start(t)
  place.serve([0], { certificates: [place.first] }, { isOld: true })
  const { client, timed } = await enterSimulated(place, 0)
  place.silence([1, 2, 3, mirror])
  const { found } = await timed(client.lookup('bob'))
  matches(t, found, { status: 'held', freshness: { state: 'unconfirmed', cause: 'outdated' } })
  t.ok(needsFreshnessNotice(client.freshness))
})

t.test('a federation that returns to an older version costs one request again', async (t) => {
  const place = await start(t)
  const client = await place.enterAt(0)
  await client.lookup('bob')
  place.serve(everyNode, { certificates: place.certificates }, { isOld: true })
  let found = await client.lookup('bob')
  matches(t, found, { status: 'held', freshness: byQuorum })
  const later = await place.enterAt(0)
  await later.lookup('bob')
  const before = place.lookupsAt().length
  found = await later.lookup('bob')
  matches(t, found, { status: 'held', freshness: unsupported })
  t.equal(place.lookupsAt().length - before, 1)
})

/** Connects a client whose time is simulated, so that waiting for silent nodes costs nothing. */
async function enterSimulated(place: Place, node: number, aheadMs = 0) {
  const clock = simulatedClock(place, aheadMs)
  const options = { clock, memory: createInMemoryStore(), nodeShareMs: 15_000 }
  const client = await place.enterAt(node, options)
  const timed = async <T>(work: Promise<T>) => {
    const startMs = clock.elapsedMs()
    return { found: await clock.outcome(work), tookMs: clock.elapsedMs() - startMs }
  }
  return { clock, client, timed }
}

for (const aheadMs of [hourMs, -hourMs]) {
  t.test(`a clock that is ${aheadMs > 0 ? 'ahead' : 'behind'} is named as the cause`, async (t) => {
    const place = await start(t)
    const { clock, client } = await enterSimulated(place, 0, aheadMs)
    matches(t, await clock.outcome(client.lookup('bob')), { freshness: byQuorum })
    place.silence([2, 3])
    const { freshness } = await clock.outcome(client.lookup('bob'))
    matches(t, freshness, { state: 'unconfirmed', cause: 'clock' })
    const offsetMs = freshness.state === 'unconfirmed' ? (freshness.clockOffsetMs ?? 0) : 0
    t.equal(Math.round(offsetMs / hourMs), -aheadMs / hourMs)
  })
}

t.test('without a quorum the best answer is used, and only one lookup waits', async (t) => {
  const place = await start(t)
  place.serve([0], place.stale, { behindMs: hourMs })
  const { clock, client, timed } = await enterSimulated(place, 0)
  place.silence([1, 2, 3, mirror])
  const freshness = { state: 'unconfirmed', cause: 'outdated', sinceMs: place.stale.timeMs }
  const first = await timed(client.lookup('bob'))
  matches(t, first.found, { holder: { sequence: 0 } })
  t.strictSame(first.found.freshness, freshness, "one node's clock does not put the blame on ours")
  t.equal(first.found.proof, undefined)
  t.ok(first.tookMs <= 16_000, `waited ${first.tookMs} ms`)
  const before = place.requestsAt().length
  t.equal((await timed(client.lookup('bob'))).tookMs, 0)
  t.equal(place.requestsAt().length - before, 1)

  const recipients = createRecipientDirectory(contextOf(client))
  const find = (name: string) => clock.outcome(recipients.find(name, deadlineIn(clock, 60_000)))
  matches(t, await find('bob'), { sequence: 0 }, 'messages can be sent')
  matches(t, recipients.remembered('bob'), { isUnconfirmed: true })
  await t.rejects(find('carol'), { code: 'outdated' }, 'an unconfirmed absence is no result')
  t.equal(recipients.remembered('carol'), undefined)

  place.serve([1, 2, 3], place.current)
  await clock.pass(fallbackPauseMs)
  matches(t, await clock.outcome(client.lookup('bob')), {
    holder: { sequence: 1 },
    freshness: byCheckpoint,
  })
  matches(t, place.eventsOf('freshness-changed'), [{ freshness }, { freshness: byCheckpoint }])
  matches(t, await find('bob'), { sequence: 1 }, 'the unconfirmed answer ends with the notice')
})

t.test('if every node is behind the stored registration, that one is used', async (t) => {
  const place = await start(t)
  const { clock, client } = await enterSimulated(place, 0)
  await clock.outcome(client.lookup('bob'))
  place.serve(everyNode, place.stale)
  matches(t, await clock.outcome(client.lookup('bob')), {
    holder: { sequence: 1 },
    freshness: { state: 'unconfirmed', cause: 'outdated', sinceMs: place.current.timeMs },
  })
})

t.test('silent nodes do not delay the stored registration until the timeout', async (t) => {
  const place = await start(t)
  const { client, timed } = await enterSimulated(place, 0)
  await timed(client.lookup('bob'))
  place.serve([0], place.stale)
  place.silence([1, 2, 3, mirror])
  const { found, tookMs } = await timed(client.lookup('bob'))
  matches(t, found, { holder: { sequence: 1 }, freshness: { state: 'unconfirmed' } })
  t.ok(tookMs <= 16_000, `waited ${tookMs} ms`)
  t.equal((await timed(client.lookup('bob'))).tookMs, 0)
})

t.test("the client's assurance also applies to the lookups for messages", async (t) => {
  const place = await start(t)
  place.serve([0], place.snapshot({ certificates: [place.first] }))
  const context = contextOf(await place.enterAt(0, { assurance: 'quorum' }))
  const found = await createRecipientDirectory(context).find(
    'bob',
    deadlineIn(context.clock, 60_000),
  )
  t.equal(found.sequence, 1)
})
