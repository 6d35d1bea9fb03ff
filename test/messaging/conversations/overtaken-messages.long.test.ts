/** Checks that a message that has reached a mailbox is shown or its loss is marked, in whatever order commits arrive. */
import t, { type Test } from 'tap'
import type { MailboxOptions, ReceivedEnvelope } from '../../../client/messaging/mail/mail.js'
import { pastEpochsMax } from '../../../client/messaging/runtime/limits.js'
import { matches } from '../../support/matches.js'
import { closeAtEnd } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, Device, register } from './people.js'
import { createGroupOfThree, notesOf, updateLeaf } from './three-members.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs
const secondNode = new Uint8Array(32).fill(2)

/** Gives carol a second home node that is down. It gets the envelopes that are sent during `divert`. */
async function groupWithOutage(t: Test) {
  const world = createWorld(6601)
  const members = await createGroupOfThree(world)
  const { alice, bob, carol } = members
  closeAtEnd(t, alice, bob, carol)
  await world.clock.pass(hourMs)
  await carol.messenger.close()
  const held: ReceivedEnvelope[] = []
  let isDiverting = false
  let client: MailboxOptions
  carol.options = {
    async openMailbox(options) {
      client = options
      const take = async (one: ReceivedEnvelope) =>
        isDiverting ? void held.push(one) : options.take(one)
      const mailbox = await world.office.openMailbox({ ...options, take })
      const down = { node: secondNode, state: 'unreachable', reason: 'It is down.' } as const
      return {
        ...mailbox,
        get homes() {
          return [...mailbox.homes, down]
        },
      }
    },
  }
  await carol.open()
  return {
    ...members,
    ...world,
    mailbox: () => client,
    async divert(send: () => Promise<unknown>) {
      isDiverting = true
      await send()
      await world.clock.pass(minuteMs)
      isDiverting = false
    },
    async endOutage() {
      for (const envelope of held.splice(0)) await client.take(envelope)
      await client.onRead?.(secondNode, world.clock.nowMs())
      await world.clock.pass(minuteMs)
    },
  }
}

const lossesOf = async (device: Device, key: string) =>
  (await notesOf(device, key)).filter((note) => note.includes('messages-lost'))

for (const [days, shown, notes] of [
  [13, ['1', '2', '3'], 0],
  [15, [], 1],
] as const) {
  t.test(`commits overtake messages at a home node that is down for ${days} days`, async (t) => {
    const { alice, bob, carol, key, clock, divert, endOutage } = await groupWithOutage(t)
    await divert(async () => {
      for (const text of ['1', '2', '3']) await alice.messenger.sendGroup(key, text)
    })
    await alice.messenger.close()
    await updateLeaf(bob, pastEpochsMax)
    await updateLeaf(carol)
    await updateLeaf(bob)
    await clock.pass(days * dayMs + 2 * hourMs)
    await endOutage()
    t.strictSame(await carol.texts(key), shown)
    t.equal((await lossesOf(carol, key)).length, notes)
    t.equal((await carol.memory.all('states')).length, 1, 'the retained keys are deleted')
  })
}

t.test('a removed member deletes the retained keys', async (t) => {
  const { alice, bob, carol, key, clock } = await groupWithOutage(t)
  await updateLeaf(bob, pastEpochsMax)
  t.ok((await carol.memory.all('states')).length > 1)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(minuteMs)
  t.strictSame(await carol.memory.all('states'), [])
})

t.test(
  '300 messages wait for their commit, also while the device is closed for weeks',
  async (t) => {
    const { alice, bob, carol, key, clock, office, divert, endOutage } = await groupWithOutage(t)
    await divert(() => updateLeaf(alice))
    await alice.messenger.close()
    office.silent.add('alice')
    const texts = Array.from({ length: 300 }, (_, i) => `News ${i}`)
    for (const text of texts) await bob.messenger.sendGroup(key, text)
    const held = async () => (await carol.memory.all('waiting')).length
    await clock.until(async () => (await held()) >= texts.length, 'all fetched')
    for (const { messenger } of [bob, carol]) await messenger.close()
    await clock.pass(20 * dayMs)
    await carol.open()
    await clock.pass(minuteMs)
    await endOutage()
    const shown = carol.events.flatMap((event) =>
      event.kind === 'message' && event.message.kind === 'text' ? [event.message.text] : [],
    )
    t.strictSame(shown, texts)
    t.strictSame(await lossesOf(carol, key), [])
  },
)

