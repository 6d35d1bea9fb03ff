/** Tests messages and mailboxes of the nymCHAT server, beyond the recorded conversation. */
import t, { type Test } from 'tap'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { envelopeBytesMax } from '../../proto/limits.js'
import { clientFrames } from '../../proto/nymchat/frames.js'
import {
  encodeStoredMessage,
  serialiseSendContent,
  storedMessageId,
} from '../../proto/nymchat/message.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import {
  NymchatClient,
  newNymchatSigner,
  newNymchatTag,
  parseRepliesSentToTag,
} from '../../tools/fuzz/nymchat-client.js'
import type { SentFrame } from '../../tools/fuzz/nymchat-world.js'
import { testClock } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { minuteMs, open } from './server-world.js'

t.test('stores a message for an offline user, and delivers it after the next login', async (t) => {
  const clock = testClock()
  const { world, registered } = await open(t, { clock })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  // Bob disappears silently. His sender tag leads nowhere, which the server cannot detect.
  for (const text of ['one', 'two']) await alice.send('bob', text)
  t.equal(world.mailbox.waitingFor('bob').length, 2)
  clock.advance(minuteMs)
  bob.tag = newNymchatTag()
  const bodies = (contents: string[]) => contents.map((content) => JSON.parse(content).body)
  const [outcome, ...waited] = await bob.login()
  t.equal(outcome, 'success')
  t.strictSame(bodies(waited), ['one', 'two'])
  // A later frame from the tag that the messages were pushed to counts as confirmation that they arrived.
  clock.advance(minuteMs)
  await bob.sendFrameAndCollectOutput(clientFrames.query('alice'))
  t.equal(world.mailbox.waitingFor('bob').length, 0)
  bob.tag = newNymchatTag()
  t.strictSame(await bob.login(), ['success'], 'and do not come again')
  // A frame right after the push confirms nothing, because the message may still be in transit.
  await alice.send('bob', 'three')
  await bob.sendFrameAndCollectOutput(clientFrames.query('alice'))
  t.equal(world.mailbox.waitingFor('bob').length, 1)
  t.strictSame(await bob.login(), ['success'], 'the same tag has been given it')
})

t.test('keeps a message that the transport does not accept', async (t) => {
  const away = new Set<string>()
  const { world, registered } = await open(t, { takes: (tag) => !away.has(tag) })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  away.add(bob.tag)
  const said = await alice.send('bob', 'one')
  t.strictSame(parseRepliesSentToTag(said, alice.tag)[0]?.content, 'success', 'it is kept')
  away.clear()
  const again = await alice.send('bob', 'two')
  t.strictSame(
    parseRepliesSentToTag(again, bob.tag).map(({ content }) => JSON.parse(content).body),
    ['one', 'two'],
  )
  t.equal(world.mailbox.waitingFor('bob').length, 2)
  away.add(bob.tag)
  await alice.send('bob', 'three')
  away.clear()
  const [resumed] = parseRepliesSentToTag(
    await bob.sendFrameAndCollectOutput(clientFrames.query('alice')),
    bob.tag,
  )
  t.equal(JSON.parse(resumed.content).body, 'three', 'a frame resumes the delivery too')
})

t.test(
  "a send does not change the sender's route, and is delivered once however often it is replayed",
  async (t) => {
    const { world, registered } = await open(t)
    const [alice, bob] = [await registered('alice'), await registered('bob')]
    const frame = alice.sending('bob', 'x')
    const thief = newNymchatTag()
    const first = await world.handleFrame(frame, thief)
    t.strictSame(
      first.map(({ senderTag }) => senderTag),
      [bob.tag, thief],
      'the message, then the answer',
    )
    const second = await world.handleFrame(frame, thief)
    t.strictSame(
      second.map(({ senderTag }) => senderTag),
      [thief],
    )
    t.equal(parseRepliesSentToTag(second, thief)[0]?.content, 'success')
    const answer = await bob.send('alice', 'secret')
    t.strictSame(
      answer.map(({ senderTag }) => senderTag),
      [alice.tag, bob.tag],
    )
  },
)

