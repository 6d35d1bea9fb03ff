/** Tests that a node votes only for the changes that its operator has approved. See docs/protocol/epochs.md. */
import { rmSync, writeFileSync } from 'node:fs'
import t from 'tap'
import { dataPaths } from '../../node/keys/data-directory.js'
import { openKeyFile } from '../../node/keys/key-file.js'
import {
  decodeManifest,
  encodeManifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { labelBytes, testSigner } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { ask, startMembers, untilVotingInEpoch } from './support/operators.js'

const renew = { change: 'renew' }

t.test('a thief who has all node keys cannot replace the members', async (t) => {
  const cluster = foundTestNodeCluster(t, 3)
  const nodes = await startMembers(cluster)
  const [first, second] = nodes
  if (!first || !second) throw new RangeError('three nodes')
  await untilVotingInEpoch(nodes, 0)

  const { federationId, id: previous, policy } = cluster.founded.genesis.manifest
  const thief = {
    nodeKey: testSigner('thief').publicKey,
    votingKey: testSigner('vote').publicKey,
    multiaddrs: [],
  }
  const bytes = encodeManifest({ federationId, epoch: 1, previous, policy, members: [thief] })
  const approvals = nodes.map(({ paths }, member) =>
    signManifestApproval(federationId, bytes, member, openKeyFile(paths.nodeKey, 'node key')),
  )
  const overlay = await cluster.wire.open({
    federationId,
    nodeSeed: labelBytes('thief'),
    listen: [],
    known: () => [],
    isMember: () => false,
    receive: () => undefined,
    connected: () => undefined,
  })
  t.teardown(() => overlay.close())
  overlay.broadcast({
    kind: 'claim',
    claim: { kind: 'manifest', manifest: decodeManifest(bytes), approvals },
  })

  // The thief's manifest arrives first, so this change would lose if the members voted for both.
  const { proposal } = await ask(first, 'propose', renew)
  matches(t, await ask(second, 'approve', { proposal }), { outcome: 'decided' })
  await untilVotingInEpoch(nodes, 1)
})

t.test('an approval survives a restart', async (t) => {
  const cluster = foundTestNodeCluster(t, 3)
  const [first, second, third] = await startMembers(cluster)
  if (!first || !second || !third) throw new RangeError('three nodes')
  const { proposal } = await ask(first, 'propose', renew)
  await first.close()
  const restarted = await cluster.start(first.paths.directory)
  await ask(second, 'approve', { proposal })
  await untilVotingInEpoch([restarted, second, third], 1)
  t.equal(third.status().epoch, 1)
})

t.test('an operator who approved before the upgrade approves the same file again', async (t) => {
  const cluster = foundTestNodeCluster(t, 3)
  const [first, second, third] = await startMembers(cluster)
  if (!first || !second || !third) throw new RangeError('three nodes')
  const { proposal } = await ask(first, 'propose', renew)
  await first.close()
  // Earlier versions do not write this file.
  rmSync(first.paths.approvals)
  const upgraded = await cluster.start(first.paths.directory)
  await Promise.all([ask(second, 'approve', { proposal }), ask(upgraded, 'approve', { proposal })])
  await untilVotingInEpoch([upgraded, second, third], 1)
  t.equal(third.status().epoch, 1)
})

t.test(
  'a restored member proposes new keys, and a quorum of the others approves them',
  async (t) => {
    const cluster = foundTestNodeCluster(t, 3)
    rmSync(dataPaths(cluster.directories[0] ?? '').votingKey(0))
    const nodes = await startMembers(cluster)
    const [restored, second, third] = nodes
    if (!restored || !second || !third) throw new RangeError('three nodes')
    const { proposal, notes } = await ask(restored, 'propose', renew)
    matches(t, notes, [
      /cannot vote in this epoch, so the operators of 2 other members must approve/,
    ])
    await Promise.all([second, third].map((node) => ask(node, 'approve', { proposal })))
    await untilVotingInEpoch(nodes, 1)
  },
)

t.test('a node with a damaged record of approvals says what to do', async (t) => {
  const cluster = foundTestNodeCluster(t, 1)
  const [directory = ''] = cluster.directories
  writeFileSync(dataPaths(directory).approvals, '{"approvals":[{}]}')
  await t.rejects(cluster.start(directory), { message: /approvals\.json is damaged .* Delete it/ })
})
