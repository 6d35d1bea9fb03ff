/** Tests how users name nodes and partition groups, and which links a partition cuts. */
import t from 'tap'
import {
  cutOffFrom,
  formatGroups,
  parsePartitionGroups,
  resolveNodeName,
} from '../../tools/cluster/node-names.js'

const names = ['node-1', 'node-2', 'node-3', 'node-4', 'mirror-1']

t.test('a node is identified by its name or its number', async (t) => {
  t.equal(resolveNodeName('node-2', names), 'node-2')
  t.equal(resolveNodeName(' 2 ', names), 'node-2')
  t.equal(resolveNodeName('mirror-1', names), 'mirror-1')
  for (const wrong of ['5', 'node-5', '', 'Node-1', '-1', 'mirror', '01', '1.0']) {
    t.throws(() => resolveNodeName(wrong, names), {
      exitCode: 2,
      message: /There is no node '.*mirror-1/,
    })
  }
})

const readings: [texts: string[], groups: string][] = [
  [['1|2,3,4,mirror-1'], 'node-1 | node-2, node-3, node-4, mirror-1'],
  [['1'], 'node-1 | node-2, node-3, node-4, mirror-1'],
  [['1,2|3,4'], 'node-1, node-2 | node-3, node-4 | mirror-1'],
  [['1,2', '3,4,mirror-1'], 'node-1, node-2 | node-3, node-4, mirror-1'],
  [['node-1 | node-2 | 3'], 'node-1 | node-2 | node-3 | node-4, mirror-1'],
]

t.test('parses groups, and puts unlisted nodes into a group of their own', async (t) => {
  for (const [texts, groups] of readings) {
    t.equal(formatGroups(parsePartitionGroups(texts, names)), groups, texts.join(' '))
  }
})

const refusals: [texts: string[], reason: RegExp][] = [
  [['1,2,3,4,mirror-1'], /All nodes are in one group/],
  [['1|1,2'], /node-1 is named twice/],
  [['1,node-1|2'], /node-1 is named twice/],
  [['1||2'], /There is no node ''/],
  [['1,|2'], /There is no node ''/],
  [['1|9'], /There is no node '9'/],
]

t.test('rejects invalid groups', async (t) => {
  for (const [texts, reason] of refusals) {
    t.throws(
      () => parsePartitionGroups(texts, names),
      { exitCode: 2, message: reason },
      texts.join(' '),
    )
  }
})

t.test(
  'a node is cut off from all other groups, and from no node without a partition',
  async (t) => {
    const groups = parsePartitionGroups(['1,2|3'], names)
    t.strictSame(cutOffFrom('node-1', groups), ['node-3', 'node-4', 'mirror-1'])
    t.strictSame(cutOffFrom('mirror-1', groups), ['node-1', 'node-2', 'node-3'])
    t.strictSame(cutOffFrom('node-1', undefined), [])
  },
)