t.test('a full mailbox drops nothing, and has space again once its owner is active', async (t) => {
  const clock = testClock()
  const { world, registered } = await open(t, { messagesMax: 3, clock })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  const send = async (text: string) =>
    parseRepliesSentToTag(await alice.send('bob', text), alice.tag)[0]?.content
  for (const text of ['one', 'two', 'three']) t.equal(await send(text), 'success')
  // The server cannot know whether the tag that the messages were pushed to still reaches bob.
  clock.advance(minuteMs)
  t.equal(await send('flood'), 'error: mailbox of recipient is full')
  t.equal(world.mailbox.waitingFor('bob').length, 3)
  await bob.sendFrameAndCollectOutput(clientFrames.query('alice'))
  t.equal(await send('four'), 'success')
})

t.test('tells the sender that a mailbox is full', async (t) => {
  const clock = testClock()
  const { registered } = await open(t, { messagesMax: 1, clock })
  const alice = await registered('alice')
  await registered('bob')
  clock.advance(26 * 60 * minuteMs)
  const first = await alice.send('bob', 'one')
  t.equal(parseRepliesSentToTag(first, alice.tag)[0]?.content, 'success')
  const second = await alice.send('bob', 'two')
  t.equal(
    parseRepliesSentToTag(second, alice.tag)[0]?.content,
    'error: mailbox of recipient is full',
  )
})

t.test('a message too large to store is delivered directly or refused', async (t) => {
  const clock = testClock()
  const { registered } = await open(t, { clock })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  const said = await alice.send('bob', 'x'.repeat(envelopeBytesMax))
  t.strictSame(
    said.map(({ senderTag }) => senderTag),
    [bob.tag, alice.tag],
  )
  t.equal(parseRepliesSentToTag(said, alice.tag)[0]?.content, 'success')
  clock.advance(26 * 60 * minuteMs)
  const later = await alice.send('bob', 'y'.repeat(envelopeBytesMax))
  t.strictSame(
    parseRepliesSentToTag(later, alice.tag).map(({ content }) => content),
    ['error: message too large'],
  )
})

t.test('answers with an error if the mailbox refuses or fails', async (t) => {
  let thrown: Error = new RefusedError('busy', 'Not now.')
  const { world, registered } = await open(t, {
    mailbox: (real) => ({ ...real, store: () => Promise.reject(thrown) }),
  })
  const [alice] = [await registered('alice'), await registered('bob')]
  const refused = await alice.send('bob', 'x')
  t.equal(parseRepliesSentToTag(refused, alice.tag)[0]?.content, 'error: message not accepted')
  t.strictSame(world.faults, [])
  thrown = new Error('disk')
  t.strictSame(await alice.send('bob', 'y'), [])
  t.strictSame(world.faults, [thrown], 'a fault is told of')
})

t.test('verifies messages again that reach the mailbox by another path', async (t) => {
  const { world, registered } = await open(t)
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  const put = async (envelope: Uint8Array, id: Uint8Array) => {
    const letter = { recipient: 'bob', messageId: id, envelope, receiptHash: new Uint8Array(32) }
    await world.mailbox.store(letter)
    await world.server.arrived('bob')
    return parseRepliesSentToTag(world.said(), bob.tag).map(({ content }) => content)
  }
  const content = serialiseSendContent({ sender: 'alice', recipient: 'bob', body: 'x' })
  const signature = signTextAsDerHex(alice.signer, content)
  const id = (n: number) => new Uint8Array(16).fill(n)
  const others = serialiseSendContent({ sender: 'alice', recipient: 'carol', body: 'x' })
  const nobody = serialiseSendContent({ sender: 'nobody', recipient: 'bob', body: 'x' })
  const forged = [
    encodeStoredMessage(content, signTextAsDerHex(bob.signer, content)),
    encodeStoredMessage(content, '00'),
    encodeStoredMessage(others, signTextAsDerHex(alice.signer, others)),
    encodeStoredMessage(nobody, signTextAsDerHex(alice.signer, nobody)),
    Uint8Array.of(2, 0xff),
    Buffer.from('\x02{"content": "{}"}'),
  ]
  for (const [i, envelope] of forged.entries()) t.strictSame(await put(envelope, id(i)), [])
  t.equal(world.mailbox.waitingFor('bob').length, 0, 'what is none is deleted')
  t.strictSame(await put(Uint8Array.of(1, 2, 3), id(100)), [])
  t.equal(world.mailbox.waitingFor('bob').length, 1, 'what is for native clients waits for them')
  const good = encodeStoredMessage(content, signature)
  t.strictSame(await put(good, storedMessageId(content, signature)), [
    '{"sender": "alice", "body": "x"}',
  ])
  t.strictSame(await put(good, id(101)), [], 'and comes once')
})

