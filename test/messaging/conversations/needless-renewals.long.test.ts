/** Tests that a returning device loses no waiting message because a member adds it to the group again. */
import t, { type Test } from 'tap'
import type { ReceivedEnvelope } from '../../../client/messaging/mail/mail.js'
import { hasKey } from '../../../client/messaging/membership/group-states.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { countGapNotes, day, hour, minute } from './gaps.js'
import { createWorld, openUser, register } from './people.js'
import { closeAll, notesOf, queueChange } from './three-members.js'

async function createUsers(t: Test) {
  const world = createWorld(7202)
  const { clock, office } = world
  office.keepCommitLog()
  office.keepsWelcomes = true
  const [alice, bob, carol] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
  ]
  t.teardown(() => closeAll([alice, bob, carol]))
  await clock.pass(hour)
  return { world, clock, office, alice, bob, carol }
}

/** Invites carol while she is away. Bob writes, the admin adds carol's device again, and writes too. */
async function renewDuringAbsence(t: Test, awayMs: number) {
  const { clock, office, alice, bob, carol } = await createUsers(t)
  await carol.messenger.close()
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(hour)
  await bob.messenger.acceptRequest(key)
  await clock.pass(awayMs)
  await bob.messenger.sendGroup(key, 'Before')
  await clock.pass(hour)
  await closeAll([alice, bob])
  await queueChange(alice, key, { want: 'renew', name: 'carol', deviceKey: carol.signer.publicKey })
  await alice.open()
  await clock.pass(hour)
  await alice.messenger.sendGroup(key, 'After')
  await clock.pass(hour)
  await alice.messenger.close()
  return { clock, office, carol, key }
}

for (const days of [2, 20])
  t.test(
    `a device that was added again in ${days} days away first reads the earlier epochs`,
    async (t) => {
      const { clock, carol, key } = await renewDuringAbsence(t, days * day)
      await carol.open()
      await clock.pass(minute)
      t.strictSame(await carol.texts(key), ['Before', 'After'])
    },
  )

t.test('the new Welcome does not wait for a silent sequencer', async (t) => {
  const { clock, office, carol, key } = await renewDuringAbsence(t, 20 * day)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(4 * minute)
  t.strictSame(await carol.texts(key), ['After'])
  t.equal(await countGapNotes(carol, key), 1)
})

t.test('a device asks for no group whose Welcome it is about to fetch', async (t) => {
  const { clock, office, alice, carol } = await createUsers(t)
  await carol.messenger.send('alice', 'Hello')
  await clock.pass(hour)
  await alice.messenger.acceptRequest('@carol')
  await carol.messenger.close()
  await clock.pass(13 * day)
  await alice.messenger.close()
  // Carol asks for what she has missed, and gets an answer that lists the new group.
  await carol.open()
  await clock.pass(hour)
  await carol.messenger.close()
  await alice.open()
  const key = await alice.messenger.createGroup('Walks', ['carol'], { hasAdmins: true })
  await clock.pass(2 * hour)
  const { epoch } = await alice.memory.get('groups', key)
  // On a slow line, the answer comes long before the Welcome from another mailbox.
  const welcomeId = (await alice.memory.all('outbox')).find(({ invited }) => invited).messageId
  let welcome: ReceivedEnvelope | undefined
  carol.options = {
    openMailbox: (options) =>
      office.openMailbox({
        ...options,
        async take(arrived) {
          if (equalBytes(arrived.messageId, welcomeId)) welcome = arrived
          else await options.take(arrived)
          if (!welcome || office.waiting('carol', carol.signer.publicKey) > 1) return
          await clock.sleep(40_000)
          await options.take(welcome)
          welcome = undefined
        },
      }),
  }
  await carol.open()
  await clock.pass(4 * minute)
  t.equal(carol.messenger.conversation(key)?.standing, 'open')
  const requests = (await alice.memory.all('returns')).filter(
    (row) => row.key === `${key}/${bytesToHex(carol.signer.publicKey)}`,
  )
  t.strictSame(requests, [], 'alice has handled no rejoin request')
  t.equal((await alice.memory.get('groups', key)).epoch, epoch)
})

/** Alice writes to bob and goes away for a year. He gets only the Welcome, and then replaces his owner key. */
async function writeBeforeLongAbsence(t: Test) {
  const { world, clock, alice, bob, carol } = await createUsers(t)
  await bob.messenger.close()
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  await alice.messenger.close()
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(hour)
  await bob.messenger.close()
  const [{ key }] = await bob.memory.all('groups')
  await queueChange(bob, key, { want: 'refresh', name: 'bob' })
  await bob.open()
  await clock.pass(5 * day)
  await bob.messenger.close()
  register(world, 'bob', [bob], 2, carol.signer.publicKey)
  // The nodes forget that the Welcome was fetched.
  await clock.pass(385 * day)
  await bob.open()
  await clock.pass(hour)
  return { clock, alice, bob, key }
}

t.test('a device that has updated its leaf is not invited again', async (t) => {
  const { clock, alice, bob } = await writeBeforeLongAbsence(t)
  await alice.open()
  await clock.pass(10 * minute)
  await alice.messenger.accept('bob')
  await clock.pass(10 * minute)
  t.strictSame(await bob.texts('@alice'), ['Hello'])
  t.strictSame(await notesOf(bob, '@alice'), [])
  const [{ upkeep }] = await alice.memory.all('groups')
  t.notOk(hasKey(upkeep.neverUpdated, bob.signer.publicKey), 'the device keeps its leaf')
})

t.test(
  'an old message that waits in the outbox is encrypted again for a renewed device',
  async (t) => {
    const { clock, alice, bob, key } = await writeBeforeLongAbsence(t)
    await alice.open()
    await clock.pass(10 * minute)
    await alice.messenger.close()
    await queueChange(alice, key, { want: 'renew', name: 'bob', deviceKey: bob.signer.publicKey })
    await alice.open()
    await clock.pass(10 * minute)
    const { upkeep } = await alice.memory.get('groups', key)
    t.strictSame(upkeep.neverUpdated, [bob.signer.publicKey], 'the device has a new leaf')
    await alice.messenger.accept('bob')
    await clock.pass(10 * minute)
    t.strictSame(await bob.texts('@alice'), ['Hello'])
  },
)
