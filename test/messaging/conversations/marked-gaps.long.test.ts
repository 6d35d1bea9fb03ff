/** Tests the gaps before a message that arrives just after the removal of its device. */
import t from 'tap'
import { countGapNotes, createSettledGroup, day, hour, minute } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { Device, register } from './people.js'

for (const [title, days, number, notes] of [
  ['a returning device notes the gap before a marked message', 20, 3, 1],
  ['the marked message itself is no gap', 20, 2, 0],
  ['a removed device causes no note on a device that was not away', 0, 3, 0],
] as const)
  t.test(title, async (t) => {
    const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(6679)
    closeAtEnd(t, alice)
    world.office.keepCommitLog()
    await bob.messenger.sendGroup(key, 'first')
    await clock.pass(hour)
    const forge = await takeOver(bob, key)
    for (const one of [alice, phone, laptop]) await one.messenger.close()
    await clock.pass(days * day)
    register(world, 'bob', [new Device(world, 'bob')], 2)
    await alice.open()
    await alice.messenger.checkContact('bob')
    await clock.pass(minute)
    const position = { number, tag: 7, previousTag: 0, first: 1 }
    await forge(alice, {
      kind: 'text',
      id: world.random(16),
      text: 'late',
      sentAtMs: clock.nowMs(),
      position,
    })
    await clock.pass(hour)
    t.strictSame(await alice.texts(key), ['first', 'late'])
    t.equal(await countGapNotes(alice, key), notes)
  })
