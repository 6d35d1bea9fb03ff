/** Tests the clean-up on a restored device after it has dropped all other devices of its name. */
import t from 'tap'
import type { Client } from '../../client/core/connect.js'
import { dropOtherDevices } from '../../client/library/devices/lost-device.js'
import { keyToReplace } from '../../client/library/devices/owner-key.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { backedUpDeviceKeysOf, saveFormerDevices } from '../../client/store/former-devices.js'
import {
  certify,
  claimName,
  testFederation,
  testOwner,
  testOwnerKey,
} from '../support/federation.js'

t.test(
  'forgets the backed-up device only after it has been removed from the registration',
  async (t) => {
    const place = createInMemoryStorage()
    t.teardown(() => place.close())
    const lost = testOwner('lost phone').publicKey
    const federation = testFederation(1)
    const held = claimName(federation, 'ann', { devices: [lost] })
    await place.keys.keep({ name: 'ann', purpose: 'owner' }, testOwnerKey('owner of ann'))
    await saveFormerDevices(place, 'ann', [lost])
    const drop = (rotate: () => Promise<unknown>) =>
      dropOtherDevices(place, { rotate } as unknown as Client, 'ann', {}, held)
    const unfinished = () => ({
      devices: backedUpDeviceKeysOf(place, 'ann'),
      ownerKey: keyToReplace(place, 'ann'),
    })

    const failure = new Error('No node answers.')
    await t.rejects(
      drop(() => Promise.reject(failure)),
      failure,
    )
    t.strictSame(unfinished(), { devices: [lost], ownerKey: held.ownerKey })

    await drop(async () => ({ certificate: certify(federation, held) }))
    t.strictSame(unfinished(), { devices: [], ownerKey: undefined })
  },
)

t.test('remembers the key to replace although an update is unfinished', async (t) => {
  const place = createInMemoryStorage()
  t.teardown(() => place.close())
  const held = claimName(testFederation(1), 'ann')
  await place.keys.keep({ name: 'ann', purpose: 'owner' }, testOwnerKey('owner of ann'))
  await place.memory.saveDraft({ ...held, action: 'update', sequence: 1 })
  const failure = new Error('No quorum can vote.')
  const client = { rotate: () => Promise.reject(failure) } as unknown as Client
  await t.rejects(dropOtherDevices(place, client, 'ann', {}, held), failure)
  t.strictSame(keyToReplace(place, 'ann'), held.ownerKey)
})
