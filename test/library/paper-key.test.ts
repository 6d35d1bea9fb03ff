/** Tests that an owner key on paper keeps a name from a thief of its device, and never reaches a home or a backup. */
import t from 'tap'
import { parseRecoveryPhrase } from '../../client/library/devices/recovery-phrase.js'
import { createRecoveryPhrase } from '../../client/library/helpers.js'
import { streamBackupParts } from '../../client/library/homes/backup.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import { restoreHomeFromBackup } from '../../client/store/restore.js'
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { nextMessage } from './next-message.js'

const federation = await startMemoryFederation(t)
const needsWords = { code: 'not-owner', details: { isOnPaper: true } }

/** A key store never deletes a key, so this also finds one that was stored for a moment. */
async function storesAny({ keys }: HomeStorage, ...sheets: string[]): Promise<boolean> {
  const found = sheets.map((words) => keys.signer(p256Signer(parseRecoveryPhrase(words)).publicKey))
  return (await Promise.all(found)).some((signer) => signer !== undefined)
}

async function openHome(backupOf?: HomeStorage) {
  const home = createInMemoryStorage()
  if (backupOf) await restoreHomeFromBackup(home, streamBackupParts(backupOf))
  return { home, user: await federation.open(home) }
}

t.test('a thief who acts first cannot change the name, and the words recover it', async (t) => {
  const { home, user: stolen } = await openHome()
  await stolen.register('ann')
  const formerWords = await stolen.words()
  const [words, newWords, thiefWords] = [
    await createRecoveryPhrase(),
    await createRecoveryPhrase(),
    await createRecoveryPhrase(),
  ]
  await t.rejects(stolen.rotate('ann', { newWords: formerWords }), { message: /not new/ })
  const other = await openHome()
  await t.rejects(other.user.rotate('ann', { newWords: formerWords }), { message: /not new/ })
  const { user: oldBackup } = await openHome(home)
  await stolen.rotate('ann', { newWords: words })
  t.equal(await stolen.ownerKeyLocation(), 'paper')
  t.strictSame(await stolen.nameWarnings.list(), [])
  matches(t, await stolen.register('ann'), { changed: false })
  await (await federation.register('bob')).send('ann', 'hello')
  matches(t, await nextMessage(stolen), { text: 'hello' })

  await t.rejects(stolen.words(), needsWords)
  await t.rejects(stolen.devices.lost(), needsWords)
  await t.rejects(stolen.devices.add(await other.user.devices.request('ann')), needsWords)
  await t.rejects(stolen.homeNodes.add(), needsWords)
  await t.rejects(stolen.retire('ann', { words: formerWords }), needsWords)
  await t.rejects(stolen.rotate('ann', { newWords: thiefWords }), needsWords)
  await t.rejects(oldBackup.devices.lost(), { code: 'not-owner' })
  await t.rejects(other.user.recover(formerWords, { name: 'ann' }), { code: 'superseded' })

  const found = await openHome()
  const { certificate } = await found.user.recover(words, { name: 'ann', newWords })
  matches(t, certificate.registration, { action: 'rotate', sequence: 2, devices: { length: 1 } })
  t.equal(await found.user.ownerKeyLocation(), 'paper')
  await t.rejects(async () => stolen.client?.login('ann'), { code: 'not-owner' })
  t.equal(await stolen.ownerKeyLocation(), 'elsewhere')
  await other.user.recover(newWords, { name: 'ann' })
  t.equal(await other.user.ownerKeyLocation(), 'device')
  for (const one of [home, found.home, other.home]) t.notOk(await storesAny(one, words, newWords))
})

t.test('the words unlock each change for one call', async (t) => {
  const { home, user } = await openHome()
  await user.register('cyd')
  const words = await createRecoveryPhrase()
  await user.rotate('cyd', { newWords: words })
  const restored = await openHome(home)
  await t.rejects(restored.user.replaceDevices(), needsWords)
  await restored.user.replaceDevices({ words })
  const code = await user.devices.request('cyd')
  await t.rejects(restored.user.devices.add(code, { words: 'abandom' }), { code: 'invalid-input' })
  const [, added] = await restored.user.devices.add(code, { words })
  matches(t, await restored.user.devices.remove(added?.key ?? new Uint8Array(), { words }), [
    { isHere: true },
  ])
  await user.retire('cyd', { words })
  await t.rejects(user.register('cyd'), needsWords)
  await user.register('cyd', { words })
  await t.rejects(user.devices.lost({ words }), { message: /Say where to keep/ })
  await t.rejects(user.recover(words), { message: /Say where to keep/ })
  await user.rotate('cyd', { words, storesNewKey: true })
  t.equal(await user.ownerKeyLocation(), 'device')
  for (const one of [home, restored.home]) t.notOk(await storesAny(one, words))
})

t.test('a name on paper lists a device key, and no owner key', async (t) => {
  const { home, user } = await openHome()
  await user.register('dan', { devices: [] })
  const newWords = await createRecoveryPhrase()
  await t.rejects(user.rotate('dan', { newWords }), { message: /logs in with an owner key/ })
  const devices = await user.devices.lost({ newWords })
  const own = (await home.keys.list()).filter(({ purpose }) => purpose === 'device')
  t.strictSame(
    devices.map(({ key }) => key),
    own.map(({ publicKey }) => publicKey),
  )
  t.equal(await user.ownerKeyLocation(), 'paper')
})
