/**
 * Runs a client of an older version on a local mixnet, in a current federation that registers names by invitation only.
 */
import type { Test } from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { withInvitationCode } from '../../proto/invites/invite.js'
import { startLocalFederation } from '../client/local-federation.js'
import type { Version } from './earlier-version.js'

/**
 * Checks what works for every version: existing users keep their names, and a new user can look names up.
 * @returns A client without a name that was opened with an invitation link, and the client of an existing user.
 */
export async function requireInvitations(
  t: Test,
  { library }: Version,
): Promise<{ readonly invited: Rookery; readonly existing: Rookery }> {
  const { node, apiUrl, close } = await startLocalFederation()
  t.teardown(close)
  const ask = (request: string, args: object) =>
    askOperatorJson(node.paths.operatorSocket, request, args)
  const mixnet = { kind: 'local', apiUrl, averageHopDelayMs: 0 } as const
  const open = async (invite: string) => {
    const rookery = await library.openRookery({ memory: true, invite, mixnet })
    t.teardown(() => rookery.close())
    return rookery
  }
  const ann = await open(node.invite)
  await ann.register('ann')
  await ask('propose', { change: 'policy', policy: { names: 'invited' } })
  const made = await ask('invitations', { make: 1 })
  const [code = ''] = (made?.codes ?? []) as string[]

  const invited = await open(withInvitationCode(node.invite, code))
  t.equal((await invited.lookup('ann')).status, 'held', 'the client accepts the new manifest')
  t.equal((await ann.client?.rotate('ann'))?.changed, true, 'an existing user can rotate keys')
  return { invited, existing: ann }
}
