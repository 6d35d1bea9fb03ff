/** Tests that a returning device loses no waiting message because a member adds it to the group again. */
import t, { type Test } from 'tap'
import type { ReceivedEnvelope } from '../../../client/messaging/mail/mail.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { countGapNotes, day, hour, minute } from './gaps.js'
import { createWorld, openUser } from './people.js'
import { closeAll } from './three-members.js'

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
  return { clock, office, alice, bob, carol }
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
  const deviceKey = carol.signer.publicKey
  const renewal = { group: key, want: 'renew', name: 'carol', deviceKey, attempts: 0, dueAtMs: 0 }
  const put = { ...renewal, key: `${key}/renew/carol/${bytesToHex(deviceKey)}`, shelf: key }
  await alice.memory.commit([{ table: 'wishes', put }])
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
