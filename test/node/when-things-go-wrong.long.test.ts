/**
 * Follows the procedures of docs/when-things-go-wrong.md. Other files cover the rest of that page: backup.slow.test.ts
 * a member that is restored, move.long.test.ts and move-network.slow.test.ts a dead gateway, quorum-status.test.ts the return
 * of an original data directory, recovery.long.test.ts a lost quorum, and test/cluster/overlay-drivers.long.test.ts members behind
 * NAT.
 */
import t from 'tap'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { untilAllKnowEachOther } from '../client/four-members.js'
import { textsIn, untilReceived } from '../released/texts.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  changeMembers,
  keyOf,
  register,
  restoreElsewhere,
  startCandidate,
  startFourMembers,
} from './support/operators.js'

t.test('a lost member is replaced, and the invite follows', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  await d.close()
  await until(() => a.status().membersVoting === 3)
  matches(t, a.status(), {
    quorumCanVote: 'yes',
    peers: [Object, Object, { voting: 'unreachable' }],
  })
  const { node, card } = await startCandidate(cluster, a)
  const members = [a, b, c, node]
  await changeMembers(
    [a, b, c],
    { change: 'replace', nodeKeys: [keyOf(d)], cards: [card] },
    members,
  )
  t.strictSame(
    parseInvite(a.invite).addresses,
    members.map(({ address }) => address),
  )
  await c.close()
  t.equal(await register(node, 'ada'), 'certified', 'the federation can spare a member again')
})

t.test('renewing gives a vote to the thief of a node key, and replacing ends it', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  const stolen = await restoreElsewhere(d)
  await d.close()
  const thief = await cluster.start(stolen)
  await changeMembers([a, b, c], { change: 'renew' }, [a, b, c, thief])
  t.equal(thief.status().voting, true)

  const { node, card } = await startCandidate(cluster, a)
  const change = { change: 'replace', nodeKeys: [keyOf(d)], cards: [card] }
  await changeMembers([a, b, c], change, [a, b, c, node])
  await until(() => thief.status().epoch === 2)
  matches(t, thief.status(), { role: 'mirror', votingState: null })
  await t.rejects(askOperatorJson(thief.paths.operatorSocket, 'propose', { change: 'renew' }), {
    message: /not a member/,
  })
  t.notOk(a.invite.includes(thief.address))
})

t.test('users still exchange messages after the quorum is lost', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  await untilAllKnowEachOther([a, b, c, d])
  const openUser = async (name: string) => {
    const open: MemoryNetwork['open'] = (events) => cluster.network.open(events)
    const rookery = await openInPlace({
      place: createInMemoryStorage(),
      invite: parseInvite(a.invite),
      ways: { openCarrier: open, openSeparateCarrier: open },
      settings: { mixnet: '{"kind":"nym"}' },
      options: { timeoutMs: 120_000 },
    })
    t.teardown(() => rookery.close())
    await rookery.register(name)
    return rookery
  }
  const [ann, bob] = await Promise.all([openUser('ann'), openUser('bob')])
  await ann.send('bob', 'before')
  await untilReceived(bob, '@ann', 'before')

  await Promise.all([c.close(), d.close()])
  await until(() => a.status().quorumCanVote === 'no')
  await bob.send('ann', 'after')
  await untilReceived(ann, '@bob', 'after')
  t.strictSame(await textsIn(ann, '@bob'), ['before', 'after'])
})
