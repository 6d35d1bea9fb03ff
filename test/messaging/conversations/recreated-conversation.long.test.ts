/** Tests that a recreated direct conversation continues where it left off, on every device. */
import t from 'tap'
import { createWorld, Device, openDevices, openUser, register } from './people.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

t.test(
  'a returning device gets the messages that arrived just before the conversation was recreated',
  async (t) => {
    const place = createWorld(690)
    const { clock } = place
    const [phone, tablet] = await openDevices(place, 'bob', 2)
    if (phone === undefined || tablet === undefined) throw new Error('Two devices are missing.')
    const carol = await openUser(place, 'carol')
    await carol.messenger.send('bob', 'Hello')
    await clock.pass(dayMs)
    await phone.messenger.send('carol', 'Hello yourself')
    await clock.pass(dayMs)
    await tablet.messenger.close()
    // Cause a commit that the tablet never receives.
    const laptop = new Device(place, 'carol')
    register(place, 'carol', [carol, laptop], 2, carol.signer.publicKey)
    await laptop.open()
    await carol.messenger.syncDevices()
    await clock.pass(137 * dayMs)
    await carol.messenger.send('bob', 'Is the tablet there?')
    await clock.pass(hourMs)
    await phone.messenger.send('carol', 'Not yet')
    await clock.pass(hourMs)
    await phone.messenger.recreate('@carol', '')
    await clock.pass(hourMs)
    await tablet.open()
    await clock.pass(2 * dayMs)
    t.strictSame((await tablet.texts('@carol')).slice(2), ['Is the tablet there?', 'Not yet'])
    await carol.messenger.send('bob', 'And now?')
    await clock.pass(dayMs)
    const all = ['Hello', 'Hello yourself', 'Is the tablet there?', 'Not yet', 'And now?']
    t.strictSame(await phone.texts('@carol'), all)
    t.strictSame(await carol.texts('@bob'), all)
    t.strictSame(await tablet.texts('@carol'), all)
    for (const each of [phone, tablet, carol, laptop]) await each.messenger.close()
  },
)
