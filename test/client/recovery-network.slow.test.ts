/** Tests the recovery phrase in real processes, on a local mixnet. The other scenarios are in recovery.slow.test.ts. */
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesOnNetwork, registered } from './homes-on-network.js'
import { inTerminal, noTerminal } from './in-terminal.js'
import { start } from './rookery.js'

t.test('a name is recovered from its recovery phrase', async (t) => {
  const homes = await homesOnNetwork(t)
  const { folder, env } = homes
  const desk = await registered(t, homes, 'alice')
  const phone = await homes.join('phone')

  await t.test('with the phrase from a pipe', async (t) => {
    const { stdout } = await desk('words', '--print')
    const recovering = start(['recover', '--home', join(folder, 'phone')], env, stdout)
    matches(t, await recovering.ended, { exitCode: 0, stdout: /Recovered 'alice'/ })
  })

  await t.test('with the phrase typed at a terminal', { skip: noTerminal }, async (t) => {
    const shown = await inTerminal(['words', '--home', join(folder, 'phone')], env, [])
    const now = [...shown.shown.matchAll(/\d+ ([a-z]+)/g)].map(([, word = '']) => word)
    t.equal(now.length, 24)
    const home = join(folder, 'tablet')
    await homes.join('tablet')
    const typed = await inTerminal(['recover', 'alice', '--home', home], env, [
      { when: 'From word 1: ', type: 'abandom\n' },
      { when: 'From word 1: ', type: `${now.slice(0, 12).join(' ')}\n` },
      { when: 'From word 13: ', type: `${now.slice(12).join(' ')}\n` },
      { when: 'on paper only? [Y/n] ', type: '\n' },
      { when: 'Press Enter to hide', type: '\n' },
      { when: 'From word 1: ', type: `${now.join(' ')}\n` },
      { when: 'Press Enter to hide', type: '\n' },
      { when: 'From word 1: ', type: '{sheet}\n' },
    ])
    matches(t, typed, { exitCode: 0, shown: /Did you mean 'abandon'\?/ })
    matches(t, await phone('login'), { exitCode: 4 })
    t.match(typed.shown, /Those were other words[\s\S]+The new owner key is on paper only/)
    const sheet = typed.shown.match(/(?:[a-z]+ ){23}[a-z]+/g)?.at(-1)
    const retired = await inTerminal(['retire', 'alice', '--yes', '--home', home], env, [
      { when: 'From word 1: ', type: `${now.join(' ')}\n` },
      { when: 'From word 1: ', type: `${sheet}\n` },
    ])
    matches(t, retired, { exitCode: 0, shown: /do not belong to 'alice'[\s\S]+is retired/ })
  })
})
