/**
 * Tests mailbox forwarding. When a name moves to other home nodes while one of its devices is offline, the old home
 * node forwards that device's messages to the new ones. Time and the other nodes are simulated; the database, mailboxes
 * and relay are real.
 */
import t from 'tap'
import { openMailboxes } from '../../node/mailboxes/mailboxes.js'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import { lookUpDeliveryState } from '../../node/messages/delivery-state.js'
import { createMailboxForwarder } from '../../node/messages/mailbox-forwarding.js'
import { defaultOutboxLimits, type OutboxLimits } from '../../node/relay/outbox.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CleanUp } from './support/directory.js'
import { phone, tablet } from './support/mailboxes.js'
import {
  dayMs,
  hourMs,
  nameOf,
  openWorld,
  receiptKeyOf,
  refusalOf,
  relayed,
  retentionMs,
  selfLabel,
  type World,
} from './support/relay-world.js'

const minuteMs = 60_000
const { leftMs } = defaultMailboxSettings

function openLeaving(t: CleanUp, limits?: OutboxLimits) {
  const world = openWorld(t, 1, limits)
  let elapsedMs = 0
  let parts = start()
  function start() {
    const { database, relay } = world
    const devicesOf = () => undefined
    const mailboxes = openMailboxes({ database, settings: defaultMailboxSettings, devicesOf })
    const handingOn = createMailboxForwarder({
      database,
      mailboxes,
      relay,
      leftMs,
      names: world,
      elapsedMs: () => elapsedMs,
      retentionMs: () => retentionMs,
      isHomeOf: ({ homeNodes }) => homeNodes.some((node) => bytesToHex(node) === world.here.id),
    })
    return { mailboxes, handingOn }
  }
  async function pass(ms: number, stepMs = minuteMs) {
    for (const endMs = elapsedMs + ms; elapsedMs < endMs; elapsedMs += stepMs) {
      while (await parts.mailboxes.sweepOneStep(world.nowMs));
      while (await parts.handingOn.step());
      await world.advance(stepMs)
    }
  }
  return {
    world,
    pass,
    get mailboxes() {
      return parts.mailboxes
    },
    async store(labels: readonly string[], ageMs = 0) {
      for (const label of labels) {
        const message = { ...relayed('ada', label), sentAtMs: world.nowMs - ageMs }
        const options = { devices: [phone, tablet], nowMs: world.nowMs, retentionMs }
        await parts.mailboxes.store(message, options)
      }
    },
    async fetch(device: Uint8Array, ...labels: readonly string[]) {
      const ids = labels.map((label) => relayed('ada', label).messageId)
      await parts.mailboxes.acknowledge('ada', device, ids)
    },
    async move(...homes: readonly string[]) {
      world.register('ada', homes)
      await parts.handingOn.registered('ada')
    },
    /** Simulates a crash and restart of the process. */
    crash() {
      world.crash()
      parts = start()
    },
    stateOf(label: string) {
      const { messageId } = relayed('ada', label)
      const knowing = { mailboxes: parts.mailboxes, relay: world.relay }
      return lookUpDeliveryState(knowing, 'ada', messageId, receiptKeyOf(label))
    },
  }
}

const idsAt = (world: World, node: string) =>
  world.node(node).brought.map(({ message }) => nameOf(message))
const idsOf = (...labels: readonly string[]) => labels.map((label) => nameOf(relayed('ada', label)))

t.test('forwards unfetched messages a few minutes after the move', async (t) => {
  const { world, pass, store, fetch, move, mailboxes, stateOf } = openLeaving(t)
  world.connect('new')
  world.register('ada', [selfLabel])
  await store(['first', 'both have it', 'second'], 13 * dayMs)
  await fetch(phone, 'first', 'both have it')
  await fetch(tablet, 'both have it')
  const untilMs = world.nowMs + dayMs
  await move('new')
  await pass(leftMs - minuteMs)
  t.equal(
    mailboxes.countWaitingMessages('ada', phone),
    1,
    'a device that knows of it can still fetch its own',
  )
  t.strictSame(idsAt(world, 'new'), [])
  await pass(3 * minuteMs)
  t.strictSame(idsAt(world, 'new'), idsOf('first', 'second'), 'the oldest first, each once')
  for (const { message } of world.node('new').brought) {
    t.equal(message.sentAtMs + retentionMs, untilMs, 'it lives no longer there')
  }
  t.equal(mailboxes.counts().waiting, 0)
  t.strictSame(['first', 'both have it', 'second'].map(stateOf), ['fetched', 'fetched', 'stored'])
  await pass(dayMs + 2 * hourMs, hourMs)
  t.strictSame(
    ['first', 'both have it', 'second'].map(stateOf),
    ['fetched', 'fetched', 'unknown'],
    'whoever took it knows the rest',
  )
})

t.test(
  'loses nothing if the new home node is unreachable or full, or if this node crashes',
  async (t) => {
    const leaving = openLeaving(t)
    const { world, pass, store, fetch, move, stateOf } = leaving
    const labels = Array.from({ length: 40 }, (_, i) => `text ${i}`)
    world.register('ada', [selfLabel])
    await store(labels)
    await fetch(phone, 'text 0')
    await move('new')
    leaving.crash()
    await pass(leftMs + minuteMs)
    leaving.crash()
    await pass(dayMs, hourMs)
    t.equal(world.relay.counts().queued, 40)
    t.strictSame([stateOf('text 0'), stateOf('text 39')], ['fetched', 'stored'], 'as before')
    world.node('new').refusal = refusalOf('mailbox-full')
    world.connect('new')
    await pass(dayMs, hourMs)
    t.equal(world.relay.counts().queued, 40)
    world.node('new').refusal = undefined
    await pass(hourMs)
    t.strictSame(new Set(world.node('new').has.keys()), new Set(idsOf(...labels)))
    t.strictSame(world.faults, [])
  },
)

