/** Tests a member who changes a setting while an admin's restriction of that right is on its way to him. */
import t from 'tap'
import { restatementsPerDayMax } from '../../../client/messaging/runtime/limits.js'
import { day, hour, minute, openBeforeFetching } from './gaps.js'
import { takeOver } from './hostile.js'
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
