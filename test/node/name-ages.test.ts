/** A name's age comes from the members' clocks, also at a member that fetched the name late. */
import { join } from 'node:path'
import t from 'tap'
import { initialiseFollower } from '../../node/membership/new-data-directory.js'
import { NameAges } from '../../node/names/name-ages.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import { testTimeMs } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { nameHistory } from './support/name-history.js'
import { Caller, expectKind, newOwner, refusal } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { openPoll, signedHead, Voter } from './support/polls.js'

const daysAgo = (days: number) => testTimeMs - days * dayMs

function agesOf(changes: Parameters<typeof nameHistory>[0]) {
  const asked: Uint8Array[] = []
  const ages = new NameAges({
    names: nameHistory(changes),
    hasOtherMembers: () => true,
    askStoredTimes: (slot) => asked.push(slot),
  })
  const isOld = (days: number, laterMs = 0) =>
    ages.isOwnedSince('ada', daysAgo(days), testTimeMs + laterMs)
  return { isOld, asked }
}

t.test('the age counts from the claim of the current owner', async (t) => {
  const [first, second] = [newOwner().publicKey, newOwner().publicKey]
  const { isOld, asked } = agesOf([
    { action: 'claim', ownerKey: first, storedAtMs: daysAgo(90) },
    { action: 'retire', ownerKey: first, storedAtMs: daysAgo(80) },
    { action: 'claim', ownerKey: second, storedAtMs: daysAgo(40) },
    { action: 'retire', ownerKey: second, storedAtMs: daysAgo(20) },
    { action: 'claim', ownerKey: second, storedAtMs: daysAgo(10) },
    { action: 'update', ownerKey: second, storedAtMs: daysAgo(1) },
  ])
  t.strictSame([isOld(40), isOld(41)], [true, false])
  t.strictSame(asked, [])
})

t.test('a backdated update does not make a name older', async (t) => {
  const { isOld } = agesOf([
    { action: 'claim', storedAtMs: daysAgo(2) },
    { action: 'update', storedAtMs: daysAgo(1), issuedAtMs: daysAgo(90) },
  ])
  t.equal(isOld(7), false)
})

t.test('asks peers about a claim that was stored late at most once a minute', async (t) => {
  const { isOld, asked } = agesOf([
    { action: 'claim', storedAtMs: daysAgo(1), issuedAtMs: daysAgo(90) },
  ])
  for (const laterMs of [0, 2_999]) t.throws(() => isOld(7, laterMs), { code: 'not-ready' })
  t.strictSame([isOld(7, 3_000), isOld(7, 59_999), asked.length], [false, false, 1])
  t.strictSame([isOld(7, 60_000), asked.length], [false, 2])
})

t.test('new members learn the age of old names, and believe no backdated one', async (t) => {
  let aheadMs = 0
  const clock = () => Date.now() + aheadMs
  const several = foundTestNodeCluster(t, 1, clock)
  // This node accepts any signed time, as a stranger's mirror can.
  const settings = { issuedAtAgeMs: 365 * dayMs }
  const founder = await several.start(several.directories[0] ?? '', { settings })
  const door = new Caller(founder, clock)
  const old = { name: 'old', device: newOwner() }
  matches(t, await door.claim(old.name, old.device), { outcome: 'certified' })

  aheadMs = 10 * dayMs
  const ask = ({ paths }: RunningNode, what: string, given: object = {}) =>
    askOperatorJson(paths.operatorSocket, what, given)
  const joined: RunningNode[] = []
  for (const name of ['second', 'third', 'fourth']) {
    const dataDirectory = join(several.root, name)
    initialiseFollower({ dataDirectory, chain: [several.founded.genesis], role: 'member' })
    joined.push(await several.start(dataDirectory))
  }
  const cards = await Promise.all(joined.map((node) => ask(node, 'card')))
  await ask(founder, 'propose', { change: 'add', cards })
  const nodes = [founder, ...joined]
  const isVoting = ({ status }: RunningNode) => status().epoch === 1 && status().voting === true
  await until(() => nodes.every(isVoting), 'all four vote')
  const sock = { name: 'sock', device: newOwner() }
  const backdated = { epoch: 1, issuedAtMs: clock() - 30 * dayMs }
  matches(t, await door.claim(sock.name, sock.device, backdated), { outcome: 'certified' })
  await until(() => nodes.every((node) => node.status().names === 2), 'all know the names')

  const { manifests } = expectKind(await door.ask({ kind: 'hello', versions: [1] }), 'hello')
  const callers = (manifests[1]?.manifest.members ?? []).flatMap(({ nodeKey }) =>
    nodes.filter((one) => equalBytes(one.nodeKey, nodeKey)).map((one) => new Caller(one, clock)),
  )
  t.equal(callers.length, 4)
  const file = await openPoll(callers, signedHead(founder, old, clock(), { ageDays: 7 }))
  const [voter, cheat] = [new Voter(file, old), new Voter(file, sock)]
  for (const caller of callers) {
    matches(t, refusal(await cheat.draw(caller)), { code: 'not-ready', retry: true })
    // Each attempt counts against the node's rate limit, which this clock refills.
    await until(async () => {
      aheadMs += 5_000
      return (await voter.draw(caller)).kind === 'draw-ballot'
    }, 'the old name gets a ballot')
    matches(t, refusal(await cheat.draw(caller)), { code: 'too-young' })
  }
})
