/** Tests the limits and verdicts of the exchange of orders. test/simulation/orders.test.ts tests convergence. */

import t from 'tap'
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import type { PeerMessage } from '../../cluster/messages.js'
import { createOrderService } from '../../cluster/orders/order-service.js'
import { emptySummary } from '../../cluster/rules/range-set.js'
import { decodePeerMessage, encodePeerMessage } from '../../cluster/wire/peer-message.js'
import type { Federation } from '../../node/membership/federation.js'
import { parseRequestedEntries } from '../../node/orders/requested-entries.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import { orderLeafOf } from '../../proto/checkpoints/name-proof.js'
import { orderProposalKind, signApprovalNotice } from '../../proto/members/approval-notice.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { encodeOrder, type Order } from '../../proto/orders/order.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createVirtualTime } from '../../tools/clock/virtual-time.js'
import { fakeEd25519Signer, simulatedSignatures } from '../../tools/simulator/signatures.js'
import { testFederation, testTimeMs } from '../support/federation.js'
import { signOrderWithKeys } from '../support/orders.js'

const reconcileMs = 10_000
const nodeKey = (member: number) => fakeEd25519Signer(`node ${member}`)
const votingKey = (member: number) => fakeEd25519Signer(`voting ${member}`)
const idOf = (member: number) => bytesToHex(nodeKey(member).publicKey)
const [genesis] = testFederation(4).chain
const { federationId } = genesis.manifest
// The fake signatures make a thousand orders cheap.
const members = [0, 1, 2, 3].map((i) => ({
  nodeKey: nodeKey(i).publicKey,
  votingKey: votingKey(i).publicKey,
  multiaddrs: [],
}))
const firstChain = [{ ...genesis, manifest: { ...genesis.manifest, members } }] as const

function orderAt(issuedAtMs: number, keys: readonly (Signer | undefined)[]): Order {
  const entry = { kind: 'suspend', name: 'mallory', reason: 'spam' } as const
  return signOrderWithKeys({ federationId, epoch: 0, issuedAtMs }, [entry], keys)
}
const approvedAt = (issuedAtMs: number) => orderAt(issuedAtMs, [0, 1, 2].map(votingKey))

function noticeOf(member: number, issuedAtMs: number, key = votingKey(member)): PeerMessage {
  const order = orderAt(issuedAtMs, [...new Array(member).fill(undefined), key])
  const about = { federationId, epoch: 0, nodeKey: nodeKey(member).publicKey }
  const content = { approvedAtMs: issuedAtMs, kind: orderProposalKind, content: encodeOrder(order) }
  const notice = signApprovalNotice({ ...about, ...content }, nodeKey(member))
  return { kind: 'approval-notice', notice }
}

/** Starts member 0 with these stored orders. It is connected to member 1 and a mirror. */
function setUp(
  orders: readonly Order[] = [],
  disk = { notices: [] as readonly Uint8Array[] },
  chain: ManifestChain = firstChain,
  driver: object = { acceptsInHandover: (_: number, from: string) => from !== 'stranger' },
) {
  const time = createVirtualTime(1_000)
  const sent: PeerMessage[] = []
  const send = (message: PeerMessage) =>
    sent.push(decodePeerMessage(encodePeerMessage(message)) as PeerMessage)
  const service = createOrderService({
    store: {
      orders: () => orders.map(encodeOrder),
      saveOrder() {},
      notices: () => disk.notices,
      replaceNotices(notices) {
        disk.notices = notices
      },
    },
    chain: () => chain,
    driver,
    signatures: simulatedSignatures,
    nodeKey: nodeKey(0),
    keys: { signer: () => votingKey(0) },
    overlay: {
      broadcast: send,
      send: (_, message) => send(message),
      peers: () => [idOf(1), 'mirror'],
    },
    timers: { now: () => testTimeMs + time.nowMs, after: time.after },
    reconcileMs,
    onSuspended() {},
  })
  return { ...service, time, sent, disk }
}

t.test('only proposals of the past week, with ten minutes of skew, can be approved', async (t) => {
  const offsets = [-7 * dayMs, -7 * dayMs + 1, 600_000, 600_001]
  const { receive, proposals } = setUp()
  const verdicts = offsets.map((ms) => receive(idOf(1), noticeOf(1, testTimeMs + ms)))
  t.strictSame(verdicts, ['ignore', undefined, undefined, 'ignore'])
  for (const ms of [-7 * dayMs, 600_001])
    t.throws(() => proposals.approve(orderAt(testTimeMs + ms, [])), { code: 'stale' })
})

