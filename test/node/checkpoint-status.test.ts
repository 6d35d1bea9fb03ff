/** Tests what a node tells its operator about its newest checkpoint. */
import t from 'tap'
import {
  type CheckpointObservation,
  type CheckpointSurroundings,
  CheckpointWatch,
} from '../../node/status/checkpoint-status.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { keyOf, runAt } from './support/operators.js'

const minute = 60_000
const membersThatAre = (...upgraded: (boolean | undefined)[]) =>
  upgraded.map((isUpgraded, i) => ({ node: `member-${i}`, isUpgraded }))

/** Returns a function that changes the observation, and assesses it at some time after the start. */
function startWatch() {
  let now: CheckpointObservation = {
    nowMs: 0,
    elapsedMs: 0,
    epoch: 0,
    quorum: 3,
    timeMs: undefined,
    isClockBehind: false,
    members: membersThatAre(true, true, true, true),
  }
  const watch = new CheckpointWatch(() => now)
  return (
    atMs: number,
    changes: Partial<CheckpointObservation> = {},
    around: Partial<CheckpointSurroundings> = {},
  ) => {
    now = { ...now, nowMs: atMs, elapsedMs: atMs, ...changes }
    const usual = {
      isCutOff: false,
      quorum: { canVote: 'yes' },
      hasDifferentOrders: false,
    } as const
    return watch.assess({ ...usual, ...around })
  }
}

t.test('a checkpoint is late after five minutes, and stale after ten', async (t) => {
  const at = startWatch()
  const calm = { note: undefined, warning: undefined }
  matches(t, at(minute, { timeMs: 0 }), { state: 'fresh', ageSeconds: 60, ...calm })
  matches(t, at(5 * minute), { state: 'fresh', time: '1970-01-01T00:00:00.000Z', ...calm })
  matches(t, at(5 * minute + 1), { state: 'late', warning: /5 min old\. From 10 min on, clients/ })
  matches(t, at(10 * minute), { state: 'late' })
  matches(t, at(10 * minute + 1), { state: 'stale', warning: /10 min old\. Clients cannot/ })
  matches(t, at(11 * minute, { timeMs: 10 * minute }), { state: 'fresh', ...calm })
})

t.test('there is no warning for two minutes after a start or an epoch change', async (t) => {
  const at = startWatch()
  const waiting = { state: 'waiting', ageSeconds: null, note: /waits/, warning: undefined }
  matches(t, at(2 * minute - 1), waiting)
  matches(t, at(2 * minute), { state: 'stale', warning: /^This node has no checkpoint/ })
  at(3 * minute, { timeMs: 2 * minute })
  matches(t, at(4 * minute, { epoch: 1, timeMs: undefined }), waiting)
  matches(t, at(6 * minute - 1), waiting)
  matches(t, at(6 * minute), { state: 'stale' })
})

t.test('a federation that has not upgraded gets a note, unless it had checkpoints', async (t) => {
  const at = startWatch()
  const halfUpgraded = membersThatAre(true, true, false, false)
  const note = /upgraded: 2 of 4, and 3 are needed\. Older version: member-2, member-3\.$/
  const inactive = { state: 'inactive', note, warning: undefined }
  matches(t, at(60 * minute, { members: halfUpgraded }), inactive)
  const cutOff = membersThatAre(true, undefined, undefined, undefined)
  matches(t, at(61 * minute, { members: cutOff }), inactive, 'it remembers the versions')
  at(62 * minute, { members: membersThatAre(true, true, true, false), timeMs: 61 * minute })
  matches(t, at(80 * minute, { members: halfUpgraded }), { state: 'stale', warning: note })
})

t.test('the warning names the likely cause', async (t) => {
  const at = startWatch()
  at(0, { timeMs: 0 })
  const noQuorum = { quorum: { canVote: 'no' } } as const
  const table: readonly [Partial<CheckpointSurroundings>, RegExp][] = [
    [{ isCutOff: true, ...noQuorum }, /cut off/],
    [{ hasDifferentOrders: true, ...noQuorum }, /no quorum/],
    [{ hasDifferentOrders: true }, /same suspensions/],
    [{}, /same names and the right time/],
  ]
  for (const [around, warning] of table) matches(t, at(20 * minute, {}, around), { warning })
  matches(t, at(21 * minute, { timeMs: minute }), { warning: /clock .* is probably ahead/ })
  const ahead = { state: 'fresh', ageSeconds: 0, note: /60 s in the future/ }
  matches(t, at(22 * minute, { timeMs: 23 * minute }), ahead)
  matches(t, at(23 * minute, { isClockBehind: true }), { warning: /over 10 minutes behind/ })
})

t.test('a node that is cut off shows it in its status, its API and its metrics', async (t) => {
  let aheadMs = 0
  const cluster = foundTestNodeCluster(t, 4, () => Date.now() + aheadMs)
  const options = {
    settings: { checkpoints: { intervalMs: 200, lagMs: 300, takeoverMs: 200 } },
    elapsedMs: () => performance.now() + aheadMs,
    http: { host: '127.0.0.1', port: 0, lookups: false },
  }
  const [node, ...others] = await Promise.all(
    cluster.directories.map((directory) => cluster.start(directory, options)),
  )
  if (node === undefined) throw new RangeError('There are four members.')
  const read = async (path: string) => (await fetch(`${node.http}${path}`)).text()
  await until(() => node.status().checkpoint.state === 'fresh')
  t.match(await read('metrics'), /^rookery_checkpoint_overdue 0$/m)

  cluster.wire.partition([keyOf(node)], others.map(keyOf))
  await until(() => node.status().peers.every(({ connected }) => !connected))
  aheadMs = 60 * minute
  const { stdout } = await runAt(node, 'status')
  t.match(stdout, /^checkpoint:\n {2}state: stale\n {2}time: 20.*\n {2}ageSeconds: 3\d\d\d$/m)
  t.match(stdout, /^warning: The newest checkpoint is \d+ min old\..* cut off from all other/m)
  matches(t, JSON.parse(await read('api/status')), {
    checkpoint: { state: 'stale', time: String, ageSeconds: Number },
  })
  t.match(await read('metrics'), /^rookery_checkpoint_age_seconds 3\d\d\d$/m)
  t.match(await read('metrics'), /^rookery_checkpoint_overdue 1$/m)
  await until(() => others.every((one) => one.status().checkpoint.state === 'fresh'))

  cluster.wire.partition()
  await t.resolves(until(() => node.status().checkpoint.state === 'fresh'))
})
