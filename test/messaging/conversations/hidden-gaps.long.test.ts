/** Tests gaps that a full mailbox, a reused number or a later absence could hide. */

import t from 'tap'
import { envelopesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import {
  backUp,
  backUpWithPositions,
  countGapNotes,
  createSettledGroup,
  day,
  hour,
  minute,
  openBeforeFetching,
  whileLosing,
} from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { createWalks } from './walks.js'

t.test("one member's full mailbox stops no message to the others", async (t) => {
  const { clock, office, alice, bob, phone, laptop, key } = await createWalks(t)
  office.full.add('bob')
  for (let i = 0; i < envelopesPerGroupMax + 2; i++) await phone.messenger.sendGroup(key, `${i}`)
  await clock.pass(hour)
  const all = await phone.texts(key)
  for (const one of [alice, laptop]) t.strictSame(await one.texts(key), all)
  office.full.clear()
  await clock.pass(2 * hour)
  t.strictSame(await bob.texts(key), all)
})

for (const lost of [1, 3]) {
  t.test(
    `a missed message gets a note although a restore has reused ${lost} numbers`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
      const write = async (text: string) => {
        await alice.messenger.sendGroup(key, text)
        await clock.pass(hour)
      }
      const restore = await backUp(alice)
      for (let i = 0; i < lost; i++) await write(`Before ${i}`)
      for (const one of [bob, phone, laptop]) await one.messenger.close()
      await restore()
      await alice.messenger.changeRoles(key, { restrict: ['invite'] })
      await clock.pass(hour)
      await write('Expired')
      await alice.messenger.close()
      await clock.pass(15 * day)
      await alice.open()
      await write('Last')
      await alice.messenger.close()
      await bob.open()
      await clock.pass(10 * minute)
      t.strictSame((await bob.texts(key)).slice(lost), ['Last'])
      t.equal(await countGapNotes(bob, key), 1)
      await alice.open()
      await clock.pass(4 * hour)
      t.strictSame((await bob.texts(key)).slice(lost), ['Expired', 'Last'])
      t.equal(await countGapNotes(bob, key), 0)
    },
  )
}

t.test('a message that was missed before an absence precedes all those within it', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  for (const one of [phone, laptop]) await one.messenger.close()
  await whileLosing(bob, () => alice.messenger.sendGroup(key, 'First'))
  await clock.pass(2 * hour)
  await bob.messenger.close()
  await clock.pass(hour)
  await alice.messenger.sendGroup(key, 'Second')
  await clock.pass(hour)
  await alice.messenger.close()
  await phone.open()
  for (let i = 0; i < 210; i++) await phone.messenger.sendGroup(key, `${i}`)
  await clock.pass(hour)
  await phone.messenger.close()
  await clock.pass(40 * day)
  for (const one of [bob, phone, alice]) {
    await one.open()
    await clock.pass(2 * hour)
  }
  const rows = (await bob.memory.all('history')).filter(({ kind }) => kind === 'text')
  const texts = rows.sort((a, b) => a.place - b.place).map(({ text }) => text)
  t.strictSame(texts.slice(0, 3), ['First', 'Second', '0'])
})

t.test('a deleted message that nobody has read starts no timer on another device', async (t) => {
  const { clock, alice, phone, laptop, key } = await createWalks(t)
  await alice.messenger.setLifetime(key, day)
  await clock.pass(hour)
  const message = await alice.messenger.sendGroup(key, 'Unread')
  await clock.pass(hour)
  await whileLosing(laptop, () => alice.messenger.deleteForAll(message.key))
  await alice.messenger.sendGroup(key, 'Next')
  await clock.pass(2 * day)
  for (const one of [phone, laptop])
    t.equal((await one.memory.get('history', message.key))?.isDeleted, true)
})

t.test('an answer does not read the newer history again for each of its messages', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  for (const one of [phone, laptop]) await one.messenger.close()
  const write = async ({ messenger }, count: number) => {
    for (let i = 0; i < count; i++) await messenger.sendGroup(key, `${i}`)
  }
  await whileLosing(bob, () => write(alice, 50))
  await alice.messenger.close()
  await write(bob, 85)
  const { memory } = bob
  let rows = 0
  bob.memory = {
    ...memory,
    async page(table, ...query) {
      const page = await memory.page(table, ...query)
      if (table === 'history') rows += page.length
      return page
    },
  }
  await alice.open()
  await clock.pass(2 * hour)
  t.equal((await memory.all('history')).filter(({ kind }) => kind === 'text').length, 135)
  t.ok(rows < 1_000, `${rows} rows`)
})

