/** A device warns about a change of its name that none of the name's devices has made. */
import t, { type Test } from 'tap'
import { fingerprintOf } from '../../client/core/fingerprint.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import type { NameWarning } from '../../client/library/interface/name-warnings.js'
import { nameChangesKeptMax } from '../../client/library/limits.js'
import { listNameWarnings, watchOwnNames } from '../../client/library/own-names/watch-own-names.js'
import type { Rookery } from '../../client/library/rookery.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { until } from '../support/until.js'

interface TestDevice {
  readonly rookery: Rookery
  readonly place: HomeStorage
  /** The warnings that were emitted as events. */
  readonly told: NameWarning[]
}

/** Starts a node at which `ann` has a phone with the owner key, and a laptop. Both are logged in. */
async function startAnn(t: Test) {
  const federation = await startMemoryFederation(t)
  async function open(place: HomeStorage = createInMemoryStorage()): Promise<TestDevice> {
    const told: NameWarning[] = []
    const rookery = await federation.open(
      { ...place, close: () => {} },
      { onEvent: (event) => event.kind === 'name-warning' && told.push(event.warning) },
    )
    return { rookery, place, told }
  }
  const phone = await open()
  await phone.rookery.register('ann')
  const registration = async () => {
    const found = await phone.place.memory.loadCertificate('ann')
    if (found === undefined) throw new Error('The name is not registered.')
    return found.registration
  }
  /** Opens a home that has the owner key, as from the 24 words or a backup, and no device key of the name. */
  async function openWithOwnerKey(): Promise<TestDevice> {
    const place = createInMemoryStorage()
    const key = await phone.place.keys.privateKey((await registration()).ownerKey)
    await place.keys.keep({ name: 'ann', purpose: 'owner' }, key ?? new Uint8Array())
    await place.keys.create({ name: 'ann', purpose: 'device' })
    return open(place)
  }
  async function link(): Promise<TestDevice> {
    const device = await open()
    await phone.rookery.devices.add(await device.rookery.devices.request('ann'))
    await device.rookery.devices.joined('ann')
    await device.rookery.login()
    return device
  }
  const laptop = await link()
  /** Makes the thief's home a device of the name, and returns its key. */
  async function addThief(thief: TestDevice): Promise<Uint8Array> {
    const key = (await thief.place.keys.list()).at(-1)?.publicKey ?? new Uint8Array()
    const devices = [...keysAllowedToLogIn(await registration()), key]
    await thief.rookery.client?.update('ann', { devices })
    return key
  }
  return { federation, open, phone, laptop, link, openWithOwnerKey, addThief, registration }
}

/** Waits until a push has brought a registration to a device, and the device has reviewed it. */
async function pushed({ place, rookery }: TestDevice, sequence: number): Promise<void> {
  await until(
    async () => (await place.memory.loadCertificate('ann'))?.registration.sequence === sequence,
    `registration ${sequence} is pushed`,
  )
  // This waits for the review that is in progress.
  await rookery.nameWarnings.dismiss('none')
}

t.test('changes by any of the devices raise no warning', async (t) => {
  const { open, phone, laptop, link, openWithOwnerKey, addThief } = await startAnn(t)
  const tablet = await link()
  await pushed(laptop, 2)
  await tablet.rookery.close()
  await phone.rookery.client?.rotate('ann')
  await phone.rookery.devices.remove((all) => all[1]?.key ?? new Uint8Array())
  await pushed(laptop, 4)
  const returned = await open(tablet.place)
  await returned.rookery.login()
  for (const one of [phone, laptop, tablet, returned]) t.strictSame(one.told, [])

  // A second device with the owner key is trusted once the user has dismissed the warning about it.
  const restored = await openWithOwnerKey()
  await addThief(restored)
  await pushed(phone, 5)
  await phone.rookery.nameWarnings.dismiss(phone.told[0]?.id ?? '')
  await restored.rookery.client?.retire('ann')
  await pushed(phone, 6)
  t.equal(phone.told.length, 1)
  t.strictSame(await phone.rookery.nameWarnings.list(), [])
  t.strictSame(restored.told, [])
})

t.test('a thief of the owner key is noticed at once, on every device', async (t) => {
  const { phone, laptop, openWithOwnerKey, addThief } = await startAnn(t)
  const thief = await openWithOwnerKey()
  const key = await addThief(thief)
  for (const device of [phone, laptop]) {
    await pushed(device, 2)
    matches(t, device.told, [
      {
        name: 'ann',
        sequence: 2,
        addedDevices: [fingerprintOf(key)],
        removedDevices: [],
        isOwnerKeyReplaced: false,
        isThisDeviceRemoved: false,
        areHomeNodesChanged: false,
        sentence: /was added\. .* rookery devices lost$/,
      },
    ])
  }
  // The thief's device is listed now, but its tags count for nothing while the warning about it stands.
  await thief.rookery.client?.update('ann', { homeNodes: [new Uint8Array(32).fill(7)] })
  await pushed(phone, 3)
  await thief.rookery.client?.retire('ann')
  await pushed(phone, 4)
  matches(t, await phone.rookery.nameWarnings.list(), [
    { sequence: 2 },
    { areHomeNodesChanged: true, addedDevices: [] },
    { isRetired: true, isThisDeviceRemoved: true, sentence: /rookery register ann/ },
  ])
})

