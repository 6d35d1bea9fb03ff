/** Tests groups whose members have valid but unusual registrations. */
import t from 'tap'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, openUser } from './people.js'

const minuteMs = 60_000

t.test("a member named 'constructor' gets no message from before it joined", async (t) => {
  const world = createWorld(6510)
  const [alice, bob, late] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'constructor'),
  ]
  closeAtEnd(t, alice, bob, late)
  const key = await alice.messenger.createGroup('Walks', ['bob'])
  const secret = await alice.messenger.sendGroup(key, 'Secret')
  await world.clock.pass(minuteMs)
  await alice.messenger.invite(key, ['constructor'])
  await world.clock.pass(minuteMs)
  await alice.messenger.edit(secret.key, 'Still secret')
  await (await takeOver(late, key))(alice, {
    kind: 'text-state',
    state: 'wanted',
    ids: [hexToBytes(secret.id)],
  })
  await late.open()
  await alice.messenger.sendGroup(key, 'Welcome')
  await world.clock.pass(30 * minuteMs)
  t.strictSame(await late.texts(key), ['Welcome'])
})

t.test('members who list many unusable devices cannot block a removal', async (t) => {
  const world = createWorld(6511)
  const { office, clock, random } = world
  const alice = await openUser(world, 'alice')
  closeAtEnd(t, alice)
  const names = Array.from({ length: 10 }, (_, i) => `member${i}`)
  for (const name of names) {
    const member = await openUser(world, name)
    await clock.pass(1_000)
    await member.messenger.close()
  }
  const key = await alice.messenger.createGroup('Walks', names)
  for (const name of names) {
    const before = office.registered(name)
    office.register({
      ...before,
      sequence: 2,
      devices: [...before.devices, ...Array.from({ length: 7 }, () => random(33))],
    })
    await alice.messenger.checkContact(name)
  }
  await alice.messenger.remove(key, 'member0')
  await clock.pass(minuteMs)
  t.strictSame(alice.messenger.conversation(key)?.members, names.slice(1))
})
