/**
 * Tests history transfer to a new device on the command line, with the in-memory mixnet, a real node and a data
 * directory for each device.
 */
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesInMemory } from './homes-in-memory.js'
import { registered, textsOf } from './homes-on-network.js'

t.test('`devices bring` transfers the history when it is run on both devices', async (t) => {
  const homes = await homesInMemory(t)
  const [alice, bob] = [await registered(t, homes, 'alice'), await registered(t, homes, 'bob')]
  matches(t, await alice('send', 'bob', 'said before'), { exitCode: 0 })
  t.strictSame(textsOf(await bob('inbox', '--json')), ['said before'])
  const phone = await homes.join('phone')
  const asked = await phone('devices', 'request', 'alice', '--json')
  const { code } = asked.json() as { code: string }
  matches(t, await alice('devices', 'add', code), { exitCode: 0, stdout: /devices bring/ })
  matches(t, await phone('login'), { exitCode: 0 })
  const [here, there] = await Promise.all([
    alice('devices', 'bring', code, '--json'),
    phone('devices', 'bring'),
  ])
  matches(t, here, { exitCode: 0 })
  matches(t, here.json(), { ok: true, transfers: [{ direction: 'out', state: 'done' }] })
  matches(t, there, { exitCode: 0, stdout: /Copied to this device: \d messages?\./ })
  const shown = textsOf(await phone('inbox', '--all', '--json'))
  t.equal(shown.filter((text) => text === 'said before').length, 1)
  matches(t, await alice('devices', 'bring', code, '--stop'), { exitCode: 0 })
  const stopped = { exitCode: 0, stdout: /Copying stopped/ }
  matches(t, await phone('devices', 'bring', '--stop'), stopped, 'whichever device it is')
})
