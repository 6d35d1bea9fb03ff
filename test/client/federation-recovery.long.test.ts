/** Tests which federation recoveries a client offers to its user, and that it never silently goes backwards. */
import t, { type Test } from 'tap'
import { type Client, contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { ClientError } from '../../client/core/errors.js'
import {
  acceptNameChange,
  acceptRecovery,
  askNodesForRecoveries,
  recoveryStatusOf,
  repeatLostChanges,
} from '../../client/core/federation-recovery/decisions.js'
import { fingerprintOf } from '../../client/core/fingerprint.js'
import type { LookupResult } from '../../client/core/names/lookup-result.js'
import { systemClock } from '../../client/core/ports.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { recoveryFingerprintOf } from '../../proto/members/recovery.js'
import {
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../proto/names/registration.js'
import {
  certify,
  claimName,
  extendFederation,
  testOwner,
  testTimeMs,
} from '../support/federation.js'
import { matches } from '../support/matches.js'
import { type RecoveredFederation, recoverFederation } from '../support/recovered-federation.js'
import { startRecoveringMembers } from './recovering-members.js'

type Members = Awaited<ReturnType<typeof startRecoveringMembers>>

const soon = () => deadlineIn(systemClock, 60_000)
const statusOf = (client: Client) => recoveryStatusOf(contextOf(client))
const fingerprint = ({ entry }: RecoveredFederation) => recoveryFingerprintOf(entry.recovery.id)
const accept = (client: Client, recovered: RecoveredFederation) =>
  acceptRecovery(contextOf(client), fingerprint(recovered), soon())
const idOf = (found: LookupResult) => 'certificate' in found && found.certificate.registration.id
const eventCount = ({ events }: Members, kind: string) =>
  events.filter((event) => event.kind === kind).length
const failureOf = (call: Promise<unknown>) =>
  call.then(
    () => 'no failure',
    (error: unknown) =>
      error instanceof ClientError ? [error.code, error.details.recovery] : error,
  )

const bobsKey = testOwner('owner of bob')
const [phone, stolen, tablet] = ['phone', 'stolen', 'tablet'].map(
  (label) => testOwner(label).publicKey,
) as [Uint8Array, Uint8Array, Uint8Array]

/** Returns the registration that follows `previous`. It is an update by bob, a second later, unless `content` differs. */
function after(
  previous: Registration,
  content: Partial<RegistrationContent>,
  owner = bobsKey,
): Registration {
  const next: RegistrationContent = {
    ...previous,
    action: 'update',
    sequence: previous.sequence + 1,
    previous: previous.id,
    issuedAtMs: previous.issuedAtMs + 1_000,
    ownerKey: owner.publicKey,
    ...content,
  }
  return signRegistration(next, owner, 0, next.action === 'rotate' ? bobsKey : undefined)
}

/** Starts nodes at which bob has revoked a stolen device, and lets the shared store pin that revocation. */
async function withPinnedRevocation(t: Test) {
  const members = await startRecoveringMembers(t)
  const claim = claimName(members.genesis, 'bob', { devices: [phone, stolen] })
  const revocation = after(claim, { devices: [phone] })
  members.serve(members.genesis, [revocation])
  const client = await members.enter()
  await client.lookup('bob')
  await client.nodes()
  return { members, client, claim, revocation }
}

t.test(
  'a recovery signed by a quorum is offered, and counts only once it is accepted',
  async (t) => {
    const { members, client, revocation } = await withPinnedRevocation(t)
    const signers = { nodeKeys: [0, 1, 2], votingKeys: [0, 1] }
    const recovered = recoverFederation(members.genesis, signers)
    members.serve(recovered, [revocation, claimName(members.genesis, 'carol')])

    const undecided = ['federation-recovery', 'offered']
    t.strictSame(await failureOf(client.lookup('carol')), undecided)
    t.strictSame(await failureOf(client.lookup('bob', { assurance: 'quorum' })), undecided)
    t.strictSame(await failureOf(client.register('alice')), undecided)
    matches(t, await client.lookup('bob'), { pinned: 'recovery-pending', settled: false })
    const [offer] = statusOf(client).pending
    matches(t, offer, { kind: 'continuation', fingerprint: fingerprint(recovered), epoch: 1 })
    t.strictSame(
      offer?.formerMembers.map(({ signed }) => signed),
      ['voting-key', 'voting-key', 'node-key', 'no'],
    )
    t.equal(eventCount(members, 'federation-recovery'), 1)
    t.equal((await members.memory.loadManifests()).length, 1, 'nothing is stored yet')
    const other = recoverFederation(members.genesis, { attempt: 2 })
    t.strictSame(await failureOf(accept(client, other)), ['invalid-input', undefined])

    await accept(client, recovered)
    matches(t, await client.lookup('carol'), { status: 'held', settled: true })
    matches(t, await client.lookup('bob'), { settled: true, certificate: { epoch: 1 } })
    t.equal((await members.memory.loadCertificate('bob'))?.epoch, 1)
    const { pending, accepted } = statusOf(await members.enter())
    t.strictSame([pending, accepted], [[], offer], 'the decision is stored')
    t.equal(eventCount(members, 'misbehaviour'), 0)
  },
)

t.test('while a recovery is pending, a pin is not used against a later revocation', async (t) => {
  const { members, client, claim, revocation } = await withPinnedRevocation(t)
  const recovered = recoverFederation(members.genesis)
  for (const directory of [[], [claim], [after(revocation, { homeNodes: [] })]]) {
    members.serve(recovered, directory)
    t.strictSame(idOf(await client.lookup('bob')), revocation.id)
  }
  members.serve(recovered, [after(revocation, { devices: [tablet] })])
  t.strictSame(await failureOf(client.lookup('bob')), ['federation-recovery', 'offered'])
})

t.test('a node with a weak or forged record neither raises a prompt nor blocks', async (t) => {
  const { members, revocation } = await withPinnedRevocation(t)
  const { genesis } = members
  const update = after(revocation, { devices: [phone, tablet] })
  const strong = recoverFederation(genesis)
  const approvals = recoverFederation(genesis, { attempt: 2 }).entry.recovery.approvals
  const forged = { ...strong.entry, recovery: { ...strong.entry.recovery, approvals } }
  const records = {
    'all node keys': recoverFederation(genesis, { votingKeys: [] }),
    'f voting keys': recoverFederation(genesis, { votingKeys: [0] }),
    'q - 1 node keys': recoverFederation(genesis, { nodeKeys: [0, 1] }),
    'no signature': recoverFederation(genesis, { nodeKeys: [] }),
    'replayed signatures': { ...strong, chain: [genesis.chain[0], forged] as const },
  }
  members.serve(genesis, [update])
  for (const [label, record] of Object.entries(records)) {
    members.serve(record, [revocation], [0])
    const memory = createInMemoryStore()
    await memory.saveCertificate(certify(genesis, revocation))
    const client = await members.enter({ memory })
    t.strictSame(idOf(await client.lookup('bob')), update.id, label)
    matches(t, await client.lookup('carol', { assurance: 'quorum' }), { status: 'absent' }, label)
    t.strictSame([statusOf(client).pending, client.manifests.length], [[], 1], label)
  }
  t.equal(eventCount(members, 'federation-recovery'), 0)
})

t.test('a successor needs an invite that names it, and then the consent of the user', async (t) => {
  const { members, client, revocation } = await withPinnedRevocation(t)
  const successor = recoverFederation(members.genesis, { nodeKeys: [0] })
  members.serve(successor, [revocation])
  t.strictSame(await failureOf(client.lookup('carol')), ['federation-recovery', 'needs-invite'])
  matches(t, await client.lookup('bob'), { status: 'held', pinned: 'recovery-pending' })
  t.strictSame(await failureOf(accept(client, successor)), ['invalid-input', undefined])
  t.equal(statusOf(client).nodesNeedingInvite, 4)

  const invite = { ...members.invite, recoveryId: successor.entry.recovery.id }
  const reopened = await members.enter({ invite })
  await askNodesForRecoveries(contextOf(client), invite, soon())
  for (const one of [reopened, client]) {
    matches(t, statusOf(one).pending, [{ kind: 'successor', fingerprint: fingerprint(successor) }])
    t.equal(one.manifests.length, 1)
  }
  await accept(client, successor)
  matches(t, await client.lookup('carol'), { status: 'absent' })
  t.equal(statusOf(client).nodesNeedingInvite, 0)
})

t.test('a successor that is not accepted has no effect, whatever a link says', async (t) => {
  const members = await startRecoveringMembers(t, { hasOutsider: true })
  const { genesis, outsiders } = members
  const outsider = members.nodes[4]?.address ?? ''
  const claim = claimName(genesis, 'bob')
  const update = after(claim, { devices: [phone] })
  await members.memory.saveCertificate(certify(genesis, claim))
  members.serve(genesis, [update])
  await (await members.enter()).nodes()
  const successor = recoverFederation(genesis, { nodeKeys: [], members: outsiders })
  members.serve(successor, [], [4])
  const link = { ...members.invite, addresses: [outsider], recoveryId: successor.entry.recovery.id }
  const isStored = async () =>
    (await members.memory.loadNodes()).some(({ mixnetAddress }) => mixnetAddress === outsider)
  const client = await members.enter({ invite: link })
  const { federation } = contextOf(client)
  await askNodesForRecoveries(contextOf(client), link, soon())
  matches(t, statusOf(client).pending, [{ kind: 'successor' }])
  const preferOutsider = () =>
    federation.withNodeFailover(soon(), async () => {}, members.invite.addresses)

  await preferOutsider()
  matches(t, await client.lookup('carol'), { status: 'absent' })
  await preferOutsider()
  t.strictSame(idOf(await client.lookup('bob')), update.id, 'the pin is not used')
  await preferOutsider()
  await client.nodes()
  t.equal(await isStored(), false)
  t.equal(federation.recovery.continuation, undefined, 'home nodes are still repaired')

  const linked = await members.enter()
  await askNodesForRecoveries(contextOf(linked), link, soon())
  await accept(linked, successor)
  t.equal(await isStored(), true)
  matches(t, await linked.lookup('carol'), { status: 'absent', node: outsider })
})

t.test('a member that follows an invited successor does not stop a quorum lookup', async (t) => {
  const members = await startRecoveringMembers(t)
  await (await members.enter()).nodes()
  const successor = recoverFederation(members.genesis, { nodeKeys: [0] })
  members.serve(successor, [], [0])
  const invite = { ...members.invite, recoveryId: successor.entry.recovery.id }
  const client = await members.enter({ invite })
  matches(t, await client.lookup('carol', { assurance: 'quorum' }), { status: 'absent' })
})

t.test('a continuation does not vouch for a node that appends its own record', async (t) => {
  const members = await startRecoveringMembers(t, { hasOutsider: true })
  const outsider = members.nodes[4]?.address ?? ''
  const client = await members.enter()
  const recovered = recoverFederation(members.genesis)
  const forged = recoverFederation(recovered, { nodeKeys: [], members: members.outsiders })
  members.serve(forged, [], [4])
  await askNodesForRecoveries(
    contextOf(client),
    { ...members.invite, addresses: [outsider] },
    soon(),
  )
  await accept(client, recovered)
  const stored = await members.memory.loadNodes()
  t.strictSame(
    stored.filter(({ mixnetAddress }) => mixnetAddress === outsider),
    [],
  )
})

t.test('a node is not blamed for a recovery that it has installed since its Hello', async (t) => {
  const members = await startRecoveringMembers(t)
  const carol = claimName(members.genesis, 'carol')
  members.serve(extendFederation(members.genesis), [carol])
  const client = await members.enter()
  await client.lookup('carol', { assurance: 'quorum' })
  members.serve(recoverFederation(members.genesis), [carol])
  matches(t, await client.lookup('carol'), { pinned: 'recovery-pending' })
  t.equal(eventCount(members, 'misbehaviour'), 0)
})

t.test('a client that knows a different next manifest needs the invite', async (t) => {
  const members = await startRecoveringMembers(t)
  const fork = extendFederation(extendFederation(members.genesis))
  const carol = claimName(members.genesis, 'carol')
  members.serve(fork, [carol])
  await (await members.enter()).lookup('carol')
  const recovered = recoverFederation(members.genesis)
  members.serve(recovered, [])
  const client = await members.enter()
  t.strictSame(await failureOf(client.lookup('dave')), ['federation-recovery', 'needs-invite'])

  const invite = { ...members.invite, recoveryId: recovered.entry.recovery.id }
  await askNodesForRecoveries(contextOf(client), invite, soon())
  matches(t, statusOf(client).pending, [{ kind: 'successor' }])
  await accept(client, recovered)
  t.equal((await members.memory.loadManifests()).length, 2)
  matches(t, await client.lookup('carol'), { pinned: 'conflict' }, 'the pin has a later epoch')
  members.serve(fork, [carol], [0])
  matches(t, await (await members.enter()).lookup('dave'), { status: 'absent' })
  t.equal(eventCount(members, 'misbehaviour'), 0, 'a node on either side is not accused')
})

t.test('a newcomer is asked about a successor, even if its invite names it', async (t) => {
  const members = await startRecoveringMembers(t)
  const first = recoverFederation(members.genesis, { nodeKeys: [] })
  const second = recoverFederation(first, { attempt: 2 })
  const enter = (recovered?: RecoveredFederation) =>
    members.enter({
      memory: createInMemoryStore(),
      invite: { ...members.invite, recoveryId: recovered?.entry.recovery.id },
    })
  t.strictSame(await failureOf(enter(first)), ['outdated', undefined], 'no node has the record')
  members.serve(second, [])
  matches(t, statusOf(await enter()), { pending: [], accepted: undefined })
  for (const named of [first, second]) {
    const client = await enter(named)
    const formerMembers = members.genesis.members.map(() => ({ signed: 'no' }))
    matches(t, statusOf(client), {
      accepted: undefined,
      pending: [{ kind: 'successor', fingerprint: fingerprint(named), formerMembers }],
    })
    t.strictSame(await failureOf(client.register('ann')), ['federation-recovery', 'offered'])
    await accept(client, named)
    t.equal(statusOf(client).accepted?.fingerprint, fingerprint(named))
  }
})

t.test('a newcomer follows the continuation that its invite names, and no other', async (t) => {
  const members = await startRecoveringMembers(t)
  const first = recoverFederation(members.genesis)
  members.serve(recoverFederation(first, { attempt: 2 }), [])
  const invite = { ...members.invite, recoveryId: first.entry.recovery.id }
  matches(t, statusOf(await members.enter({ invite })), {
    accepted: { epoch: 1 },
    pending: [{ epoch: 2, kind: 'continuation' }],
  })
})

t.test('a second recovery does not hide a revocation that the first has lost', async (t) => {
  for (const isPinFromFork of [false, true]) {
    const members = await startRecoveringMembers(t)
    const { genesis } = members
    const claim = claimName(genesis, 'bob', { devices: [phone, stolen] })
    const revocation = after(claim, { devices: [phone] })
    members.serve(isPinFromFork ? extendFederation(genesis) : genesis, [revocation])
    await (await members.enter()).lookup('bob')
    const first = recoverFederation(genesis)
    const second = recoverFederation(extendFederation(extendFederation(first)), { attempt: 2 })
    members.serve(second, [after(after(after(claim, {}), {}), { epoch: 1 })])
    const invite = { ...members.invite, recoveryId: second.entry.recovery.id }
    const client = await members.enter({ invite })
    await accept(client, second)
    const found = await client.lookup('bob')
    t.strictSame([idOf(found), 'pinned' in found && found.pinned], [revocation.id, 'conflict'])
  }
})

t.test('certificates of earlier epochs are invalid after the acceptance', async (t) => {
  const members = await startRecoveringMembers(t)
  const recovered = recoverFederation(members.genesis)
  members.serve(recovered, [])
  const client = await members.enter()
  await accept(client, recovered)
  const discarded = certify(members.genesis, claimName(members.genesis, 'carol'))
  for (const node of members.nodes) node.names.set('carol', discarded)
  t.strictSame(await failureOf(client.lookup('carol')), ['outdated', undefined])
  for (const node of members.nodes) await node.push({ kind: 'decided', certificate: discarded })
  await client.ping()
  await client.close()
  t.equal(await members.memory.loadCertificate('carol'), undefined)
  t.equal(eventCount(members, 'decided') + eventCount(members, 'misbehaviour'), 0)
})

t.test('a contradicted pin stays in use until the user accepts the change', async (t) => {
  const thief = testOwner('thief')
  const cases: Record<string, (claim: Registration) => Registration | undefined> = {
    missing: () => undefined,
    older: (claim) => claim,
    different: (claim) => after(claim, { epoch: 1, homeNodes: [] }),
    'different, with a higher number': (claim) => after(after(claim, {}), { epoch: 1 }),
    'other-owner': (claim) => after(after(after(claim, {}), {}), { action: 'rotate' }, thief),
  }
  for (const [label, lose] of Object.entries(cases)) {
    const { members, claim, revocation } = await withPinnedRevocation(t)
    const recovered = recoverFederation(members.genesis)
    const current = lose(claim)
    members.serve(recovered, current ? [current] : [])
    const client = await members.enter()
    await accept(client, recovered)
    for (const assurance of ['one', 'quorum', 'one'] as const) {
      const found = await client.lookup('bob', { assurance })
      t.strictSame([idOf(found), 'pinned' in found && found.pinned], [revocation.id, 'conflict'])
    }
    const extraDevices = current ? [fingerprintOf(stolen)] : []
    const conflict = { kind: label.split(',')[0], extraDevices, canRepeat: false }
    matches(t, statusOf(client).conflicts, [conflict], label)
    const counts = ['name-conflict', 'misbehaviour', 'next-node', 'key-changed']
    t.strictSame(
      counts.map((kind) => eventCount(members, kind)),
      [1, 0, 0, 0],
      label,
    )
    await acceptNameChange(contextOf(client), 'bob')
    t.strictSame(idOf(await client.lookup('bob')), current?.id ?? false, label)
    t.strictSame(statusOf(client).conflicts, [])
  }
})

t.test('a registration that continues or repeats a pin needs no decision', async (t) => {
  const cases: Record<string, (claim: Registration, pin: Registration) => Registration> = {
    'the next one': (_, pin) => after(pin, { devices: [phone, tablet] }),
    'a repetition': (claim) =>
      after(claim, { epoch: 1, devices: [phone], issuedAtMs: testTimeMs + 5_000 }),
  }
  for (const [label, next] of Object.entries(cases)) {
    const { members, claim, revocation } = await withPinnedRevocation(t)
    const recovered = recoverFederation(members.genesis)
    const current = next(claim, revocation)
    members.serve(recovered, [current])
    const client = await members.enter()
    await accept(client, recovered)
    t.strictSame(idOf(await client.lookup('bob')), current.id, label)
    t.strictSame((await members.memory.loadCertificate('bob'))?.registration.id, current.id, label)
    t.equal(eventCount(members, 'name-conflict'), 0, label)
  }
})

t.test(
  'one node cannot invent a conflict, and so lead the user to undo a revocation',
  async (t) => {
    const { members, claim, revocation } = await withPinnedRevocation(t)
    const recovered = recoverFederation(members.genesis)
    members.serve(recovered, [revocation])
    members.serve(recovered, [claim], [0])
    const client = await members.enter()
    await accept(client, recovered)
    const found = await client.lookup('bob')
    t.strictSame([idOf(found), 'pinned' in found], [revocation.id, false])
    t.equal(eventCount(members, 'name-conflict'), 0)
  },
)

t.test('an owner repeats lost changes on request, and changes nothing before', async (t) => {
  const losses: Record<string, (client: Client) => Promise<unknown>> = {
    claim: async () => {},
    update: (client) => client.update('bob', { devices: [phone] }),
    rotate: async (client) => {
      await client.rotate('bob')
      await client.update('bob', { devices: [phone] })
    },
    retire: (client) => client.retire('bob'),
  }
  for (const [action, change] of Object.entries(losses)) {
    const members = await startRecoveringMembers(t)
    const before = await members.enter()
    const lists = { devices: [phone, stolen], homeNodes: [] }
    const { certificate } = await before.register('bob', lists)
    await change(before)
    const lost = (await members.memory.loadCertificate('bob'))?.registration
    const recovered = recoverFederation(members.genesis)
    members.serve(recovered, action === 'claim' ? [] : [certificate.registration])
    const client = await members.enter()
    await accept(client, recovered)
    t.strictSame(await failureOf(client.rotate('bob')), ['federation-recovery', 'conflict'], action)
    matches(t, statusOf(client).conflicts, [{ canRepeat: true }], action)

    await repeatLostChanges(contextOf(client), 'bob', soon())
    const repeated = await members.memory.loadCertificate('bob')
    const { ownerKey, devices } = repeated?.registration ?? {}
    t.strictSame([repeated?.epoch, repeated?.registration.action], [1, action])
    t.strictSame([ownerKey, devices], [lost?.ownerKey, lost?.devices], action)
    t.strictSame(statusOf(client).conflicts, [])
  }
})
