/** A node must refuse a proposal that lists another voting key for it: the holder of that key could vote in its place. */
import t from 'tap'
import { proposalToJson } from '../../node/membership/proposal-file.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { decodeManifest, encodeManifest } from '../../proto/members/manifest.js'
import { testSigner } from '../support/federation.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'

t.test('a node refuses a proposal that lists a wrong voting key for the node itself', async (t) => {
  const several = foundTestNodeCluster(t, 1)
  const node = await several.start(several.directories[0] ?? '')
  const { manifest: current } = several.founded.genesis
  const votingKey = testSigner('somebody else').publicKey
  const manifest = decodeManifest(
    encodeManifest({
      federationId: current.federationId,
      epoch: 1,
      previous: current.id,
      members: current.members.map((member) => ({ ...member, votingKey })),
      policy: current.policy,
    }),
  )
  const proposal = proposalToJson({ manifest, approvals: [] }, current)
  await t.rejects(askOperatorJson(node.paths.operatorSocket, 'approve', { proposal }), {
    message: /a wrong voting key for this node in epoch 1/,
  })
  t.equal(node.status().epoch, 0)
})
