/** Tests messages of a member who may not set the timer, which state a change that the reader has missed. */
import t, { type Test } from 'tap'
import { day, hour, minute } from './gaps.js'
import { takeOver } from './hostile.js'
import { createWalks } from './walks.js'

/** Returns functions by which the admin alice and the member bob reach only carol's phone. */
async function createScene(t: Test, lifetimeMs: number) {
  const { world, clock, alice, bob, phone, laptop, key, restrict } = await createWalks(t)
  await laptop.messenger.close()
  await restrict()
  await alice.messenger.setLifetime(key, lifetimeMs)
  await clock.pass(hour)
  const senders = { alice: await takeOver(alice, key), bob: await takeOver(bob, key) }
  const write = async (name: 'alice' | 'bob', text: string, lifetime?: object) => {
    await clock.pass(minute)
    const content = { kind: 'text', id: world.random(16), text, sentAtMs: clock.nowMs(), lifetime }
    await senders[name](phone, content)
    await clock.pass(hour)
  }
  const textsAfterReading = async () => {
    await phone.messenger.noteShown((await phone.messenger.history(key)).map((one) => one.key))
    await clock.pass(2 * day)
    return phone.texts(key)
  }
  return { setAtMs: clock.nowMs(), write, textsAfterReading }
}

t.test('they disappear once an admin confirms the timer, and others stay', async (t) => {
  const { setAtMs, write, textsAfterReading } = await createScene(t, 0)
  const lifetime = { seconds: 86_400, setAtMs }
  await write('bob', 'Before')
  await write('bob', 'One', lifetime)
  await write('alice', 'Between')
  await write('bob', 'Two', lifetime)
  await write('alice', 'Confirmed', lifetime)
  t.strictSame(await textsAfterReading(), ['Before', 'Between'])
})

t.test('they stay once an admin confirms that the timer is off', async (t) => {
  const { setAtMs, write, textsAfterReading } = await createScene(t, day)
  const lifetime = { seconds: 0, setAtMs }
  await write('bob', 'Before')
  await write('bob', 'One', lifetime)
  await write('alice', 'Confirmed', lifetime)
  t.strictSame(await textsAfterReading(), ['One', 'Confirmed'])
})

t.test('each message counts with its own statement', async (t) => {
  const { setAtMs, write, textsAfterReading } = await createScene(t, 4 * 7 * day)
  const [first, second] = [
    { seconds: 86_400, setAtMs },
    { seconds: 0, setAtMs: setAtMs + 1 },
  ]
  await write('bob', 'First', first)
  await write('bob', 'Stating none')
  await write('bob', 'Second', second)
  await write('alice', 'First confirmed', first)
  await write('alice', 'Second confirmed', second)
  t.strictSame(await textsAfterReading(), ['Stating none', 'Second', 'Second confirmed'])
})

t.test('a timer that the member has made up never counts', async (t) => {
  const { setAtMs, write, textsAfterReading } = await createScene(t, 0)
  await write('bob', 'Made up', { seconds: 60, setAtMs })
  await write('alice', 'Another', { seconds: 86_400, setAtMs })
  t.strictSame(await textsAfterReading(), ['Made up'])
})
