/**
 * Interrupts a recovery at each write in turn. The name must always be recoverable afterwards, and the lost device must
 * end up removed.
 */
import t from 'tap'
import { devicesInRegistration } from '../../client/library/devices/listed-devices.js'
import {
  nameOfKey,
  recoverNameAndRotateKey,
  recoveryPhraseOf,
  resumeKeyReplacement,
} from '../../client/library/devices/recovery.js'
import { parseRecoveryPhrase } from '../../client/library/devices/recovery-phrase.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { Registration } from '../../proto/names/registration.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { endingAfter } from './ending-storage.js'

const federation = await startMemoryFederation(t)

/** Opens a device on a storage that stays open when the device is closed. */
const openIn = (place: HomeStorage) => federation.open({ ...place, close: () => {} })

t.test('a recovery can be completed after an interruption at any write', async (t) => {
  const desk = createInMemoryStorage()
  const lost = await openIn(desk)
  for (let writes = 0; ; writes++) {
    const name = `kim-${writes}`
    await lost.client?.register(name)
    const words = await recoveryPhraseOf(desk, name)
    const place = createInMemoryStorage()
    const ending = endingAfter(writes, place)
    const first = await openIn(ending.place)
    ending.begin()
    const recovering = recoverIn(ending.place, first, name, words)
    const outcome = await Promise.race([recovering, ending.ended])
    await first.client?.close()

    const next = await openIn(place)
    const { client } = next
    if (client === undefined) throw new Error('It was opened offline.')
    const when = `after ${writes} writes`
    // Once the name is stored, the next page load resumes automatically. Before that, or outside a page, the user
    // enters the recovery phrase again.
    if (next.name === name) await resumeKeyReplacement(place, client, name, {})
    const registration = await recoverIn(place, next, name, words)
    matches(t, devicesInRegistration(registration, await place.keys.list()), [
      { isHere: true, isOwner: false },
    ])
    t.equal(registration.devices.length, 1, `the lost device is out ${when}`)
    t.not(await recoveryPhraseOf(place, name), words, 'and its key is replaced')
    t.equal(registration.sequence, 1, 'once')
    t.equal(await resumeKeyReplacement(place, client, name, {}), false, 'nothing is left to do')
    t.equal(await nameOfKey(place, parseRecoveryPhrase(words)), name, 'the words need no name here')
    await client.close()
    if (outcome !== 'ended') {
      await lost.client?.close()
      t.ok(writes > 6, `${writes} writes`)
      return
    }
  }
})

async function recoverIn(
  place: HomeStorage,
  { client }: Rookery,
  name: string,
  words: string,
): Promise<Registration> {
  if (client === undefined) throw new Error('It was opened offline.')
  return recoverNameAndRotateKey(
    place,
    client,
    { name, privateKey: parseRecoveryPhrase(words) },
    { timeoutMs: 60_000 },
  )
}
