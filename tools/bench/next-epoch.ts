/** Ends the first epoch of a stopped federation, so that its names are those of a closed epoch. */
import { dataPaths } from '../../node/keys/data-directory.js'
import { createNextVotingKey } from '../../node/keys/next-voting-key.js'
import { lockDirectoryAndOpenStores } from '../../node/open-stores.js'
import { defaultSettings } from '../../node/settings.js'
import { ShutdownSequence } from '../../node/shutdown.js'
import { signBatch } from '../../proto/decisions/votes.js'
import {
  decodeManifest,
  encodeManifest,
  manifestSlotId,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { ClusterProcesses } from './cluster-processes.js'

/** Stores the manifest of epoch 1, with the same members, at each of them. They close and settle when they start. */
export async function beginNextEpoch({ directories, genesis }: ClusterProcesses): Promise<void> {
  const shutdown = new ShutdownSequence()
  const nodes = directories.map((one) =>
    lockDirectoryAndOpenStores(dataPaths(one), defaultSettings, shutdown),
  )
  for (const { votingKeys: keys, federation } of nodes)
    createNextVotingKey({ keys, nodeKey: federation.nodeKey.publicKey, isMirror: false }).enter([
      genesis,
    ])
  const { federationId, id: previous, policy, quorum } = genesis.manifest
  const members = genesis.manifest.members.map((one, i) => ({
    ...one,
    votingKey: nodes[i]?.votingKeys.signer(1)?.publicKey,
  }))
  const manifest = decodeManifest(
    encodeManifest({ federationId, epoch: 1, previous, members, policy }),
  )
  const slot = manifestSlotId(federationId, 1)
  const vote = {
    federationId,
    epoch: 0,
    slot,
    round: 0,
    phase: 'precommit',
    value: manifest.id,
  } as const
  const approvals = nodes.map(({ federation }, i) =>
    signManifestApproval(federationId, manifest.bytes, i, federation.nodeKey),
  )
  const precommits = nodes.slice(0, quorum).flatMap(({ votingKeys }, i) => {
    const signer = votingKeys.signer(0)
    return signer ? signBatch([vote], i, 1, signer).proofs : []
  })
  for (const { store } of nodes) store.addManifest({ manifest, approvals, round: 0, precommits })
  await shutdown.run()
}
