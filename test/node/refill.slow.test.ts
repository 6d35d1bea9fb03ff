/** Tests `rookery-node refill`, with which a member gets its names from its peers again. */
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { tryReadStore } from '../../node/damage/old-store.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { changeMembers, register, runAt, startFourMembers } from './support/operators.js'
import { runInProcess } from './support/program.js'

t.test('a member refills its names, and votes only in the next epoch', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  const { directory, store } = d.paths
  async function rejoin(): Promise<void> {
    t.notOk(readdirSync(directory).some((name) => name.startsWith('voting-')))
    t.equal(
      tryReadStore(store, (one) => one.counts().names),
      0,
    )
    const node = await cluster.start(directory)
    await until(() => node.status().names === 1)
    t.equal(node.status().votingState, 'no-key')
    await changeMembers([a, b, c], { change: 'renew' }, [a, b, c, node])
    t.equal(await register(node, 'ada'), 'taken')
    t.strictSame(a.status().exposed, [])
    await node.close()
  }
  await register(d, 'ada')
  matches(t, await runAt(d, 'refill'), { code: 1, stderr: /is running/ })
  await d.close()
  const { keptIn, nextStep } = JSON.parse((await runAt(d, 'refill', '--json')).stdout)
  t.equal(nextStep, 'renew')
  t.equal(
    tryReadStore(join(keptIn, 'names.sqlite'), (one) => one.counts().names),
    1,
  )
  await rejoin()

  rmSync(store)
  matches(t, await runAt(d, 'refill'), { code: 1, stderr: /names\.sqlite.*--genesis/ })
  const genesis = join(cluster.root, 'genesis.json')
  await runAt(a, 'manifest', '--out', genesis)
  matches(t, await runAt(d, 'refill', '--genesis', genesis), { code: 0, stderr: /propose renew/ })
  await rejoin()
})

t.test('refuses a refill that would cost the names or the quorum', async (t) => {
  const [alone = ''] = foundTestNodeCluster(t, 1).directories
  const three = foundTestNodeCluster(t, 3)
  const [oneOfTwo = '', other = ''] = three.directories
  // The third member is off, so the next epoch lists only two voting keys.
  const voters = await Promise.all([three.start(oneOfTwo), three.start(other)])
  await changeMembers(voters, { change: 'renew' }, voters)
  await Promise.all(voters.map((node) => node.close()))
  const refill = (data: string, ...args: string[]) =>
    runInProcess(['refill', '--data', data, ...args])
  const foreign = `${alone}.json`
  await runInProcess(['manifest', '--data', alone, '--out', foreign])
  matches(t, await refill(alone, '--without-vote'), { code: 1, stderr: /only member/ })
  matches(t, await refill(oneOfTwo), { code: 1, stderr: /no quorum.*--without-vote/ })
  matches(t, await refill(oneOfTwo, '--genesis', foreign), {
    code: 1,
    stderr: /another federation/,
  })
  t.ok(existsSync(join(alone, 'voting-0.key')) && existsSync(join(oneOfTwo, 'voting-1.key')))
  matches(t, await refill(oneOfTwo, '--without-vote'), { code: 0, stderr: /rookery-node recover/ })
})
