/** Tests the names and dates of a user's devices. */
import t from 'tap'
import { defaultDeviceName } from '../../../client/library/report/platform.js'
import { day, hour } from './gaps.js'
import { takeOver } from './hostile.js'
import type { Device } from './people.js'
import { createWalks } from './walks.js'

const namesAt = ({ messenger }: Device) =>
  messenger
    .deviceLabels()
    .map(({ name }) => name)
    .sort()

async function reopenAs(device: Device, deviceName: string) {
  await device.messenger.close()
  device.options = { deviceName }
  await device.open()
}

t.test("a user's devices agree on their names and dates, also after weeks away", async (t) => {
  const { clock, bob, phone, laptop, key, addDevice } = await createWalks(t)
  await reopenAs(phone, 'Safari (iOS)')
  await reopenAs(laptop, 'Firefox (Linux)')
  await phone.messenger.sendGroup(key, 'Hello')
  await clock.pass(3 * hour)
  for (const one of [phone, laptop]) t.strictSame(namesAt(one), ['Firefox (Linux)', 'Safari (iOS)'])

  await laptop.messenger.close()
  await phone.messenger.renameDevice(laptop.signer.publicKey, ' Work ')
  await clock.pass(21 * day)
  await laptop.open()
  const addedAtMs = clock.nowMs()
  const tablet = await addDevice('carol', phone, laptop)
  await reopenAs(tablet, 'Tablet')
  await phone.messenger.syncDevices()
  await clock.pass(8 * hour)
  for (const one of [phone, laptop, tablet]) {
    t.strictSame(namesAt(one), ['Safari (iOS)', 'Tablet', 'Work'])
    const ages = one.messenger
      .deviceLabels()
      .map(({ name, sinceMs }) => [name, Math.round(Math.abs(addedAtMs - sinceMs) / day)])
    t.strictSame(Object.fromEntries(ages), { 'Safari (iOS)': 21, Tablet: 0, Work: 21 })
  }
  t.equal((await bob.memory.get('contacts', 'bob')).deviceLabels, undefined)
})

t.test('wrong names are refused, and a member cannot name our devices', async (t) => {
  const { clock, bob, phone, key } = await createWalks(t)
  const device = phone.signer.publicKey
  await phone.messenger.renameDevice(device, 'x'.repeat(40))
  for (const name of [' ', '\u200b', 'x'.repeat(41)])
    await t.rejects(phone.messenger.renameDevice(device, name), { code: 'invalid-input' })
  await t.rejects(phone.messenger.renameDevice(bob.signer.publicKey, 'Other'), {
    code: 'invalid-input',
  })
  await clock.pass(hour)
  const labels = [{ device, name: 'Forged', namedAtMs: clock.nowMs(), sinceMs: 0 }]
  await (await takeOver(bob, key))(phone, { kind: 'device-labels', labels })
  await clock.pass(hour)
  t.strictSame(namesAt(phone), ['x'.repeat(40)])
})

t.test('the default name has the program and the system, without versions', async (t) => {
  const userAgent = 'Mozilla/5.0 (Android 14; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0'
  t.equal(defaultDeviceName({ navigator: { userAgent } }), 'Firefox (Android)')
  t.equal(defaultDeviceName({}), 'Browser')
  t.equal(
    defaultDeviceName({ process: { versions: { node: '26.0.0' }, platform: 'darwin' } }),
    'Terminal (macOS)',
  )
})
