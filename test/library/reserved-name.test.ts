/** A name that operators keep for the community, and the person who gets it one day. */
import t from 'tap'
import { runHere } from '../node/support/program.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'

t.test('whoever gets the words of a reserved name has it, and can be written to', async (t) => {
  const { node, open } = await startMemoryFederation(t)
  const { stdout } = await runHere(['reserve', 'admin', '--json', '--data', node.paths.directory])
  const [{ words }] = JSON.parse(stdout).reserved
  const [ann, bob] = [await open(), await open()]
  await bob.register('bob')
  matches(t, await ann.recover(words, { name: 'admin' }), {
    name: 'admin',
    homes: [{ state: 'live' }],
  })
  matches(t, await bob.send('admin', 'hello'), { state: 'stored' })
  const again = await runHere(['reserve', 'admin', '--json', '--data', node.paths.directory])
  matches(
    t,
    JSON.parse(again.stdout).reserved,
    [{ outcome: 'taken' }],
    'the operator has it no more',
  )
})
