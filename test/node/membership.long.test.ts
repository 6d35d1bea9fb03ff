/** Tests membership changes: cards, proposals, approvals, and the epochs that follow. See docs/protocol/epochs.md. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { dataPaths } from '../../node/keys/data-directory.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import {
  memberCardToJson,
  parseAndVerifyMemberCard,
  signMemberCard,
} from '../../node/membership/card.js'
import { verifyStoredChain } from '../../node/membership/federation.js'
import {
  approveGenesis,
  createFounderKeysAndCard,
  genesisOfCards,
  joinAsFounder,
} from '../../node/membership/found-from-cards.js'
import {
  buildInitialPolicy,
  foundSingleMemberFederation,
  initialiseFollower,
} from '../../node/membership/new-data-directory.js'
import { proposalToJson } from '../../node/membership/proposal-file.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { openNameStore } from '../../node/store/store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { decodeManifest, encodeManifest, type Member } from '../../proto/members/manifest.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner } from './support/node.js'
import { foundTestNodeCluster, type TestNodeCluster } from './support/nodes-in-process.js'

/** Sends a request over the operator socket. */
async function ask(node: RunningNode, what: string, given: object = {}) {
  const answer = await askOperatorJson(node.paths.operatorSocket, what, given)
  if (answer === undefined) throw new Error('the node runs')
  return answer
}

/** Starts a new node that follows the federation, initialised with the manifest chain of `known`. */
async function follower(several: TestNodeCluster, name: string, known: RunningNode) {
  const directory = join(several.root, name)
  const store = openNameStore(known.paths.store, { readonly: true })
  const chain = verifyStoredChain(store.manifests(), nodeSignatures)
  store.close()
  initialiseFollower({ dataDirectory: directory, chain, role: 'member' })
  return several.start(directory)
}

async function claimEverywhere(nodes: readonly RunningNode[], name: string): Promise<void> {
  const [first] = nodes
  if (first === undefined) throw new RangeError('nodes')
  const { epoch } = first.status()
  const claimed = await new Caller(first, Date.now).claim(name, newOwner(), { epoch })
  const registered = expectKind(claimed, 'register')
  if (registered.outcome !== 'certified') throw new Error(registered.outcome)
  for (const node of nodes) {
    await until(() => node.status().names === first.status().names, `${name} is everywhere`)
  }
}

const inEpoch = (nodes: readonly RunningNode[], epoch: number) =>
  until(
    () => nodes.every((node) => node.status().epoch === epoch && node.status().settled),
    `epoch ${epoch} everywhere`,
  )

const keyOf = (node: RunningNode) => bytesToHex(node.nodeKey)

/** Waits until `node` has received from each of the others a presence that announces its next voting key. */
async function untilHeard(node: RunningNode, others: readonly RunningNode[]): Promise<void> {
  await until(() => {
    const { peers, epoch } = node.status()
    return others.every((other) =>
      peers.some((one) => one.nodeKey === keyOf(other) && one.epoch === epoch && one.announcesKey),
    )
  }, 'everyone was heard')
}

