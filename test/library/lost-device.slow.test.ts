/**
 * Tests that after a loss or theft a single call stops the lost device from adding devices and from reading new
 * messages.
 */
import { join } from 'node:path'
import t from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { until } from '../support/until.js'
import { nextMessage } from './next-message.js'

const federation = await startMemoryFederation(t)
const alice = await federation.register('alice')
const carol = await federation.register('carol')
const passphrase = 'correct horse'

/**
 * Adds a device to `name` through `owner`, which has the owner key. Resolves once the device is in the conversation
 * with alice.
 */
async function addedBy(owner: Rookery, name: string): Promise<Rookery> {
  const device = await federation.open()
  await owner.devices.add(await device.devices.request(name))
  await device.devices.joined(name)
  await device.login()
  await until(async () => (await device.conversations()).some(({ key }) => key === '@alice'))
  return device
}

async function backupOf(rookery: Rookery): Promise<Blob> {
  const pieces: Uint8Array<ArrayBuffer>[] = []
  for await (const piece of rookery.backup('battery')) pieces.push(piece)
  return new Blob(pieces)
}

t.test('locks out a stolen first device that has the owner key', async (t) => {
  const home = join(t.testdir(), 'desk')
  const stolen = await federation.openFolder(home, passphrase)
  await stolen.register('kim')
  await alice.send('kim', 'hello')
  matches(t, await nextMessage(stolen), { text: 'hello' })
  const backup = await backupOf(stolen)
  const phone = await addedBy(stolen, 'kim')
  const spy = await addedBy(stolen, 'kim')

  await t.rejects(phone.devices.lost(), { code: 'not-owner', message: /backup/ })
  await t.rejects(phone.devices.lost({ backup, passphrase: 'horse' }), { code: 'passphrase' })
  t.equal((await phone.devices.list()).length, 3, 'nothing was changed')
  const left = await phone.devices.lost({ backup, passphrase: 'battery' })
  matches(t, left, [{ isHere: true, isOwner: false }])
  t.equal(left.length, 1)

  const another = await federation.open()
  const code = await another.devices.request('kim')
  await t.rejects(stolen.devices.add(code), { code: 'not-owner' })
  await t.rejects(stolen.devices.lost(), { code: 'not-owner', message: /took over the name/ })
  await carol.send('kim', 'for kim alone')
  matches(t, await nextMessage(phone), { sender: 'carol', text: 'for kim alone' })
  await stolen.close()
  const back = await federation.openFolder(home, passphrase, { name: 'kim' })
  for (const lost of [back, spy]) {
    const known = await lost.conversations()
    t.notOk(
      known.some(({ key }) => key === '@carol'),
      'what is new is not there',
    )
  }
  await t.rejects(back.login(), { code: 'not-owner' })

  matches(t, await alice.contacts.check('kim'), { state: 'changed', keyChange: 'devices-dropped' })
  const notes = (await alice.history('@kim')).filter(({ note }) => note === 'key-changed')
  matches(t, notes, [{ text: 'devices-dropped' }])
  await alice.contacts.accept('kim')
  t.notOk('keyChange' in (await alice.contacts.check('kim')))
  await alice.send('kim', 'are you all right?')
  matches(t, await nextMessage(phone), { sender: 'alice' })

  // If the lost device turns up again, it can be added like a new one.
  await phone.devices.add(await back.devices.request('kim'))
  matches(t, await back.login(), [{ state: 'live' }])
  for (const one of [phone, spy, another, back]) await one.close()
})
