/** Suspends and reinstates a name in a federation in which one member, and the clients, run an older version. */
import { join } from 'node:path'
import type { Test } from 'tap'
import type { OrderAnswer } from '../../node/orders/order-commands.js'
import type { NodeStatus } from '../../node/status/status.js'
import { fetchNodeStatus } from '../../tools/cluster/node-status.js'
import { runInProcess } from '../node/support/program.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import type { Version } from './earlier-version.js'
import type { FederationNode, MixedFederation } from './mixed-federation.js'
import { untilReceived } from './texts.js'

const statusOf = async ({ directory }: FederationNode): Promise<Partial<NodeStatus>> =>
  (await fetchNodeStatus(directory)) ?? {}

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
    for (const node of upgraded)
      await until(async () => (await statusOf(node)).orders?.suspended === suspended)
  }
  // Mallory's client starts again after each order. A running one notices a change only at its next ping.
  const home = {
    home: join(t.testdir(), 'home'),
    name: 'mallory',
    passphrase: 'correct horse',
    scryptCost,
  }
  let mallory = await federation.open(earlier, home)
  await mallory.register('mallory')
  await mallory.close()

  await issueOrder(1, 'suspend', 'mallory', '--reason', 'spam')
  const olive = await federation.open(earlier)
  await olive.register('olive')
  matches(t, await olive.lookup('mallory'), { status: 'held' }, 'the older client finds the name')
  mallory = await federation.open(earlier, home)
  const refused = (await mallory.login()).find(({ state }) => state === 'refused')
  // f24a687 does not know suspensions, and shows the node's text.
  const reason =
    earlier.commit === 'f24a687'
      ? /have suspended 'mallory' \(reason: spam\)/
      : /have suspended your name 'mallory'/
  matches(t, refused, { reason }, 'it shows why')
  await mallory.close()

  await issueOrder(0, 'lift', 'mallory')
  mallory = await federation.open(earlier, home)
  await mallory.send('olive', 'I am back')
  await untilReceived(olive, '@mallory', 'I am back')
  const { peers } = await statusOf(old)
  const connected = peers?.map((peer) => peer.connected)
  t.strictSame(connected, [true, true, true], 'the older member has cut off no peer')
}
