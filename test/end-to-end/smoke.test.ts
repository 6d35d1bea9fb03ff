/** The smoke test of `npm test`: a local mixnet, four node processes, and two users with real Nym clients. */
import t from 'tap'
import { startCluster } from '../../tools/testing/index.js'
import { matches } from '../support/matches.js'

t.test('two users register at a real cluster and exchange messages', async (t) => {
  const cluster = await startCluster({ nodes: 4, users: ['alice', 'bob'] })
  t.teardown(() => cluster.close())
  const { alice, bob } = cluster.users
  await alice.send('bob', 'hello')
  for await (const message of bob.messages()) {
    matches(t, message, { sender: 'alice', text: 'hello' })
    break
  }
  await bob.send('alice', 'hello again')
  for await (const message of alice.messages()) {
    matches(t, message, { sender: 'bob', text: 'hello again' })
    break
  }
})
