/** Tests which suspensions and labels a client accepts when nodes forge, replay or withhold orders. */

import t, { type Test } from 'tap'
import { contextOf } from '../../client/core/client-context.js'
import type { Client, LookupOptions } from '../../client/core/connect.js'
import { deadlineIn, narrowDeadline } from '../../client/core/deadlines.js'
import { fetchVerifiedLookup } from '../../client/core/names/fetch-lookup.js'
import { rememberOrderFromNode, verifyNameOrder } from '../../client/core/names/name-orders.js'
import { fetchMemberLabels } from '../../client/core/nodes/member-labels.js'
import { createRecipientDirectory } from '../../client/messaging/mail/recipient-directory.js'
import type { OrderEntry } from '../../proto/orders/entry.js'
import { encodeOrderProof } from '../../proto/orders/order.js'
import { ordersVersion, type ResponseBody } from '../../proto/requests/requests.js'
import { matches } from '../support/matches.js'
import { signOrderWithKeys } from '../support/orders.js'
import { until } from '../support/until.js'
import { startFakeMembers } from './fake-members.js'
import { claim } from './rig.js'

const suspend: OrderEntry = { kind: 'suspend', name: 'eve', reason: 'spam' }
const lift: OrderEntry = { kind: 'lift', name: 'eve' }
const all = [0, 1, 2, 3]

/** Starts four members that know the name eve, and connects a client that prefers the first. */
async function startMembers(t: Test) {
  const members = await startFakeMembers(t)
  const { federation, twists } = members
  members.hold(federation.certify(claim(federation, 'eve')))
  const proofs = new Map<number, Uint8Array | undefined>()
  const labels: Uint8Array[] = []
  for (const member of all) {
    twists.set(member, (truth, { body }): ResponseBody => {
      if (truth.kind === 'hello') return { ...truth, version: ordersVersion }
      if (body.kind === 'labels') return { kind: 'labels', labels, more: false }
      if (truth.kind !== 'lookup' || truth.outcome !== 'found') return truth
      return body.kind === 'lookup' && body.withOrders
        ? { ...truth, order: proofs.get(member) }
        : truth
    })
  }
  const client = await members.enter()
  await until(() => contextOf(client).federation.membersWithoutAddress.length === 0)
  const proofOf = (entry: OrderEntry, issuedAtMs: number, signers = 3) => {
    const keys = federation.votingKeys[0]?.slice(0, signers) ?? []
    const header = { federationId: federation.id, epoch: 0, issuedAtMs }
    return encodeOrderProof(signOrderWithKeys(header, [entry], keys), 0)
  }
  const serve = (proof: Uint8Array | undefined, nodes = all) => {
    for (const node of nodes) proofs.set(node, proof)
  }
  const changes = () =>
    members.events.flatMap((event) =>
      event.kind === 'suspension-changed' ? [event.suspension] : [],
    )
  return { members, client, proofOf, serve, changes, labels }
}

async function suspensionOfEve(client: Client, options?: LookupOptions) {
  const found = await client.lookup('eve', options)
  if (found.status !== 'held') throw new Error(`The name is ${found.status}.`)
  return found.suspension
}

for (const [what, entry, signers] of [
  ['an order that only one member has signed', suspend, 1],
  ['the order about another name', { ...suspend, name: 'bob' }, 3],
] as const) {
  t.test(`a node cannot suspend a name with ${what}`, async (t) => {
    const { members, client, proofOf, serve, changes } = await startMembers(t)
    serve(proofOf(entry, 1_000, signers), [0])
    t.equal(await suspensionOfEve(client), undefined)
    const caught = members.events.flatMap((one) => (one.kind === 'misbehaviour' ? one.reason : []))
    t.strictSame(
      caught.map(({ details }) => details),
      [{ statement: 'order', node: members.at(0).address }],
    )
    t.strictSame(changes(), [])
  })
}

t.test('only a newer order changes what a client believes, also after a restart', async (t) => {
  const { members, client, proofOf, serve, changes } = await startMembers(t)
  const spam = { reason: 'spam', sinceMs: 2_000 }
  serve(proofOf(suspend, 2_000))
  t.strictSame(await suspensionOfEve(client), spam)
  serve(undefined)
  t.strictSame(await suspensionOfEve(client), spam, 'silence lifts nothing')
  serve(proofOf(lift, 1_000))
  t.strictSame(await suspensionOfEve(await members.enter()), spam, 'nor does an earlier lift')
  serve(proofOf(lift, 3_000))
  t.equal(await suspensionOfEve(client), undefined)
  serve(proofOf(suspend, 2_000))
  t.equal(await suspensionOfEve(await members.enter()), undefined, 'a replay suspends nothing')
  t.strictSame(changes(), [spam, undefined])
})

t.test('a stale node cannot suspend a name whose lift the client has never seen', async (t) => {
  const { client, proofOf, serve, changes } = await startMembers(t)
  serve(proofOf(lift, 2_000))
  serve(proofOf(suspend, 1_000), [0])
  t.equal(await suspensionOfEve(client), undefined)
  t.strictSame(changes(), [undefined])
})

