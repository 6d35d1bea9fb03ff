/** Tests that one sender cannot harm the others at the responder, and that transports report lost replies. */
import t from 'tap'
import { withServerEvents } from '../../client/mixnet/nym-wasm-transport.js'
import type { FromWorker, WorkerStart } from '../../client/mixnet/worker-messages.js'
import { type FallbackDeps, FallbackTransport } from '../../node/responder/fallback-transport.js'
import { replyBlockLimits } from '../../node/responder/limits.js'
import { ReplyBlockTable } from '../../node/responder/reply-block-table.js'
import { matches } from '../support/matches.js'
import { createBlocks, hourMs, ResponderRig, tagOf } from './support/responder-rig.js'

const short = Uint8Array.of(9)
const extendedBytes = 32_000

function createRigWithSession(): ResponderRig {
  const rig = new ResponderRig()
  rig.routed.add(tagOf(0))
  rig.supply(0, createBlocks(10))
  return rig
}

function park(rig: ResponderRig, sender: number, packets: number): void {
  rig.supply(sender, [])
  rig.endpoint.reply(tagOf(sender), new Uint8Array(packets * 1_604 - 10))
}

t.test('extended packets do not raise the limit on a message', async (t) => {
  const rig = new ResponderRig()
  rig.supply(1, createBlocks(4_000), 1, extendedBytes)
  t.equal(rig.endpoint.counts.replyBlocks.senders, 0)
  rig.supply(1, createBlocks(1_000), 1, extendedBytes)
  matches(t, rig.endpoint.counts.replyBlocks, { blocks: 200, evicted: 800 })
})

t.test('resumed and retransmitted packets leave room for answers', async (t) => {
  const rig = createRigWithSession()
  for (let sender = 1; sender <= 40; sender++) park(rig, sender, 125)
  rig.isLinkUp = false
  for (let sender = 1; sender <= 40; sender++)
    rig.supply(sender, createBlocks(126), 1, extendedBytes)
  t.doesNotThrow(() => rig.endpoint.reply(tagOf(0), short))
  rig.isLinkUp = true
  rig.pass(600, 100)
  t.equal(rig.endpoint.counts.packets.sent, 5_001)
  rig.isLinkUp = false
  rig.pass(2_000)
  t.doesNotThrow(() => rig.endpoint.send(rig.address, short, 0))
})

t.test('a block resumes only one packet', async (t) => {
  const rig = new ResponderRig()
  park(rig, 1, 250)
  rig.isLinkUp = false
  rig.supply(1, createBlocks(51))
  for (let i = 0; i < 5; i++) rig.supply(1, [])
  park(rig, 2, 3_900)
  t.notOk(rig.endpoint.queue.isFull)
})

t.test("a sender's late acks do not delay retransmissions to others", async (t) => {
  const rig = createRigWithSession()
  rig.supply(1, createBlocks(10))
  rig.endpoint.reply(tagOf(1), short)
  rig.nowMs += 5_000
  rig.sent[0]?.acknowledge()
  rig.endpoint.reply(tagOf(0), short)
  rig.pass(1_000)
  t.equal(rig.endpoint.counts.packets.retransmitted, 1)
})

t.test("gives up strangers' unacknowledged packets first, and reports it", async (t) => {
  const rig = createRigWithSession()
  rig.endpoint.reply(tagOf(0), short)
  for (let sender = 1; sender <= 66; sender++) {
    park(rig, sender, 125)
    rig.supply(sender, createBlocks(126), 1, extendedBytes)
  }
  t.strictSame([...rig.lost], [tagOf(1)])
})

t.test('blocks belong to the next rotation only from the last epoch on', async (t) => {
  const kept = [2, 22.9, 23.5].map((hours) => {
    const rig = new ResponderRig()
    rig.nowMs = hours * hourMs
    rig.supply(1, createBlocks(3), 2)
    rig.pass(500)
    return rig.endpoint.counts.replyBlocks.blocks
  })
  t.strictSame(kept, [0, 0, 3])
})

t.test('a replay adds neither used nor held blocks', async (t) => {
  const rig = new ResponderRig()
  const blocks = createBlocks(3)
  rig.supply(1, blocks)
  rig.routed.add(tagOf(1))
  rig.endpoint.reply(tagOf(1), short)
  rig.supply(1, blocks)
  t.equal(rig.endpoint.counts.replyBlocks.blocks, 2)
  t.equal(rig.renewed.length, 1)
})

t.test('strangers get about 10 MiB of a table that is not full', async (t) => {
  const table = new ReplyBlockTable(replyBlockLimits, (tag) => tag === tagOf(0))
  for (let sender = 0; sender < 400; sender++) table.add(tagOf(sender), createBlocks(100), 1, 0)
  t.ok(table.counts.bytes < 11 * 2 ** 20)
  t.strictSame(
    [0, 1, 399].map((sender) => table.count(tagOf(sender))),
    [100, 0, 100],
  )
})

t.test('a restart of the SDK and a fallback report lost replies', async (t) => {
  const seen: unknown[] = []
  const events = {
    onFrame: () => {},
    onRepliesLost: () => seen.push('lost'),
    onOwnBlocksMislabelled: (areMislabelled: boolean) => seen.push(areMislabelled),
  }
  const messages = [
    { kind: 'labels', areMislabelled: true },
    { kind: 'ready' },
    { kind: 'labels', areMislabelled: false },
  ]
  const start = withServerEvents((_start, { onMessage }) => {
    onMessage(messages.shift() as FromWorker)
    return { post: () => {}, terminate: async () => {} }
  }, events)
  while (messages.length > 0) start({} as WorkerStart, { onMessage: () => {}, onEnd: () => {} })
  t.strictSame(seen.splice(0), [true, 'lost', false])
  const open = () => ({ close: async () => {} })
  const fallback = new FallbackTransport(
    { createResponder: open, openSdk: open } as unknown as FallbackDeps,
    events,
  )
  fallback.renew()
  await fallback.close()
  t.strictSame(seen, ['lost'])
})