for (const isConfirmed of [false, true]) {
  const state = isConfirmed ? 'confirmed' : 'posted'
  t.test(
    `an answer spends no bytes on messages that were ${state} after the request`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
      for (const one of [phone, laptop]) await one.messenger.close()
      await whileLosing(bob, () => alice.messenger.sendGroup(key, 'Missed'))
      await bob.messenger.close()
      await alice.messenger.sendGroup(key, 'Next')
      await clock.pass(minute)
      await alice.messenger.close()
      await bob.open()
      await clock.pass(hour)
      if (!isConfirmed) await bob.messenger.close()
      const fetch = await openBeforeFetching(alice)
      for (let i = 0; i < 50; i++) await alice.messenger.sendGroup(key, 'x'.repeat(15_000))
      await clock.pass(15 * minute)
      await bob.messenger.close()
      fetch()
      await clock.pass(20 * minute)
      await alice.messenger.close()
      await bob.open()
      await clock.pass(hour)
      const rows = (await bob.memory.all('history')).filter(({ kind }) => kind === 'text')
      t.equal(rows.length, 52)
    },
  )
}

t.test(
  'a device gets withheld messages from another own device if they overtook the unblocking',
  async (t) => {
    const { clock, alice, phone, laptop } = await createWalks(t)
    await alice.messenger.send('carol', 'Hello')
    await clock.pass(hour)
    await phone.messenger.block('alice')
    await clock.pass(hour)
    await alice.messenger.send('carol', 'Withheld')
    await clock.pass(hour)
    await whileLosing(laptop, () => phone.messenger.unblock('alice'))
    await alice.messenger.close()
    await laptop.messenger.unblock('alice')
    await clock.pass(2 * hour)
    t.strictSame(await laptop.texts('@alice'), ['Hello', 'Withheld'])
  },
)

for (const last of ['that device', 'the author']) {
  t.test(
    `a large gap that the author's other device supplies has a note until ${last} fills it`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
      for (const one of [alice, bob]) await one.messenger.close()
      for (let i = 0; i < 90; i++) await laptop.messenger.sendGroup(key, `${i}`.padEnd(15_000, '.'))
      await clock.pass(hour)
      for (const one of [phone, laptop]) await one.messenger.close()
      await clock.pass(20 * day)
      for (const one of [phone, bob]) await one.open()
      await clock.pass(4 * hour)
      const { length } = await bob.texts(key)
      t.ok(length > 0 && length < 90, `${length} messages`)
      t.equal(await countGapNotes(bob, key), 1)
      if (last === 'the author') {
        await phone.messenger.close()
        await laptop.open()
      }
      await clock.pass(4 * day)
      t.equal((await bob.texts(key)).length, 90)
      t.equal(await countGapNotes(bob, key), 0)
    },
  )
}

t.test("a missed title leaves no note once the author's other device has answered", async (t) => {
  const { clock, bob, laptop, key } = await createWalks(t)
  await laptop.messenger.sendGroup(key, 'One')
  await clock.pass(hour)
  await bob.messenger.close()
  await laptop.messenger.rename(key, 'Hikes')
  await laptop.messenger.sendGroup(key, 'Two')
  await clock.pass(hour)
  await laptop.messenger.close()
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(4 * hour)
  t.strictSame(await bob.texts(key), ['One', 'Two'])
  t.equal(bob.messenger.conversation(key)?.title, 'Hikes')
  t.equal(await countGapNotes(bob, key), 0)
})

t.test("a hole in what the author's other device passes on has a note", async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  for (const one of [alice, bob]) await one.messenger.close()
  await laptop.messenger.sendGroup(key, 'One')
  await clock.pass(hour)
  await whileLosing(phone, () => laptop.messenger.sendGroup(key, 'Two'))
  await phone.messenger.close()
  await laptop.messenger.sendGroup(key, 'Three')
  await clock.pass(hour)
  await laptop.messenger.close()
  await phone.open()
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(4 * hour)
  t.strictSame(await bob.texts(key), ['One', 'Three'])
  t.equal(await countGapNotes(bob, key), 1)
  await laptop.open()
  await clock.pass(day)
  t.strictSame(await bob.texts(key), ['One', 'Two', 'Three'])
  t.equal(await countGapNotes(bob, key), 0)
})