t.test('forged approvals are rejected, and a known order is not forwarded', async (t) => {
  const order = approvedAt(1)
  const { receive, proposals } = setUp([order])
  const messages: PeerMessage[] = [
    noticeOf(1, testTimeMs, nodeKey(1)),
    { kind: 'order', order: orderAt(2, [0, 1, 2].map(nodeKey)) },
    { kind: 'order', order: { ...order, approvals: [] } },
    { kind: 'order', order: { ...approvedAt(3), epoch: 1 } },
  ]
  const verdicts = messages.map((message) => receive(idOf(1), message))
  t.strictSame(verdicts, ['reject', 'reject', 'ignore', 'ignore'])
  t.strictSame(proposals.list(), [])
})

/** Member 3 leaves in epoch 1, and member 2 in epoch 2. */
const laterChain: ManifestChain = [
  ...firstChain,
  ...[1, 2].map((epoch) => ({
    ...genesis,
    manifest: { ...genesis.manifest, epoch, members: members.slice(0, -epoch) },
  })),
]

t.test('an order of a closed epoch needs the handover, or f + 1 witnesses', async (t) => {
  const signers = [0, 1, 2].map((member) => ({ member }))
  const chainUpTo = (epoch: number) =>
    Array.from({ length: epoch + 1 }, (_, i) => ({
      ...genesis,
      manifest: { ...genesis.manifest, epoch: i, members },
      precommits: signers,
    }))
  /** Returns how many of these senders it takes, or 0 if all of them are not enough. */
  const sendersNeeded = (epoch: number, driver?: object) => {
    const { receive } = setUp([], undefined, chainUpTo(epoch), driver)
    const senders = ['stranger', idOf(3), idOf(2), idOf(2), idOf(1)]
    return (
      1 +
      senders.findIndex(
        (peer) => receive(peer, { kind: 'order', order: approvedAt(1) }) === undefined,
      )
    )
  }
  const after = (ordersRoot: Uint8Array) => ({
    acceptsInHandover: () => false,
    announcedCheckpoint: { epoch: 1, ordersRoot, signatures: signers },
  })
  t.equal(sendersNeeded(1), 2, 'one member, for the epoch that has just ended')
  t.equal(sendersNeeded(2), 5, 'two voters of the manifest, for an older epoch')
  t.equal(sendersNeeded(1, after(federationId)), 5, 'two signers of a checkpoint with other orders')
  t.equal(
    sendersNeeded(1, after(emptySummary.digest)),
    0,
    "nobody, once a checkpoint has this node's orders",
  )
})

t.test(
  "a checkpoint proves one member's refused order, but not another one beside it",
  async (t) => {
    const [genuine, superseded] = [approvedAt(2), approvedAt(1)]
    const { root } = FrozenSet.of([orderLeafOf(federationId, 'mallory', genuine)])
    const driver = {
      acceptsInHandover: () => false,
      seal: { epoch: 1, timeMs: 0, ordersRoot: emptySummary.digest },
      announcedCheckpoint: { epoch: 1, timeMs: 0, ordersRoot: root, signatures: [] },
    }
    const { receive, book } = setUp([], undefined, laterChain.slice(0, 2), driver)
    for (const order of [genuine, superseded])
      t.equal(receive(idOf(1), { kind: 'order', order }), 'ignore')
    receive(idOf(1), { kind: 'orders-digest', count: 2, digest: federationId })
    t.strictSame(book.orders, [genuine])
  },
)

t.test('a full book takes orders of the current epoch only', async (t) => {
  for (const [chain, sizeBytes, verdict] of [
    [laterChain.slice(0, 2), 2 ** 24 - 1, undefined],
    [laterChain.slice(0, 2), 2 ** 24, 'ignore'],
    [firstChain, 2 ** 24, undefined],
  ] as const) {
    const { receive, book } = setUp([approvedAt(1)], undefined, chain)
    t.equal(book.sizeBytes, 512 + 29)
    Object.defineProperty(book, 'sizeBytes', { value: sizeBytes })
    t.equal(receive(idOf(1), { kind: 'order', order: approvedAt(2) }), verdict)
  }
})

