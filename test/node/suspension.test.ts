/** Tests what a node refuses and still does for a suspended name. See docs/protocol/orders.md, "Effects". */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import type { RunningNode } from '../../node/start-node.js'
import { verifyGenesisAndStartChain } from '../../proto/members/manifest.js'
import { signRegistration } from '../../proto/names/registration.js'
import { openMemberLabel, openNameOrder } from '../../proto/orders/proof.js'
import type { RequestBody } from '../../proto/requests/requests.js'
import { matches } from '../support/matches.js'
import { startHomeNodeOfAda } from './support/ada.js'
import { messageTo } from './support/mailboxes.js'
import { Caller, expectKind, newOwner, refusal, startTestNode, testClock } from './support/node.js'
import { NymchatUser } from './support/nymchat-user.js'
import { issueOrder, keyOf, restoreElsewhere, runAt } from './support/operators.js'
import { openPoll, signedHead, Voter } from './support/polls.js'
import { recoverDirectories } from './support/recovery.js'

const bytes = (length: number) => new Uint8Array(randomBytes(length))
const suspend = (node: RunningNode, name: string) =>
  issueOrder([node], ['suspend', name, '--reason', 'harassment'])
const suspended = {
  code: 'not-owner',
  sentence: "The operators of this federation have suspended 'ada' (reason: harassment).",
  retry: false,
  retryAfterMs: 0,
  kind: 'refusal',
}

function sendToAda(): Extract<RequestBody, { kind: 'send' }> {
  const { recipient, messageId, envelope, receiptHash } = messageTo('ada')
  return { kind: 'send', recipient, messageId, envelope, receiptHash }
}

async function chainAt(caller: Caller) {
  const [genesis] = expectKind(
    await caller.ask({ kind: 'hello', versions: [9] }),
    'hello',
  ).manifests
  if (genesis === undefined) throw new Error('The answer has no genesis.')
  return verifyGenesisAndStartChain(genesis, caller.node.federationId, nodeSignatures)
}

/** Returns the verified entry that a lookup of `ada` proves, if any. */
async function orderAboutAda(caller: Caller) {
  const answer = await caller.ask({ kind: 'lookup', name: 'ada', withOrders: true })
  if (answer.kind !== 'lookup' || answer.outcome !== 'found') throw new Error('Ada is not found.')
  return answer.order && openNameOrder(answer.order, 'ada', await chainAt(caller), nodeSignatures)
}

t.test('a node stops serving a suspended name, and resumes after the lift', async (t) => {
  const { node, clock, caller, phone, loggedIn } = await startHomeNodeOfAda(t)
  const ada = { name: 'ada', device: phone }
  const voter = new Voter(await openPoll([caller], signedHead(node, ada, clock())), ada)
  const session = await loggedIn(phone)
  expectKind(await caller.ask(sendToAda()), 'send')
  const plain = await caller.ask({ kind: 'lookup', name: 'ada' })
  t.strictSame(await caller.ask({ kind: 'lookup', name: 'ada', withOrders: true }), plain)
  const chunk = { fileId: bytes(32), number: 0, pieces: 1, piece: bytes(100) }
  const secondPoll = signedHead(node, ada, clock(), { question: 'Another question?' })
  const requests = {
    login: () => new Caller(node, clock).session('login', 'ada', phone),
    send: () => caller.ask(sendToAda()),
    shelve: () => caller.ask({ kind: 'shelve', name: 'ada', ...chunk }),
    'take-key-package': () => caller.ask({ kind: 'take-key-package', name: 'ada' }),
    'draw-ballot': () => voter.draw(caller),
    'open-poll': () => caller.ask({ kind: 'open-poll', ...secondPoll, day: 0 }),
  }

  await suspend(node, 'ada')
  for (const [kind, request] of Object.entries(requests))
    t.strictSame(await request(), suspended, kind)
  const fetched = await session.ask({ kind: 'fetch', after: 0, bytesMax: 10_000 })
  t.equal(refusal(fetched).code, 'no-session', 'the running session has ended')
  const entry = { kind: 'suspend', reason: 'harassment', issuedAtMs: clock() }
  matches(t, await orderAboutAda(caller), entry)
  t.strictSame(
    await caller.ask({ kind: 'lookup', name: 'ada' }),
    plain,
    'older clients get no proof',
  )
  const order = { group: bytes(32), epoch: 1 }
  matches(t, await caller.ask({ ...sendToAda(), order }), { outcome: 'stored' }, 'a commit')
  matches(t, await caller.ask({ ...sendToAda(), order }), { outcome: 'conflict' }, 'its rival')

  await issueOrder([node], ['lift', 'ada'])
  matches(t, await orderAboutAda(caller), { kind: 'lift', issuedAtMs: clock() + 1 })
  matches(t, await requests.login(), { waiting: 2 }, 'the earlier message and the commit wait')
  for (const [kind, request] of Object.entries(requests)) t.equal((await request()).kind, kind)
})