t.test(
  'the preferred node cannot keep a name suspended, and no further request is needed',
  async (t) => {
    const { members, client, proofOf, serve } = await startMembers(t)
    serve(proofOf(suspend, 1_000))
    await suspensionOfEve(client)
    serve(proofOf(lift, 2_000), [1, 2, 3])
    const countRequests = () =>
      members.nodes.flatMap((node) => node.asked()).filter(({ body }) => body.kind === 'lookup')
        .length
    const before = countRequests()
    // The chance of picking the stale member 30 times in a row is 2 to the power of -60.
    let lookups = 1
    while (lookups < 30 && (await suspensionOfEve(client)) !== undefined) lookups += 1
    t.ok(lookups < 30)
    t.equal(countRequests() - before, lookups)
  },
)

/** Lets member 0 deliver a suspension at the very end of its time. Returns the nodes that were asked to confirm it. */
async function deliverLate(client: Client, address: string, proof: Uint8Array): Promise<string[]> {
  const context = contextOf(client)
  const deadline = deadlineIn(context.clock, 120_000)
  const first = await context.federation.answers.hello(address, deadline)
  const order = verifyNameOrder(context, 'eve', proof, address)
  const asked: string[] = []
  await rememberOrderFromNode(
    context,
    order,
    first,
    narrowDeadline(deadline, 0),
    async (node, share) => {
      asked.push(node.address)
      const answer = await fetchVerifiedLookup(context, node, 'eve', share)
      return answer.kind === 'certificate' ? answer.order : undefined
    },
  )
  return asked.sort()
}

t.test('a node cannot prevent the second check by answering late', async (t) => {
  const { members, client, proofOf, serve, changes } = await startMembers(t)
  serve(proofOf(lift, 2_000))
  await deliverLate(client, members.at(0).address, proofOf(suspend, 1_000))
  t.strictSame(changes(), [undefined])
})

t.test('the second check skips older versions, and nodes that lack the order', async (t) => {
  const { members, client, proofOf, serve, changes } = await startMembers(t)
  const { federation, clock } = contextOf(client)
  members.twists.set(1, (truth) =>
    truth.kind === 'hello' ? { ...truth, version: ordersVersion - 1 } : truth,
  )
  await federation.answers.hello(members.at(1).address, deadlineIn(clock, 120_000))
  serve(proofOf(lift, 500), [2])
  t.strictSame(
    await deliverLate(client, members.at(0).address, proofOf(suspend, 1_000)),
    [members.at(2).address, members.at(3).address].sort(),
  )
  t.strictSame(changes(), [{ reason: 'spam', sinceMs: 1_000 }])
})

t.test('a sender looks a suspended recipient up again after a minute', async (t) => {
  const { client, proofOf, serve } = await startMembers(t)
  const context = contextOf(client)
  let elapsedMs = 0
  const clock = { ...context.clock, elapsedMs: () => elapsedMs }
  const recipients = createRecipientDirectory({ ...context, clock })
  const isSuspendedAt = async (atMs: number) => {
    elapsedMs = atMs
    await recipients.find('eve', deadlineIn(context.clock, 120_000))
    return context.suspensions.of('eve') !== undefined
  }
  serve(proofOf(suspend, 1_000))
  t.equal(await isSuspendedAt(0), true)
  serve(proofOf(lift, 2_000))
  t.equal(await isSuspendedAt(59_999), true)
  t.equal(await isSuspendedAt(60_000), false)
})

t.test('a quorum lookup uses the newest order of any member', async (t) => {
  const { client, proofOf, serve } = await startMembers(t)
  serve(proofOf(lift, 1_000))
  serve(proofOf(suspend, 2_000), [2, 3])
  t.strictSame(await suspensionOfEve(client, { assurance: 'quorum' }), {
    reason: 'spam',
    sinceMs: 2_000,
  })
})

t.test('a node that has returned to an older version is asked without orders', async (t) => {
  const { members, client } = await startMembers(t)
  const refusal = { code: 'malformed', sentence: 'No.', retry: false, retryAfterMs: 0 } as const
  members.twists.set(0, (truth, { body }) =>
    body.kind === 'lookup' && body.withOrders ? { kind: 'refusal', ...refusal } : truth,
  )
  matches(t, await client.lookup('eve'), { status: 'held', node: members.at(0).address })
})

t.test("a node's refusal is not passed on as a suspension", async (t) => {
  const { members, client } = await startMembers(t)
  const sentence = "The operators have suspended 'eve'."
  members.twists.set(0, () => ({
    kind: 'refusal',
    code: 'not-owner',
    sentence,
    retry: false,
    retryAfterMs: 0,
  }))
  await t.rejects(client.ping({ node: members.at(0).address }), {
    code: 'refused',
    message: /^A node refuses this, and says/,
  })
})

t.test('labels count only if a quorum has signed them for a member', async (t) => {
  const { members, client, proofOf, labels } = await startMembers(t)
  const { federation, clock } = contextOf(client)
  const fetchLabels = () => fetchMemberLabels(federation, deadlineIn(clock, 120_000))
  const { nodeKey } = members.at(1).presence()
  const label = { nodeKey, label: 'Ann', contact: 'ann@example.org' }
  const ofStranger = { ...label, nodeKey: new Uint8Array(32).fill(255) }
  labels.push(proofOf({ kind: 'label', ...label }, 1), proofOf({ kind: 'label', ...ofStranger }, 1))
  t.strictSame(await fetchLabels(), [label])
  labels.splice(0, 2, proofOf({ kind: 'label', ...label }, 1, 2))
  await t.rejects(fetchLabels(), { code: 'misbehaviour', message: /invalid order/ })
})
