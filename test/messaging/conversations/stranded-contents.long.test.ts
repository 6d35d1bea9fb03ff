/** Tests that a user's other device supplies a message whose writing device was closed before a mailbox had accepted it. */
import t from 'tap'
import { countGapNotes, createSettledGroup, day, hour } from './gaps.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { loadReleasedMessenger } from './released-messenger.js'

async function countEncrypted({ memory }: Device): Promise<number> {
  return (await memory.all('groups')).reduce((sum, { encrypted }) => sum + encrypted, 0)
}

/** Creates a group of bob, who has two devices, and carol, who has three. */
async function createGroupWithManyDevices({ hasReleasedClient = false } = {}) {
  const world = createWorld(6685)
  const { clock, office } = world
  office.placesKnownMs = 400 * day
  const bobs = [new Device(world, 'bob'), new Device(world, 'bob')]
  register(world, 'bob', bobs, 1)
  if (hasReleasedClient) bobs[1].program = await loadReleasedMessenger('cc07c4f')
  for (const one of bobs) await one.open()
  const [phone, laptop, tablet] = await openDevices(world, 'carol', 3)
  const alice = await openUser(world, 'alice')
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  await clock.pass(hour)
  for (const one of [...bobs, phone, laptop, tablet]) await one.messenger.acceptRequest(key)
  await clock.pass(2 * day)
  await tablet.messenger.close()
  const strand = async () => {
    office.full.add('bob')
    await laptop.messenger.sendGroup(key, 'Stranded')
    await clock.pass(2 * hour)
    await laptop.messenger.close()
    await clock.pass(2 * hour)
    office.full.clear()
  }
  return { clock, bobs, phone, laptop, tablet, key, strand }
}

for (const kind of ['group', 'direct chat'])
  t.test(`the phone supplies what the closed laptop could not send to a ${kind}`, async (t) => {
    const { world, clock, bob, phone, laptop, key } = await createSettledGroup(6681)
    await phone.messenger.send('bob', 'Hello')
    await clock.pass(hour)
    await bob.messenger.acceptRequest('@carol')
    await clock.pass(day)
    const chat = kind === 'group' ? key : '@carol'
    world.office.full.add('bob')
    if (kind === 'group') await laptop.messenger.sendGroup(key, 'Stranded')
    else await laptop.messenger.send('bob', 'Stranded')
    await clock.pass(2 * hour)
    await laptop.messenger.close()
    await clock.pass(2 * hour)
    world.office.full.clear()
    await clock.pass(2 * hour)
    t.notOk((await bob.texts(chat)).includes('Stranded'))
    await clock.pass(day)
    t.equal((await bob.texts(chat)).at(-1), 'Stranded')
    t.equal(await countGapNotes(bob, chat), 0)
    await clock.pass(2 * hour)
    const [last] = await phone.messenger.history(kind === 'group' ? key : '@bob', { limit: 1 })
    t.equal(last?.deliveries?.bob?.isConfirmed, true)
  })

t.test('the phone supplies a stranded edit that is not meant for a later member', async (t) => {
  const { world, clock, alice, bob, laptop, key } = await createSettledGroup(6684)
  const dave = await openUser(world, 'dave')
  const message = await laptop.messenger.sendGroup(key, 'Hello')
  await clock.pass(day)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await clock.pass(3 * day)
  world.office.full.add('bob')
  await laptop.messenger.edit(message.key, 'Stranded')
  await clock.pass(2 * hour)
  await laptop.messenger.close()
  await clock.pass(2 * hour)
  world.office.full.clear()
  await clock.pass(2 * hour)
  t.strictSame(await bob.texts(key), ['Hello'])
  await clock.pass(day)
  t.strictSame(await bob.texts(key), ['Stranded'])
  t.strictSame(await dave.texts(key), [])
})

t.test('each device of the recipient gets a stranded message, also one that is away', async (t) => {
  const { clock, bobs, key, strand } = await createGroupWithManyDevices()
  await bobs[1].messenger.close()
  await strand()
  await clock.pass(2 * day)
  await bobs[1].open()
  await clock.pass(day)
  for (const one of bobs) t.strictSame(await one.texts(key), ['Stranded'])
})

t.test('a message of a third own device does not end the wait for a report', async (t) => {
  const { clock, bobs, tablet, key, strand } = await createGroupWithManyDevices()
  for (const { messenger } of bobs) await messenger.close()
  await strand()
  await clock.pass(day)
  await tablet.open()
  await clock.pass(hour)
  await tablet.messenger.sendGroup(key, 'Tablet')
  await clock.pass(2 * hour)
  await tablet.messenger.close()
  await bobs[0].open()
  await clock.pass(2 * day)
  t.strictSame((await bobs[0].texts(key)).sort(), ['Stranded', 'Tablet'])
})

t.test('the check causes no gap note for a name that also has a client of 0.3.0', async (t) => {
  const { clock, bobs, phone, laptop, key } = await createGroupWithManyDevices({
    hasReleasedClient: true,
  })
  await phone.messenger.sendGroup(key, 'One')
  await laptop.messenger.sendGroup(key, 'Two')
  await clock.pass(3 * hour)
  await bobs[0].messenger.close()
  await clock.pass(12 * hour)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  await bobs[0].open()
  await clock.pass(day)
  t.strictSame((await bobs[0].texts(key)).sort(), ['One', 'Two'])
  t.equal(await countGapNotes(bobs[0], key), 0)
})

t.test('the phone asks nobody who has acknowledged the message', async (t) => {
  const { clock, phone, laptop, key } = await createSettledGroup(6682)
  await clock.pass(2 * day)
  await laptop.messenger.sendGroup(key, 'Hello')
  await clock.pass(6 * hour)
  const before = await countEncrypted(phone)
  await clock.pass(2 * day)
  t.equal(await countEncrypted(phone), before)
})

t.test('an absent member costs the phone one request, and no answer', async (t) => {
  const { clock, bob, phone, laptop, key } = await createSettledGroup(6683)
  await clock.pass(2 * day)
  await bob.messenger.close()
  await laptop.messenger.sendGroup(key, 'Hello')
  await clock.pass(6 * hour)
  const before = await countEncrypted(phone)
  await clock.pass(3 * day)
  await bob.open()
  await clock.pass(day)
  t.equal(await countEncrypted(phone), before + 1)
  t.strictSame(await bob.texts(key), ['Hello'])
})
