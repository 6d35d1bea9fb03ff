/** Tests that edited and deleted messages end up the same on all devices, in whatever order the updates arrive. */

import t from 'tap'
import { messageVersionsMax } from '../../../client/messaging/runtime/limits.js'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openDevices, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000
const earlier = await loadReleasedMessenger()

/**
 * Returns the history as the user sees it: each text with its earlier versions in brackets, and the kinds of system
 * messages.
 */
async function seen(device: Device, conversation: string): Promise<string[]> {
  const all = await device.messenger.history(conversation, { limit: 200 })
  return all.map(({ text, note, edited }) => {
    if (note !== undefined) return note
    return [text, ...(edited?.earlier.map((before) => `(${before.text})`) ?? [])].join(' ')
  })
}

async function lastOf(device: Device, conversation: string) {
  const message = (await device.messenger.history(conversation)).at(-1)
  if (message === undefined) throw new Error('Nothing is there.')
  return message
}

/** Sets up a conversation between bob and alice, who has two devices. */
async function friends(seed: number) {
  const place = createWorld(seed)
  const bob = await openUser(place, 'bob')
  const [laptop, phone] = await openDevices(place, 'alice', 2)
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  await laptop.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  await place.clock.pass(hourMs)
  return { place, clock: place.clock, office: place.office, bob, laptop, phone }
}

t.test(
  'an edit replaces the text on all devices, and earlier versions stay readable',
  async (t) => {
    const { clock, bob, laptop, phone } = await friends(321)
    const { key } = await lastOf(laptop, '@bob')
    matches(t, await laptop.messenger.edit(key, 'two'), {
      text: 'two',
      edited: { state: 'waiting' },
    })
    await clock.pass(5_000)
    t.strictSame(await seen(bob, '@alice'), ['two (one)'], 'it leaves at once')
    await clock.pass(hourMs)
    matches(t, await lastOf(laptop, '@bob'), { state: 'delivered', edited: { state: 'delivered' } })
    // Both devices edit concurrently.
    await Promise.all([laptop.messenger.edit(key, 'three'), phone.messenger.edit(key, 'four')])
    await clock.pass(2 * hourMs)
    const all = await Promise.all([seen(bob, '@alice'), seen(laptop, '@bob'), seen(phone, '@bob')])
    matches(t, all[0], [/^(three|four) \(one\) \(two\) \((three|four)\)$/])
    t.strictSame(all, [all[0], all[0], all[0]])
    t.strictSame(await laptop.memory.all('outbox'), [])
    await t.rejects(bob.messenger.edit((await lastOf(bob, '@alice')).key, 'x'), { code: 'refused' })
    await t.rejects(laptop.messenger.edit(key, ''), { code: 'invalid-input' })
    await closeAll([bob, laptop, phone])
  },
)

t.test(
  'handles an edit that overtakes its message, or whose message is lost or withheld',
  async (t) => {
    const { clock, office, bob, laptop, phone } = await friends(322)
    await bob.messenger.close()
    const { key } = await laptop.messenger.send('bob', 'two')
    await laptop.messenger.edit(key, 'three')
    await clock.pass(hourMs)
    office.reverseQueue('bob', bob.signer.publicKey)
    await bob.open()
    await clock.pass(hourMs)
    t.strictSame(await seen(bob, '@alice'), ['one', 'three (two)'])

    office.dropped.add('bob')
    const lost = await laptop.messenger.send('bob', 'four')
    await clock.pass(60_000)
    office.dropped.delete('bob')
    await laptop.messenger.edit(lost.key, 'five')
    await clock.pass(hourMs)
    t.strictSame(await seen(bob, '@alice'), ['one', 'three (two)', 'five (four)'])
    matches(t, await lastOf(laptop, '@bob'), { state: 'delivered', edited: { state: 'delivered' } })

    await bob.messenger.block('alice')
    const held = await laptop.messenger.send('bob', 'six')
    await clock.pass(hourMs)
    await laptop.messenger.edit(held.key, 'seven')
    await clock.pass(hourMs)
    matches(t, await lastOf(laptop, '@bob'), { state: 'held', edited: { state: 'held' } })
    await bob.messenger.unblock('alice')
    await clock.pass(3 * hourMs)
    t.strictSame(await seen(bob, '@alice'), ['one', 'three (two)', 'five (four)', 'seven'])
    matches(t, await lastOf(laptop, '@bob'), { state: 'delivered', edited: { state: 'delivered' } })
    for (const device of [bob, laptop, phone]) t.strictSame(await device.memory.all('owed'), [])
    await closeAll([bob, laptop, phone])
  },
)

