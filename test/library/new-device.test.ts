/** A second device takes part in chats that start right after it was added. */
import t from 'tap'
import { startMemoryFederation } from '../support/memory-federation.js'
import { nextMessage } from './next-message.js'

t.test('the first chat of a name includes the device that was just added', async (t) => {
  const federation = await startMemoryFederation(t)
  const [phone, bob] = [await federation.register('ann'), await federation.register('bob')]
  // Log in as a page does. A device that stays logged in has the old device list cached.
  await phone.login()
  const laptop = await federation.open()
  await phone.devices.add(await laptop.devices.request('ann'))
  await laptop.devices.joined('ann')
  await laptop.login()
  await phone.send('bob', 'hello')
  t.equal((await phone.conversations())[0]?.ownDevices, 2)
  await nextMessage(bob)
})
