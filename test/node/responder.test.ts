/** Tests the responder without a network. The vectors come from Nym's Rust crates, on which nymCHAT's clients run. */
import t from 'tap'
import { parseAddress } from '../../client/mixnet/address.js'
import type { NymApiDocuments } from '../../client/mixnet/directory-download.js'
import { watchSdkMemory } from '../../client/mixnet/sdk-memory.js'
import { createSeededRandom } from '../../client/mixnet/seeded-random.js'
import { importPrivateKey } from '../../client/mixnet/wire/sphinx/keys.js'
import { decryptAsRecipient, encryptReply } from '../../node/responder/fragment-cipher.js'
import {
  type Fragment,
  parseFragment,
  removePadding,
  splitMessage,
} from '../../node/responder/fragments.js'
import {
  blockedPacketsMax,
  incompleteSetMsMax,
  packetLifetimeMs,
  requestReassemblyLimits,
} from '../../node/responder/limits.js'
import {
  decodeMessage,
  encodeBlockRequest,
  encodePlain,
  type RepliableMessage,
} from '../../node/responder/messages.js'
import { buildReplyPacket } from '../../node/responder/packets.js'
import { Reassembler } from '../../node/responder/reassembler.js'
import { ReplyBlockTable } from '../../node/responder/reply-block-table.js'
import { createRoutePlanner } from '../../node/responder/topology.js'
import { mockTime } from '../mixnet/mock-time.js'
import { matches } from '../support/matches.js'
import { loadVectors } from '../support/vectors.js'
import { createBlocks, hourMs, ResponderRig, tagOf } from './support/responder-rig.js'

const vectors = loadVectors('nym-layer') as {
  clients: { b: { encryption_private: string } }
  payloads: [{ fragment: string; payload: string }]
  chunking_linked: { message: string; fragments: string[] }
  fragments_negative: { name: string; bytes: string; error: string | null }[]
  repliable_messages: { kind: string; message?: string; surbs: string[]; bytes: string }[]
  reply_messages: [unknown, { recipient: string; amount: number; bytes: string }]
  flows: {
    reply_surb?: string
    fragment_bytes: string
    frame: string
    hops: { forward_ack?: { packet: string } }[]
  }[]
  surb_acks: [{ surb_ack: string }]
}
const bytes = (hex: string): Buffer => Buffer.from(hex, 'hex')
const hex = (value: Uint8Array | undefined): string | undefined =>
  value && Buffer.from(value).toString('hex')
const minuteMs = 60_000
const short = Uint8Array.of(9)
const ofPackets = (count: number): Uint8Array => new Uint8Array(count * 1_600)

function join(
  fragments: readonly Buffer[],
  reassembler = new Reassembler(requestReassemblyLimits),
): Buffer[] {
  return fragments.flatMap((one) => reassembler.add(parseFragment(one) as Fragment, 0) ?? [])
}

t.test("reads and answers the messages of Nym's Rust client, in both encodings", async (t) => {
  const [{ payload, fragment }] = vectors.payloads
  const key = importPrivateKey(bytes(vectors.clients.b.encryption_private))
  t.equal(hex(decryptAsRecipient(key, bytes(payload).subarray(405))), fragment)
  for (const one of vectors.fragments_negative)
    t.equal(!parseFragment(bytes(one.bytes)), one.error !== null, one.name)
  const linked = vectors.chunking_linked
  t.strictSame(join(linked.fragments.map(bytes).reverse()).map(hex), [linked.message])
  for (const one of vectors.repliable_messages) {
    const message = decodeMessage(bytes(`01${one.bytes}`)) as RepliableMessage
    t.strictSame([hex(message.bytes), message.blocks.map(hex)], [one.message, one.surbs], one.kind)
  }
  const [, request] = vectors.reply_messages
  t.equal(
    hex(encodeBlockRequest(parseAddress(request.recipient), request.amount)),
    `02${request.bytes}`,
  )
  const replies = vectors.flows.filter((flow) => flow.reply_surb !== undefined)
  t.equal(replies.length, 2)
  for (const { reply_surb = '', fragment_bytes, frame, hops } of replies) {
    const ack = bytes(vectors.surb_acks[0].surb_ack.slice(0, 38) + hops.at(-1)?.forward_ack?.packet)
    const { packet } = buildReplyPacket(
      bytes(reply_surb),
      { id: '', bytes: ack },
      bytes(fragment_bytes),
    )
    t.equal(hex(packet), frame.slice(8))
  }
})