t.test('a suspension outlasts updates, retirement, a new claim and a restore', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, settings: { reportsTo: 'ada' } })
  const caller = new Caller(node, clock)
  const [owner, newcomer] = [newOwner(), newOwner()]
  let previous: Uint8Array | undefined
  const steps = [
    ['claim', owner],
    ['update', owner],
    ['retire', owner],
    ['claim', newcomer],
  ] as const
  for (const [sequence, [action, key]] of steps.entries()) {
    const changes = { sequence, previous, action, ...(action === 'retire' && { homeNodes: [] }) }
    const registration = signRegistration(caller.content('ada', key, changes), key, 0)
    matches(t, await caller.register(registration, key), { outcome: 'certified' }, action)
    if (sequence === 0) await suspend(node, 'ada')
    t.equal((await orderAboutAda(caller))?.kind, 'suspend')
    previous = registration.id
    clock.advance(1_000)
  }
  const hello = expectKind(await caller.ask({ kind: 'hello', versions: [9] }), 'hello')
  t.equal(hello.reportsTo, undefined, 'a suspended name cannot receive reports')

  const dataDirectory = await restoreElsewhere(node, { onlyMember: true })
  const restored = new Caller(await startTestNode(t, { clock, dataDirectory }), clock)
  t.strictSame(await restored.session('login', 'ada', newcomer), suspended)
})

t.test('a recovery ends stored suspensions, and the operator can renew them', async (t) => {
  const before = await startTestNode(t, { clock: Date.now })
  const owner = newOwner()
  await new Caller(before, Date.now).claim('ada', owner)
  await suspend(before, 'ada')
  await before.close()
  await recoverDirectories([before.paths.directory])
  const node = await startTestNode(t, { clock: Date.now, dataDirectory: before.paths.directory })
  const logIn = () => new Caller(node, Date.now).session('login', 'ada', owner)
  t.equal((await logIn()).kind, 'login')
  t.match(
    (await runAt(node, 'suspensions')).stderr,
    /has ended these suspensions: ada \(harassment\)/,
  )
  await suspend(node, 'ada')
  t.strictSame(await logIn(), suspended)
  t.equal((await runAt(node, 'suspensions')).stderr, '')
})

t.test('a suspended nymCHAT user can neither log in, send nor receive', async (t) => {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: testClock() })
  const ada = await NymchatUser.open(t, network, 'ada')
  const bob = await NymchatUser.open(t, network, 'bob')
  for (const user of [ada, bob]) t.equal(await user.register(node.address), 'success')
  await suspend(node, 'ada')
  const send = (from: NymchatUser, to: NymchatUser) =>
    from.ask(node.address, from.sending(to.name, to.signer.publicKey, 'hello'))
  t.equal(await ada.login(node.address), 'error: user is suspended')
  t.equal(await send(ada, bob), 'error: sender is suspended')
  t.equal(await send(bob, ada), 'error: recipient is suspended')
  t.strictSame(await bob.query(node.address, 'ada'), ada.signer.publicKey)
})

t.test('a client verifies the label and contact of a member', async (t) => {
  const node = await startTestNode(t, { clock: testClock() })
  const caller = new Caller(node, Date.now)
  const labelsAfter = async (after?: Uint8Array) => {
    const { labels } = expectKind(await caller.ask({ kind: 'labels', after }), 'labels')
    const chain = await chainAt(caller)
    return labels.map((proof) => openMemberLabel(proof, chain, nodeSignatures))
  }
  t.strictSame(await labelsAfter(), [])
  await issueOrder([node], ['label', keyOf(node), 'Library', '--contact', 'ops@example.org'])
  matches(t, await labelsAfter(), [{ label: 'Library', contact: 'ops@example.org' }])
  t.strictSame(await labelsAfter(node.nodeKey), [])
  await issueOrder([node], ['label', keyOf(node), ''])
  matches(t, await labelsAfter(), [{ label: '', contact: '' }], 'the removal is proved too')
  t.strictSame(node.status().orders?.labels, [])
})
