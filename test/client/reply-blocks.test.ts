/** Tests how many reply blocks are attached to a request: enough to replace those that the node has used. */
import t from 'tap'
import { ReplyBlockBudget } from '../../client/core/requests/reply-blocks.js'
import { replyBlocksKept, replyPacketBytes } from '../../proto/limits.js'
import type { RequestBody } from '../../proto/requests/requests.js'

const ping: RequestBody = { kind: 'ping' }
const lookup: RequestBody = { kind: 'lookup', name: 'alice', more: [] }
const hello: RequestBody = { kind: 'hello', versions: [1] }
const login: RequestBody = {
  kind: 'login',
  name: 'alice',
  device: new Uint8Array(33),
  challenge: new Uint8Array(32),
  signature: new Uint8Array(64),
}
const fetch = (bytesMax: number): RequestBody => ({ kind: 'fetch', after: 0, bytesMax })
const take = (bytesMax: number): RequestBody => {
  return { kind: 'take-piece', fileId: new Uint8Array(32), number: 0, bytesMax }
}

t.test('a single request carries one reply block for the response, and one extra', async (t) => {
  const blocks = new ReplyBlockBudget()
  t.equal(blocks.reserveBlocksToAttach('a', lookup), 2)
  blocks.deductBlocksForResponse('a', 300)
  t.equal(blocks.reserveBlocksToAttach('a', lookup), 1, 'the spare one is still there')
  blocks.deductBlocksForResponse('a', 300)
  t.equal(blocks.reserveBlocksToAttach('b', lookup), 2, 'which is of no use to another')
})

t.test('a chunk request carries as many reply blocks as the chunk needs', async (t) => {
  t.equal(new ReplyBlockBudget().reserveBlocksToAttach('a', take(24_000)), 18)
  t.equal(
    new ReplyBlockBudget().reserveBlocksToAttach('a', take(65_000)),
    44,
    'the largest as well',
  )
})

t.test('concurrent chunk requests each carry their own reply blocks', async (t) => {
  const blocks = new ReplyBlockBudget()
  const piece = take(16 * replyPacketBytes)
  t.strictSame(
    [blocks.reserveBlocksToAttach('a', piece), blocks.reserveBlocksToAttach('a', piece)],
    [19, 16],
  )
  blocks.deductBlocksForResponse('a', 16 * replyPacketBytes)
  blocks.releaseReservedBlocks('a', piece)
  t.equal(
    blocks.reserveBlocksToAttach('a', piece),
    17,
    'one more makes up for a packet that the node may have repeated',
  )
  blocks.deductBlocksForResponse('a', 50)
  blocks.releaseReservedBlocks('a', piece)
  t.equal(
    blocks.reserveBlocksToAttach('a', piece),
    1,
    'a piece that is not there yet leaves its blocks unused',
  )
})

t.test('in a session, exactly the used reply blocks are replaced', async (t) => {
  const blocks = new ReplyBlockBudget()
  t.equal(blocks.reserveBlocksToAttach('a', login), replyBlocksKept + 1)
  blocks.deductBlocksForResponse('a', 100)
  t.equal(blocks.reserveBlocksToAttach('a', ping), 1)
  blocks.deductBlocksForResponse('a', 100)
  for (let i = 0; i < 5; i++) blocks.deductPushFromAllNodes(1_200)
  t.equal(blocks.reserveBlocksToAttach('a', ping), 6)
  blocks.deductBlocksForResponse('a', 100)
  blocks.deductPushFromAllNodes(3 * replyPacketBytes)
  t.equal(blocks.reserveBlocksToAttach('a', ping), 4, 'a long one uses several')
})

t.test('a push counts against every node, because its sender is unknown', async (t) => {
  const blocks = new ReplyBlockBudget()
  for (const address of ['a', 'b']) {
    blocks.reserveBlocksToAttach(address, login)
    blocks.deductBlocksForResponse(address, 100)
  }
  blocks.deductPushFromAllNodes(1_200)
  t.strictSame(
    [blocks.reserveBlocksToAttach('a', ping), blocks.reserveBlocksToAttach('b', ping)],
    [2, 2],
  )
})

t.test('after a new login, a node is assumed to have no earlier reply blocks', async (t) => {
  const blocks = new ReplyBlockBudget()
  for (let i = 0; i < 3; i++) t.equal(blocks.reserveBlocksToAttach('a', login), replyBlocksKept + 1)
})

t.test(
  'a request with a long response carries its reply blocks, up to what fits one request',
  async (t) => {
    const blocks = new ReplyBlockBudget()
    t.equal(blocks.reserveBlocksToAttach('a', hello), 9)
    t.equal(
      blocks.reserveBlocksToAttach('b', { ...hello, knownEpoch: 0 }),
      2,
      'without manifests it is short',
    )
    const warm = new ReplyBlockBudget()
    warm.reserveBlocksToAttach('a', login)
    warm.deductBlocksForResponse('a', 100)
    t.equal(
      warm.reserveBlocksToAttach('a', fetch(12_800)),
      1,
      'a short page comes by those that are kept',
    )
    warm.deductBlocksForResponse('a', 12_800)
    t.equal(warm.reserveBlocksToAttach('a', fetch(65_000)), 42)
    t.equal(new ReplyBlockBudget().reserveBlocksToAttach('a', fetch(1_000_000)), 44)
  },
)