t.test('joins fragments once, in any order, also at the edges of linked sets', async (t) => {
  const random = createSeededRandom(1)
  for (const length of [0, 9, 10, 2_549, 2_550, 5_093, 5_094]) {
    const message = random.bytes(length)
    const fragments = splitMessage(message, 17)
    t.strictSame(
      join(random.shuffled([...fragments, ...fragments]))
        .map(removePadding)
        .map(hex),
      [hex(message)],
    )
  }
  t.strictSame(join(splitMessage(new Uint8Array(11_000), 17)), [], 'five sets are too many')
  const sameId = ['8000000101010011111111', '8000000101010022222222'].map(bytes)
  t.equal(join(sameId).length, 2, 'two senders may pick the same id')
  const forgetful = new Reassembler({ bytesMax: 0, idsMax: 4 })
  const ten = Array.from({ length: 10 }, () => splitMessage(short)).flat()
  t.equal(join([...ten, ...ten], forgetful).length, 20, 'only the newest ids are remembered')
})

t.test('fuzz: colliding and linked fragments stay within the memory limit', async (t) => {
  const random = createSeededRandom(2)
  const reassembler = new Reassembler({ bytesMax: 8_000, idsMax: 4 })
  let [most, joined] = [0, 0]
  for (let i = 0; i < 10_000; i++) {
    const [id = 0, link = 0, total = 0, number = 0, length = 0] = random.bytes(5)
    const edge = (value: number): number => (value > 230 ? 255 : value % 4)
    const head = Buffer.of(
      128,
      0,
      0,
      id % 24,
      edge(total),
      edge(number),
      link & 128,
      0,
      0,
      link % 24,
    )
    const fragment = parseFragment(Buffer.concat([head], length))
    if (fragment && reassembler.add(fragment, 0)) joined += 1
    most = Math.max(most, reassembler.bytes)
  }
  t.ok(most > 7_000 && most <= 8_000 && joined > 100)
  reassembler.expire(incompleteSetMsMax + 1)
  t.equal(reassembler.bytes, 0)
})

t.test('fuzz: damaged messages are dropped or answered', async (t) => {
  const random = createSeededRandom(3)
  const below = (limit: number): number => Buffer.from(random.bytes(4)).readUInt32BE() % limit
  const samples = [
    ...vectors.repliable_messages.map((one) => `01${one.bytes}`),
    `02${vectors.reply_messages[1].bytes}`,
  ]
  const rig = new ResponderRig()
  for (let i = 0; i < 300; i++) {
    const message = bytes(samples[below(samples.length)] ?? '')
    const fields = [0, 17, 18, 19, 20, 21, 22 + 364, below(message.length)]
    do message[fields[below(fields.length)] ?? 0] = below(random.chance(0.8) ? 7 : 256)
    while (random.chance(0.4))
    const length = random.chance(0.2) ? below(message.length) : message.length
    for (const fragment of splitMessage(message.subarray(0, length))) rig.receiveFragment(fragment)
    rig.endpoint.receive(random.bytes([0, 21, 32, 1_643][below(4)] ?? 0))
    for (const { senderTag } of rig.frames.splice(0))
      if (senderTag) rig.endpoint.reply(senderTag, ofPackets(3))
  }
  // An ephemeral key of low order.
  rig.endpoint.receive(new Uint8Array(1_643))
  const ack = { id: '', bytes: new Uint8Array(405) }
  const packets = rig.sent.map(({ block }) =>
    buildReplyPacket(block as Buffer, ack, Buffer.alloc(1_611)),
  )
  t.ok(packets.length > 20 && packets.every(({ packet }) => packet.length === 2_413))
  t.ok(rig.endpoint.counts.packets.malformed > 300)
  rig.receiveFragment(splitMessage(encodePlain(short))[0] as Buffer)
  t.strictSame(rig.frames, [{ bytes: short }])
})

