/** Tests that a user's devices agree after they have changed different marks of a chat at the same time. */
import t from 'tap'
import { createSettledGroup, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'

for (const writer of ['phone', 'laptop', 'bob'] as const)
  for (const isMuted of [true, false])
    t.test(
      `an archiving crosses ${isMuted ? 'a mute' : 'its end'}, and ${writer} writes`,
      async (t) => {
        const { clock, key, ...devices } = await createSettledGroup(6687)
        const { alice, bob, phone, laptop } = devices
        closeAtEnd(t, alice, bob, phone, laptop)
        await phone.messenger.mark(key, { isMuted: !isMuted })
        await clock.pass(3 * hour)
        await phone.messenger.mark(key, { isMuted })
        await phone.messenger.close()
        await laptop.messenger.archive(key, 'until-text')
        await clock.pass(2 * minute)
        if (writer === 'phone') await phone.open()
        await devices[writer].messenger.sendGroup(key, 'Hello')
        await clock.pass(hour)
        if (writer !== 'phone') await phone.open()
        await clock.pass(6 * hour)
        const [one, other] = [phone, laptop].map(({ messenger }) => messenger.conversation(key))
        t.equal(one.isArchived, other.isArchived)
        t.equal(other.isMuted === true, isMuted)
      },
    )
