/** Suspends and reinstates a name in a federation in which one member, and the clients, run an older version. */
import type { Test } from 'tap'
import type { OrderAnswer } from '../../node/orders/order-commands.js'
import { fetchNodeStatus } from '../../tools/cluster/node-status.js'
import { runInProcess } from '../node/support/program.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import type { Version } from './earlier-version.js'
import type { FederationNode, MixedFederation } from './mixed-federation.js'
import { untilReceived } from './texts.js'

/** @param federation A federation whose first node runs `earlier`, and whose other nodes run the current version. */
export async function suspendAcrossVersions(
  t: Test,
  federation: MixedFederation,
  earlier: Version,
): Promise<void> {
  const [old, ...upgraded] = federation.nodes
  const run = async ({ directory }: FederationNode, ...args: string[]) =>
    (await runInProcess([...args, '--json', '--data', directory])).stdout
  async function issueOrder(suspended: number, ...change: string[]): Promise<void> {
    let id: string | undefined
    for (const node of upgraded) {
      await until(async () => id === undefined || (await run(node, 'proposals')).includes(id))
      const args = id === undefined ? ['propose', ...change] : ['approve', id]
      id = (JSON.parse(await run(node, ...args)) as OrderAnswer).id
    }
    for (const { directory } of upgraded)
      await until(async () => (await fetchNodeStatus(directory))?.orders?.suspended === suspended)
  }
  const [mallory, olive] = await Promise.all([federation.open(earlier), federation.open(earlier)])
  await mallory.register('mallory')

  await issueOrder(1, 'suspend', 'mallory', '--reason', 'spam')
  await olive.register('olive')
  matches(t, await olive.lookup('mallory'), { status: 'held' }, 'the older client finds the name')
  await until(async () => {
    const homes = await mallory.login()
    return homes.some(({ reason }) => reason?.includes("have suspended 'mallory' (reason: spam)"))
  }, 'the older client shows why an upgraded home node refuses it')

  await issueOrder(0, 'lift', 'mallory')
  await olive.login()
  await mallory.send('olive', 'I am back')
  await untilReceived(olive, '@mallory', 'I am back')
  const { peers } = (await fetchNodeStatus(old.directory)) ?? {}
  const connected = peers?.map((peer) => peer.connected)
  t.strictSame(connected, [true, true, true], 'the older member has cut off no peer')
}
