/** Tests the note for a missed first message, of which the author's later positions say that it preceded a newcomer. */
import t from 'tap'
import { countGapNotes, day, hour } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, Device, openUser, register } from './people.js'

for (const { lost, keepsWelcomes } of [
  { lost: 'first message', keepsWelcomes: true },
  { lost: 'Welcome and first message', keepsWelcomes: false },
])
  t.test(`a device notes an expired ${lost} after another has joined`, async (t) => {
    const world = createWorld(7403)
    const { clock, office } = world
    office.keepCommitLog()
    office.keepsWelcomes = keepsWelcomes
    const [erin, bob] = [await openUser(world, 'erin'), await openUser(world, 'bob')]
    const laptop = new Device(world, 'bob')
    closeAtEnd(t, erin, bob, laptop)
    await bob.messenger.close()
    await erin.messenger.send('bob', 'First')
    await clock.pass(16 * day)
    await erin.messenger.close()
    await clock.pass(4 * day)
    await bob.open()
    await clock.pass(20 * day)
    const { sequence, ownerKey } = office.registered('bob')
    register(world, 'bob', [bob, laptop], sequence + 1, ownerKey)
    await laptop.open()
    await bob.messenger.checkContact('bob')
    await clock.pass(hour)
    await erin.open()
    await clock.pass(hour)
    await erin.messenger.send('bob', 'Second')
    await clock.pass(hour)
    const shown = async () => [await bob.texts('@erin'), await countGapNotes(bob, '@erin')]
    t.strictSame(await shown(), [['Second'], 1])
    t.equal(await countGapNotes(laptop, '@erin'), 0, 'that message was not meant for the laptop')
    await bob.messenger.acceptRequest('@erin')
    await clock.pass(3 * hour)
    t.strictSame(await shown(), [['First', 'Second'], 0])
  })
