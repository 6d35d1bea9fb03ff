/** A name that operators keep for the community, and the person who gets it one day. */
import t from 'tap'
import { openRookery } from '../../client/library/index.js'
import { startLocalFederation } from '../client/local-federation.js'
import { runHere } from '../node/support/program.js'
import { matches } from '../support/matches.js'

t.test('whoever gets the words of a reserved name has it, and can be written to', async (t) => {
  const { node, apiUrl, close } = await startLocalFederation()
  t.teardown(close)
  const { stdout } = await runHere(['reserve', 'admin', '--json', '--data', node.paths.directory])
  const [{ words }] = JSON.parse(stdout).reserved
  const mixnet = { kind: 'local', apiUrl, averageHopDelayMs: 0 } as const
  const open = async () => {
    const rookery = await openRookery({ memory: true, invite: node.invite, mixnet })
    t.teardown(() => rookery.close())
    return rookery
  }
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
