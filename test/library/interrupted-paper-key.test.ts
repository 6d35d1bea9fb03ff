/** Interrupts the change from one paper key to the next at each write in turn. */
import t from 'tap'
import { parseRecoveryPhrase } from '../../client/library/devices/recovery-phrase.js'
import { createRecoveryPhrase } from '../../client/library/helpers.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import { ownerKeyLocationOf } from '../../client/store/paper-keys.js'
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { endingAfter } from './ending-storage.js'

const federation = await startMemoryFederation(t)
const openIn = (place: HomeStorage) => federation.open({ ...place, close: () => {} })
const keyOf = (words: string) => p256Signer(parseRecoveryPhrase(words)).publicKey

t.test(
  'the state is true after every crash, and the same sheets complete the change',
  async (t) => {
    const states: string[] = []
    for (let writes = 0, outcome: unknown = 'ended'; outcome === 'ended'; writes++) {
      const [name, home] = [`kim-${writes}`, createInMemoryStorage()]
      const [words, newWords] = [await createRecoveryPhrase(), await createRecoveryPhrase()]
      const ending = endingAfter(writes, home)
      const first = await openIn(ending.place)
      await first.client?.register(name)
      await first.rotate(name, { newWords: words })
      ending.begin()
      outcome = await Promise.race([first.rotate(name, { words, newWords }), ending.ended])
      states.push(
        `${await ownerKeyLocationOf(home, name)} ${(await home.memory.loadCertificate(name))?.registration.sequence}`,
      )
      const { registration } = (await (await openIn(home)).rotate(name, { words, newWords }))
        .certificate
      t.strictSame([registration.sequence, registration.ownerKey], [2, keyOf(newWords)])
      t.equal((await home.keys.list()).length, 2, 'the home has only its first two keys')
    }
    t.strictSame([...new Set(states)], ['paper 1', 'pending 1', 'paper 2'])
  },
)

/** Returns a user whose rotation is signed and saved, but was never sent. */
async function withUnsentRotation(name: string, newWords?: string) {
  const home = createInMemoryStorage()
  const user = await openIn(home)
  await user.client?.register(name)
  const saveDraft: typeof home.memory.saveDraft = async (draft) => {
    await home.memory.saveDraft(draft)
    throw new Error('The program has ended.')
  }
  const crashing = await openIn({ ...home, memory: { ...home.memory, saveDraft } })
  await crashing.rotate(name, newWords ? { newWords } : {}).catch(() => {})
  return openIn(home)
}

t.test('resuming a draft needs the new words', async (t) => {
  const words = await createRecoveryPhrase()
  const user = await withUnsentRotation('lou', words)
  t.equal(await user.ownerKeyLocation(), 'pending')
  await t.rejects(user.retire('lou'), { code: 'not-owner', message: /not confirmed yet/ })
  t.equal((await user.retire('lou', { words })).certificate.registration.sequence, 2)
})

t.test('an earlier draft neither blocks a paper key nor passes for it', async (t) => {
  for (const [name, lostSheet] of [['max', await createRecoveryPhrase()], ['ned']] as const) {
    const user = await withUnsentRotation(name, lostSheet)
    const newWords = await createRecoveryPhrase()
    t.strictSame(
      (await user.rotate(name, { newWords })).certificate.registration.ownerKey,
      keyOf(newWords),
    )
  }
})
