/** Checks that a member who has left is not also shown as removed. */
import t from 'tap'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { notesOf } from './three-members.js'

const hourMs = 3_600_000

for (const hasAdmins of [false, true]) {
  t.test(`a member leaves a group ${hasAdmins ? 'with' : 'without'} admins`, async (t) => {
    const place = createWorld(811)
    const [alice, bob, carol] = [
      await openUser(place, 'alice'),
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
    ]
    closeAtEnd(t, alice, bob, carol)
    const key = await bob.messenger.createGroup('Walks', ['alice', 'carol'], { hasAdmins })
    const expectDepartures = async (expected: string[]) => {
      await place.clock.pass(hourMs)
      for (const device of [alice, bob, carol]) {
        const notes = (await notesOf(device, key)).filter((note) => / (left|removed) /.test(note))
        t.strictSame(notes, expected, device.name)
      }
      t.strictSame(alice.messenger.conversation(key)?.members, ['bob'])
    }
    await place.clock.pass(hourMs)
    await carol.messenger.leave(key)
    await expectDepartures(['carol left carol'])

    await bob.messenger.invite(key, ['carol'])
    await place.clock.pass(hourMs)
    await bob.messenger.remove(key, 'carol')
    await expectDepartures(['carol left carol', 'bob removed carol'])
  })
}