t.test('a deleted message becomes a system message and does not reappear', async (t) => {
  const { clock, office, bob, laptop, phone } = await friends(323)
  const { key } = await laptop.messenger.send('bob', 'secret')
  await laptop.messenger.edit(key, 'still secret')
  await clock.pass(hourMs)
  await bob.messenger.react((await lastOf(bob, '@alice')).key, '🤫')
  matches(t, await laptop.messenger.deleteForAll(key), { kind: 'note', note: 'deleted', text: '' })
  await clock.pass(2 * hourMs)
  for (const [device, conversation] of [
    [bob, '@alice'],
    [laptop, '@bob'],
    [phone, '@bob'],
  ] as const) {
    t.strictSame(await seen(device, conversation), ['one', 'deleted'], device.name)
    const rows = JSON.stringify(await device.memory.all('history'))
    t.notMatch(rows, /secret/, 'nothing of it is kept')
    t.strictSame(await device.memory.all('outbox'), [])
  }
  t.equal((await bob.memory.all('news')).length, 1, 'the first text')
  await t.rejects(laptop.messenger.edit(key, 'again'), { code: 'unknown-name' })

  // The deletion arrives before the message, or the message is never sent.
  await bob.messenger.close()
  const early = await laptop.messenger.send('bob', 'typo')
  await clock.pass(60_000)
  await laptop.messenger.deleteForAll(early.key)
  await clock.pass(hourMs)
  office.reverseQueue('bob', bob.signer.publicKey)
  await bob.open()
  await clock.pass(2 * hourMs)
  t.strictSame(await seen(bob, '@alice'), ['one', 'deleted'])
  t.strictSame(await seen(laptop, '@bob'), ['one', 'deleted', 'deleted'])
  t.strictSame(await seen(phone, '@bob'), ['one', 'deleted'], 'its copy had not left')
  await laptop.messenger.send('carol', 'Are you there?')
  const unsent = await lastOf(laptop, '@carol')
  await laptop.messenger.deleteForAll(unsent.key)
  const carol = await openUser(laptop.world, 'carol')
  await clock.pass(2 * hourMs)
  t.strictSame(carol.messenger.conversations(), [])
  await closeAll([bob, laptop, phone, carol])
})

for (const ending of ['deleted', 'deleted on another device', 'expired'] as const) {
  t.test(`no version remains of a much edited message that is ${ending}`, async (t) => {
    const { clock, office, bob, laptop, phone } = await friends(329)
    const kept = await lastOf(laptop, '@bob')
    await laptop.messenger.edit(kept.key, 'kept')
    if (ending === 'expired') {
      // The laptop learns of the timer only after its edits, which therefore have no expiry of their own.
      office.dropped.add('alice')
      await bob.messenger.setLifetime('@alice', 5 * hourMs)
      await clock.pass(60_000)
      office.dropped.clear()
    }
    const { key } = await laptop.messenger.send('bob', 'secret 0')
    for (let i = 1; i <= messageVersionsMax + 2; i++)
      await laptop.messenger.edit(key, `secret ${i}`)
    if (ending === 'expired') await bob.messenger.send('alice', 'this carries the timer')
    await clock.pass(hourMs)
    if (ending === 'expired') await bob.messenger.noteShown([key.replace('@bob', '@alice')])
    else await (ending === 'deleted' ? laptop : phone).messenger.deleteForAll(key)
    await clock.pass(8 * hourMs)
    for (const device of [laptop, phone, bob]) {
      const texts = (await device.memory.all('history')).map(({ text }) => text)
      t.notMatch(texts.join(), /secret/, device.address)
    }
    const own = await laptop.memory.all('history')
    t.equal(own.filter(({ text }) => text === 'kept').length, 2, 'other edits stay')
    await closeAll([bob, laptop, phone])
  })
}

t.test('an older client gets an edit as a new message, and no deletion', async (t) => {
  const place = createWorld(324)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const [carol] = await openReleasedDevices(place, 'carol', earlier)
  if (carol === undefined) throw new Error('No device.')
  const group = await alice.messenger.createGroup('Tea', ['bob', 'carol'])
  await clock.pass(hourMs)
  for (const device of [bob, carol]) await device.messenger.acceptRequest(group)
  const { key } = await alice.messenger.sendGroup(group, 'at five')
  await clock.pass(hourMs)
  await alice.messenger.edit(key, 'at six')
  await clock.pass(hourMs)
  t.strictSame(await bob.texts(group), ['at six'])
  t.strictSame(await carol.texts(group), ['at five', 'Edited: at six'])
  matches(t, await lastOf(alice, group), {
    edited: { deliveries: { carol: { state: 'delivered' } } },
  })
  await alice.messenger.deleteForAll(key)
  await clock.pass(80 * hourMs)
  t.strictSame(await bob.texts(group), [])
  t.strictSame(await carol.texts(group), ['at five', 'Edited: at six'])
  t.strictSame(carol.warnings(), [])
  t.strictSame(await alice.memory.all('outbox'), [])
  await closeAll([alice, bob, carol])
})