t.test('a message that no home node accepts expires at its original time', async (t) => {
  const { world, pass, store, fetch, move, stateOf } = openLeaving(t)
  world.register('ada', [selfLabel])
  await store(['one', 'another'], 13 * dayMs)
  await fetch(phone, 'one')
  await move('new')
  await pass(dayMs - hourMs, hourMs)
  t.strictSame([stateOf('one'), stateOf('another')], ['fetched', 'stored'])
  await pass(2 * hourMs)
  t.strictSame([stateOf('one'), stateOf('another')], ['fetched', 'expired'])
  world.connect('new')
  await pass(hourMs)
  t.strictSame(idsAt(world, 'new'), [])
})

t.test('follows a name that moves again or moves back', async (t) => {
  const leaving = openLeaving(t)
  const { world, pass, store, fetch, move, stateOf } = leaving
  world.register('ada', [selfLabel])
  await store(['one'])
  await fetch(phone, 'one')
  await move('second')
  await pass(minuteMs)
  await move(selfLabel)
  await pass(hourMs)
  t.equal(
    leaving.mailboxes.countWaitingMessages('ada', tablet),
    1,
    'it was back before anything had left',
  )
  await move('second')
  await pass(leftMs + minuteMs)
  world.connect('third')
  await move('third')
  await pass(minuteMs)
  t.strictSame([idsAt(world, 'second'), idsAt(world, 'third')], [[], idsOf('one')])

  await move(selfLabel)
  await store(['one'])
  t.equal(leaving.mailboxes.countWaitingMessages('ada', tablet), 1, 'the third has handed it back')
  t.equal(stateOf('one'), 'fetched')
  await move('third')
  await pass(leftMs + minuteMs)
  t.strictSame(idsAt(world, 'third'), idsOf('one', 'one'), 'and gets it once more')
  t.equal(stateOf('one'), 'fetched', 'as it was long ago')

  await move(selfLabel)
  await store(['two'])
  world.disconnect('third')
  await move('third')
  await pass(leftMs + minuteMs)
  await move(selfLabel)
  await pass(minuteMs)
  t.strictSame([...world.here.has.keys()], idsOf('two'), 'what waits to leave comes back')
})

t.test('a clock change neither delays forwarding nor loses messages', async (t) => {
  for (const setMs of [-20 * hourMs, 20 * hourMs]) {
    const { world, pass, store, move } = openLeaving(t)
    world.connect('new')
    world.register('ada', [selfLabel])
    await store(['one'])
    await move('new')
    world.setClock(setMs)
    await pass(leftMs + minuteMs)
    t.strictSame(idsAt(world, 'new'), idsOf('one'))
  }
})

t.test('forwards gradually when there are more messages than the outbox holds', async (t) => {
  const leaving = openLeaving(t, { ...defaultOutboxLimits, recipientMessagesMax: 5 })
  const { world, pass, store, move } = leaving
  const labels = Array.from({ length: 12 }, (_, i) => `text ${i}`)
  world.register('ada', [selfLabel])
  await store(labels)
  await move('new')
  await pass(leftMs + minuteMs)
  t.equal(world.relay.counts().queued, 5)
  t.equal(leaving.mailboxes.countWaitingMessages('ada', tablet), 7)
  world.connect('new')
  await pass(3 * leftMs)
  t.strictSame(idsAt(world, 'new'), idsOf(...labels))
})

t.test('forwards nothing for names and devices that no longer exist', async (t) => {
  const { world, pass, store, move, mailboxes, stateOf } = openLeaving(t)
  world.connect('new')
  world.register('ada', [selfLabel])
  await store(['one'])
  await mailboxes.dropDataOfUnlistedDevices('ada', [])
  await move('new')
  await pass(hourMs)
  t.equal(stateOf('one'), 'expired')
  await store(['two'])
  await move()
  await pass(hourMs)
  t.equal(mailboxes.countWaitingMessages('ada', phone), 1, 'without home nodes it stays')
  world.register('ada', [], 'retire')
  await pass(hourMs)
  t.strictSame(idsAt(world, 'new'), [])
})

t.test("forwarding terminates even if a queue's counter is too high", async (t) => {
  const { world, pass, store, move } = openLeaving(t)
  world.connect('new')
  world.register('ada', [selfLabel])
  await store(['one'])
  world.database.sql.exec('UPDATE queues SET waiting = waiting + 1')
  await move('new')
  await pass(leftMs + minuteMs)
  t.strictSame(idsAt(world, 'new'), idsOf('one'))
})

t.test('a message id collision does not block forwarding', async (t) => {
  const { world, pass, store, move } = openLeaving(t)
  world.register('ada', ['new'])
  await world.take({ ...relayed('ada', 'one'), receiptHash: new Uint8Array(32) })
  world.register('ada', [selfLabel])
  world.here.refusal = refusalOf('busy')
  await store(['one', 'two'])
  await move('new')
  await pass(leftMs + minuteMs)
  world.connect('new')
  await pass(minuteMs)
  t.strictSame(new Set(idsAt(world, 'new')), new Set(idsOf('one', 'two')))
})
