/** Tests that a device looks up unknown group members only when they write or are written to. */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openUser, register, type World } from './people.js'

/** Reopens a device, and returns a set that collects the names it looks up. */
async function withNotes(place: World, device: Device): Promise<Set<string>> {
  const asked = new Set<string>()
  if (device.isAlive) await device.messenger.close()
  const mail = place.office.mail(device.address, () => true)
  device.options = {
    mail: {
      ...mail,
      addressee(name, ...others) {
        asked.add(name)
        return mail.addressee(name, ...others)
      },
    },
  }
  await device.open()
  return asked
}

t.test(
  'a new member looks up the inviter first, then senders, then her own recipients',
  async (t) => {
    const place = createWorld(101)
    const { clock } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const names = Array.from({ length: 5 }, (_, i) => `friend${i}`)
    const friends: Device[] = []
    for (const name of names) friends.push(await openUser(place, name))
    const asked = await withNotes(place, bob)
    const walks = await alice.messenger.createGroup('Walks', ['bob', ...names])
    const isIn = (each: Device) => each.messenger.conversation(walks) !== undefined
    await clock.until(() => [bob, ...friends].every(isIn), 'joined')
    t.strictSame([...asked].sort(), ['alice', 'bob'])
    t.equal(bob.messenger.conversation(walks)?.members.length, names.length + 1)
    t.strictSame(
      bob.messenger.contacts().map(({ name }) => name),
      ['alice'],
    )

    await friends[3]?.messenger.acceptRequest(walks)
    await friends[3]?.messenger.sendGroup(walks, 'To the lake?')
    await clock.until(async () => (await bob.texts(walks)).length === 1, 'read')
    t.strictSame([...asked].sort(), ['alice', 'bob', 'friend3'])

    await bob.messenger.acceptRequest(walks)
    await bob.messenger.sendGroup(walks, 'Yes!')
    await clock.until(async () => (await friends[4]?.texts(walks))?.length === 2, 'answered')
    await clock.pass(10_000)
    t.strictSame([...asked].sort(), ['alice', 'bob', ...names].sort())
    t.equal(bob.messenger.contacts().length, names.length + 1)
    t.strictSame(bob.warnings(), [])
    for (const each of [alice, bob, ...friends]) await each.messenger.close()
  },
)

t.test(
  'hides messages from a device that its name does not list, and removes the device',
  async (t) => {
    const place = createWorld(102)
    const { clock } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const stolen = await openUser(place, 'carol')
    await bob.messenger.close()
    const walks = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
    await clock.until(() => stolen.messenger.conversation(walks) !== undefined, 'carol joined')
    await alice.messenger.close()
    // Carol has lost her device, and her name lists another one instead.
    register(place, 'carol', [bob], 2, stolen.signer.publicKey)
    await bob.open()
    await clock.until(() => bob.messenger.conversation(walks) !== undefined, 'bob joined')
    await stolen.messenger.acceptRequest(walks)
    await stolen.messenger.sendGroup(walks, 'It is me')
    await clock.until(() => bob.warnings().length > 0, 'not believed')
    matches(t, bob.warnings(), [/^unreadable: A message from 'carol' is hidden/])
    t.strictSame(await bob.texts(walks), [])
    const isOut = () => !bob.messenger.conversation(walks)?.members.includes('carol')
    await clock.until(isOut, 'taken out', 3_600_000)
    for (const each of [bob, stolen]) if (each.isAlive) await each.messenger.close()
  },
)
