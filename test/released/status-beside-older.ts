/** Checks the status and the invite of a current member while two of the four members run an older version. */
import type { Test } from 'tap'
import type { NodeStatus } from '../../node/status/status.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { fetchNodeStatus } from '../../tools/cluster/node-status.js'
import { runInProcess } from '../node/support/program.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import type { Version } from './earlier-version.js'
import type { MixedFederation } from './mixed-federation.js'

/** The first two nodes of the federation must run the current version. */
export async function checkStatusBesideOlderMembers(
  t: Test,
  federation: MixedFederation,
  earlier: Version,
): Promise<void> {
  const [first] = federation.nodes
  // Members of f24a687 do not announce whether they can vote, and sign no checkpoints.
  const areSilent = earlier.commit === 'f24a687'
  let status: Partial<NodeStatus> | undefined
  await until(async () => {
    status = await fetchNodeStatus(first.directory)
    return (
      status?.membersVoting === (areSilent ? 2 : 4) &&
      status.peers?.every((peer) => peer.connected) === true
    )
  })
  const besideSilent = {
    quorumCanVote: 'unknown',
    peers: [{ voting: 'yes' }, { voting: 'unknown' }, { voting: 'unknown' }],
    checkpoint: { state: 'inactive', ageSeconds: null, note: /upgraded: 2 of 4, and 3 are needed/ },
  }
  const allVoting = { quorumCanVote: 'yes', peers: Array(3).fill({ voting: 'yes' }) }
  matches(t, status, { ...(areSilent ? besideSilent : allVoting), warnings: [] })

  const inviteOfFirst = async () => {
    const printed = await runInProcess(['invite', '--json', '--data', first.directory])
    return JSON.parse(printed.stdout) as { readonly invite: string; readonly short: string }
  }
  await until(async () => parseInvite((await inviteOfFirst()).invite).addresses.length === 4)
  for (const invite of Object.values(await inviteOfFirst())) {
    const client = await federation.open(earlier, { memory: true, invite })
    matches(t, await client.lookup('ann'), { status: 'held' }, 'an older client accepts the invite')
    await client.close()
  }
}
