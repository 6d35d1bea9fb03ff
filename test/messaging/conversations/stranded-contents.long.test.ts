/** Tests that a user's other device supplies a message whose writing device was closed before a mailbox had accepted it. */
import t from 'tap'
import { countGapNotes, createSettledGroup, day, hour } from './gaps.js'
import { type Device, openUser } from './people.js'

async function countEncrypted({ memory }: Device): Promise<number> {
  return (await memory.all('groups')).reduce((sum, { encrypted }) => sum + encrypted, 0)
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
