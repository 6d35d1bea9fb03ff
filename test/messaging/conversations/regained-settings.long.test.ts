/** Tests that members pass on a title that a released admin has not told a newcomer, as soon as they have the right. */

import t from 'tap'
import { day, hour } from './gaps.js'
import { createMixedGroup } from './mixed-group.js'

for (const change of [{ allow: ['rename'] }, { promote: ['bob'] }])
  t.test(`a newcomer gets the title after ${JSON.stringify(change)}`, async (t) => {
    const { clock, alice, dave, key } = await createMixedGroup(t, 7118)
    await alice.messenger.changeRoles(key, { promote: ['alice'], restrict: ['rename'] })
    await clock.pass(hour)
    await alice.messenger.rename(key, 'Hikes')
    await clock.pass(hour)
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(hour)
    await dave.messenger.acceptRequest(key)
    await clock.pass(day)
    t.equal(dave.messenger.conversation(key).title, 'Walks', 'no member can prove the title')
    await alice.messenger.changeRoles(key, change)
    await clock.pass(hour)
    t.equal(dave.messenger.conversation(key).title, 'Hikes')
  })
