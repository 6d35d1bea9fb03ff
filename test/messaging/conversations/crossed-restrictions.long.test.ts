/** Tests a member who changes a setting while an admin's restriction of that right is on its way to him. */
import t from 'tap'
import { pictureDigestOf } from '../../../client/messaging/content/group-picture.js'
import { restatementsPerDayMax } from '../../../client/messaging/runtime/limits.js'
import { smallJpeg } from '../../support/small-jpeg.js'
import { day, hour, minute, openBeforeFetching, whileLosing } from './gaps.js'
import { takeOver } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import type { Device } from './people.js'
import { createWalks, settings } from './walks.js'

const first = { title: 'Walks', lifetimeMs: 0 }

function settingsOn({ messenger }: Device, key: string) {
  const { title, lifetimeMs } = messenger.conversation(key)
  return { title, lifetimeMs }
}

for (const hasEarlierSettings of [false, true])
  t.test(
    `all devices keep ${hasEarlierSettings ? "the admin's" : 'the first'} settings`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key, restrict, changeSettings } =
        await createWalks(t)
      if (hasEarlierSettings) await changeSettings(alice)
      await bob.messenger.close()
      const release = await openBeforeFetching(bob)
      await restrict()
      await bob.messenger.rename(key, 'Too late')
      await bob.messenger.setLifetime(key, day)
      await clock.pass(minute)
      release()
      await clock.pass(hour)
      for (const one of [alice, bob, phone, laptop])
        t.strictSame(settingsOn(one, key), hasEarlierSettings ? settings : first, one.name)
      const notes = (await phone.messenger.history(key)).filter(({ note }) => note === 'renamed')
      t.equal(
        notes.length,
        Number(hasEarlierSettings),
        'a member who has refused the change sees none',
      )
    },
  )

t.test('a member who has got the change before the restriction follows the admin', async (t) => {
  const { clock, alice, bob, phone, key, restrict } = await createWalks(t)
  const forge = await takeOver(bob, key)
  const titleVersion = { setAtMs: clock.nowMs(), isReported: false }
  const change = { kind: 'group-note', note: 'renamed', text: 'Hikes', titleVersion } as const
  await forge(phone, change)
  await restrict()
  t.equal(settingsOn(phone, key).title, 'Hikes')
  await forge(alice, change)
  await clock.pass(hour)
  for (const one of [alice, phone]) t.strictSame(settingsOn(one, key), first)
})

t.test('a member who keeps the keys of his epoch causes few messages of the admin', async (t) => {
  const { clock, alice, bob, phone, key, restrict } = await createWalks(t)
  const forge = await takeOver(bob, key)
  await restrict()
  const times = new Set<number>()
  for (let count = 0; count < 2 * restatementsPerDayMax; count++) {
    await forge(alice, { kind: 'group-note', note: 'renamed', text: `Forged ${count}` })
    await clock.pass(minute)
    times.add((await phone.memory.get('conversations', key)).titleSetAtMs)
  }
  t.equal(times.size, restatementsPerDayMax)
  t.strictSame(settingsOn(phone, key), first)
})

t.test('an admin who reads such a change late does not undo a later one', async (t) => {
  const { clock, alice, bob, phone, laptop, key, restrict, changeSettings } = await createWalks(t)
  await alice.messenger.changeRoles(key, { promote: ['carol'] })
  await clock.pass(hour)
  await bob.messenger.close()
  const release = await openBeforeFetching(bob)
  await restrict()
  await laptop.messenger.close()
  await bob.messenger.rename(key, 'Too late')
  await bob.messenger.setLifetime(key, day)
  await clock.pass(minute)
  release()
  await clock.pass(day)
  await changeSettings(phone)
  await clock.pass(day)
  await laptop.open()
  await clock.pass(hour)
  for (const one of [alice, bob, phone, laptop])
    t.strictSame(settingsOn(one, key), settings, one.name)
})

t.test(
  'such a change does not renew the time in which a member can backdate messages',
  async (t) => {
    const { world, clock, alice, bob, key, restrict, changeSettings } = await createWalks(t)
    const forge = await takeOver(bob, key)
    const sentAtMs = clock.nowMs()
    await restrict()
    await changeSettings(alice)
    const lifetimeOfBackdated = async (text: string) => {
      await forge(alice, {
        kind: 'text',
        id: world.random(16),
        text,
        sentAtMs,
        lifetime: { seconds: 86_400, setAtMs: 1 },
      })
      return (await alice.memory.all('history')).find((row) => row.text === text).lifetime?.seconds
    }
    t.equal(await lifetimeOfBackdated('Early'), 86_400)
    await clock.pass(15 * day)
    const lifetime = { seconds: 0, setAtMs: clock.nowMs() }
    await forge(alice, { kind: 'lifetime', id: world.random(16), lifetime, isKnown: false })
    t.equal((await alice.memory.get('conversations', key)).lifetime.setAtMs, lifetime.setAtMs + 1)
    t.equal(await lifetimeOfBackdated('Late'), settings.lifetimeMs / 1000)
  },
)

t.test('an admin does not state a picture that it has only from its inviter', async (t) => {
  const { clock, alice, bob, phone, key, restrict } = await createWalks(t)
  const forge = await takeOver(bob, key)
  await restrict()
  await alice.messenger.close()
  const picture = smallJpeg(0x40)
  const unverified = { atMs: 1, picture, digest: pictureDigestOf(picture) }
  const put = { ...unverified, key: `${key}/picture`, shelf: key }
  await alice.memory.commit([{ table: 'returns', put }])
  await alice.open()
  t.strictSame(alice.messenger.groupPicture(key), picture)
  const change = { picture: smallJpeg(0xc0), setAtMs: clock.nowMs(), isReported: false }
  await forge(alice, { kind: 'group-picture', ...change })
  await clock.pass(minute)
  t.equal((await alice.memory.get('returns', put.key)).atMs, 1)
  t.equal(phone.messenger.groupPicture(key), undefined)
})

t.test('a released client, which takes the last title that arrives, is sent none', async (t) => {
  const { clock, alice, bob, carol, key } = await createMixedGroup(t, 6622)
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hour)
  await bob.messenger.rename(key, 'Hikes')
  await clock.pass(hour)
  const forge = await takeOver(carol, key)
  await bob.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(hour)
  // The new title is still on its way to bob when he states the old one again.
  await whileLosing(bob, () => alice.messenger.rename(key, 'Climbs'))
  const titleVersion = { setAtMs: clock.nowMs(), isReported: false }
  await forge(bob, { kind: 'group-note', note: 'renamed', text: 'Too late', titleVersion })
  await clock.pass(minute)
  t.equal((await bob.memory.get('conversations', key)).titleSetAtMs, titleVersion.setAtMs + 1)
  t.equal(settingsOn(alice, key).title, 'Climbs')
})