t.test('the gaps that one absence leaves at two home nodes cause one warning', async (t) => {
  const { carol, clock, mailbox, endOutage } = await groupWithOutage(t)
  await endOutage()
  const readBoth = async (position: number, state: { hasGap: boolean }) => {
    for (const node of [new Uint8Array(32), secondNode]) {
      await mailbox().positions?.save(node, position, state)
      await clock.pass(2 * dayMs)
    }
  }
  await readBoth(10, { hasGap: false })
  await readBoth(20, { hasGap: true })
  matches(t, carol.warnings(), [/^mailbox-gap/])
  await readBoth(30, { hasGap: true })
  t.equal(carol.warnings().length, 2, 'the next absence causes another one')
})

t.test(
  'a device that was closed asks for the messages at a home node that stays silent',
  async (t) => {
    const { alice, carol, key, clock, divert, endOutage, mailbox } = await groupWithOutage(t)
    await endOutage()
    await divert(() => alice.messenger.sendGroup(key, 'Stranded'))
    await carol.messenger.close()
    await clock.pass(8 * 60 * minuteMs)
    await carol.open()
    await clock.pass(61 * minuteMs)
    t.strictSame(await carol.texts(key), [], 'a short outage causes no requests')
    await mailbox().onRead?.(new Uint8Array(32), clock.nowMs())
    await clock.pass(120 * minuteMs)
    t.strictSame(await carol.texts(key), ['Stranded'])
  },
)

t.test('a leave note counts although its device was removed from the group first', async (t) => {
  const { alice, bob, carol, key, clock, divert, endOutage } = await groupWithOutage(t)
  await carol.messenger.sendGroup(key, 'Hello')
  await clock.pass(minuteMs)
  await alice.messenger.close()
  await divert(() => bob.messenger.leave(key))
  await bob.messenger.close()
  const recovered = new Device(bob.world, 'bob')
  register(bob.world, 'bob', [recovered], 2)
  await recovered.open()
  t.teardown(() => recovered.messenger.close())
  await clock.pass(7 * 60 * minuteMs)
  await endOutage()
  await carol.messenger.accept('bob')
  await clock.pass(60 * minuteMs)
  t.equal(recovered.messenger.conversation(key), undefined)
})

t.test('a member who has left is not shown as removed if the commit is read first', async (t) => {
  const { alice, bob, carol, key, clock, divert, endOutage } = await groupWithOutage(t)
  const notes = async () =>
    (await carol.messenger.history(key))
      .filter(({ names }) => names?.includes('bob'))
      .map(({ note, sender }) => `${sender} ${note}`)
  await alice.messenger.close()
  await divert(() => bob.messenger.leave(key))
  await alice.open()
  await clock.pass(10 * minuteMs)
  t.strictSame(await notes(), ['alice removed'])
  await endOutage()
  t.strictSame(await notes(), ['bob left'])
})

t.test('a leave note that is read after its commit does not remove the member again', async (t) => {
  const { alice, bob, carol, key, clock, divert, endOutage } = await groupWithOutage(t)
  await alice.messenger.close()
  await divert(() => bob.messenger.leave(key))
  await alice.open()
  await clock.pass(10 * minuteMs)
  await endOutage()
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(hourMs)
  t.strictSame(carol.messenger.conversation(key)?.members, ['alice', 'bob'])
})

t.test('a message is resent if a burst of commits has overtaken it on the way', async (t) => {
  const { clock, office, alice, bob, carol, key } = await createMixedGroup(t, 6672)
  await clock.pass(2 * dayMs)
  office.relayed.add('bob')
  await updateLeaf(carol, pastEpochsMax + 1)
  await bob.messenger.sendGroup(key, 'Late')
  await clock.pass(10_000)
  office.relayed.delete('bob')
  office.relay()
  await clock.pass(60_000)
  t.strictSame((await alice.texts(key)).slice(3), ['Late'])
  t.strictSame((await carol.texts(key)).slice(3), ['Late'])
})
