/** Tests that a user's devices still repair their direct conversation with a name that has retired. */

import t from 'tap'
import { backUpWithPositions, countGapNotes, day, hour } from './gaps.js'
import { openUser } from './people.js'
import { createWalks } from './walks.js'

for (const creator of ['dave', 'carol']) {
  for (const state of ['closed', 'closed from the start', 'restored']) {
    const title = `a device that was ${state} gets a chat that ${creator} began`
    t.test(title, async (t) => {
      const { world, clock, office, phone, laptop } = await createWalks(t)
      const dave = await openUser(world, 'dave')
      if (state === 'closed from the start') await laptop.messenger.close()
      if (creator === 'carol') await phone.messenger.send('dave', 'Hello')
      else await dave.messenger.send('carol', 'Hello')
      await clock.pass(hour)
      await phone.messenger.send('dave', 'Welcome')
      await clock.pass(hour)
      const restore = await backUpWithPositions(laptop)
      if (state !== 'restored') await laptop.messenger.close()
      await dave.messenger.send('carol', 'Expired')
      await clock.pass(16 * day)
      await dave.messenger.send('carol', 'Later')
      await clock.pass(16 * day)
      await dave.messenger.send('carol', 'Goodbye')
      await clock.pass(hour)
      await dave.messenger.close()
      office.retire('dave')
      await clock.pass(day)
      await (state === 'restored' ? restore() : laptop.open())
      await clock.pass(3 * hour)
      t.strictSame(await laptop.texts('@dave'), ['Hello', 'Welcome', 'Expired', 'Later', 'Goodbye'])
      await clock.pass(3 * day)
      t.strictSame(phone.warnings(), [])
      t.strictSame(await laptop.memory.all('doubts'), [])
      t.equal(await countGapNotes(laptop, '@dave'), 0)
    })
  }
}
