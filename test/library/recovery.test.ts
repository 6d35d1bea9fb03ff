/** Tests recovering a name from its 24-word recovery phrase when all devices are gone. */
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { nextMessage } from './next-message.js'

const federation = await startMemoryFederation(t)
const alice = await federation.register('alice')

t.test('recovers a name from its phrase, after which the old phrase no longer works', async (t) => {
  const lost = await federation.open()
  await lost.register('kim')
  await alice.send('kim', 'hello')
  await nextMessage(lost)
  const words = await lost.words()
  t.equal(words.split(' ').length, 24)

  const found = await federation.open()
  const slip = words.replace(/^\S+/, 'xylofone')
  await t.rejects(found.recover(slip, { name: 'kim' }), {
    code: 'invalid-input',
    message: /Word 1/,
  })
  await t.rejects(found.recover(words), { code: 'no-name' })
  await t.rejects(found.recover(words, { name: 'alice' }), { code: 'not-owner' })
  await t.rejects(found.recover(words, { name: 'nobody' }), { code: 'unknown-name' })
  await t.rejects(found.words(), { code: 'no-name' }, 'nothing was kept')

  const numbered = words.split(' ').map((word, i) => `${i + 1}. ${word.toUpperCase()}`)
  const back = await found.recover(numbered.join('\n'), { name: 'Kim' })
  matches(t, back, { name: 'kim', changed: true, homes: [{ state: 'live' }] })
  t.equal(found.name, 'kim')
  matches(t, await found.devices.list(), [{ isHere: true }])
  await t.rejects(lost.devices.add(await (await federation.open()).devices.request('kim')), {
    code: 'not-owner',
  })
  matches(t, await alice.contacts.check('kim'), { keyChange: 'devices-dropped' })
  await alice.contacts.accept('kim')
  await alice.send('kim', 'welcome back')
  matches(t, await nextMessage(found), { text: 'welcome back' })

  t.not(await found.words(), words)
  const again = await found.recover(words, { name: 'kim' })
  t.equal(again.fingerprint, back.fingerprint, 'used twice, they change nothing')
  const thief = await federation.open()
  await t.rejects(thief.recover(words, { name: 'kim' }), { code: 'superseded' })
  for (const one of [lost, found, thief]) await one.close()
})

t.test(
  'an existing data directory infers the name, and a retired name can be recovered',
  async (t) => {
    const home = join(t.testdir(), 'desk')
    const passphrase = 'correct horse'
    const desk = await federation.openFolder(home, passphrase)
    await desk.register('lou')
    const words = await desk.words()
    matches(t, await desk.recover(words), { name: 'lou' })
    const newer = await desk.words()
    t.not(newer, words)
    await desk.client?.retire('lou')
    await desk.close()
    const found = await federation.open()
    matches(t, await found.recover(newer, { name: 'lou' }), { name: 'lou' })
    await found.close()
  },
)