t.test(
  "relays a message to a recipient's home node, and also pushes it if the recipient is logged in here",
  async (t) => {
    const elsewhere = new Uint8Array(32).fill(7)
    const { world, registered } = await open(t, {
      newest: (name) => (name === 'bob' && isAway ? away : undefined),
    })
    let isAway = false
    const [alice, bob] = [await registered('alice'), await registered('bob')]
    const stored = world.newest('bob')
    if (stored === undefined) throw new Error('missing')
    const registration = { ...stored.certificate.registration, homeNodes: [elsewhere] }
    const away = { ...stored, certificate: { ...stored.certificate, registration } }
    isAway = true
    const frame = alice.sending('bob', 'x')
    const said = await alice.sendFrameAndCollectOutput(frame)
    t.strictSame(
      said.map(({ senderTag }) => senderTag),
      [bob.tag, alice.tag],
    )
    t.equal(world.mailbox.relayed.length, 1)
    t.equal(world.mailbox.relayed[0]?.envelope[0], 2)
    matches(t, world.mailbox.relayed[0], { recipient: 'bob', messageId: { length: 16 } })
    const again = await alice.sendFrameAndCollectOutput(frame)
    t.strictSame(
      again.map(({ senderTag }) => senderTag),
      [alice.tag],
      'once',
    )
  },
)