t.test('a federation of one grows to three, and one of three is replaced', async (t) => {
  const several = foundTestNodeCluster(t, 1)
  const first = await several.start(several.directories[0] ?? '')
  await claimEverywhere([first], 'ada')
  const second = await follower(several, 'second', first)
  const third = await follower(several, 'third', first)
  matches(t, first.status(), { role: 'alone', warnings: [] })
  matches(t, second.status(), { role: 'mirror', voting: 'This node is a mirror.' })
  const secondCard = await ask(second, 'card')
  const thirdCard = await ask(third, 'card')
  matches(t, secondCard, { nodeKey: keyOf(second), votingKeyEpoch: 1 })

  await t.rejects(ask(first, 'propose', { change: 'add', cards: [secondCard] }), {
    message: /With two members, .* Go from 1 member to 4/,
  })
  await t.rejects(ask(second, 'propose', { change: 'renew' }), { message: /not a member/ })
  await t.rejects(ask(first, 'propose', { change: 'add', cards: [secondCard, secondCard] }), {
    message: /same card was given twice/,
  })
  await t.rejects(ask(first, 'propose', { change: 'grow' }), { message: /Unknown change/ })

  const added = await ask(first, 'propose', { change: 'add', cards: [secondCard, thirdCard] })
  matches(t, added, { outcome: 'decided', epoch: 1, approvals: 1, needed: 1, notes: [] })
  const three = [first, second, third]
  await inEpoch(three, 1)
  await until(() => three.every((node) => node.status().voting === true), 'all three vote')
  matches(t, first.status(), { role: 'member', members: 3, quorum: 2, evidence: 0 })
  t.notOk(existsSync(first.paths.votingKey(0)), 'the key of the closed epoch is erased')
  t.ok(existsSync(first.paths.votingKey(2)), 'and the next one is there')
  await claimEverywhere(three, 'bob')

  const fourth = await follower(several, 'fourth', first)
  await untilHeard(first, [second, third, fourth])
  const given = {
    change: 'replace',
    nodeKeys: [keyOf(third).slice(0, 8)],
    cards: [await ask(fourth, 'card')],
  }
  await third.close()
  const proposed = await ask(first, 'propose', given)
  matches(t, proposed, { outcome: 'incomplete', epoch: 2, approvals: 1, needed: 2 })
  await t.rejects(ask(fourth, 'approve', { proposal: proposed.proposal }), {
    message: /not a member/,
  })
  const again = await ask(first, 'approve', { proposal: proposed.proposal })
  matches(t, again, { outcome: 'incomplete', approvals: 1 }, 'an approval counts once')
  const approved = await ask(second, 'approve', { proposal: proposed.proposal })
  matches(t, approved, { outcome: 'decided', approvals: 2 })
  const now = [first, second, fourth]
  await inEpoch(now, 2)
  await claimEverywhere(now, 'eve')
  matches(t, await ask(first, 'approve', { proposal: proposed.proposal }), { outcome: 'decided' })
  matches(t, fourth.status(), { role: 'member', voting: true })
  await t.rejects(ask(first, 'propose', { change: 'remove', nodeKeys: [keyOf(third)] }), {
    message: /is not a member/,
  })
})

