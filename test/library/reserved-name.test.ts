/** Tests handing over a name that the operators have reserved for the community. */
import t from 'tap'
import { runInProcess } from '../node/support/program.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'

t.test(
  "the holder of a reserved name's recovery phrase gets the name and can receive messages",
  async (t) => {
    const { node, open } = await startMemoryFederation(t)
    const { stdout } = await runInProcess([
      'reserve',
      'admin',
      '--json',
      '--data',
      node.paths.directory,
    ])
    const [{ words }] = JSON.parse(stdout).reserved
    const [ann, bob] = [await open(), await open()]
    await bob.register('bob')
    matches(t, await ann.recover(words, { name: 'admin' }), {
      name: 'admin',
      homes: [{ state: 'live' }],
    })
    matches(t, await bob.send('admin', 'hello'), { state: 'stored' })
    const again = await runInProcess(['reserve', 'admin', '--json', '--data', node.paths.directory])
    matches(
      t,
      JSON.parse(again.stdout).reserved,
      [{ outcome: 'taken' }],
      'the operator has it no more',
    )
  },
)
