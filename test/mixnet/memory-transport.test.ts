import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { messageBytesMaxDefault } from '../../client/mixnet/settings.js'
import type { ServerTransport } from '../../client/mixnet/transport.js'
import { matches } from '../support/matches.js'
import { clientCases, expectTransportError, serverCases } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { createInMemoryIdentityStore } from './in-memory-identity-store.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'

t.test('passes the conformance suite as a client', async (t) => {
  const network = createMemoryNetwork()
  const peer: ServerTransport = await network.open(new Inbox(answerEchoes(() => peer)))
  for (const { name, run } of clientCases) {
    await t.test(name, () =>
      run({
        open: (events) => network.open(events),
        peerAddress: peer.address,
        messageBytesMax: messageBytesMaxDefault,
      }),
    )
  }
  await peer.close()
})

t.test('passes the conformance suite as a server', async (t) => {
  const network = createMemoryNetwork()
  const store = createInMemoryIdentityStore()
  for (const { name, run } of serverCases) {
    await t.test(name, () =>
      run({
        open: (events) => network.open(events),
        openAsker: (events) => network.open(events),
        openKept: (events) => network.open(events, store),
        messageBytesMax: messageBytesMaxDefault,
      }),
    )
  }
})

t.test('the same seed gives the same losses, duplicates and reordering', async (t) => {
  const run = async () => {
    const network = createMemoryNetwork({ seed: 7, loss: 0.2, duplication: 0.2, reordering: 0.3 })
    const inbox = new Inbox()
    const receiver = await network.open(inbox)
    const sender = await network.open(new Inbox())
    for (let index = 0; index < 200; index++) {
      await sender.send(receiver.address, utf8(String(index)), 0)
    }
    const { lost, repeated } = network.counts
    const expected = 200 - lost + repeated
    await inbox.until(() => inbox.frames.length === expected, 'all that was not lost')
    await Promise.all([sender.close(), receiver.close()])
    t.ok(lost > 20 && lost < 70, `${lost} lost`)
    t.ok(repeated > 10 && repeated < 70, `${repeated} repeated`)
    return inbox.frames.map(({ bytes }) => new TextDecoder().decode(bytes))
  }
  const first = await run()
  t.strictSame(await run(), first)
  t.notSame(
    first,
    [...first].sort((left, right) => Number(left) - Number(right)),
    'not in order',
  )
})

t.test(
  'while the network is interrupted, sends wait, and then fail or leave once it is restored',
  async (t) => {
    const network = createMemoryNetwork({ waitMsMax: 40 })
    const inbox = new Inbox()
    const receiver = await network.open(inbox)
    const senderInbox = new Inbox()
    const sender = await network.open(senderInbox)
    network.interrupt()
    t.equal(sender.state, 'reconnecting')
    await expectTransportError(sender.send(receiver.address, utf8('too late'), 0), 'disconnected')
    const waiting = sender.send(receiver.address, utf8('in time'), 0)
    network.restore()
    await waiting
    await inbox.frame(({ bytes }) => sameBytes(bytes, utf8('in time')), 'the message that waited')
    t.strictSame(senderInbox.states, ['connected', 'reconnecting', 'connected'])
    t.equal(inbox.frames.length, 1)
    await Promise.all([sender.close(), receiver.close()])
  },
)

t.test('without replenishment, a reply waits for reply blocks', async (t) => {
  const network = createMemoryNetwork({ replenishSurbs: false })
  const inbox = new Inbox()
  const answerer = await network.open(inbox)
  const askerInbox = new Inbox()
  const asker = await network.open(askerInbox)
  await asker.send(answerer.address, utf8('one'), 1)
  const { senderTag } = await inbox.frame(() => true, 'the question')
  if (senderTag === undefined) throw new Error('no tag')
  await answerer.reply(senderTag, utf8('first'))
  await answerer.reply(senderTag, utf8('second'))
  await askerInbox.frame(() => true, 'the first reply')
  t.equal(askerInbox.frames.length, 1)
  await asker.send(answerer.address, utf8('more'), 1)
  await askerInbox.until(() => askerInbox.frames.length === 2, 'the second reply')
  await Promise.all([asker.close(), answerer.close()])
})

t.test('the reply blocks of a client that has restarted are unusable', async (t) => {
  const network = createMemoryNetwork()
  const inbox = new Inbox()
  const answerer = await network.open(inbox)
  const store = createInMemoryIdentityStore()
  const before = await network.open(new Inbox(), store)
  await before.send(answerer.address, utf8('question'), 5)
  const { senderTag } = await inbox.frame(() => true, 'the question')
  if (senderTag === undefined) throw new Error('no tag')
  await before.close()
  const afterInbox = new Inbox()
  const after = await network.open(afterInbox, store)
  await answerer.reply(senderTag, utf8('too late'))
  await answerer.send(after.address, utf8('plain'), 0)
  await afterInbox.frame(({ bytes }) => sameBytes(bytes, utf8('plain')), 'the plain message')
  t.equal(afterInbox.frames.length, 1)
  await Promise.all([after.close(), answerer.close()])
})

t.test('a renewed client keeps its address, and forgets earlier sender tags', async (t) => {
  const network = createMemoryNetwork()
  const inbox = new Inbox()
  const answerer = await network.open(inbox)
  const asker = await network.open(new Inbox())
  await asker.send(answerer.address, utf8('before'), 5)
  const { senderTag } = await inbox.frame(() => true, 'the question')
  if (senderTag === undefined) throw new Error('no tag')
  answerer.renew?.()
  t.equal(answerer.state, 'reconnecting')
  await expectTransportError(answerer.reply(senderTag, utf8('too late')), 'unknown-tag')
  await inbox.state('connected', 1)
  await asker.send(answerer.address, utf8('after'), 5)
  await inbox.frame(({ bytes }) => sameBytes(bytes, utf8('after')), 'the next question')
  await Promise.all([asker.close(), answerer.close()])
})

t.test('with a rate limit, sends wait and leave in order', async (t) => {
  const network = createMemoryNetwork()
  const inbox = new Inbox()
  const receiver = await network.open(inbox)
  const sender = await network.open(new Inbox(), undefined, { messagesPerSecond: 200 })
  let accepted = 0
  const sends = [0, 1, 2, 3, 4].map(async (i) => {
    await sender.send(receiver.address, Uint8Array.of(i), 0)
    accepted += 1
  })
  await new Promise((resolve) => setImmediate(resolve))
  t.ok(accepted < 5, 'not all at once')
  await Promise.all(sends)
  await inbox.until(() => inbox.frames.length === 5, 'all')
  t.strictSame(
    inbox.frames.map(({ bytes }) => bytes[0]),
    [0, 1, 2, 3, 4],
  )
  matches(t, [sender.traffic?.sentBytes, receiver.traffic?.receivedBytes], [5, 5])
  await Promise.all([sender.close(), receiver.close()])
})