t.test('operators can overrule an order of a past epoch that only clients have', async (t) => {
  const request = (change: string, chain: ManifestChain, orders: readonly Order[]) => {
    const { book } = setUp(orders, undefined, chain)
    const federation = { chain, current: chain.at(-1)?.manifest } as Federation
    const args = { change, items: ['mallory'], reason: 'spam' }
    return parseRequestedEntries(args, { book, federation, isRegistered: () => true }).length
  }
  t.equal(request('lift', laterChain, []), 1)
  t.equal(request('suspend', laterChain, [approvedAt(1)]), 1)
  t.throws(() => request('lift', firstChain, []), /Not suspended/)
  t.throws(() => request('suspend', firstChain, [approvedAt(1)]), /Already suspended/)
})

t.test('one member cannot crowd out the proposals of another', async (t) => {
  const { receive, proposals } = setUp()
  receive(idOf(1), noticeOf(1, testTimeMs - 100))
  for (let ms = 0; ms < 9; ms++) receive(idOf(2), noticeOf(2, testTimeMs + ms))
  const times = proposals.list().map(({ order }) => order.issuedAtMs - testTimeMs)
  t.strictSame(times, [-100, 1, 2, 3, 4, 5, 6, 7, 8])
})

t.test('an approval survives a restart, and nothing is approved automatically', async (t) => {
  const first = setUp()
  first.proposals.approve(orderAt(testTimeMs, []))
  for (const [node, isSuspended] of [
    [setUp([], first.disk), true],
    [setUp(), false],
  ] as const) {
    for (const member of [1, 2]) node.receive(idOf(member), noticeOf(member, testTimeMs))
    t.equal(node.book.isSuspended('mallory'), isSuspended)
  }
})

t.test(
  'a node with more than one page of orders fetches exactly those that it lacks',
  async (t) => {
    const server = setUp(Array.from({ length: 1_030 }, (_, i) => approvedAt(i)))
    const missing = [0, 500, 1_026, 1_029]
    const asker = setUp(server.book.orders.filter((_, i) => !missing.includes(i)))
    server.connected(idOf(1))
    for (const digest of [...server.sent, ...server.sent.splice(0)]) asker.receive(idOf(1), digest)
    t.equal(asker.sync.ordersOf(idOf(1)), 'more')
    t.equal(asker.sent.length, 2, 'the repeated digest causes no further requests')
    for (const request of asker.sent) server.receive(idOf(1), request)
    t.equal(server.sent.length, missing.length)
    for (const message of server.sent) asker.receive(idOf(1), message)
    t.equal(asker.sync.ordersOf(idOf(1)), 'same')
  },
)

t.test('strangers cannot use up the allowance of a member or a connected mirror', async (t) => {
  const { receive, sent, time } = setUp([approvedAt(1)])
  const want = { kind: 'want-orders', after: undefined, before: undefined, known: [] } as const
  const answersTo = (peers: readonly string[]) => {
    sent.length = 0
    for (const peer of peers) receive(peer, want)
    return sent.length
  }
  t.equal(answersTo(new Array(100).fill('one')), 62)
  t.equal(answersTo(Array.from({ length: 300 }, (_, i) => `stranger ${i}`)), 188)
  t.equal(answersTo([idOf(1)]), 1)
  time.runUntil(reconcileMs)
  t.equal(answersTo(['one']), 1)
  answersTo(Array.from({ length: 300 }, (_, i) => `stranger ${i}`))
  t.equal(answersTo(['newcomer']), 0)
  t.equal(answersTo(new Array(100).fill('mirror')), 7)
})

t.test('a peer that never sends a digest counts as an older version', async (t) => {
  const { sync, time, receive, book } = setUp()
  time.runUntil(3 * reconcileMs)
  t.equal(sync.ordersOf(idOf(1)), 'unknown')
  time.runUntil(4 * reconcileMs)
  t.equal(sync.ordersOf(idOf(1)), 'unsupported')
  receive(idOf(1), { kind: 'orders-digest', count: 0, digest: book.digest })
  t.equal(sync.ordersOf(idOf(1)), 'same')
})