t.test(
  'a takeover during an absence is found at the start, and stands until dismissed',
  async (t) => {
    const { federation, open, phone, laptop } = await startAnn(t)
    const words = await phone.rookery.words()
    await laptop.rookery.close()
    const recovered = await open()
    await recovered.rookery.recover(words, { name: 'ann' })
    t.strictSame(recovered.told, [])

    const returned = await open(laptop.place)
    await t.rejects(returned.rookery.login(), { code: 'not-owner' })
    const expected = { isOwnerKeyReplaced: true, isThisDeviceRemoved: true, sentence: /contacts/ }
    matches(t, returned.told, [expected])
    await returned.rookery.close()
    matches(t, (await open(laptop.place)).told, [expected], 'each start repeats it')

    const offline = await openInPlace({
      place: { ...laptop.place, close: () => {} },
      invite: parseInvite(federation.node.invite),
      ways: undefined,
      options: {},
      settings: {},
    })
    t.teardown(() => offline.close())
    const [warning] = await offline.nameWarnings.list()
    await t.rejects(offline.nameWarnings.dismiss(7 as never), { code: 'invalid-input' })
    await offline.nameWarnings.dismiss(warning?.id ?? '')
    const later = await open(laptop.place)
    await later.rookery.lookup('ann')
    t.strictSame(later.told, [])
  },
)

t.test('the list includes a change that a command without keys has left unreviewed', async (t) => {
  const { phone, laptop, openWithOwnerKey, addThief } = await startAnn(t)
  await laptop.rookery.close()
  await addThief(await openWithOwnerKey())
  await pushed(phone, 2)
  const memory = await watchOwnNames(laptop.place, () => t.fail('a key was used'), {
    mayUseKeys: false,
  })
  await memory.saveCertificate(await phone.place.memory.loadCertificate('ann'))
  matches(t, await listNameWarnings(laptop.place), [{ sequence: 2 }])
})

t.test('a series of changes does not displace the first warning', async (t) => {
  const { phone, openWithOwnerKey, addThief } = await startAnn(t)
  const thief = await openWithOwnerKey()
  await addThief(thief)
  for (let i = 1; i <= nameChangesKeptMax; i++) {
    await thief.rookery.client?.update('ann', { homeNodes: [new Uint8Array(32).fill(i)] })
    await phone.rookery.lookup('ann')
  }
  await pushed(phone, 2 + nameChangesKeptMax)
  const sequences = (await phone.rookery.nameWarnings.list()).map(({ sequence }) => sequence)
  t.strictSame(sequences, [2, 4, 5, 6, 7, 8, 9, 10])
})

t.test('an owner key that serves as a device key vouches for nothing', async (t) => {
  const { open, phone, laptop, registration } = await startAnn(t)
  const { ownerKey, devices } = await registration()
  await phone.rookery.client?.update('ann', { devices: [...devices, ownerKey] })
  await pushed(laptop, 2)
  // Without a device key of its own, the thief's home computes the tags with the owner key.
  const place = createInMemoryStorage()
  const key = await phone.place.keys.privateKey(ownerKey)
  await place.keys.keep({ name: 'ann', purpose: 'owner' }, key ?? new Uint8Array())
  await (await open(place)).rookery.client?.update('ann', { homeNodes: [new Uint8Array(32)] })
  await pushed(laptop, 3)
  matches(t, laptop.told, [{ sequence: 3, areHomeNodesChanged: true }])
})

t.test('a change is also noticed if it replaces a pin from before a recovery', async (t) => {
  const { phone, laptop, openWithOwnerKey, addThief } = await startAnn(t)
  await laptop.rookery.close()
  await addThief(await openWithOwnerKey())
  await pushed(phone, 2)
  const [pinned, changed] = await Promise.all(
    [laptop, phone].map(({ place }) => place.memory.loadCertificate('ann')),
  )
  if (!pinned || !changed) throw new Error('The name is not registered.')
  const told: number[] = []
  const memory = await watchOwnNames(laptop.place, ({ warning }) => told.push(warning.sequence), {
    mayUseKeys: true,
  })
  const repeated = { ...pinned, registration: { ...pinned.registration, sequence: 5 } }
  await memory.replaceCertificate?.(pinned, repeated)
  await memory.replaceCertificate?.(repeated, pinned)
  t.strictSame(told, [], 'the same keys and nodes are no change')
  await memory.replaceCertificate?.(pinned, changed)
  await memory.replaceCertificate?.(changed, pinned)
  t.strictSame(told, [2], 'going back is no change either')
})