t.test('refuses invalid proposals, each with its reason', async (t) => {
  const several = foundTestNodeCluster(t, 4)
  const nodes = await Promise.all(several.directories.map((one) => several.start(one)))
  const [first, second, third, fourth] = nodes
  if (!first || !second || !third || !fourth) throw new RangeError('four nodes')
  await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
  await untilHeard(first, [second, third, fourth])
  const propose = (given: object) => ask(first, 'propose', given)

  const key = (node: RunningNode) => keyOf(node)
  await t.rejects(propose({ change: 'remove', nodeKeys: [key(third), key(fourth)] }), {
    message: /With two members, registrations stop/,
  })
  await t.rejects(propose({ change: 'remove', nodeKeys: ['abc'] }), {
    message: /does not match the key/,
  })
  await t.rejects(propose({ change: 'policy', policy: {} }), {
    message: /already has these values/,
  })
  await t.rejects(propose({ change: 'policy', policy: { colour: 1 } }), { message: /as colour/ })
  await t.rejects(propose({ change: 'policy', policy: { admissionBits: 99 } }), {
    message: /policy is not valid/,
  })
  await t.rejects(propose({ change: 'add', cards: [await ask(second, 'card')] }), {
    message: /is already a member/,
  })
  const lonely = temporaryDirectory(t)
  const card = createFounderKeysAndCard({
    dataDirectory: join(lonely, 'founder'),
    multiaddrs: [],
    issuedAtMs: Date.now(),
  })
  await t.rejects(propose({ change: 'add', cards: [memberCardToJson(card)] }), {
    message: /for another federation/,
  })

  const removed = await propose({ change: 'remove', nodeKeys: [key(fourth)] })
  matches(t, removed.notes, [
    /With 3 members, the federation tolerates 0 dishonest ones instead of 1/,
  ])
  const policy = await propose({ change: 'policy', policy: { quarantineMs: 5_000 } })
  matches(t, policy, { outcome: 'incomplete', needed: 3 })
  const good = policy.proposal as Record<string, unknown>
  const table: readonly [object, RegExp][] = [
    [{}, /not a proposal file of this version/],
    [{ ...good, manifest: 'AAAA' }, /cannot be read/],
    [{ ...good, policy: {} }, /its policy does not match/],
    [{ ...good, epoch: 7 }, /its epoch does not match/],
    [
      { ...good, approvals: [{ nodeKey: key(second), signature: '00'.repeat(64) }] },
      /is not valid/,
    ],
    [{ ...good, approvals: [...(good.approvals as []), ...(good.approvals as [])] }, /twice/],
    [{ ...good, approvals: [{ nodeKey: key(second), signature: '0' }] }, /hex digits/],
  ]
  for (const [proposal, message] of table) {
    await t.rejects(ask(second, 'approve', { proposal }), { message })
  }
  const { manifest: before } = several.founded.genesis
  const honest = decodeManifest(new Uint8Array(Buffer.from(String(good.manifest), 'base64')))
  const changed = (members: readonly Member[]) => {
    const manifest = decodeManifest(encodeManifest({ ...honest, members }))
    return { proposal: proposalToJson({ manifest, approvals: [] }, before) }
  }
  const stolen = honest.members.map((one, i) =>
    i === 2 ? { ...one, votingKey: new Uint8Array(32).fill(7) } : one,
  )
  await untilHeard(second, [first, third, fourth])
  await t.rejects(ask(second, 'approve', changed(stolen)), {
    message: new RegExp(`a wrong voting key for ${key(third).slice(0, 8)}`),
  })
  await t.rejects(ask(second, 'approve', changed(honest.members.slice(0, 2))), {
    message: /With two members, registrations stop/,
  })

  const [one, two] = [
    await ask(second, 'approve', { proposal: good }),
    await ask(second, 'approve', { proposal: removed.proposal }),
  ]
  matches(t, [one, two], [{ approvals: 2 }, { approvals: 2 }])
  matches(t, await ask(third, 'approve', { proposal: one.proposal }), { outcome: 'decided' })
  await inEpoch(nodes, 1)
  matches(
    t,
    nodes.map((node) => node.status().voting),
    [true, true, true, true],
  )
  await t.rejects(ask(third, 'approve', { proposal: two.proposal }), {
    message: /Another change was made first \(epoch 1\)/,
  })
})

t.test('a member that announced no voting key is listed without one, and reported', async (t) => {
  const several = foundTestNodeCluster(t, 4)
  const [a, b, c] = several.directories
  if (!a || !b || !c) throw new RangeError('four nodes')
  const [first, second] = [await several.start(a), await several.start(b)]
  await untilHeard(first, [second])
  await t.rejects(ask(first, 'propose', { change: 'renew' }), {
    message:
      /Only 2 of 4 members have announced a new voting key for epoch 1, and 3 are needed. Missing: \w{8}, \w{8}\. Start/,
  })
  const third = await several.start(c)
  const nodes = [first, second, third]
  await until(() => nodes.every((node) => node.status().voting === true), 'three vote')
  await untilHeard(first, [second, third])
  const renewed = await ask(first, 'propose', { change: 'renew' })
  matches(t, renewed.notes, [/has not announced a new voting key for epoch 1/])
  const more = await ask(second, 'approve', { proposal: renewed.proposal })
  matches(t, await ask(third, 'approve', { proposal: more.proposal }), { outcome: 'decided' })
  await inEpoch(nodes, 1)
  matches(t, first.status().warnings, [
    /Member 3 has no voting key in epoch 1: only 3 of 4 members can vote/,
  ])
  const fourth = await several.start(several.directories[3] ?? '')
  await inEpoch([fourth], 1)
  t.match(fourth.status().voting, /has no voting key/)
  await untilHeard(first, [second, third, fourth])
  const last = await ask(first, 'propose', { change: 'renew' })
  t.strictSame(last.notes, [])
})

