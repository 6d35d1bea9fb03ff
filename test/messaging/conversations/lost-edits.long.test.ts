/** Tests that a message is marked if a device has missed an edit that its author no longer has. */
import t from 'tap'
import type { Content } from '../../../client/messaging/content/content.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { countGapNotes, createSettledGroup, day, hour, minute, whileLosing } from './gaps.js'
import { takeOver } from './hostile.js'
import { createWorld, type Device, openUser } from './people.js'

async function shownOn({ messenger }: Device, key: string) {
  const messages = await messenger.history(key, { limit: 50 })
  return messages
    .filter(({ kind }) => kind === 'text')
    .map(({ text, isEditMissing }) => (isEditMissing ? `${text} (edit missing)` : text))
}

t.test('an unread message outlives the edit that has disappeared for its author', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(6621)
  await alice.messenger.setLifetime(key, 7 * day)
  const message = await alice.messenger.sendGroup(key, 'At six')
  await alice.messenger.sendGroup(key, 'Bring boots')
  await clock.pass(hour)
  await bob.messenger.close()
  await alice.messenger.edit(message.key, 'At five')
  const unseen = await alice.messenger.sendGroup(key, 'Never seen')
  await alice.messenger.edit(unseen.key, 'Edited, and never seen')
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(bob, key), ['At six (edit missing)', 'Bring boots'])
  t.equal(await countGapNotes(bob, key), 0)
})

t.test('the author has deleted the edited message for herself', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(6622)
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await Promise.all([bob.messenger.close(), laptop.messenger.close()])
  await alice.messenger.edit(message.key, 'At five')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await phone.messenger.close()
  await clock.pass(20 * day)
  await Promise.all([bob.open(), laptop.open()])
  await clock.pass(3 * hour)
  for (const one of [bob, laptop]) t.strictSame(await shownOn(one, key), ['At six (edit missing)'])

  await phone.open()
  await clock.pass(3 * hour)
  for (const one of [phone, laptop])
    t.strictSame(await shownOn(one, key), ['At five'], 'an own device supplies the edit')
})

t.test('a message is marked if an own device passes it on after the answer', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(6623)
  await laptop.messenger.close()
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await phone.messenger.close()
  await alice.messenger.edit(message.key, 'At five')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await clock.pass(20 * day)
  await laptop.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(laptop, key), [])
  await alice.messenger.close()
  await bob.messenger.react(message.key, '👍')
  await clock.pass(hour)
  await phone.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(laptop, key), ['At six (edit missing)'])
})

t.test('an edit that the author still has, or has deleted for all, leaves no mark', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(6624)
  const kept = await alice.messenger.sendGroup(key, 'At six')
  const deleted = await alice.messenger.sendGroup(key, 'Bring boots')
  await clock.pass(hour)
  await whileLosing(bob, async () => {
    await alice.messenger.edit(kept.key, 'At five')
    await alice.messenger.edit(deleted.key, 'Bring shoes')
    await clock.pass(minute)
    await alice.messenger.deleteForAll(deleted.key)
    await clock.pass(minute)
    await alice.messenger.deleteForMe([deleted.key])
  })
  await alice.messenger.sendGroup(key, 'Ready?')
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(bob, key), ['At five', 'Ready?'])
})

t.test('the mark stays until the last edit has arrived', async (t) => {
  const { clock, alice, phone, laptop, key } = await createSettledGroup(6625)
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await laptop.messenger.close()
  await alice.messenger.edit(message.key, 'At five')
  await clock.pass(hour)
  await phone.messenger.close()
  await alice.messenger.edit(message.key, 'At four')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await clock.pass(20 * day)
  await laptop.open()
  await clock.pass(3 * hour)
  await alice.messenger.close()
  await phone.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(laptop, key), ['At five (edit missing)'])
})

t.test('a lost edit leaves no mark if a later one has arrived', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(6626)
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await whileLosing(bob, () => alice.messenger.edit(message.key, 'At five'))
  await bob.messenger.close()
  await alice.messenger.edit(message.key, 'At four')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await bob.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(bob, key), ['At four'])
})

t.test('an own device passes a message on with its mark', async (t) => {
  const { clock, alice, phone, laptop, key } = await createSettledGroup(6627)
  await laptop.messenger.close()
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await phone.messenger.close()
  await alice.messenger.edit(message.key, 'At five')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await clock.pass(20 * day)
  await phone.open()
  await clock.pass(3 * hour)
  await alice.messenger.close()
  await laptop.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(laptop, key), ['At six (edit missing)'])
})

/** Returns an answer in which a device reports lost edits of these messages. */
function reportOfLostEdits({ name, signer }: Device, ids: readonly Uint8Array[]): Content {
  const entries = ids.map((of, i) => {
    return { first: 50 + i, last: 50 + i, tag: 1, previousTag: 1, lostEdit: { of, editedAtMs: 1 } }
  })
  const parts = [{ name, device: signer.publicKey, entries, isReset: false }]
  return { kind: 'gap-answer', parts, snapshot: [], hasMore: false }
}

t.test('a member can mark only her own messages', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(6628)
  const sent = [
    await alice.messenger.sendGroup(key, 'Hers'),
    await phone.messenger.sendGroup(key, 'Theirs'),
  ]
  await clock.pass(hour)
  const forge = await takeOver(alice, key)
  await forge(
    bob,
    reportOfLostEdits(
      alice,
      sent.map(({ id }) => hexToBytes(id)),
    ),
  )
  t.strictSame((await shownOn(bob, key)).sort(), ['Hers (edit missing)', 'Theirs'])
})

t.test(
  'a stranger stores no record of an unknown message, and a blocked name marks nothing',
  async (t) => {
    const world = createWorld(6629)
    const [bob, eve] = [await openUser(world, 'bob'), await openUser(world, 'eve')]
    const { id } = await eve.messenger.send('bob', 'Hello')
    await world.clock.pass(hour)
    const forge = await takeOver(eve, '@bob')
    await forge(bob, reportOfLostEdits(eve, [new Uint8Array(16)]))
    t.notOk((await bob.memory.all('seen')).some(({ lostEditAtMs }) => lostEditAtMs))
    await bob.messenger.acceptRequest('@eve')
    await bob.messenger.block('eve')
    await forge(bob, reportOfLostEdits(eve, [hexToBytes(id)]))
    t.strictSame(await shownOn(bob, '@eve'), ['Hello'])
  },
)

t.test('a report that arrives during a block is requested again afterwards', async (t) => {
  const world = createWorld(6630)
  const { clock } = world
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  const message = await alice.messenger.send('bob', 'At six')
  await clock.pass(hour)
  await bob.messenger.acceptRequest('@alice')
  await bob.messenger.send('alice', 'Fine')
  await clock.pass(hour)
  await whileLosing(bob, () => alice.messenger.edit(message.key, 'At five'))
  await bob.messenger.close()
  await alice.messenger.deleteForMe([message.key])
  await alice.messenger.send('bob', 'Ready?')
  await clock.pass(minute)
  await alice.messenger.close()
  await bob.open()
  await clock.pass(hour)
  await bob.messenger.block('alice')
  await alice.open()
  await clock.pass(hour)
  t.strictSame(await shownOn(bob, '@alice'), ['At six', 'Fine', 'Ready?'])
  await bob.messenger.unblock('alice')
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(bob, '@alice'), ['At six (edit missing)', 'Fine', 'Ready?'])
  t.equal(await countGapNotes(bob, '@alice'), 0)
})
