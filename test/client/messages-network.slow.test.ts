/**
 * Tests the messaging commands in real processes, on a local mixnet. The other scenarios are in messages.slow.test.ts.
 */
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesOnNetwork, keepOnline, registered, textsOf } from './homes-on-network.js'
import { rookery, start } from './rookery.js'

t.test('messages between processes', async (t) => {
  const homes = await homesOnNetwork(t)
  const { folder, env } = homes
  const alice = await registered(t, homes, 'alice')
  const bob = await registered(t, homes, 'bob')
  matches(t, await alice('send', 'bob', 'hello'), { exitCode: 0, stdout: 'stored\n' })
  t.strictSame(textsOf(await bob('inbox', '--json')), ['hello'])
  matches(t, await bob('contacts', 'accept', 'alice'), { exitCode: 0 })
  await keepOnline(t, homes, 'alice')

  await t.test(
    'a reply from a device whose clock is behind is still shown below the question',
    async (t) => {
      const minutesBehind = 'data:text/javascript,Date.now=(now=>()=>now()-3e5)(Date.now)'
      const late = { ...env, NODE_OPTIONS: `--import=${minutesBehind}` }
      const answering = (...words: string[]) =>
        rookery([...words, '--home', join(folder, 'bob')], late)
      matches(t, await alice('send', 'bob', 'a question'), { exitCode: 0 })
      matches(t, await answering('inbox'), {
        stdout: /a question/,
        stderr: /minutes behind the node's, so the node's time is used/,
      })
      matches(t, await answering('send', 'alice', 'an answer'), { exitCode: 0 })
      const both = ['a question', 'an answer']
      t.strictSame(textsOf(await alice('inbox', 'bob', '--all', '--json')).slice(-2), both)
      t.strictSame(textsOf(await bob('inbox', 'alice', '--all', '--json')).slice(-2), both)
    },
  )

  await t.test('login --stay prints messages as they arrive, until Ctrl-C', async (t) => {
    const staying = start(['login', '--stay', '--json', '--home', join(folder, 'bob')], env)
    await staying.says('Online. Press Ctrl-C to stop.')
    matches(t, await alice('send', 'bob', '--wait', 'delivered', 'now'), {
      exitCode: 0,
      stdout: /^(fetched|delivered)\n$/,
    })
    staying.process.kill('SIGINT')
    const { exitCode, stdout } = await staying.ended
    t.equal(exitCode, 0)
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    matches(t, lines.at(-1), { event: 'message', text: 'now', sender: 'alice' })
    t.strictSame(textsOf(await bob('inbox', '--json')), [], 'it was shown')
  })
})
