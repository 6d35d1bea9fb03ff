/** Tests a setting that reaches one member before its sender's device is unlisted, and another member afterwards. */

import t from 'tap'
import type { Content } from '../../../client/messaging/content/content.js'
import { day, hour, minute } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, register } from './people.js'
import { createGroupOfThree } from './three-members.js'

for (const isInTime of [true, false])
  t.test(`members agree if ${isInTime ? 'one' : 'none'} has accepted the settings`, async (t) => {
    const world = createWorld(7307)
    const { clock } = world
    const { alice, bob, carol, key } = await createGroupOfThree(world)
    closeAtEnd(t, bob, carol)
    await clock.pass(2 * day)
    const { title } = bob.messenger.conversation(key)
    const send = await takeOver(alice, key)
    const lifetime = { seconds: day / 1000, setAtMs: clock.nowMs() }
    const settings: Content[] = [
      { kind: 'group-note', note: 'renamed', text: 'Hikes' },
      { kind: 'lifetime', id: world.random(16), lifetime },
    ]
    for (const setting of isInTime ? settings : []) await send(bob, setting)
    register(world, 'alice', [new Device(world, 'alice')], 2)
    await clock.pass(2 * minute)
    for (const setting of settings) await send(carol, setting)
    t.equal(carol.messenger.conversation(key).title, title, 'carol has refused them')
    await clock.pass(3 * hour)
    for (const { messenger } of [bob, carol]) {
      t.equal(messenger.conversation(key).title, isInTime ? 'Hikes' : title)
      t.equal(messenger.conversation(key).lifetimeMs, isInTime ? day : 0)
    }
  })
