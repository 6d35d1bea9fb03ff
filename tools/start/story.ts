/**
 * The demonstration of `npm start`, on a federation of four. Clients register and look up names at different nodes, two
 * owners race for one name, and a node is killed, misses a registration and catches up. Then it is cut off, and a client
 * refuses its stale answer.
 */
import { randomBytes } from 'node:crypto'
import { fingerprintOf } from '../../client/core/fingerprint.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { shortAddress, shortKey } from './narrator.js'
import { type NodeClient, openNodeClient, waitUntilRegisteredAt } from './node-client.js'
import { type RaceResult, raceForName } from './race.js'
import { type StaleAnswerResult, showStaleAnswerRefused } from './stale-answer.js'
import type { StoryOptions } from './story-options.js'

export interface NodeLookup {
  readonly node: string
  readonly ms: number
  readonly verified: boolean
}

/** The results and timings of the demonstration. */
export interface StoryResult {
  readonly nodes: number
  readonly invite: string
  readonly register: { readonly name: string; readonly ms: number }
  readonly lookups: readonly NodeLookup[]
  readonly contested: RaceResult
  readonly caughtUp: boolean
  /** The time from restarting the killed node until it returned the name that it had missed. */
  readonly caughtUpMs: number
  readonly staleAnswer: StaleAnswerResult
  /** The time that the nodes took to start. `clientsMs` is the same for the clients. */
  readonly nodesMs: number
  readonly clientsMs: number
}

/** The smallest federation that tolerates one faulty or offline member. */
export const storyMembers = 4

/**
 * Runs the demonstration.
 * @throws ClientError, ClusterError, or Error if a step has a wrong result
 */
export async function runStartStory(options: StoryOptions): Promise<StoryResult> {
  const { cluster, narrator } = options
  const { invite, nodesMs } = await startNodes(options)
  const clients = await narrator.timed(() => openClients(options))
  narrator.tell('clients', 'four clients, each uses one node; the federation is verified')
  try {
    const { register, lookups } = await registerAndLookUp(options, clients.value)
    const contested = await demonstrateRaceForName(options, clients.value)
    const caughtUpMs = await showCatchUp(options, clients.value)
    const staleAnswer = await showStaleAnswerRefused(options, register.name, clients.value)
    return {
      nodes: cluster.nodes.length,
      invite,
      nodesMs,
      clientsMs: clients.ms,
      register,
      lookups,
      contested,
      caughtUp: true,
      caughtUpMs,
      staleAnswer,
    }
  } finally {
    await Promise.all(clients.value.map(({ client }) => client.close()))
  }
}

async function startNodes({ cluster, narrator }: StoryOptions) {
  const { ms: nodesMs } = await narrator.timed(() => cluster.startAll())
  const { nodes, running, invite } = cluster
  const broken = nodes.find((node) => !running.includes(node))
  if (invite === undefined || broken !== undefined) {
    throw new Error(
      `${broken?.name} ${broken?.lastEvent.text}; see ${cluster.paths.log(broken?.name ?? '')}.`,
    )
  }
  const { federationId, addresses } = parseInvite(invite)
  const [first = ''] = addresses
  narrator.tell('nodes', `${nodes.length}, one federation ${shortKey(federationId)}; any 3 decide`)
  narrator.tell('', `node-1 at mixnet address ${shortAddress(first)}`)
  return { invite, nodesMs }
}

async function openClients(options: StoryOptions): Promise<readonly NodeClient[]> {
  const { cluster, meanDelayMs, interrupted } = options
  const { mixnet, apiUrls } = cluster
  const environment = { mixnet, apiUrls, meanDelayMs, signal: interrupted }
  const opening = cluster.nodes.map((node, i) => openNodeClient(node, i, environment))
  const opened = await Promise.allSettled(opening)
  const clients = opened.flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
  const failed = opened.find((one) => one.status === 'rejected')
  if (failed === undefined) return clients
  await Promise.all(clients.map(({ client }) => client.close()))
  throw failed.reason
}

