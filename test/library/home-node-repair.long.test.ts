/** Tests that home nodes and invites follow a federation whose members change. */
import t from 'tap'
import type { UpdateOptions } from '../../client/core/names/change-name.js'
import { homeNodeModeOf } from '../../client/core/names/home-node-mode.js'
import { currentInviteOf } from '../../client/library/homes/current-invite.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { firstHomeNodeCheckMs, homeNodeRepairDelays } from '../../client/library/limits.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { RunningNode } from '../../node/start-node.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { issueOrder, keyOf } from '../node/support/operators.js'
import { until } from '../support/until.js'
import { changingFederation, untilAcquainted } from './changing-federation.js'

async function stateOf(rookery: Rookery) {
  const found = await rookery.lookup(rookery.name ?? '')
  if (found.status !== 'held' || !rookery.client) throw new Error(`The name is ${found.status}.`)
  const { registration } = found.certificate
  return {
    sequence: registration.sequence,
    homeNodes: registration.homeNodes.map(bytesToHex).sort(),
    mode: homeNodeModeOf(registration, rookery.client.manifests),
  }
}

const keysOf = (...nodes: RunningNode[]) => nodes.map(keyOf).sort()
const addressesIn = (invite = '') => [...parseInvite(invite).addresses].sort()

t.test('a federation grows, and later its founder vanishes', async (t) => {
  const federation = changingFederation(t, 1)
  const founder = await federation.startFounder(0)
  const { invite } = founder
  let ann = await federation.open(invite)
  let bob = await federation.open(invite)
  let phone = await federation.open(invite)
  const cleo = await federation.open(invite)
  await ann.rookery.register('ann')
  await ann.rookery.devices.add(await phone.rookery.devices.request('ann'))
  await bob.rookery.register('bob', { homeNodes: [founder.nodeKey] })
  await cleo.rookery.register('cleo')
  for (const { rookery } of [ann, bob, phone, cleo]) await rookery.close()
  const second = await federation.startFollower(founder)
  const third = await federation.startFollower(founder)
  await federation.change([founder], [second, third])
  const homeNodes = keysOf(founder, second, third)

  phone = await federation.open(invite, phone.place)
  await phone.rookery.fetch()
  await phone.rookery.fetch()
  t.strictSame(phone.warnings, [
    "home-nodes: 'ann' has only one home node. Add more on the device with the owner key: rookery home add",
  ])
  await phone.rookery.close()

  ann = await federation.open(invite, ann.place)
  await ann.rookery.start()
  ann.timers.get(firstHomeNodeCheckMs)?.()
  await until(() => ann.rookery.homes.filter(({ isSupplied }) => isSupplied).length === 3)
  t.strictSame(await stateOf(ann.rookery), { sequence: 2, homeNodes, mode: 'automatic' })
  t.strictSame(ann.rookery.homes[0]?.node, founder.nodeKey, 'the old home node stays first')
  const outdated: UpdateOptions = { homeNodes: [second.nodeKey], ifSequence: 1 }
  t.equal((await ann.rookery.client?.update('ann', outdated))?.changed, false)
  await ann.rookery.close()

  const withCleosKeys = () =>
    federation.open(invite, { ...createInMemoryStorage(), keys: cleo.place.keys })
  const twins = [await withCleosKeys(), await withCleosKeys()]
  await Promise.all(twins.map(({ rookery }) => rookery.fetch()))
  for (const { rookery } of twins) {
    await rookery.fetch()
    const state = await stateOf(rookery)
    t.strictSame(state, { sequence: 1, homeNodes, mode: 'automatic' }, 'two owners, one change')
    await rookery.close()
  }

  bob = await federation.open(invite, bob.place)
  await bob.rookery.fetch()
  const chosen = { sequence: 0, homeNodes: keysOf(founder), mode: 'manual' }
  t.strictSame([await stateOf(bob.rookery), bob.warnings], [chosen, []], 'a choice stays')
  await bob.rookery.send('ann', 'waits at the founder')
  await bob.rookery.close()

  const fourth = await federation.startFollower(founder)
  await untilAcquainted([founder, second, third, fourth])
  await founder.close()
  await federation.change([second, third], [fourth], founder)
  const members = [second, third, fourth]

  ann = await federation.open(invite, ann.place)
  await ann.rookery.fetch()
  const replaced = { sequence: 3, homeNodes: keysOf(...members), mode: 'automatic' }
  t.strictSame(await stateOf(ann.rookery), replaced)
  t.match(ann.warnings.join('\n'), /^home-node-replaced: .* only if it is started again\.$/)

  const addresses = members.map(({ address }) => address).sort()
  t.strictSame(addressesIn(await ann.rookery.invite()), addresses)
  t.strictSame(addressesIn(await currentInviteOf(ann.place)), addresses, 'also offline')
  const [link = ''] = (await ann.rookery.client?.inviteFriends('ann'))?.links ?? []
  t.strictSame(addressesIn(link), addresses)

  bob = await federation.open(link, bob.place)
  await t.rejects(bob.rookery.fetch(), { code: 'timeout' })
  t.strictSame(await stateOf(bob.rookery), chosen)
  t.strictSame(bob.warnings, [
    `home-nodes: A home node of 'bob' has left the federation. Replace it on the device with the owner key: rookery home move ${keyOf(founder).slice(0, 16)}`,
  ])

  await federation.startFounder(0)
  for await (const { text } of ann.rookery.messages()) {
    t.equal(text, 'waits at the founder', 'the former home node forwards what it had')
    break
  }
})

