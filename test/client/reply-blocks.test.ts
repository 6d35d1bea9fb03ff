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
  t.equal(blocks.take('a', lookup), 2)
  blocks.answered('a', 300)
  t.equal(blocks.take('a', lookup), 1, 'the spare one is still there')
  blocks.answered('a', 300)
  t.equal(blocks.take('b', lookup), 2, 'which is of no use to another')
})

t.test('a chunk request carries as many reply blocks as the chunk needs', async (t) => {
  t.equal(new ReplyBlockBudget().take('a', take(24_000)), 18)
  t.equal(new ReplyBlockBudget().take('a', take(65_000)), 44, 'the largest as well')
})

t.test('concurrent chunk requests each carry their own reply blocks', async (t) => {
  const blocks = new ReplyBlockBudget()
  const piece = take(16 * replyPacketBytes)
  t.strictSame([blocks.take('a', piece), blocks.take('a', piece)], [19, 16])
  blocks.answered('a', 16 * replyPacketBytes)
  blocks.release('a', piece)
  t.equal(
    blocks.take('a', piece),
    17,
    'one more makes up for a packet that the node may have repeated',
  )
  blocks.answered('a', 50)
  blocks.release('a', piece)
  t.equal(blocks.take('a', piece), 1, 'a piece that is not there yet leaves its blocks unused')
})

t.test('in a session, exactly the used reply blocks are replaced', async (t) => {
  const blocks = new ReplyBlockBudget()
  t.equal(blocks.take('a', login), replyBlocksKept + 1)
  blocks.answered('a', 100)
  t.equal(blocks.take('a', ping), 1)
  blocks.answered('a', 100)
  for (let i = 0; i < 5; i++) blocks.pushed(1_200)
  t.equal(blocks.take('a', ping), 6)
  blocks.answered('a', 100)
  blocks.pushed(3 * replyPacketBytes)
  t.equal(blocks.take('a', ping), 4, 'a long one uses several')
})

t.test('a push counts against every node, because its sender is unknown', async (t) => {
  const blocks = new ReplyBlockBudget()
  for (const address of ['a', 'b']) {
    blocks.take(address, login)
    blocks.answered(address, 100)
  }
  blocks.pushed(1_200)
  t.strictSame([blocks.take('a', ping), blocks.take('b', ping)], [2, 2])
})

t.test('after a new login, a node is assumed to have no earlier reply blocks', async (t) => {
  const blocks = new ReplyBlockBudget()
  for (let i = 0; i < 3; i++) t.equal(blocks.take('a', login), replyBlocksKept + 1)
})

t.test(
  'a request with a long response carries its reply blocks, up to what fits one request',
  async (t) => {
    const blocks = new ReplyBlockBudget()
    t.equal(blocks.take('a', hello), 9)
    t.equal(blocks.take('b', { ...hello, knownEpoch: 0 }), 2, 'without manifests it is short')
    const warm = new ReplyBlockBudget()
    warm.take('a', login)
    warm.answered('a', 100)
    t.equal(warm.take('a', fetch(12_800)), 1, 'a short page comes by those that are kept')
    warm.answered('a', 12_800)
    t.equal(warm.take('a', fetch(65_000)), 42)
    t.equal(new ReplyBlockBudget().take('a', fetch(1_000_000)), 44)
  },
)
