/** Tests the client against four real members in this process, on an in-memory mixnet and overlay. */
import t from 'tap'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { matches } from '../support/matches.js'
import { fourMembers } from './four-members.js'

const quorum = { assurance: 'quorum' } as const

t.test('quorum lookups survive the loss of one member, but not of two', async (t) => {
  const { at, enter } = await fourMembers(t)
  const [alice, bob] = [await enter(0), await enter(1)]
  matches(t, await bob.lookup('alice', quorum), { status: 'absent', quorum: { agreeing: 3 } })
  await alice.register('alice')
  matches(t, await bob.lookup('alice', quorum), {
    status: 'held',
    settled: true,
    quorum: { needed: 3, agreeing: 3, epoch: 0 },
  })
  await at(0).close()
  const rotated = await alice.rotate('alice')
  matches(t, rotated.certificate.registration, { sequence: 1, action: 'rotate' })
  const found = await bob.lookup('alice', quorum)
  matches(t, found, { holder: { sequence: 1 }, quorum: { agreeing: 3 } })
  await at(1).close()
  await t.rejects(bob.lookup('alice', quorum), {
    code: 'no-quorum',
    message:
      /member 0 does not answer, member 1 does not answer\. The last verified registration is number 1/,
  })
})

t.test(
  'one of several claims at different members wins, and the losers learn its key',
  async (t) => {
    const { enter } = await fourMembers(t)
    const racers = [await enter(0), await enter(1), await enter(2)]
    const outcomes = await Promise.allSettled(racers.map((racer) => racer.register('alice')))
    const won = outcomes.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
    const lost = outcomes.flatMap((one) => (one.status === 'rejected' ? [one.reason] : []))
    t.equal(won.length, 1)
    const ownerKey = won[0]?.certificate.registration.ownerKey
    matches(t, lost, [
      { code: 'taken', details: { holder: { ownerKey } } },
      { code: 'taken', details: { holder: { ownerKey } } },
    ])
  },
)

t.test('if a member is isolated, another decides the same registration', async (t) => {
  const { wire, at, enter } = await fourMembers(t)
  const alice = await enter(0)
  await alice.lookup('alice')
  wire.partition([bytesToHex(at(0).nodeKey)])
  const { changed, certificate } = await alice.register('alice')
  t.ok(changed)
  wire.partition()
  const bob = await enter(1)
  const seen = await bob.lookup('alice', quorum)
  matches(t, seen, { certificate: { registration: { id: certificate.registration.id } } })
})
