/** Tests which nodes see the lookups of a known contact. */
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import { fourMembers } from './four-members.js'

t.test('a known name is looked up at its first home node', async (t) => {
  const { network, at, enter } = await fourMembers(t)
  const patient = {
    nodeShareMs: 60_000,
    patience: { firstMs: 10_000, factor: 1, longestMs: 10_000 },
  }
  const bob = await enter(0, patient)
  const home = (await bob.nodes()).find(({ mixnetAddress }) => mixnetAddress === at(2).address)
  await bob.register('bob', { homeNodes: [home?.nodeKey as Uint8Array] })
  // Each node must have a checkpoint, or a client would avoid it.
  for (const index of [0, 1, 2, 3]) {
    for (; ; await pause(500)) {
      const client = await enter(index, patient)
      const { node, status, freshness } = await client.lookup('bob')
      await client.close()
      if (node === at(index).address && status === 'held' && freshness.state === 'confirmed') break
    }
  }
  const ann = await enter(0, { ...patient, openSeparateCarrier: (events) => network.open(events) })
  await ann.lookup('bob')
  const asked = new Set<string>()
  for (let i = 0; i < 12; i++) asked.add((await ann.lookup('bob')).node)
  t.strictSame([...asked], [at(2).address])
})
