/** Tests how a node shares a slow transport. The simulated clock replaces the timers, so this needs its own process. */
import { randomBytes } from 'node:crypto'
import t, { type Test } from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { createSeededRandom } from '../../client/mixnet/seeded-random.js'
import type { SenderTag, TransportEvents } from '../../client/mixnet/transport.js'
import { FairQueue } from '../../node/mixnet/fair-queue.js'
import { defaultSettings } from '../../node/settings.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import { encodeRequest, type RequestBody } from '../../proto/requests/requests.js'
import { installSimulatedTime } from '../../tools/year/simulated-time.js'
import { messageTo } from './support/mailboxes.js'
import {
  Caller,
  expectKind,
  newOwner,
  newTag,
  startTestNode,
  type TestNodeOptions,
} from './support/node.js'

const time = installSimulatedTime()
const lookup = { kind: 'lookup', name: 'ada' } as const
const fetchAll = { kind: 'fetch', after: 0, bytesMax: 196_608 } as const
const chunk = { fileId: new Uint8Array(32), number: 0 }

/** Starts a node whose transport sends in order, at the speed of Nym's SDK on the public network. */
async function startSlowNode(t: Test) {
  const link = {
    packetMs: 4.6,
    roundTripMs: () => 470,
    losesProbes: false,
    freeAtMs: 0,
    packets: 0,
  }
  const awaited = new Map<SenderTag, () => void>()
  let events: TransportEvents
  function carry(bytes: Uint8Array, onArrival?: () => void): void {
    const packets = countReplyPackets(bytes.length)
    link.packets += packets
    link.freeAtMs = Math.max(link.freeAtMs, time.elapsedMs) + packets * link.packetMs
    if (onArrival)
      setTimeout(onArrival, Math.round(link.freeAtMs - time.elapsedMs + link.roundTripMs()))
  }
  const openCarrier: TestNodeOptions['openCarrier'] = async (given) => {
    events = given
    const transport = await createMemoryNetwork().open(events)
    transport.send = async (_to, bytes) =>
      carry(bytes, () => link.losesProbes || events.onFrame({ bytes }))
    transport.reply = async (tag, bytes) => carry(bytes, awaited.get(tag))
    return transport
  }
  const cleanUp = {
    teardown: (run: () => unknown) => t.teardown(() => time.outcome(Promise.resolve(run()))),
  }
  const clock = () => Date.now()
  const node = await time.outcome(
    startTestNode(cleanUp, { openCarrier, clock, settings: defaultSettings }),
  )
  const ask = async (body: RequestBody) =>
    expectKind(await time.outcome(new Caller(node, clock).ask(body)), body.kind)
  async function logIn(name: string): Promise<SenderTag> {
    const [caller, owner] = [new Caller(node, clock), newOwner()]
    await time.outcome(caller.claim(name, owner))
    expectKind(await time.outcome(caller.session('login', name, owner)), 'login')
    return caller.tag
  }
  const [ada, greedy] = [await logIn('ada'), await logIn('greedy')]
  const large = new Uint8Array(65_000)
  for (let i = 0; i < 3; i++)
    await ask({ kind: 'send', ...messageTo('greedy', { envelope: large }) })
  await ask({ kind: 'shelve', name: 'greedy', ...chunk, pieces: 1, piece: large })
  await time.pass(1_000)
  const send = (senderTag: SenderTag, body: RequestBody) =>
    events.onFrame({ senderTag, bytes: encodeRequest({ id: randomBytes(16), body }) })
  return {
    link,
    ada,
    greedy,
    send,
    async answerMs(tag: SenderTag, body: RequestBody = lookup): Promise<number> {
      const sinceMs = time.elapsedMs
      const answered = new Promise<number>((resolve) =>
        awaited.set(tag, () => resolve(time.elapsedMs - sinceMs)),
      )
      send(tag, body)
      return time.outcome(answered, 60_000)
    },
    /** Sends a request ten times a second from each of the tags, until the returned function is called. */
    flood(tags: () => SenderTag[], body: RequestBody): () => void {
      const timer = setInterval(() => {
        for (const tag of tags()) send(tag, body)
      }, 100)
      t.teardown(() => clearInterval(timer))
      return () => clearInterval(timer)
    },
  }
}

