/**
 * Tests recovery phrases and lost devices on the command line, with the in-memory mixnet, a real node and a data
 * directory for each device.
 */
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesInMemory } from './homes-in-memory.js'
import { registered, textsOf } from './homes-on-network.js'

t.test('a name is recovered from its phrase, and a lost device stays locked out', async (t) => {
  const homes = await homesInMemory(t)
  const { folder } = homes
  const desk = await registered(t, homes, 'alice')
  const bob = await registered(t, homes, 'bob')
  const backup = join(folder, 'alice.backup')
  t.equal((await desk('export', backup)).exitCode, 0)

  matches(t, await desk('words'), { exitCode: 2, stdout: '', stderr: /--print/ })
  const printed = await desk('words', '--print')
  matches(t, printed, { exitCode: 0, stdout: /^name: alice\n/ })
  const { words } = (await desk('words', '--print', '--json')).json() as { words: string }
  t.equal(words.split(' ').length, 24)

  const phone = await homes.join('phone')
  const recover = (input: string, ...more: string[]) =>
    homes.piping('phone', input)('recover', ...more)
  matches(t, await recover('', 'alice'), { exitCode: 2, stderr: /24 recovery words/ })
  matches(t, await recover(words.replace(/^\S+/, 'abandom'), 'alice'), {
    exitCode: 2,
    stderr: /Word 1, 'abandom', is not a recovery word\. Did you mean 'abandon'\?/,
  })
  matches(t, await recover(words), { exitCode: 2, stderr: /Missing name\. Use: rookery recover/ })
  matches(t, await recover(words, 'bob'), { exitCode: 4, stderr: /do not belong to 'bob'/ })
  // `recover` accepts the whole output of `words`, including the name.
  matches(t, await recover(printed.stdout), { exitCode: 0, stdout: /Recovered 'alice'/ })
  matches(t, await desk('login'), { exitCode: 4 })
  matches(t, await desk('devices', 'lost'), { exitCode: 4, stderr: /took over the name/ })
  matches(t, await bob('send', 'alice', 'welcome back'), { exitCode: 0 })
  t.ok(textsOf(await phone('inbox', '--json')).includes('welcome back'))

  await t.test('handles the loss of a device that has the owner key', async (t) => {
    const desk = await registered(t, homes, 'carol')
    const file = join(folder, 'carol.backup')
    t.equal((await desk('export', file)).exitCode, 0)
    const phone = await homes.join('carol-phone')
    const { code } = (await phone('devices', 'request', 'carol', '--json')).json() as {
      code: string
    }
    t.equal((await desk('devices', 'add', code)).exitCode, 0)
    matches(t, await phone('devices', 'lost'), { exitCode: 4, stderr: /backup/ })
    matches(t, await phone('devices', 'lost', '--backup', backup), {
      exitCode: 4,
      stderr: /does not have the owner key of 'carol'/,
    })
    const done = await phone('devices', 'lost', '--backup', file, '--json')
    matches(t, done, { exitCode: 0 })
    matches(t, done.json(), { name: 'carol', changed: true, devices: { length: 1 } })
    matches(t, await desk('devices', 'add', code), { exitCode: 4 })
    matches(t, await desk('login'), { exitCode: 4 })
    matches(t, await bob('send', 'carol', 'for you alone'), { exitCode: 0 })
    t.ok(textsOf(await phone('inbox', '--json')).includes('for you alone'))
  })
})