t.test('the table is bounded, and evicts strangers before sessions', async (t) => {
  const routed = new Set([tagOf(0)])
  const table = new ReplyBlockTable({ blocksPerSenderMax: 20, bytesMax: 100_000 }, (tag) =>
    routed.has(tag),
  )
  let [most, added] = [0, 0]
  const add = (sender: number, count: number): void => {
    table.add(tagOf(sender), createBlocks(count), 1, 0)
    most = Math.max(most, table.counts.bytes)
    added += count
  }
  const countsOf = (...senders: number[]): number[] => senders.map((one) => table.count(tagOf(one)))
  const addSessions = (from: number, to: number): void => {
    for (let sender = from; sender < to; sender++) {
      routed.add(tagOf(sender))
      add(sender, 20)
    }
  }
  add(0, 50)
  for (let sender = 1; sender < 500; sender++) add(sender, sender % 3)
  t.strictSame(countsOf(0, 1, 499), [20, 0, 1])
  addSessions(500, 520)
  t.ok(
    [...routed].every((tag) => table.count(tag) >= 2),
    'sessions give up their surplus first',
  )
  addSessions(520, 700)
  t.strictSame(countsOf(0, 499), [0, 1], 'strangers keep a share')
  t.ok(most <= 100_000)
  table.expire({ rotation: 2, epochs: 1, epochMs: hourMs, epochsPerRotation: 24 }, hourMs)
  matches(t, table.counts, {
    senders: 0,
    blocks: 0,
    bytes: 0,
    expired: added - table.counts.evicted,
  })
})

t.test('retransmits with backoff, until any of its acks arrives', async (t) => {
  const rig = new ResponderRig()
  rig.supply(1, createBlocks(30))
  rig.endpoint.reply(tagOf(1), short)
  rig.pass(100_000)
  t.strictSame(
    rig.sent.map(({ atMs }) => atMs / 1_000),
    [0, 1, 3, 7, 15, 23, 31, 39, 47, 55, 63],
  )
  rig.endpoint.reply(tagOf(1), short)
  rig.pass(2_000)
  rig.sent.at(-2)?.acknowledge()
  rig.endpoint.reply(tagOf(1), short)
  rig.pass(3_000)
  t.equal(rig.sent.length, 14, 'the late ack has raised the timeout')
  matches(t, rig.endpoint.counts.packets, { pending: 1, abandoned: 1 })
})

t.test('keeps the last block to ask for more, and resumes when they arrive', async (t) => {
  const rig = new ResponderRig()
  rig.supply(1, createBlocks(3))
  rig.endpoint.reply(tagOf(1), ofPackets(70))
  for (const count of [50, 20]) {
    t.strictSame(rig.sent.at(-1)?.message, { kind: 'block-request', address: rig.address, count })
    rig.supply(1, createBlocks(count))
  }
  matches(t, rig.endpoint.counts.packets, { sent: 70, blockRequests: 2 })
})

t.test('senders without blocks cannot displace a session, and a full queue refuses', async (t) => {
  const rig = new ResponderRig()
  rig.routed.add(tagOf(0))
  for (let sender = 0; sender < 30; sender++) {
    rig.supply(sender, [])
    rig.endpoint.reply(tagOf(sender), sender === 0 ? short : ofPackets(300))
  }
  t.ok(rig.endpoint.counts.packets.pending <= blockedPacketsMax)
  rig.supply(0, createBlocks(2))
  t.strictSame(
    rig.sent.map(({ message }) => message?.kind),
    ['reply'],
  )
  rig.pass(packetLifetimeMs, packetLifetimeMs)
  t.equal(rig.endpoint.counts.packets.pending, 0)
  rig.isLinkUp = false
  rig.endpoint.reply(tagOf(0), ofPackets(4_200))
  t.throws(() => rig.endpoint.reply(tagOf(0), short), { code: 'overloaded' })
})