const freshTags = (count: number) => Array.from({ length: count }, newTag)
const fixedTags = freshTags(200)
const takeChunk = { kind: 'take-piece', ...chunk, bytesMax: 65_000 } as const
const floods: [string, (greedy: SenderTag) => SenderTag[], RequestBody][] = [
  ['one name fetches its mailbox', (greedy) => [greedy], fetchAll],
  ['one tag downloads a file', () => fixedTags.slice(0, 1), takeChunk],
  ['200 tags look up a name', () => fixedTags, lookup],
  ['200 tags download a file', () => fixedTags, takeChunk],
]

for (const [what, tags, body] of floods) {
  t.test(`a lookup takes at most twice its idle time while ${what}`, async (t) => {
    const { link, ada, greedy, answerMs, flood } = await startSlowNode(t)
    const idleMs = await answerMs(ada)
    flood(() => tags(greedy), body)
    await time.pass(10_000)
    const [sinceMs, before, stranger] = [time.elapsedMs, link.packets, newTag()]
    let longestMs = 0
    for (let i = 0; i < 10; i++) {
      longestMs = Math.max(longestMs, await answerMs(i % 2 ? ada : stranger))
      await time.pass(37 * i)
    }
    t.ok(longestMs <= 2 * idleMs, `${longestMs} ms, and ${idleMs} ms when idle`)
    const used = ((link.packets - before) * link.packetMs) / (time.elapsedMs - sinceMs)
    t.ok(used > 0.9, `the transport is busy ${Math.round(100 * used)} % of the time`)
  })
}

t.test('a new tag for each request does not displace logged-in names', async (t) => {
  const { ada, greedy, answerMs, flood } = await startSlowNode(t)
  const idleMs = await answerMs(ada)
  flood(() => freshTags(50), lookup)
  await time.pass(5_000)
  for (let i = 0; i < 5; i++) t.ok((await answerMs(ada)) <= 2 * idleMs)
  t.ok((await answerMs(greedy, fetchAll)) <= 3 * idleMs, 'nor their long answers')
})

t.test('keeps slow and fast transports busy although round trips vary', async (t) => {
  for (const packetMs of [12, 4.6, 1.2]) {
    const { link, flood } = await startSlowNode(t)
    const random = createSeededRandom(1)
    link.packetMs = packetMs
    link.roundTripMs = () => 340 + random.bytes(1)[0] + (random.chance(0.015) ? 1_650 : 0)
    const stop = flood(() => fixedTags.slice(0, 3), takeChunk)
    await time.pass(10_000)
    const before = link.packets
    await time.pass(20_000)
    stop()
    const used = ((link.packets - before) * packetMs) / 20_000
    t.ok(used > 0.9, `${packetMs} ms a packet: ${Math.round(100 * used)} %`)
  }
})

t.test('holds nothing back once a flood has ended, or its probes are lost', async (t) => {
  const { link, ada, greedy, send, answerMs, flood } = await startSlowNode(t)
  const stop = flood(() => [greedy], fetchAll)
  await time.pass(5_000)
  stop()
  await time.pass(20_000)
  const before = link.packets
  for (let i = 0; i < 2; i++) send(greedy, fetchAll)
  await time.pass(10)
  t.ok(link.packets - before > 240, 'two whole pages leave at once')
  flood(() => [greedy], fetchAll)
  await time.pass(5_000)
  link.losesProbes = true
  await t.resolves(answerMs(ada))
})

t.test('a full queue drops the last reply of the heaviest sender', async (t) => {
  const queue = new FairQueue()
  const [first, second, short] = [98, 2, 1].map((packets) => ({ packets }))
  for (const reply of [first, second])
    t.strictSame(queue.add({ kind: 'tag', id: 'heavy' }, reply, 0, 100), [])
  t.strictSame(queue.add({ kind: 'tag', id: 'light' }, short, 0, 100), [second])
  t.strictSame([queue.take(), queue.take(), queue.take()], [short, first, undefined])
})