t.test('a new gap gets a note although the user has deleted that of an open one', async (t) => {
  const { clock, alice, bob } = await createWalks(t)
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  await alice.messenger.close()
  for (const round of [1, 2]) {
    await whileLosing(bob, async () => (await alice.open()).send('bob', `Lost ${round}`))
    await bob.messenger.close()
    await alice.messenger.send('bob', `Shown ${round}`)
    await clock.pass(minute)
    await alice.messenger.close()
    await bob.open()
    await clock.pass(10 * minute)
    t.strictSame((await bob.texts('@alice')).at(-1), `Shown ${round}`)
    t.equal(await countGapNotes(bob, '@alice'), 1)
    await bob.messenger.deleteConversation('@alice')
  }
})

t.test('a message that its author no longer has comes from another own device', async (t) => {
  const { clock, alice, phone, laptop, key } = await createWalks(t)
  await laptop.messenger.close()
  const first = await alice.messenger.sendGroup(key, 'One')
  await alice.messenger.sendGroup(key, 'Two')
  await clock.pass(20 * day)
  await alice.messenger.deleteForMe([first.key])
  await phone.messenger.close()
  await laptop.open()
  await clock.pass(20 * day)
  t.strictSame(await laptop.texts(key), ['Two'])
  await phone.open()
  await clock.pass(day)
  t.strictSame(await laptop.texts(key), ['One', 'Two'])
})

t.test('a passed-on reaction to a message that is gone leaves no note', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  const target = await alice.messenger.sendGroup(key, 'Gone')
  await clock.pass(hour)
  for (const one of [alice, bob]) await one.messenger.close()
  await laptop.messenger.sendGroup(key, 'One')
  await laptop.messenger.react(target.key, '👍')
  await laptop.messenger.sendGroup(key, 'Two')
  await clock.pass(hour)
  await laptop.messenger.close()
  await phone.messenger.deleteForMe([target.key])
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(4 * hour)
  t.strictSame(await bob.texts(key), ['Gone', 'One', 'Two'])
  t.equal(await countGapNotes(bob, key), 0)
})

for (const later of [[], ['Later']])
  t.test(`two overlapping restores lose no message, with ${later.length} after them`, async (t) => {
    const world = createWorld(7259)
    const { clock } = world
    const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
    closeAtEnd(t, alice, bob)
    const write = async (...texts: string[]) => {
      for (const text of texts) await alice.messenger.send('bob', text)
      await clock.pass(day)
    }
    await write('First')
    await bob.messenger.acceptRequest('@alice')
    await clock.pass(day)
    const restoreAlice = await backUpWithPositions(alice)
    await write('Lost 1', 'Lost 2', 'Lost 3')
    const restoreBob = await backUpWithPositions(bob)
    await restoreAlice()
    await clock.pass(day)
    await write('Between 1', 'Between 2')
    await restoreBob()
    await write(...later)
    t.strictSame(await bob.texts('@alice'), [
      ...['First', 'Lost 1', 'Lost 2', 'Lost 3', 'Between 1', 'Between 2'],
      ...later,
    ])
  })

for (const isAuthorAway of [true, false])
  t.test(
    `the requests after an absence are lost for days, and their author is ${isAuthorAway ? 'away' : 'online'}`,
    async (t) => {
      const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(7310)
      closeAtEnd(t, alice, bob, phone)
      await bob.messenger.close()
      await laptop.messenger.sendGroup(key, 'From the laptop')
      await clock.pass(hour)
      await laptop.messenger.close()
      if (isAuthorAway) await phone.messenger.close()
      await clock.pass(20 * day)
      world.office.swallowed.add('carol')
      await bob.open()
      await clock.pass(3 * day)
      world.office.swallowed.clear()
      t.strictSame(await bob.texts(key), [])
      if (isAuthorAway) await phone.open()
      await clock.pass(isAuthorAway ? 4 * hour : 6 * day)
      t.strictSame(await bob.texts(key), ['From the laptop'])
    },
  )