for (const statesRotation of [true, false]) {
  t.test(
    `an idle sender with a route stays reachable for days; rotation stated: ${statesRotation}`,
    async (t) => {
      const rig = new ResponderRig()
      // The client learns of new keys 15 minutes late. A block's mark is the hour in which it was built.
      const supply = (sender: number): void => {
        const day = Math.floor((rig.nowMs - 15 * minuteMs) / hourMs / 24)
        rig.supply(
          sender,
          createBlocks(10, Math.floor(rig.nowMs / hourMs)),
          statesRotation ? 1 + (day % 2) : 0,
        )
      }
      rig.routed.add(tagOf(1))
      rig.nowMs = 12 * hourMs
      supply(1)
      supply(2)
      for (let seen = 0; rig.nowMs < 50 * hourMs; seen = rig.sent.length) {
        rig.pass(7 * minuteMs, 7 * minuteMs)
        // The first request is lost.
        if (rig.sent.length > Math.max(1, seen)) supply(1)
      }
      const hoursAndMarks = rig.sent.map(
        ({ atMs, block }) => `${Math.floor(atMs / hourMs)}:${block?.[0]}`,
      )
      t.strictSame(hoursAndMarks, ['24:12', '24:12', '47:24', '48:47'])
      t.equal(rig.renewed.length, 5)
      rig.endpoint.reply(tagOf(1), short)
      t.equal(rig.sent.at(-1)?.block?.[0], 48, 'the blocks of earlier keys are gone')
      t.throws(() => rig.endpoint.reply(tagOf(2), short), { code: 'unknown-tag' })
    },
  )
}

t.test('gives a limited number of blocks, and only to those whom it has asked', async (t) => {
  mockTime(t)
  const rig = new ResponderRig()
  const own = parseAddress(rig.address)
  const request = (address = own): Buffer =>
    splitMessage(encodeBlockRequest(address, 2 ** 31))[0] as Buffer
  rig.endpoint.send(rig.address, short, 5)
  rig.receiveFragment(request())
  rig.endpoint.receive(
    encryptReply(rig.replyKeys[0] as Buffer, request({ ...own, identity: Buffer.alloc(32, 1) })),
  )
  t.equal(rig.replyKeys.length, 5)
  for (const key of rig.replyKeys.slice(1)) rig.endpoint.receive(encryptReply(key, request()))
  t.equal(rig.replyKeys.length, 105)
})

t.test('routes avoid mixes that are unreliable or announce nonsense', async (t) => {
  const { address } = new ResponderRig()
  const key = address.split('@')[1]
  const good = {
    ed25519_identity_pubkey: key,
    x25519_sphinx_pubkey: key,
    ip_addresses: ['::1'],
    mix_port: 1,
    performance: '1',
  }
  const changes = [
    {},
    { performance: '0.4' },
    { ip_addresses: [] },
    { x25519_sphinx_pubkey: '1'.repeat(32) },
    { x25519_sphinx_pubkey: '?' },
  ]
  const data = changes.map((change, id) => ({ ...good, ...change, node_id: id }))
  const plan = (layer1: number[], to = parseAddress(address)): number[] | undefined => {
    const documents = {
      rewarded: { layer1, layer2: [0], layer3: [0] },
      mixes: { nodes: { data } },
      gateways: { nodes: { data: [good] } },
    }
    return createRoutePlanner(
      documents as unknown as NymApiDocuments,
      0,
    )(to)?.hops.map(({ length }) => length)
  }
  t.strictSame(plan([0, 1, 2, 3, 4]), [1, 1, 1, 1])
  t.equal(plan([1]), undefined)
  t.equal(plan([0], { ...parseAddress(address), encryption: new Uint8Array(32) }), undefined)
})

t.test('the SDK, which has no such limits, is restarted above a memory limit', async (t) => {
  const pass = mockTime(t, 10_000)
  const reasons: string[] = []
  const memory = { buffer: { byteLength: 512 * 2 ** 20 } }
  watchSdkMemory((reason) => reasons.push(reason))(memory)
  pass(10_000)
  memory.buffer = { byteLength: 513 * 2 ** 20 }
  pass(10_000)
  t.strictSame(reasons, ['the Nym client uses more than 512 MiB of memory, and is restarted'])
})

t.test('only lost packets to the own address count against the routes, until an ack', async (t) => {
  const rig = new ResponderRig()
  const { endpoint } = rig
  rig.supply(1, createBlocks(20))
  endpoint.reply(tagOf(1), new Uint8Array(1))
  rig.pass(20_000)
  t.notOk(endpoint.queue.areProbesLost, 'a sender cannot cause downloads with broken blocks')
  endpoint.send(rig.address, new Uint8Array(1), 0)
  rig.pass(20_000)
  t.ok(endpoint.queue.areProbesLost)
  rig.sent.findLast(({ block }) => block === undefined)?.acknowledge()
  t.notOk(endpoint.queue.areProbesLost)
})