/** One client registers a name at its node, and each other client looks it up at its own node. */
async function registerAndLookUp(
  { narrator, interrupted }: StoryOptions,
  [owner, ...visitors]: readonly NodeClient[],
) {
  if (owner === undefined) throw new RangeError('Somebody registers')
  const name = `guest-${randomBytes(3).toString('hex')}`
  const { ms, value } = await narrator.timed(() =>
    owner.client.register(name, { signal: interrupted }),
  )
  const { ownerKey } = value.certificate.registration
  narrator.tell(
    'register',
    `'${name}' at ${owner.node}: registered in ${formatMs(ms)}, including proof of work`,
  )
  const lookups: NodeLookup[] = []
  for (const visitor of visitors) {
    const found = await narrator.timed(() => waitUntilRegisteredAt(visitor, name, interrupted))
    const { holder } = found.value
    if (!equalBytes(holder.ownerKey, ownerKey)) {
      throw new Error(`The lookup of '${name}' at ${visitor.node} did not give its owner.`)
    }
    const { node } = visitor
    lookups.push({ node, ms: found.ms, verified: true })
    const owned = `belongs to ${fingerprintOf(holder.ownerKey)}`
    narrator.tell('lookup', `at ${node}: ${owned}, found and verified in ${formatMs(found.ms)}`)
  }
  return { register: { name, ms }, lookups }
}

/** Lets two owners claim one name at the same time, at two nodes. */
async function demonstrateRaceForName(
  { narrator, interrupted }: StoryOptions,
  clients: readonly NodeClient[],
): Promise<RaceResult> {
  const [, one, other] = clients
  if (one === undefined || other === undefined) throw new RangeError('Two rivals')
  const name = `wanted-${randomBytes(3).toString('hex')}`
  narrator.tell(
    'contest',
    `two people register '${name}' at the same time, at ${one.node} and ${other.node}`,
  )
  const onSigned = () => narrator.tell('', 'both send their registration at the same moment')
  const result = await raceForName(name, [one, other], onSigned, interrupted)
  const { winner, loser, fingerprint, loserVerified, votes, ms, round } = result
  const by = `round ${round}, ${votes} votes, ${formatMs(ms)}`
  narrator.tell('', `the person at ${winner} gets the name, ${fingerprint} (${by})`)
  if (!loserVerified) throw new Error(`The loser of '${name}' has another certificate.`)
  narrator.tell('', `the person at ${loser} gets 'taken', with a proof`)
  return result
}

/**
 * Kills the last node, registers a name without it, and restarts it.
 * @returns the ms from the restart until the node had the name
 */
async function showCatchUp(
  { cluster, narrator, interrupted }: StoryOptions,
  clients: readonly NodeClient[],
): Promise<number> {
  const owner = clients[0]
  const visitor = clients.at(-1)
  if (owner === undefined || visitor === undefined) throw new RangeError('Two clients')
  const node = cluster.node(visitor.node)
  await node.kill()
  narrator.tell('kill', `${node.name} is killed (SIGKILL)`)
  const name = `missed-${randomBytes(3).toString('hex')}`
  const { ms } = await narrator.timed(() => owner.client.register(name, { signal: interrupted }))
  narrator.tell(
    'register',
    `'${name}' at ${owner.node}: the other nodes register it in ${formatMs(ms)}`,
  )
  const startedMs = performance.now()
  await cluster.startNode(node.name)
  narrator.tell('start', `${node.name} is restarted`)
  await waitUntilRegisteredAt(visitor, name, interrupted)
  const caughtUpMs = performance.now() - startedMs
  narrator.tell('', `and finds '${name}' ${formatMs(caughtUpMs)} after its start`)
  return caughtUpMs
}

function formatMs(ms: number): string {
  return `${Math.round(ms)} ms`
}
