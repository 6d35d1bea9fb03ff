/** Tests members whose client breaks the rules. The tests get such a client by editing what a device has stored. */
import t from 'tap'
import { encodeInner } from '../../../client/messaging/content/inner-message.js'
import { encodeRemovalNotice } from '../../../client/messaging/content/removal-notice.js'
import { sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import type { RowChange } from '../../../client/messaging/store/message-store.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { createWorld, type Device, federationId, openUser } from './people.js'
import { closeAll, createGroupOfThree } from './three-members.js'

const hourMs = 3_600_000

async function restartWith(device: Device, change: RowChange): Promise<void> {
  await device.messenger.close()
  await device.memory.commit([change])
  await device.open()
}

t.test('a direct conversation is not used any more once a third person is added', async (t) => {
  const place = createWorld(911)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const eve = await openUser(place, 'eve')
  t.teardown(() => closeAll([alice, bob, eve]))
  await bob.messenger.send('alice', 'Just the two of us')
  await clock.pass(hourMs)
  await alice.messenger.send('bob', 'Good')
  await clock.pass(hourMs)

  const direct = await bob.memory.get('conversations', '@alice')
  if (direct === undefined) throw new Error('Bob has no conversation with Alice.')
  await restartWith(bob, { table: 'conversations', put: { ...direct, kind: 'group' } })
  await bob.messenger.invite('@alice', ['eve'])
  await clock.pass(hourMs)
  t.strictSame(alice.warnings(), ["group-stuck: 'bob' added people to a one-to-one conversation."])
  t.strictSame(await alice.memory.all('groups'), [], 'Alice keeps no keys that Eve shares')
})

t.test('a new member cannot ask for a message from before it joined', async (t) => {
  const place = createWorld(912)
  const { clock } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  t.teardown(() => closeAll([alice, bob, carol, dave]))
  const earlier = await alice.messenger.sendGroup(key, 'Shall we invite Dave?')
  await clock.pass(hourMs)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  const later = await alice.messenger.sendGroup(key, 'Welcome')
  await clock.pass(hourMs)

  // Dave drops the later message as well. Its return shows that Alice has answered the request.
  await restartWith(dave, { table: 'history', remove: later.key })
  t.strictSame(await dave.texts(key), [])
  const request = {
    key: `${key}/alice/wanted`,
    conversation: key,
    name: 'alice',
    about: 'wanted',
    ids: [earlier, later].map(({ id }) => hexToBytes(id)),
    dueAtMs: 0,
  } as const
  await restartWith(dave, { table: 'owed', put: request })
  await clock.pass(hourMs)
  t.strictSame(await dave.texts(key), ['Welcome'])
})

t.test('ignores a removal notice that answers no current request', async (t) => {
  const place = createWorld(913)
  const { clock, office, random } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  t.teardown(() => closeAll([alice, bob, carol]))
  const [group] = await bob.memory.all('groups')
  const deliver = office.direct.get(bob.address)
  if (group === undefined || deliver === undefined) throw new Error('Bob is not in the group.')

  const notice = encodeRemovalNotice(federationId, alice.signer, {
    request: random(16),
    groupId: hexToBytes(group.key),
    deviceKey: alice.signer.publicKey,
  })
  const envelope = await sealEnvelope({
    federationId,
    name: 'bob',
    deviceKeys: [bob.signer.publicKey],
    inner: encodeInner(notice, 'removal'),
    random,
  })
  await deliver({ messageId: random(16), envelope, storedAtMs: undefined })
  await alice.messenger.sendGroup(key, 'Still there?')
  await clock.pass(hourMs)
  t.equal(bob.messenger.conversation(key)?.standing, 'open')
  t.strictSame(await bob.texts(key), ['Still there?'])
  t.strictSame(bob.warnings(), [], 'the notice itself was valid')
})
