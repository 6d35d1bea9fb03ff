/** Tests new users with an invitation, against four real members that register names only by invitation. */

import { setTimeout as pause } from 'node:timers/promises'
import t, { type Test } from 'tap'
import { type Client, connect } from '../../client/core/connect.js'
import { systemClock } from '../../client/core/ports.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { withInvitationCode } from '../../proto/invites/invite.js'
import { inviteToOnly, startTestNode, testClock } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { fourMembers } from './four-members.js'

async function ask(node: RunningNode, what: string, given: object) {
  const answer = await askOperatorJson(node.paths.operatorSocket, what, given)
  if (answer === undefined) throw new Error('the node runs')
  return answer
}

async function closedFederation(t: Test) {
  const { at, enter, ...rest } = await fourMembers(t)
  const nodes = [0, 1, 2, 3].map(at)
  await until(
    () =>
      at(0)
        .status()
        .peers.every(({ state }) => state !== null),
    'all are heard',
  )
  const policy = { change: 'policy', policy: { names: 'invited' } }
  let { proposal } = await ask(at(0), 'propose', policy)
  for (const i of [1, 2]) ({ proposal } = await ask(at(i), 'approve', { proposal }))
  const hasSettled = (node: RunningNode) => node.status().epoch === 1 && node.status().settled
  await until(() => nodes.every(hasSettled), 'epoch 1')
  const codes = async (index: number, count: number) =>
    (await ask(at(index), 'invitations', { make: count })).codes as string[]
  const linkOf = async (index: number) => {
    const [code = ''] = await codes(index, 1)
    return withInvitationCode(inviteToOnly(at(index)), code)
  }
  return { at, enter, codes, linkOf, ...rest }
}

const registered = async (client: Client, name: string) =>
  (await client.register(name)).certificate.registration.name

t.test('an invitation link registers exactly one name', async (t) => {
  const { enter, linkOf } = await closedFederation(t)
  const stranger = await enter(1)
  await t.rejects(stranger.register('eve'), {
    code: 'not-invited',
    message: /You need an invitation .* Ask a member/,
  })
  const link = await linkOf(0)
  // A program's own store need not have the methods for invitations.
  const { loadInvitation: _load, saveInvitation: _save, ...memory } = createInMemoryStore()
  const ann = await enter(0, { invite: link, memory })
  t.equal(await registered(ann, 'ann'), 'ann')
  await t.rejects(ann.register('second'), { code: 'not-invited' }, 'it is used up')
  const bob = await enter(1, { invite: link })
  await t.rejects(bob.register('bob'), { code: 'not-invited', message: /was already used/ })
  const other = await linkOf(2)
  const again = await bob.register('bob', { invitation: other })
  t.equal(again.certificate.registration.name, 'bob', 'a link that came later')
  matches(t, await ann.retire('ann'), { changed: true })
  matches(t, await ann.register('ann'), { regained: true }, 'one comes back without')
})

t.test('the loser of a race for a name can register another with the same code', async (t) => {
  const { enter, linkOf } = await closedFederation(t)
  const racers = [
    await enter(0, { invite: await linkOf(0) }),
    await enter(1, { invite: await linkOf(1) }),
  ]
  const outcomes = await Promise.allSettled(racers.map((one) => one.register('star')))
  const lost = racers[outcomes.findIndex(({ status }) => status === 'rejected')]
  matches(
    t,
    outcomes.filter(({ status }) => status === 'rejected'),
    [{ reason: { code: 'taken' } }],
  )
  if (lost === undefined) throw new Error('one has lost')
  t.equal(await registered(lost, 'starling'), 'starling')
})

