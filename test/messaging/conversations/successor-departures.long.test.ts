/** Tests that an admin who has left a group while its sequencer is gone does not read on in the successor. */

import t from 'tap'
import { day, hour } from './gaps.js'
import { createWorld, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

const stories = [
  { leaver: 'current', creator: 'current' },
  { leaver: '0.3.0', creator: 'current' },
  { leaver: 'current', creator: '0.3.0' },
]

for (const { leaver, creator } of stories)
  t.test(`a ${leaver} admin leaves, and a ${creator} client creates the successor`, async (t) => {
    const place = createWorld(5064)
    const { clock, office } = place
    const released = await loadReleasedMessenger('cc07c4f')
    const open = async (name, version) =>
      version === 'current'
        ? openUser(place, name)
        : (await openReleasedDevices(place, name, released))[0]
    const alice = await open('alice', leaver)
    const [bob, carol, dave] = [
      await open('bob', creator),
      await open('carol', 'current'),
      await open('dave', '0.3.0'),
    ]
    t.teardown(() => closeAll([alice, bob, carol, dave]))
    const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'], {
      hasAdmins: true,
    })
    await clock.pass(hour)
    for (const one of [bob, carol, dave]) await one.messenger.acceptRequest(key)
    await clock.pass(3 * hour)
    office.silent.add('alice')
    await alice.messenger.leave(key)
    await clock.pass(2 * day)
    const next = carol.messenger.currentGroup(key)
    t.not(next, key)
    office.silent.delete('alice')
    await clock.pass(day)
    await carol.messenger.sendGroup(next, 'Without alice')
    await clock.pass(day)
    t.strictSame(await alice.texts(next).catch(() => []), [])
    t.strictSame(carol.messenger.conversation(next).members, ['bob', 'dave'])
    for (const one of [bob, dave]) t.strictSame(await one.texts(next), ['Without alice'])

    await bob.messenger.invite(next, ['alice'])
    await clock.pass(day)
    t.equal(alice.messenger.conversation(next)?.standing, 'request', 'she can return')
    t.strictSame(carol.messenger.conversation(next).members, ['alice', 'bob', 'dave'])
  })
