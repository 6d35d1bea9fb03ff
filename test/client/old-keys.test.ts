/** Tests a default client against nodes that serve certificates and orders which are forged with the keys of epoch 0. */
// Simulated time would pass while the client loads this module on demand.

import { contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { verifyAndStoreCertificate } from '../../client/core/names/lookup-at-node.js'
import { fetchMemberLabels } from '../../client/core/nodes/member-labels.js'
import { encodeOrderProof } from '../../proto/orders/order.js'
import { ordersVersion } from '../../proto/requests/requests.js'
import { signOrderWithKeys } from '../support/orders.js'
import { startFakeMembers } from './fake-members.js'
import { claim } from './rig.js'
import '../../client/core/names/lookup-fallback.js'
import t, { type Test } from 'tap'
import { formatProofFile } from '../../client/core/names/proof-file.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { checkProofFile } from '../../client/library/proofs/check-proof-file.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { manifestPinOf } from '../../proto/invites/manifest-pin.js'
import { networkClock } from '../messaging/network-clock.js'
import { matches } from '../support/matches.js'
import { everyNode, members, mirror, startCheckpointMembers } from './checkpoint-members.js'

const byCheckpoint = { state: 'confirmed', by: 'checkpoint' } as const

/** Starts a federation in epoch 1 that has only bob's first registration. His rotation is the forgery. */
async function start(t: Test) {
  const place = await startCheckpointMembers(t, { epochs: 2 })
  const current = place.snapshot({ certificates: [place.first] }, { epoch: 1 })
  place.serve(everyNode, current)
  // The checkpoint lacks the slot after the forgery, so the name proof is valid.
  const forged = { ...current, certificates: [place.first, place.rotated], include: undefined }
  return { ...place, current, forged }
}

t.test(
  'one request to a mirror confirms a certificate and an order of a closed epoch',
  async (t) => {
    const place = await start(t)
    place.serve(
      everyNode,
      place.snapshot({ certificates: [place.first], order: place.suspension }, { epoch: 1 }),
    )
    const client = await place.enterAt(mirror)
    const before = place.requestsAt().length
    const found = await client.lookup('bob')
    matches(t, found, { freshness: byCheckpoint, suspension: { reason: 'spam' } })
    t.equal(place.requestsAt().length - before, 1)

    const file = formatProofFile(client.manifests, found)
    const inviteWith = (manifest) =>
      formatInvite({ federationId: place.federation.id, manifest, addresses: [found.node] })
    const pin = manifestPinOf(client.manifests[1].manifest)
    matches(t, await checkProofFile(file, { federation: inviteWith(pin) }), { status: 'held' })
    await t.rejects(checkProofFile(file, { federation: inviteWith({ ...pin, epoch: 2 }) }), {
      message: /lacks the members of epoch 2/,
    })
  },
)

for (const [who, liar] of [
  ['mirror', mirror],
  ['member', 0],
] as const) {
  t.test(
    `a ${who} can pass off neither a forged certificate nor a forged suspension`,
    async (t) => {
      const place = await start(t)
      for (const lie of [place.forged, { ...place.current, order: place.suspension }]) {
        place.serve([liar], lie)
        const client = await place.enterAt(liar)
        for (const assurance of ['one', 'quorum'] as const) {
          const found = await client.lookup('bob', { assurance })
          matches(t, found, { holder: { sequence: 0 }, freshness: { state: 'confirmed' } })
          t.equal(found.suspension, undefined)
        }
      }
      t.strictSame(place.eventsOf('key-changed'), [])
    },
  )
}

/** Connects a client to a node that serves the forgery, after which no other node answers. */
async function enterIsolated(t: Test, liar: number, { knowsBob = false } = {}) {
  const place = await start(t)
  const clock = networkClock(place.network)
  const startMs = Date.now()
  clock.nowMs = () => startMs + clock.elapsedMs()
  const memory = createInMemoryStore()
  if (knowsBob) await memory.saveCertificate(place.first)
  place.serve([liar], place.forged)
  const client = await place.enterAt(liar, { clock, memory })
  place.silence(everyNode.filter((node) => node !== liar))
  return { memory, lookUp: () => clock.outcome(client.lookup('bob')) }
}

t.test(
  "without witnesses, only a member's answer about a new name is used, and only as unconfirmed",
  async (t) => {
    const unconfirmed = { state: 'unconfirmed', cause: 'outdated' }
    await t.rejects((await enterIsolated(t, mirror)).lookUp(), {
      code: 'outdated',
      message: /too few of the current members/,
    })
    matches(t, await (await enterIsolated(t, 0, { knowsBob: true })).lookUp(), {
      holder: { sequence: 0 },
      freshness: unconfirmed,
    })
    const { memory, lookUp } = await enterIsolated(t, 0)
    matches(t, await lookUp(), { status: 'held', freshness: unconfirmed })
    t.equal(await memory.loadCertificate('bob'), undefined)
  },
)

t.test('a forged certificate in the answer to a registration is not stored', async (t) => {
  const place = await start(t)
  const client = await place.enterAt(mirror)
  const { node } = await client.lookup('bob')
  const context = contextOf(client)
  await t.rejects(
    verifyAndStoreCertificate(
      context,
      'bob',
      place.rotated,
      node,
      deadlineIn(context.clock, 60_000),
    ),
    {
      message: /signed with old keys/,
    },
  )
  t.equal((await context.memory.loadCertificate('bob'))?.registration.sequence, 0)
})

t.test('a pushed certificate of a closed epoch is ignored', async (t) => {
  const place = await start(t)
  const client = await place.enterAt(mirror)
  await client.lookup('bob')
  await place.nodes[mirror].push({ kind: 'decided', certificate: place.rotated })
  // The answer to this lookup arrives after the push.
  matches(t, await client.lookup('bob'), { holder: { sequence: 0 } })
  t.strictSame(place.eventsOf('decided'), [])
})

t.test('a false proof of inclusion is misbehaviour', async (t) => {
  const place = await start(t)
  place.serve([mirror], { ...place.forged, include: () => place.current.include(place.first) })
  matches(t, await (await place.enterAt(mirror)).lookup('bob'), { holder: { sequence: 0 } })
  matches(t, place.eventsOf('misbehaviour'), [{ node: place.at(mirror).address }])
})

t.test(
  'members that cannot prove inclusion confirm a genuine certificate as a quorum',
  async (t) => {
    const place = await start(t)
    place.serve(everyNode, { ...place.current, include: undefined })
    matches(t, await (await place.enterAt(mirror)).lookup('bob'), {
      holder: { sequence: 0 },
      freshness: { by: 'quorum' },
    })
  },
)

t.test(
  'a checkpoint corrects what the client has accepted before it learned of the next epoch',
  async (t) => {
    for (const isRegistered of [true, false]) {
      const place = await start(t)
      for (const node of everyNode) place.epochs.set(node, 1)
      place.serve(
        members,
        place.snapshot({ certificates: place.forged.certificates, order: place.suspension }),
      )
      const client = await place.enterAt(0)
      matches(t, await client.lookup('bob'), {
        holder: { sequence: 1 },
        suspension: { reason: 'spam' },
      })
      place.epochs.clear()
      place.serve(
        everyNode,
        isRegistered ? place.current : place.snapshot({ certificates: [] }, { epoch: 1 }),
      )
      const found = await client.lookup('bob')
      matches(t, found, { status: isRegistered ? 'held' : 'absent', freshness: byCheckpoint })
      t.strictSame(
        [found.holder?.sequence, found.suspension],
        [isRegistered ? 0 : undefined, undefined],
      )
      t.equal(place.eventsOf('key-changed').length, isRegistered ? 1 : 0)
    }
  },
)

t.test("among three members, the founder's word does not suffice", async (t) => {
  const place = await startFakeMembers(t, { members: 3, epochs: 2 })
  place.hold(place.federation.certify(claim(place.federation, 'bob')), 0)
  const memory = createInMemoryStore()
  matches(t, await (await place.enter({ memory })).lookup('bob'), { status: 'absent' })
  t.equal(await memory.loadCertificate('bob'), undefined)
})

t.test('a label of a closed epoch is shown only if two members have it', async (t) => {
  const place = await startFakeMembers(t, { members: 4, epochs: 2 })
  const { id: federationId, votingKeys, manifests } = place.federation
  const { nodeKey } = manifests[1].manifest.members[0]
  const entry = { kind: 'label', nodeKey, label: 'Library', contact: '' } as const
  const proof = encodeOrderProof(
    signOrderWithKeys(
      { federationId, epoch: 0, issuedAtMs: 1 },
      [entry],
      votingKeys[0].slice(0, 3),
    ),
    0,
  )
  for (const holders of [1, 2]) {
    for (const node of members) {
      place.twists.set(node, (truth, { body }) => {
        if (body.kind === 'labels')
          return { kind: 'labels', labels: node < holders ? [proof] : [], more: false }
        return truth.kind === 'hello' ? { ...truth, version: ordersVersion } : truth
      })
    }
    const { federation, clock } = contextOf(await place.enter({ memory: createInMemoryStore() }))
    t.equal((await fetchMemberLabels(federation, deadlineIn(clock, 60_000))).length, holders - 1)
  }
})

t.test(
  'a client with a history stores no manifest that contradicts its invite, whatever recovery a node claims',
  async (t) => {
    const place = await startFakeMembers(t, { members: 1, epochs: 2 })
    const { id: federationId, manifests } = place.federation
    const manifest = manifestPinOf({ epoch: 1, id: federationId })
    const invite = formatInvite({ federationId, manifest, addresses: [place.at(0).address] })
    for (const recoveryId of [undefined, federationId]) {
      const memory = createInMemoryStore()
      await memory.saveManifests(manifests.slice(0, 1))
      place.twists.set(0, (truth) =>
        truth.kind === 'hello' ? { ...truth, version: ordersVersion, recoveryId } : truth,
      )
      await t.rejects(
        place.enter({ invite, memory }).then((client) => client.lookup('bob')),
        { code: 'outdated', message: /that the invite names/ },
      )
      t.equal((await memory.loadManifests()).length, 1)
    }
  },
)
