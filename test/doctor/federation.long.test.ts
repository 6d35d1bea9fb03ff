/** Runs the checks of the nodes and the lookup against four members on an in-memory mixnet. */
import t from 'tap'
import { checkFederation } from '../../client/doctor/check-federation.js'
import { type FederationInvite, parseInvite } from '../../proto/invites/invite.js'
import { fourMembers } from '../client/four-members.js'

t.test('each fault of a federation is found', async (t) => {
  let behindMs = 0
  const { network, at } = await fourMembers(t, () => Date.now() - behindMs)
  const invite = { ...parseInvite(at(0).invite), addresses: [at(0).address] }
  const ownNode = at(3).address
  const check = async (given: FederationInvite = invite): Promise<string[]> => {
    const lines: string[] = []
    const { signal } = new AbortController()
    await checkFederation(
      {
        invite: given,
        openCarrier: (events) => network.open(events),
        ownNode,
        answerTimeoutMs: 1_000,
        signal,
      },
      ({ step, isOwnNode, code = 'ok' }) => lines.push(`${isOwnNode ? 'own' : step}: ${code}`),
    )
    return lines.sort()
  }
  const others = ['lookup: ok', 'node: ok', 'node: ok', 'node: ok']
  t.strictSame(await check(), [...others, 'own: ok'])
  t.strictSame(await check({ ...invite, federationId: new Uint8Array(32) }), ['node: node-invalid'])

  await at(3).close()
  t.strictSame(await check(), [...others, 'own: node-silent'])

  // An hour after the loss of the quorum, the last checkpoint is too old.
  await at(2).close()
  const { now } = Date
  t.teardown(() => {
    Date.now = now
  })
  Date.now = () => now() + 3_600_000
  t.equal((await check())[0], 'lookup: lookup-outdated')
  behindMs = 300_000
  t.ok((await check()).includes('node: node-clock'))

  await at(0).close()
  t.strictSame(await check(), ['node: no-node'])
})
