/**
 * Tests name changes across several nodes, when some lag or are down and members are replaced. No change may be signed
 * twice.
 */
import t from 'tap'
import type { Memory } from '../../client/core/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { type Presence, signPresence } from '../../proto/members/presence.js'
import type { Registration } from '../../proto/names/registration.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import { ed25519Signer } from '../../proto/signatures/portable-signatures.js'
import { matches } from '../support/matches.js'
import { certificateChain, startFakeMembers } from './fake-members.js'
import type { FakeNode } from './fake-node.js'
import { claim, type Rig } from './rig.js'
import { filled } from './small-federation.js'

function registrationsHeard(nodes: readonly FakeNode[]): Registration[] {
  return nodes
    .flatMap((node) => node.asked())
    .flatMap(({ body }) => (body.kind === 'register' ? [body.registration] : []))
}

const idsOf = (all: readonly Registration[]) => new Set(all.map(({ id }) => bytesToHex(id)))

const silentAbout = (kind: string) => (truth: ResponseBody) =>
  truth.kind === kind ? undefined : truth

/** Resolves when the client has stored at least `count` nodes. */
async function haveMet(
  place: { memory: { loadNodes(): Promise<readonly object[]> } },
  count: number,
) {
  while ((await place.memory.loadNodes()).length < count) {
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
}

t.test('all members are discovered after connecting, and used in the next run', async (t) => {
  const place = await startFakeMembers(t)
  const client = await place.enter()
  await haveMet(place, 4)
  await client.close()
  await place.at(0).close()
  const later = await place.enter()
  matches(t, await later.lookup('alice'), { status: 'absent' })
  const heard = place.at(0).heard.length
  await later.close()
  const third = await place.enter()
  matches(t, await third.lookup('alice'), { status: 'absent' })
  t.equal(place.at(0).heard.length, heard, 'who helped last is asked first')
})

t.test(
  'a node that was silent is asked last, also in the next run, until it answers',
  async (t) => {
    const place = await startFakeMembers(t)
    let silences: Readonly<Record<string, number>> = {}
    const memory: Memory = {
      ...place.memory,
      loadSilences: async () => silences,
      async saveSilences(kept) {
        silences = kept
      },
    }
    const silent = place.at(1)
    const first = await place.enter({ memory })
    await haveMet(place, 4)
    place.twists.set(1, () => undefined)
    await t.rejects(first.ping({ node: silent.address, timeoutMs: 100 }), { code: 'timeout' })
    await first.close()
    t.strictSame(Object.keys(silences), [silent.address])
    const heard = silent.heard.length

    const second = await place.enter({ memory })
    await place.at(0).close()
    matches(t, await second.lookup('alice'), { status: 'absent', node: place.at(2).address })
    t.equal(silent.heard.length, heard)
    place.twists.delete(1)
    await second.ping({ node: silent.address })
    await second.close()
    t.strictSame(Object.keys(silences), [place.at(0).address])
  },
)

t.test('connects with an invite whose first address is dead', async (t) => {
  const place = await startFakeMembers(t)
  const addresses = [place.at(3).address, place.at(1).address]
  await place.at(3).close()
  const invite = formatInvite({ federationId: place.federation.id, addresses })
  const client = await place.enter({ invite })
  matches(t, await client.lookup('alice'), { status: 'absent', node: place.at(1).address })
})

t.test(
  'if the response to a registration is lost, another node supplies the outcome',
  async (t) => {
    const place = await startFakeMembers(t)
    const client = await place.enter()
    await haveMet(place, 4)
    place.twists.set(0, (truth) => {
      if (truth.kind !== 'register' || truth.outcome !== 'certified') return truth
      place.hold(truth.certificate)
      return undefined
    })
    matches(t, await client.register('alice'), { changed: true })
    t.equal(idsOf(registrationsHeard(place.nodes)).size, 1)
    t.equal(registrationsHeard(place.nodes.slice(1)).length, 0, 'a lookup told')
    t.equal(await place.memory.loadDraft('alice'), undefined)
  },
)

t.test(
  'a registration that is pending at an isolated node is decided, unchanged, at another',
  async (t) => {
    const place = await startFakeMembers(t)
    const client = await place.enter()
    await haveMet(place, 4)
    let waiting: Registration | undefined
    place.twists.set(0, (truth, { body }, node) => {
      if (body.kind === 'register') {
        waiting = body.registration
        node.names.clear()
        return { kind: 'register', outcome: 'pending', id: waiting.id }
      }
      if (body.kind !== 'lookup' || waiting === undefined) return truth
      return { kind: 'lookup', outcome: 'pending', id: waiting.id, epoch: 0 }
    })
    matches(t, await client.register('alice'), { changed: true })
    t.equal(idsOf(registrationsHeard(place.nodes)).size, 1)
    t.ok(registrationsHeard(place.nodes.slice(1)).length > 0)
  },
)

t.test('a decision pushed by one node ends the wait at another', async (t) => {
  const place = await startFakeMembers(t)
  const client = await place.enter({ nodeShareMs: 400 })
  await haveMet(place, 4)
  for (const member of [0, 1, 2, 3]) {
    place.twists.set(member, (truth, { body }, node) => {
      if (body.kind === 'register') {
        node.names.clear()
        return { kind: 'register', outcome: 'pending', id: body.registration.id }
      }
      const [one] = registrationsHeard(place.nodes)
      if (body.kind !== 'lookup' || one === undefined) return truth
      return { kind: 'lookup', outcome: 'pending', id: one.id, epoch: 0 }
    })
  }
  const registered = client.register('alice')
  while (registrationsHeard(place.nodes.slice(1)).length === 0) {
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
  const [registration] = registrationsHeard(place.nodes)
  if (registration === undefined) throw new Error('nothing was registered')
  await place.at(0).push({ kind: 'decided', certificate: place.federation.certify(registration) })
  matches(t, await registered, { changed: true })
  t.equal(idsOf(registrationsHeard(place.nodes)).size, 1)
})

t.test('waits for a name that is being decided for another user', async (t) => {
  const place = await startFakeMembers(t, { members: 1 })
  const certificate = place.federation.certify(claim(place.federation, 'alice'))
  const client = await place.enter()
  let lookups = 0
  place.twists.set(0, (truth) => {
    if (truth.kind !== 'lookup') return truth
    lookups += 1
    if (lookups > 1)
      return { kind: 'lookup', outcome: 'found', certificate, epoch: 0, settled: true }
    return { kind: 'lookup', outcome: 'pending', id: certificate.registration.id, epoch: 0 }
  })
  await t.rejects(client.register('alice'), { code: 'taken' })
  t.equal(registrationsHeard(place.nodes).length, 0, 'and no rival is signed')
})

t.test('handles a rotation that was signed twice and decided in its first version', async (t) => {
  let stale = 0
  const place = await startFakeMembers(t, { members: 1, epochs: 3 })
  place.epochs.set(0, 1)
  const client = await place.enter()
  await client.register('alice')
  place.twists.set(0, (truth, { body }, node) => {
    if (body.kind !== 'register' || body.registration.action !== 'rotate') return truth
    stale += 1
    if (stale === 1) {
      // The other members have decided it meanwhile, in an epoch that this node has just left.
      place.epochs.set(0, 3)
      const sentence = 'The registration names epoch 0: sign again.'
      return { kind: 'refusal', code: 'old-epoch', sentence, retry: false, retryAfterMs: 0 }
    }
    const [first] = registrationsHeard([node]).filter(({ action }) => action === 'rotate')
    if (first === undefined) throw new Error('nothing was rotated')
    const certificate = place.federation.certify(first, 1)
    place.hold(certificate)
    return { kind: 'register', outcome: 'taken', certificate }
  })
  matches(t, await client.rotate('alice'), {
    changed: true,
    certificate: { epoch: 1, registration: { action: 'rotate', sequence: 1, epoch: 0 } },
  })
  t.equal(stale, 2)
})

t.test('detects a node that lags, and asks another', async (t) => {
  const place = await startFakeMembers(t)
  const client = await place.enter()
  await haveMet(place, 4)
  const { certificate } = await client.register('alice')
  place.hold(certificate)
  const rotated = await client.rotate('alice')
  // The node that was asked is down. The next one does not know of the rotation, but the others do.
  place.hold(rotated.certificate, 2, 3)
  await place.at(0).close()
  matches(t, await client.lookup('alice'), { status: 'held', holder: { sequence: 1 } })
  const retired = await client.retire('alice')
  matches(t, retired.certificate.registration, { sequence: 2, action: 'retire' })
  t.ok(place.events.some((one) => one.kind === 'next-node' && one.reason.code === 'outdated'))
})

t.test('follows the replacement of members over several epochs', async (t) => {
  const seats = [
    [0, 1, 2, 3],
    [0, 1, 2, 4],
    [0, 4, 5, 6],
  ]
  const place = await startFakeMembers(t, { members: 7, epochs: 3, seats })
  for (const node of place.nodes) place.epochs.set(node.member, 1)
  const client = await place.enter()
  await haveMet(place, 4)
  const { certificate } = await client.register('alice')
  place.epochs.clear()
  const [first] = certificateChain(place.federation, 'bob', 1)
  if (first === undefined) throw new RangeError('no history')
  place.hold(certificate)
  // A response from the newest epoch shows the client that this epoch exists.
  matches(t, await client.lookup('carol'), { status: 'absent', absence: { epoch: 2 } })
  await haveMet(place, 7)
  for (const gone of [0, 1, 2, 3]) await place.at(gone).close()
  matches(t, await client.lookup('alice'), { status: 'held' })
  matches(t, await client.lookup('alice', { assurance: 'quorum' }), {
    quorum: { epoch: 2, agreeing: 3, members: { length: 4 } },
  })
  matches(t, await client.rotate('alice'), {
    certificate: { registration: { epoch: 2, sequence: 1 } },
  })
})

t.test('with an invite to a mirror, members are discovered before the first request', async (t) => {
  const place = await startFakeMembers(t, { members: 4, seats: [[0, 1, 2]] })
  const client = await place.enter({ addresses: [place.at(3).address] })
  matches(t, await client.lookup('alice'), { status: 'absent' })
  matches(t, await client.lookup('alice', { assurance: 'quorum' }), { quorum: { needed: 2 } })
  t.notOk(place.events.some(({ kind }) => kind === 'misbehaviour'))
})

t.test('a node that has no address yet is not stored', async (t) => {
  const place = await startFakeMembers(t, { members: 2 })
  place.twists.set(0, (truth) => {
    if (truth.kind !== 'presence') return truth
    const starting = place.federation.presence(1, '', { state: 'starting' })
    return { kind: 'presence', nodes: [place.at(0).presence(), starting], more: false }
  })
  const client = await place.enter()
  t.equal((await client.nodes()).length, 2)
  matches(t, await place.memory.loadNodes(), [{ mixnetAddress: place.at(0).address }])
  place.twists.clear()
  await client.nodes()
  t.equal((await place.memory.loadNodes()).length, 2)
})

t.test('fails over from a node that answers only Hello', async (t) => {
  const place = await startFakeMembers(t)
  const client = await place.enter({ nodeShareMs: 400 })
  await haveMet(place, 4)
  place.twists.set(0, silentAbout('lookup'))
  matches(t, await client.lookup('alice'), { status: 'absent' })
})

t.test('a mirror leaves it to members to confirm that a name is unregistered', async (t) => {
  const place = await startFakeMembers(t)
  const client = await place.enter()
  await haveMet(place, 4)
  const sentence = 'This node is a mirror.'
  const refused: ResponseBody = {
    kind: 'refusal',
    code: 'unknown-name',
    sentence,
    retry: false,
    retryAfterMs: 0,
  }
  const asMirror = (truth: ResponseBody) => (truth.kind === 'lookup' ? refused : truth)
  place.twists.set(0, asMirror)
  matches(t, await client.lookup('alice'), { status: 'absent' })
  matches(t, await client.register('alice'), { changed: true })
  t.notOk(place.events.some(({ kind }) => kind === 'misbehaviour'))
  for (const member of [1, 2]) place.twists.set(member, asMirror)
  await t.rejects(client.lookup('bob', { assurance: 'quorum', timeoutMs: 6_000 }), {
    code: 'no-quorum',
    details: { quorum: { members: { 1: { said: 'lagging' } } } },
  })
})

t.test('nodes from an unfinished list of presences are still discovered', async (t) => {
  const place = await startFakeMembers(t, { members: 2 })
  place.twists.set(0, (truth, { body }) => {
    if (truth.kind !== 'presence' || body.kind !== 'presence') return truth
    return body.after === undefined ? { ...truth, more: true } : undefined
  })
  const client = await place.enter()
  await haveMet(place, 2)
  await place.at(0).close()
  matches(t, await client.lookup('alice'), { status: 'absent', node: place.at(1).address })
})

t.test('mirrors invented by a lying node rank behind the nodes in the invite', async (t) => {
  const place = await startFakeMembers(t)
  const nodes = Array.from({ length: 60 }, (_, i) => strange(place.federation, i))
  place.twists.set(0, (truth) => {
    if (truth.kind === 'presence') return { kind: 'presence', nodes, more: false }
    return truth.kind === 'lookup' ? undefined : truth
  })
  const addresses = [place.at(0).address, place.at(1).address]
  const client = await place.enter({ addresses, nodeShareMs: 1_000 })
  await haveMet(place, 60)
  const found = await client.lookup('alice', { timeoutMs: 20_000 })
  matches(t, found, { status: 'absent', node: place.at(1).address })
  const given = place.events.flatMap((event) => (event.kind === 'next-node' ? event.node : []))
  t.strictSame(given, [place.at(0).address], 'none of them was asked')
})

/** Returns the presence of an invented mirror that no other node knows. */
function strange(federation: Rig['federation'], i: number): Presence {
  const signer = ed25519Signer(Uint8Array.of(...filled(9, 31), i))
  const { bytes: _, signature: __, ...member } = federation.presence(0, `nobody${i}`)
  return signPresence({ ...member, nodeKey: signer.publicKey, role: 'mirror' }, signer)
}
