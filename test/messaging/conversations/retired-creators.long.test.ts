/** Tests an admin who returns to a group whose commits nobody has ordered since its creator retired. */
import t, { type Test } from 'tap'
import { repeatFailedClaimsSoon } from '../../../client/messaging/membership/pending-changes.js'
import { defaultTimings } from '../../../client/messaging/runtime/timings.js'
import { createClub } from './club.js'
import { day, hour, minute } from './gaps.js'
import { updateLeaf } from './three-members.js'

/** Bob, the only admin, returns and lacks the last commit. Carol writes after the sequencer has refused both of them. */
async function returnWithoutLastCommit(t: Test, awayMs: number) {
  const club = await createClub(t)
  const { clock, office, alice, bob, carol, dave, key } = club
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(minute)
  await bob.messenger.changeRoles(key, { demote: ['alice'] })
  await clock.pass(hour)
  await bob.messenger.close()
  await clock.pass(awayMs)
  await updateLeaf(carol)
  office.swallowed.add('bob')
  await updateLeaf(carol)
  office.swallowed.clear()
  for (const { messenger } of [alice, dave]) await messenger.close()
  office.retire('alice')
  office.areMovesForgotten = true
  // A refused commit is offered again only after hours.
  await t.rejects(updateLeaf(carol), /No update was made/)
  await clock.pass(day)
  await bob.open()
  await clock.pass(minute)
  await carol.messenger.sendGroup(key, 'News')
  return club
}

t.test('a device asks the members once a message shows that it lacks a commit', async (t) => {
  const { clock, bob, key } = await returnWithoutLastCommit(t, 0)
  await clock.pass(15 * minute)
  t.equal((await bob.memory.get('doubts', key))?.asked.length, 1)
})

t.test('members add the only admin again without waiting for his move', async (t) => {
  const { clock, bob, key } = await returnWithoutLastCommit(t, 15 * day)
  await clock.pass(2 * hour)
  t.strictSame(await bob.texts(key), ['News'])
})

/** Returns a store and a clock for one group, and a function that makes the sequencer refuse its commit. */
function createClaim() {
  const rows = new Map()
  const transaction = {
    find: (table, key) => rows.get(`${table} ${key}`),
    put: (table, row) => rows.set(`${table} ${row.key}`, row),
  }
  const deps = { nowMs: day, clock: { nowMs: () => deps.nowMs }, timings: defaultTimings }
  const refuse = () =>
    transaction.put('pendingCommits', { key: 'group', attempts: 1, dueAtMs: deps.nowMs + 6 * hour })
  return { deps, transaction, refuse }
}

t.test('a flood of messages repeats a refused claim only every ten minutes', async (t) => {
  const { deps, transaction, refuse } = createClaim()
  const claimedAtMinutes: number[] = []
  for (refuse(); deps.nowMs < day + 35 * minute; deps.nowMs += 7_000) {
    repeatFailedClaimsSoon(deps, transaction, 'group')
    if (transaction.find('pendingCommits', 'group').dueAtMs > deps.nowMs) continue
    claimedAtMinutes.push(Math.floor((deps.nowMs - day) / minute))
    refuse()
  }
  t.strictSame(claimedAtMinutes, [0, 10, 20, 30])
})

t.test('a message while a claim is healthy does not delay its later repetition', async (t) => {
  const { deps, transaction, refuse } = createClaim()
  transaction.put('pendingCommits', { key: 'group', attempts: 0, dueAtMs: 0 })
  repeatFailedClaimsSoon(deps, transaction, 'group')
  deps.nowMs += minute
  refuse()
  repeatFailedClaimsSoon(deps, transaction, 'group')
  t.equal(transaction.find('pendingCommits', 'group').dueAtMs, deps.nowMs)
})