t.test('a registration that missed a member is completed, with growing pauses', async (t) => {
  const federation = changingFederation(t, 3)
  const [first, second] = [await federation.startFounder(0), await federation.startFounder(1)]
  const running = [first, second]
  await untilAcquainted(running)
  const { rookery } = await federation.open(first.invite)
  await rookery.register('ann')
  const sequenceAfter = async (ms: number) => {
    federation.advance(ms)
    await untilAcquainted(running)
    await rookery.fetch()
    return (await stateOf(rookery)).sequence
  }
  const { firstMs } = homeNodeRepairDelays
  t.equal(await sequenceAfter(firstMs), 0, 'no other member responds')
  t.equal(await sequenceAfter(firstMs), 0)
  const third = await federation.startFounder(2)
  running.push(third)
  t.equal(await sequenceAfter(firstMs), 0, 'the second pause is longer')
  t.equal(await sequenceAfter(firstMs), 1)

  await rookery.homeNodes.remove(first.nodeKey)
  await rookery.client?.rotate('ann')
  await sequenceAfter(firstMs)
  const homeNodes = keysOf(second, third)
  t.strictSame(await stateOf(rookery), { sequence: 3, homeNodes, mode: 'manual' })
  await rookery.homeNodes.add()
  t.equal((await stateOf(rookery)).mode, 'automatic')
})

t.test('the home nodes of a suspended name stay as they are until the lift', async (t) => {
  const federation = changingFederation(t, 1)
  const founder = await federation.startFounder(0)
  const first = await federation.open(founder.invite)
  await first.rookery.register('eve')
  await first.rookery.close()
  const second = await federation.startFollower(founder)
  const third = await federation.startFollower(founder)
  await federation.change([founder], [second, third])
  await issueOrder([founder, second, third], ['suspend', 'eve', '--reason', 'spam'])
  const { rookery, warnings } = await federation.open(founder.invite, first.place)
  await t.rejects(rookery.fetch(), { code: 'suspended' })
  t.strictSame([(await stateOf(rookery)).homeNodes, warnings], [keysOf(founder), []])
  await issueOrder([founder, second, third], ['lift', 'eve'])
  await rookery.lookup('eve')
  await rookery.fetch()
  t.strictSame((await stateOf(rookery)).homeNodes, keysOf(founder, second, third))
})
