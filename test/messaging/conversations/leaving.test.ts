/** Tests what the other members show of a member who has left, and what they still send. */
import t from 'tap'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { createGroupOfThree, notesOf } from './three-members.js'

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

t.test('a member who has left gets no messages while no admin is online', async (t) => {
  const place = createWorld(812)
  const { clock, office } = place
  const { alice, bob, carol } = await createGroupOfThree(place)
  closeAtEnd(t, bob, carol)
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(hourMs)
  for (const each of [bob, carol]) await each.messenger.acceptRequest(key)
  await alice.messenger.close()
  const stateAtCarol = async (text: string) =>
    (await bob.messenger.history(key, { limit: 50 })).find((one) => one.text === text)?.deliveries
      ?.carol

  await bob.messenger.sendGroup(key, 'Before')
  await clock.pass(20_000)
  office.relayed.add('bob')
  await carol.messenger.leave(key)
  await bob.messenger.sendGroup(key, 'Crossing')
  await clock.pass(20_000)
  office.relayed.clear()
  office.relay()
  await clock.pass(hourMs)
  t.strictSame(await stateAtCarol('Before'), { state: 'delivered', isConfirmed: true })
  t.strictSame(await stateAtCarol('Crossing'), {
    state: 'failed',
    reason: "'carol' did not read it and is no longer in the group.",
    translatable: { code: 'recipient-left-unread', name: 'carol' },
  })

  const sentBefore = office.accepted.length
  const message = await bob.messenger.sendGroup(key, 'After')
  await clock.pass(60_000)
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice', 'carol'])
  t.strictSame(Object.keys(message.deliveries ?? {}), ['alice'])
  t.strictSame(
    office.accepted.slice(sentBefore).filter(({ recipient }) => recipient === 'carol'),
    [],
  )
})