t.test('an interrupted registration resumes with its code, even from a backup', async (t) => {
  const { enter, linkOf } = await closedFederation(t)
  const invite = await linkOf(0)
  const [keys, memory] = [createInMemoryKeys(), createInMemoryStore()]
  const first = await enter(0, { invite, keys, memory })
  // The client presents the code, and closes before its name is decided.
  const { saveInvitation } = memory
  if (saveInvitation === undefined) throw new Error('it keeps invitations')
  memory.saveInvitation = async (kept) => {
    await saveInvitation(kept)
    if ((kept?.shown.length ?? 0) > 0) queueMicrotask(() => void first.close())
  }
  await first.register('ann').catch(() => {})
  memory.saveInvitation = saveInvitation
  const draft = await memory.loadDraft('ann')
  t.ok(draft, 'the registration was kept before the code was shown')

  // A backup contains keys and drafts but no invitation, so its owner opens the link again.
  const restored = createInMemoryStore()
  if (draft !== undefined) await restored.saveDraft(draft)
  const later = await enter(0, { invite, keys, memory: restored })
  t.equal(await registered(later, 'ann'), 'ann')
})

t.test(
  'a code stays valid while its node is down, and one from another federation is invalid',
  async (t) => {
    const { at, enter, codes } = await closedFederation(t)
    const [code = ''] = await codes(3, 1)
    const ann = await enter(0)
    await at(3).close()
    await t.rejects(ann.register('ann', { invitation: code }), {
      code: 'not-invited',
      message: /invitation is only valid at node .* cannot be reached/,
    })
    const elsewhere = await closedFederation(t)
    const [foreign = ''] = await elsewhere.codes(0, 1)
    await t.rejects(ann.register('ann', { invitation: foreign }), {
      code: 'not-invited',
      message: /does not belong to this federation/,
    })
    await t.rejects(ann.register('ann', { invitation: code.slice(2) }), { code: 'invalid-input' })
  },
)

t.test('a name that is some weeks old can create an invitation link for a friend', async (t) => {
  const clock = testClock()
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { clock, network })
  const open = async (invite: string) => {
    const client = await connect({
      invite,
      openCarrier: (events) => network.open(events),
      clock: { ...systemClock, nowMs: clock },
    })
    t.teardown(() => client.close())
    return client
  }
  const ann = await open(node.invite)
  await ann.register('ann')
  matches(
    t,
    await ann.inviteFriends('ann'),
    { links: [node.invite], left: undefined },
    'names are open',
  )
  await ask(node, 'propose', { change: 'policy', policy: { names: 'invited' } })
  await ann.register('second').catch(() => {})
  await t.rejects(ann.inviteFriends('ann'), { code: 'not-invited', message: /30 days old/ })
  clock.advance(40 * 86_400_000)
  const { links, left } = await ann.inviteFriends('ann')
  t.equal(left, 2)
  const bob = await open(links[0] ?? '')
  t.equal(await registered(bob, 'bob'), 'bob')
})

t.test(
  'the dashboard counts who vouched for new users, and registration can be reopened',
  async (t) => {
    const network = createMemoryNetwork()
    const http = { host: '127.0.0.1', port: 0, lookups: false }
    const node = await startTestNode(t, { clock: Date.now, network, http })
    const open = async (invite: string) => {
      const client = await connect({ invite, openCarrier: (events) => network.open(events) })
      t.teardown(() => client.close())
      return client
    }
    const vouched = async () => {
      const { nodes } = JSON.parse(await (await fetch(`${node.http}api/presence`)).text())
      return nodes[0].vouched
    }
    t.equal(await vouched(), undefined)
    await ask(node, 'propose', { change: 'policy', policy: { names: 'invited' } })
    const [code = ''] = (await ask(node, 'invitations', { make: 1 })).codes as string[]
    await registered(await open(withInvitationCode(node.invite, code)), 'ann')
    // The dashboard caches its responses for a second.
    while (!(await vouched())) await pause(100)
    t.equal(await vouched(), 1)
    await t.rejects((await open(node.invite)).register('bob'), { code: 'not-invited' })
    await ask(node, 'propose', { change: 'policy', policy: { names: 'open' } })
    t.equal(await registered(await open(node.invite), 'bob'), 'bob')
  },
)
