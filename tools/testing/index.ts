/**
 * The entry point `rookery/testing`: provides users for the tests of other programs, either in memory or with a mixnet
 * and nodes on this machine.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { ClientError } from '../../client/core/errors.js'
import { normalizeName } from '../../client/core/names/lookup.js'
import { openRookery, type Rookery, type RookeryOptions } from '../../client/library/index.js'
import { validateArgument, validateOptions } from '../../client/library/validate-calls.js'
import {
  count,
  listValidator,
  optionsObjectValidator as optionsOf,
  signal as signalKind,
  text,
} from '../../proto/basics/input-validators.js'
import type { Cluster } from '../cluster/cluster.js'
import { ClusterError } from '../cluster/cluster-error.js'

/** The options of `startCluster`. */
export interface TestClusterOptions<Name extends string> {
  /** The number of nodes in the federation: 1 (the default), or 3 and more. With four, one may fail. */
  readonly nodes?: number
  /** The names of the users to register at the start. */
  readonly users?: readonly Name[]
  /** The mean delay at each mix of the mixnet, in milliseconds. The default is 0. */
  readonly meanDelayMs?: number
  /** Aborts the start. */
  readonly signal?: AbortSignal
}

/** A running test cluster. Its nodes are numbered from 1. */
export interface TestCluster<Name extends string = string> {
  readonly invite: string
  readonly mixnet: { readonly kind: 'local'; readonly apiUrl: string }
  /** The users, by name. They are registered, online and ready to receive messages, and keep nothing on disk. */
  readonly users: Readonly<Record<Name, Rookery>>
  /** Opens another client of this cluster, in memory unless `home` is given. The cluster's `close` also closes it. */
  open(options?: RookeryOptions): Promise<Rookery>
  /** Kills a node at once, as a power cut would. */
  killNode(number: number): Promise<void>
  /** Restarts a node with all its data, and resolves when it is ready. */
  startNode(number: number): Promise<void>
  /** Stops the users, the nodes and the mixnet, and removes their data. It is safe to call twice. */
  close(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}

/** A tenth of the usual delay of receipts. The delay hides timing from nodes, which test users do not need. */
const receiptDelayMs = 60_000

/** In-memory users, by name. */
export type UsersTogether<Name extends string = string> = Readonly<Record<Name, Rookery>> & {
  /** Closes all the users. */
  [Symbol.asyncDispose](): Promise<void>
}

const namesKind = listValidator(text)

/**
 * Opens users who can write to each other. They are registered and online, and leave nothing behind when closed. The
 * users and their node are real and run in this process. Only the mixnet is simulated: it is in memory and loses
 * nothing. The node stops when the last user is closed.
 * @throws ClientError `invalid-input`, `invalid-name`
 */
export async function openTogether<const Name extends string>(
  names: readonly Name[],
): Promise<UsersTogether<Name>> {
  const normalNames = validateArgument(namesKind, names, "'names' of openTogether()").map(
    normalizeName,
  )
  if (normalNames.length === 0 || new Set(normalNames).size < normalNames.length) {
    throw new ClientError('invalid-input', 'openTogether() needs names, each of them once.')
  }
  const { openRegisteredUsers } = await import('./open-together.js')
  const users = await openRegisteredUsers(normalNames, receiptDelayMs)
  const close = async () => {
    await Promise.all([...users.values()].map((one) => one.close()))
  }
  const entries = names.map((name) => [name, users.get(normalizeName(name))])
  return { ...Object.fromEntries(entries), [Symbol.asyncDispose]: close }
}

const optionKinds = optionsOf({
  nodes: count,
  users: listValidator(text),
  meanDelayMs: count,
  signal: signalKind,
})

/**
 * Starts a mixnet and real nodes, each in a separate process. No traffic leaves this machine. The processes end when
 * this process ends, for whatever reason.
 * @throws Error with the last output of the process that failed to start. Nothing is left running then.
 */
export async function startCluster<const Name extends string = never>(
  options: TestClusterOptions<Name> = {},
): Promise<TestCluster<Name>> {
  const validated = validateOptions(optionKinds, options, 'startCluster()')
  const { nodes = 1, users = [], meanDelayMs = 0, signal } = validated
  const directory = mkdtempSync(join(tmpdir(), 'rookery-'))
  // Retries, because a node that was just killed may still be writing.
  const remove = () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 })
  process.once('exit', remove)
  const cleanUp = () => {
    process.off('exit', remove)
    remove()
  }
  // Loaded on demand, because callers of `openTogether` need neither the cluster nor the mixnet code.
  const { Cluster } = await import('../cluster/cluster.js')
  const opening = Cluster.open({
    directory,
    wishes: { members: nodes },
    founding: { admissionBits: 1 },
    meanDelayMs,
    signal: signal ?? new AbortController().signal,
    onEvent: () => {},
  })
  const cluster = await opening.catch((error: unknown) => {
    cleanUp()
    throw error
  })
  const opened: Promise<Rookery>[] = []
  let closing: Promise<void> | undefined
  const close = () => {
    closing ??= closeAll(opened, cluster).finally(cleanUp)
    return closing
  }
  try {
    await startNodes(cluster)
    const { invite = '' } = cluster
    const mixnet = { kind: 'local', apiUrl: cluster.mixnet.apiUrl } as const
    const open = (more: RookeryOptions = {}) => {
      const memory = more.home === undefined
      const one = openRookery({ invite, mixnet, memory, receiptDelayMs, ...more })
      opened.push(one)
      return one
    }
    const entries = await Promise.all(
      users.map(
        async (name) => [name, await registerAndAssertReachable(await open(), name)] as const,
      ),
    )
    return {
      invite,
      mixnet,
      open,
      close,
      users: Object.fromEntries(entries) as Record<Name, Rookery>,
      killNode: (number) => cluster.node(`${number}`).kill(),
      startNode: (number) => cluster.startNode(`${number}`),
      [Symbol.asyncDispose]: close,
    }
  } catch (error) {
    await close()
    throw error
  }
}

/**
 * Starts all nodes.
 * @throws ClusterError for the first node that is not running afterwards
 */
async function startNodes(cluster: Cluster): Promise<void> {
  await cluster.startAll()
  const failed = cluster.nodes.find(({ state }) => state !== 'running')
  if (failed !== undefined) throw new ClusterError(`${failed.name} ${failed.lastEvent.text}`)
}

async function registerAndAssertReachable(rookery: Rookery, name: string): Promise<Rookery> {
  const { homes } = await rookery.register(name)
  const unready = homes.find(({ isSupplied }) => isSupplied !== true)
  if (unready === undefined) return rookery
  throw new ClusterError(`'${name}' cannot be written to: ${unready.reason ?? unready.state}`)
}

async function closeAll(opened: readonly Promise<Rookery>[], cluster: Cluster): Promise<void> {
  try {
    // Clients that failed to open are skipped. Their errors have already gone to the caller of `open`.
    await Promise.all(opened.map((one) => one.catch(() => undefined).then((open) => open?.close())))
  } finally {
    await cluster.close()
  }
}
