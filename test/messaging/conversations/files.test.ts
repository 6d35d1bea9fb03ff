/**
 * Tests messages that refer to a file at a node. Current clients learn how to fetch it; older clients only learn that
 * there is one.
 */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices, upgradeClient } from './released-messenger.js'

const hourMs = 3_600_000
const found = await loadReleasedMessenger()

const filled = (byte: number) => new Uint8Array(32).fill(byte)
const photo = {
  id: filled(1),
  key: filled(2),
  node: filled(3),
  size: 90_000,
  pieces: 2,
  type: 'image/jpeg',
  name: '../tea.jpg',
  preview: filled(4),
  width: 40,
  height: 30,
}

t.test('sends a file without a caption', async (t) => {
  const place = createWorld(331)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const { key, file } = await alice.messenger.send('bob', '', { file: photo })
  t.equal(file?.name, 'tea.jpg')
  await clock.pass(hourMs)
  const [seen] = await bob.messenger.history('@alice')
  matches(t, seen, { kind: 'text', text: '', file: { ...photo, name: 'tea.jpg' } })
  await alice.messenger.edit(key, 'Our tea')
  await clock.pass(hourMs)
  matches(t, await bob.messenger.history('@alice'), [{ text: 'Our tea', file: { id: photo.id } }])
  await alice.messenger.edit(key, '')
  await alice.messenger.send('bob', 'Nice?')
  await clock.pass(hourMs)
  t.strictSame(await bob.texts('@alice'), ['', 'Nice?'])
  await t.rejects(alice.messenger.send('bob', ''), { code: 'invalid-input' })
  const odd = { file: { ...photo, key: filled(2).subarray(1) } }
  await t.rejects(alice.messenger.send('bob', '', odd), { code: 'invalid-input' })
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('an older client gets a placeholder text for the file', async (t) => {
  const place = createWorld(332)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const [bob] = await openReleasedDevices(place, 'bob', found)
  if (bob === undefined) throw new Error('No device.')
  await alice.messenger.send('bob', 'Look', { file: photo })
  await clock.pass(hourMs)
  t.strictSame(await bob.texts('@alice'), ['Photo: update to see it\nLook'])
  matches(t, await alice.messenger.history('@bob'), [{ state: 'delivered' }])
  await upgradeClient(bob)
  await alice.messenger.send('bob', 'one')
  await clock.pass(hourMs)
  await alice.messenger.send('bob', '', { file: photo })
  await clock.pass(hourMs)
  matches(t, (await bob.messenger.history('@alice')).at(-1), { file: { id: photo.id } })
  t.strictSame(bob.warnings(), [])
  for (const each of [alice, bob]) await each.messenger.close()
})
