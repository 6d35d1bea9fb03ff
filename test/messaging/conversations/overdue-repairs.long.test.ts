/** A request or an answer that is overdue when a device opens must not spend the day's bytes on supplied messages. */
import t, { type Test } from 'tap'
import { day, hour, minute, openBeforeFetching } from './gaps.js'
import type { Device } from './people.js'
import { createWalks } from './walks.js'

/** The bytes of one day are enough for this many long texts. */
const textsPerDay = 31

/** Bob has missed the texts of three such days, and has asked for them. Both devices are closed. */
async function createLargeGap(t: Test) {
  const { clock, alice, bob } = await createWalks(t)
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  await bob.messenger.close()
  for (let i = 0; i < 3 * textsPerDay; i++)
    await alice.messenger.send('bob', `${i}`.padEnd(16_000, '.'))
  await clock.pass(20 * day)
  await alice.messenger.send('bob', 'This one reveals the gap')
  await clock.pass(minute)
  await alice.messenger.close()
  const visit = async (device: Device, ms: number): Promise<void> => {
    const fetch = await openBeforeFetching(device)
    await clock.pass(10_000)
    fetch()
    await clock.pass(ms)
    await device.messenger.close()
  }
  await visit(bob, hour)
  const expectTwoDaysOfTexts = async (): Promise<void> => {
    await bob.open()
    await clock.pass(minute)
    const { length } = await bob.texts('@alice')
    t.ok(length > 2 * textsPerDay, `${length} texts`)
  }
  return { clock, alice, bob, visit, expectTwoDaysOfTexts }
}

t.test('a device that opens reads the waiting answers before it asks again', async (t) => {
  const { clock, alice, bob, visit, expectTwoDaysOfTexts } = await createLargeGap(t)
  await visit(alice, hour)
  await clock.pass(2 * day)
  await visit(bob, 10_000)
  await visit(alice, hour)
  await visit(bob, hour)
  await visit(alice, hour)
  await expectTwoDaysOfTexts()
})

t.test('a device that opens reads the later requests before it answers', async (t) => {
  const { clock, alice, bob, visit, expectTwoDaysOfTexts } = await createLargeGap(t)
  let delivering: Promise<void> | undefined
  bob.options = {
    openMailbox: (options) =>
      bob.world.office.openMailbox({
        ...options,
        take: async (arrived) => {
          await delivering
          await options.take(arrived)
        },
      }),
  }
  await bob.open()
  await clock.pass(minute)
  // Bob's next request crosses the first day's answers, and Alice closes before she answers it.
  const { promise, resolve: deliver } = Promise.withResolvers<void>()
  delivering = promise
  await alice.open()
  await clock.pass(hour)
  const isAsked = async (): Promise<boolean> =>
    (await alice.memory.get('streams', '@bob')).answers.length > 0
  for (let minutes = 0; minutes < 600 && !(await isAsked()); minutes++) await clock.pass(minute)
  t.ok(await isAsked())
  await alice.messenger.close()
  deliver()
  await clock.pass(hour)
  await bob.messenger.close()
  await clock.pass(2 * day)
  await visit(alice, hour)
  await expectTwoDaysOfTexts()
})