t.test('users at two nodes exchange messages', async (t) => {
  let isJoined = false
  // Each node knows the names of both, as the nodes of one federation do.
  const here: Awaited<ReturnType<typeof open>> = await open(t, {
    newest: (name) => (isJoined && name === 'bob' ? there.world.newest(name) : undefined),
  })
  const there = await open(t, {
    newest: (name) => (isJoined && name === 'alice' ? here.world.newest(name) : undefined),
  })
  const [alice, bob] = [await here.registered('alice'), await there.registered('bob')]
  isJoined = true
  t.match(await alice.ask(clientFrames.query('bob')), /^\{"username": "bob"/)
  const said = await alice.send('bob', 'hello')
  t.strictSame(
    said.map(({ senderTag }) => senderTag),
    [alice.tag],
  )
  t.equal(parseRepliesSentToTag(said, alice.tag)[0]?.content, 'success')
  const [letter] = here.world.mailbox.relayed
  if (letter === undefined) throw new Error('not relayed')
  await there.world.mailbox.store(letter)
  await there.world.server.arrived('bob')
  const heard = parseRepliesSentToTag(there.world.said(), bob.tag).map(({ content }) => content)
  t.strictSame(heard, ['{"sender": "alice", "body": "hello"}'])
  t.strictSame([...here.world.faults, ...there.world.faults], [])
})

t.test('stops serving a name that lists devices, has a new key or is retired', async (t) => {
  let change: object = {}
  const { world, registered } = await open(t, {
    newest: (name) => {
      if (name !== 'bob' || Object.keys(change).length === 0) return undefined
      return changed
    },
  })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  const stored = world.newest('bob')
  if (stored === undefined) throw new Error('missing')
  let changed = stored
  const become = (what: object) => {
    change = what
    const registration = { ...stored.certificate.registration, ...what }
    changed = { ...stored, certificate: { ...stored.certificate, registration } }
  }
  become({ devices: [newNymchatSigner().publicKey] })
  t.strictSame(await bob.login(), ['error: user not found'], 'its mail is where devices find it')
  const [answer] = parseRepliesSentToTag(await alice.send('bob', 'y'), alice.tag)
  t.equal(answer?.content, 'error: recipient not found', 'nobody could read it')
  become({ ownerKey: newNymchatSigner().publicKey })
  t.strictSame(await bob.login(), ['error: invalid signature'])
  const said = await alice.send('bob', 'x')
  t.strictSame(
    said.map(({ senderTag }) => senderTag),
    [alice.tag],
    'the route of the old owner is over',
  )
  become({ action: 'retire' })
  t.equal(await alice.ask(clientFrames.query('bob')), 'No user found')
  t.equal(await alice.ask(alice.sending('bob', 'y')), 'error: recipient not found')
  t.equal(await bob.ask(bob.sending('alice', 'y')), 'error: unrecognized sender username')
  t.equal(await bob.register(), 'error: username already in use')
  become({ homeNodes: [] })
  t.equal(await alice.ask(alice.sending('bob', 'z')), 'error: recipient not found')
})

t.test('one tag may serve a few names, and each name has one tag', async (t) => {
  const { world, registered } = await open(t)
  const alice = await registered('alice')
  const tag = newNymchatTag()
  const clients: NymchatClient[] = []
  for (let i = 0; i < 9; i++) {
    const client = new NymchatClient(world, `user-${i}`, { tag })
    t.equal(await client.register(), 'success')
    clients.push(client)
  }
  const tags = async (name: string) => (await alice.send(name, name)).map((one) => one.senderTag)
  t.strictSame(await tags('user-0'), [alice.tag], 'the first of nine is forgotten')
  t.strictSame(await tags('user-1'), [tag, alice.tag])
  const [moved] = clients.slice(-1)
  if (moved === undefined) throw new Error('missing')
  moved.tag = newNymchatTag()
  await moved.login()
  t.strictSame(await tags('user-8'), [moved.tag, alice.tag])
  t.strictSame(await tags('user-7'), [tag, alice.tag])
})

t.test('answers the frames of one sender in order, and limits how many may wait', async (t) => {
  const { world } = await open(t, { settings: { queueFramesMax: 4 } })
  const hand = (name: string) =>
    world.server.handle(Buffer.from(clientFrames.query(name)), 'tag' as SenderTag)
  const names = ['', 'n1', '', 'n2', 'n3', 'n4']
  await Promise.all(names.map(hand))
  const missing = "error: missing 'username' field"
  t.strictSame(
    parseRepliesSentToTag(world.said(), 'tag').map(({ content }) => content),
    [missing, 'No user found', missing, 'No user found'],
  )
  t.equal(world.server.counts.dropped.flooding, 2)
  world.server.stopTaking()
  await hand('n5')
  await world.server.settled()
  t.strictSame(world.said(), [])
})

t.test('makes no mailbox calls after it has stopped and settled', async (t) => {
  let asked = 0
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  let isHeld = false
  const { world, registered } = await open(t, {
    mailbox: (real) => ({
      ...real,
      async waiting(...wanted) {
        asked += 1
        if (isHeld) await held
        return real.waiting(...wanted)
      },
    }),
  })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  const content = serialiseSendContent({ sender: 'alice', recipient: 'bob', body: 'late' })
  const signature = signTextAsDerHex(alice.signer, content)
  const letter = {
    recipient: 'bob',
    messageId: storedMessageId(content, signature),
    envelope: encodeStoredMessage(content, signature),
    receiptHash: new Uint8Array(32),
  }
  isHeld = true
  await world.mailbox.store(letter)
  const arrived = world.server.arrived('bob')
  const before = asked
  world.server.stopTaking()
  let isSettled = false
  const settled = world.server.settled().then(() => {
    isSettled = true
  })
  await new Promise(setImmediate)
  t.notOk(isSettled, 'it waits for the mailbox that is being read')
  release()
  await Promise.all([settled, arrived])
  await world.server.arrived('bob')
  t.equal(asked, before, 'what arrives later is not looked at')
  t.strictSame(parseRepliesSentToTag(world.said(), bob.tag), [], 'and nothing was pushed')
  t.equal(world.mailbox.waitingFor('bob').length, 1, 'it waits for the next start')
  t.strictSame(world.faults, [])
})

t.test('derives the id of a message from its content and signature', async (t) => {
  const { world, registered } = await open(t)
  const alice = await registered('alice')
  await registered('bob')
  const ids = new Set<string>()
  for (const body of ['x', 'x', 'y']) {
    const content = serialiseSendContent({ sender: 'alice', recipient: 'bob', body })
    ids.add(bytesToHex(storedMessageId(content, signTextAsDerHex(alice.signer, content))))
  }
  t.equal(ids.size, 3, 'the same text signed again is another message')
  t.strictSame(world.faults, [])
})

/** Sets up Bob behind a transport that spends a reply block on each reply, and drops replies when it has none. */
async function withCountedBlocks(t: Test) {
  const clock = testClock()
  const { world, registered } = await open(t, { clock })
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  // The registration has brought twenty blocks and used two.
  const link = { blocks: 18, isAwake: true, reportsSupplies: true }
  const received: number[] = []
  let sent = 0
  function carry(frames: SentFrame[]): void {
    for (const { action, content } of parseRepliesSentToTag(frames, bob.tag)) {
      // The last block carries the request for ten more.
      if (link.blocks <= 1 && !link.isAwake) continue
      if (link.blocks <= 1) {
        link.blocks += 9
        if (link.reportsSupplies) world.server.recordRenewal(bob.tag as SenderTag, 0, 10)
      }
      link.blocks -= 1
      if (action === 'incomingMessage') received.push(Number(JSON.parse(content).body))
    }
  }
  return {
    link,
    received,
    async send(count: number, pauseMs: number): Promise<void> {
      for (let i = 0; i < count; i++) {
        clock.advance(pauseMs)
        carry(await alice.send('bob', String(sent++)))
      }
    },
    /** Lets Bob send a frame, and returns the number of messages that still wait for him. */
    async request(): Promise<number> {
      clock.advance(10 * minuteMs)
      link.isAwake = true
      link.blocks += 10
      carry(await bob.sendFrameAndCollectOutput(clientFrames.query('alice')))
      return world.mailbox.waitingFor('bob').length
    },
  }
}

t.test('repeats the pushes for which a sleeping client had left no reply blocks', async (t) => {
  const { link, received, send, request } = await withCountedBlocks(t)
  link.isAwake = false
  // Two retransmissions, which the node cannot see.
  link.blocks -= 2
  await send(30, 1_000)
  t.equal(received.length, 15)
  await request()
  t.equal(new Set(received).size, 30)
  await request()
  t.equal(await request(), 0)
})

t.test('pushes once to an idle client that supplies reply blocks', async (t) => {
  for (const pauseMs of [0, minuteMs]) {
    const { received, send, request } = await withCountedBlocks(t)
    await send(30, pauseMs)
    t.equal(await request(), 0)
    t.equal(received.length, 30)
  }
})

t.test('pushes at most three times through a transport that reports no supplies', async (t) => {
  const { link, received, send, request } = await withCountedBlocks(t)
  link.reportsSupplies = false
  await send(40, 0)
  for (let i = 0; i < 6; i++) await request()
  t.equal(await request(), 0)
  t.equal(received.filter((one) => one === 39).length, 3)
})

for (const loss of ['abandoned', 'restarted', 'refused']) {
  t.test(`repeats a push once when the client returns: ${loss}`, async (t) => {
    const clock = testClock()
    let refusedTag: string | undefined
    const { world, registered } = await open(t, { clock, takes: (tag) => tag !== refusedTag })
    const [alice, bob] = [await registered('alice'), await registered('bob')]
    if (loss === 'refused') refusedTag = bob.tag
    await alice.send('bob', 'hello')
    refusedTag = undefined
    if (loss === 'abandoned') world.server.recordLoss(bob.tag as SenderTag)
    if (loss === 'restarted') world.server.recordLoss()
    for (const expected of [1, 0]) {
      clock.advance(minuteMs)
      const frames = await bob.sendFrameAndCollectOutput(clientFrames.query('alice'))
      const pushes = parseRepliesSentToTag(frames, bob.tag).filter(
        ({ action }) => action === 'incomingMessage',
      )
      t.strictSame([pushes.length, world.mailbox.waitingFor('bob').length], [expected, expected])
    }
  })
}