t.test('operators found a federation without sharing private keys', async (t) => {
  const several = foundTestNodeCluster(t, 3)
  const directories = [0, 1, 2].map((i) => join(several.root, `founder${i}`))
  const passphrase = Buffer.from('horse')
  const cards = directories.map((dataDirectory, i) => {
    const multiaddrs = [`/ip4/127.0.0.1/tcp/${8_000 + i}`]
    const card = createFounderKeysAndCard({
      dataDirectory,
      multiaddrs,
      passphrase,
      issuedAtMs: Date.now(),
    })
    return parseAndVerifyMemberCard(
      JSON.parse(JSON.stringify(memberCardToJson(card))),
      nodeSignatures,
      'card',
    )
  })
  const policy = buildInitialPolicy({ admissionBits: 0, quarantineMs: 0 })
  t.throws(() => genesisOfCards(cards.slice(1), policy), {
    message: /With two members, registrations stop/,
  })
  let genesis = genesisOfCards(cards, policy)
  const [first = '', second = '', third = ''] = directories
  await t.rejects(several.start(first), { message: /no genesis yet.*rookery-node join/ })
  t.throws(
    () => createFounderKeysAndCard({ dataDirectory: first, multiaddrs: [], issuedAtMs: 0 }),
    {
      message: /Nothing was changed\. If this node is a founder .*: rookery-node join/,
    },
  )
  genesis = approveGenesis(first, genesis, passphrase)
  t.throws(() => joinAsFounder(first, genesis), {
    message: /Not all founders have approved the genesis yet: 1 approval instead/,
  })
  genesis = approveGenesis(third, genesis, passphrase)
  genesis = approveGenesis(second, approveGenesis(second, genesis, passphrase), passphrase)
  t.strictSame(
    genesis.approvals.map(({ member }) => member),
    [0, 1, 2],
  )
  const lonely = join(several.root, 'lonely')
  foundSingleMemberFederation({ dataDirectory: lonely, admissionBits: 0, quarantineMs: 0 })
  t.throws(() => approveGenesis(lonely, genesis, undefined), { message: /does not list/ })
  for (const directory of directories) joinAsFounder(directory, genesis)
  t.throws(() => joinAsFounder(first, genesis), { message: /already a node in/ })
  t.ok(directories.every((one) => existsSync(dataPaths(one).store)))
})

t.test('refuses a tampered member card', async (t) => {
  const directory = join(temporaryDirectory(t), 'founder')
  const card = createFounderKeysAndCard({ dataDirectory: directory, multiaddrs: [], issuedAtMs: 1 })
  const good = memberCardToJson(card) as Record<string, unknown>
  t.strictSame(parseAndVerifyMemberCard(good, nodeSignatures, 'The card').nodeKey, card.nodeKey)
  const table: readonly [unknown, RegExp][] = [
    [undefined, /not a member card/],
    [{ ...good, version: 2 }, /not a member card/],
    [{ ...good, presence: 'AAAA' }, /is not valid/],
    [{ ...good, multiaddrs: ['/ip4/6.6.6.6/tcp/1'] }, /its multiaddrs is not/],
    [{ ...good, nodeKey: '00'.repeat(32) }, /its nodeKey is not/],
  ]
  for (const [content, message] of table) {
    t.throws(() => parseAndVerifyMemberCard(content, nodeSignatures, 'The card'), {
      name: 'MembershipError',
      message,
    })
  }
  const forged = signMemberCard(
    {
      federationId: undefined,
      epoch: 0,
      multiaddrs: [],
      issuedAtMs: 1,
      votingKey: card.nodeKey,
    },
    { publicKey: card.nodeKey, sign: () => new Uint8Array(64) },
  )
  t.throws(() => parseAndVerifyMemberCard(memberCardToJson(forged), nodeSignatures, 'The card'), {
    message: /not signed/,
  })
})
