/**
 * The soak test. Many users exchange messages over four nodes and a lossy mixnet, while a node and some of the users
 * are killed and restarted. In the end, every message must have reached each of its recipients exactly once.
 */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { TransportName } from '../../node/mixnet/node-transport.js'
import { Cluster } from '../cluster/cluster.js'
import type { PersonEnvironment } from '../people/person.js'
import { expectedTextsFor, makePlan, type SoakPlan } from './plan.js'
import { SoakProcess } from './user-process.js'
import type { UserProcessStatus } from './user-process-requests.js'
import { type DeliveryFault, findDeliveryFaults } from './verdict.js'

export interface SoakOptions {
  readonly directory: string
  readonly users: number
  readonly messages: number
  /** The fraction of packets that the mixnet loses from end to end, from 0 to below 1. */
  readonly loss: number
  readonly seed: string
  readonly meanDelayMs: number
  readonly signal: AbortSignal
  readonly tell: (line: string) => void
  /** A directory in which the nodes record everything that they receive. If undefined, nothing is recorded. */
  readonly recordsIn?: string
  readonly transport?: TransportName
  /** Called after all messages have been exchanged, while the cluster is still running. */
  readonly beforeEnd?: (cluster: Cluster) => Promise<void>
  /**
   * The number of users, counted from the first, who look up their contacts through the same Nym client that logs in.
   */
  readonly careless?: number
  /** Whether users also react to some messages, and send and download pictures. Browser users do not. */
  readonly isLively?: boolean
  /** The number of users, counted from the last, who use the chat page, each in a separate browser. Default: 0. */
  readonly browsers?: number
  /** After this long without progress, the run stops and reports what is missing. */
  readonly patienceMs: number
}

export interface SoakResult {
  readonly plan: SoakPlan
  readonly faults: readonly DeliveryFault[]
  readonly warnings: readonly string[]
  /** The number of expected deliveries: each message counts once per recipient. */
  readonly due: number
  readonly figures: {
    /** The time until all users are connected, registered and in their groups. */
    readonly openedMs: number
    /** The time from the first message to the last receipt. */
    readonly talkedMs: number
    readonly nodeAwayMs: number
    /** The peak memory (RSS) of all user processes together. */
    readonly peopleBytesMax: number
    readonly killedUsers: number
  }
}

const memberCount = 4
/** The number of lossy links on a route through the mixnet. Each has the same loss rate. */
const links = 3
/** The number of users in one process. They are killed together, and their messengers share its main thread. */
const usersPerProcess = 8
const pollMs = 1_000
/** The timeout for fetching the mixnet's counters, which allows for an overloaded machine. */
const countersTimeoutMs = 10_000
/** The fractions of all messages after which one user process is killed, and then one node. */
const killUsersAt = 0.25
const killNodeAt = 0.4
/** The killed node restarts after this further fraction of the messages has been sent, or after `nodeDownMsMax`. */
const nodeDownShare = 0.15
const nodeDownMsMax = 20_000
/** The interval at which users fetch their mailboxes while messages are outstanding. */
const fetchIntervalMs = 30_000

export async function runSoakTest(options: SoakOptions): Promise<SoakResult> {
  const { directory, users, messages, seed, loss, meanDelayMs, signal, tell } = options
  const { isLively: hasPictures = false } = options
  const plan = makePlan({ users, messages, seed, nodes: memberCount, hasPictures })
  const startedMs = performance.now()
  const cluster = await Cluster.open({
    directory: join(directory, 'c'),
    wishes: { members: memberCount },
    founding: {},
    meanDelayMs,
    loss: 1 - (1 - loss) ** (1 / links),
    seed,
    signal,
    transport: options.transport,
    recordsIn: options.recordsIn,
    onEvent: (source, text) => tell(`${source}: ${text}`),
  })
  const town: SoakProcess[] = []
  try {
    await cluster.startAll()
    const isPageNeeded = (options.browsers ?? 0) > 0
    const page = isPageNeeded ? await cluster.serveChatPage(tell) : undefined
    if (isPageNeeded && page === undefined) throw new Error('The chat page is not served.')
    town.push(...createUserProcesses(plan, cluster, options, page))
    const run = new SoakRun(plan, cluster, town, options)
    await run.openUsersAndGroups()
    const openedMs = performance.now() - startedMs
    await run.sendUntilDeliveredOrStalled()
    await run.removeMemberFromFirstGroup()
    await options.beforeEnd?.(cluster)
    return { ...(await run.collectResults()), figures: { ...run.figures, openedMs } }
  } finally {
    await Promise.all(town.map((one) => (signal.aborted ? one.kill() : one.close())))
    await cluster.close()
  }
}

/**
 * Distributes the users over processes.
 * @param page The URL of the chat page, if any user needs it.
 */
function createUserProcesses(
  plan: SoakPlan,
  cluster: Cluster,
  options: SoakOptions,
  page: string | undefined,
): SoakProcess[] {
  const { invite, mixnet, apiUrls, nodes } = cluster
  if (invite === undefined) throw new Error('No node has started.')
  const surroundings: PersonEnvironment = {
    apiUrl: apiUrls,
    gateways: mixnet.gateways,
    invite,
    meanDelayMs: options.meanDelayMs,
  }
  const homes = plan.users.map((user, i) => ({
    user,
    surroundings,
    gateway: i,
    folder: join(options.directory, user.name),
    isCareless: i < (options.careless ?? 0),
    isLively: options.isLively ?? false,
    homeNodes: user.homes.map((at) => nodes[at]?.ready?.nodeKey ?? ''),
  }))
  const libraryUsers = homes.slice(0, homes.length - (options.browsers ?? 0))
  const browserUsers = homes.slice(libraryUsers.length).map((home) => ({ ...home, page }))
  const processes = Math.max(2, Math.ceil(libraryUsers.length / usersPerProcess))
  const programs = Array.from(
    { length: processes },
    (_, at) => new SoakProcess(libraryUsers.filter((_, i) => i % processes === at)),
  )
  return browserUsers.length === 0 ? programs : [...programs, new SoakProcess(browserUsers)]
}

class SoakRun {
  figures = { talkedMs: 0, nodeAwayMs: 0, peopleBytesMax: 0, killedUsers: 0 }
  readonly #expectedDeliveries: number
  /** The last known status of each process. It is not updated while the process is down. */
  readonly #statuses = new Map<SoakProcess, UserProcessStatus>()
  readonly #killed = new Set<SoakProcess>()

  constructor(
    private readonly plan: SoakPlan,
    private readonly cluster: Cluster,
    private readonly town: readonly SoakProcess[],
    private readonly options: SoakOptions,
  ) {
    this.#expectedDeliveries = plan.users.reduce(
      (sum, { name }) => sum + expectedTextsFor(plan, name).size,
      0,
    )
  }

  async openUsersAndGroups(): Promise<void> {
    const { plan, town } = this
    const { tell } = this.options
    tell(`${plan.users.length} users open their homes and take their names`)
    await Promise.all(town.map((one) => one.open()))
    await this.#pollUntil('all mailboxes are live', async () => {
      const { live } = await this.#fetchCombinedStatus()
      return live === plan.users.length ? true : `${live} of ${plan.users.length}`
    })
    // After this fetch, the users' key packages are available to the others.
    await Promise.all(town.map((one) => one.call('fetch')))
    const groups = { groups: plan.groups }
    tell(`${plan.groups.length} groups are made`)
    await Promise.all(town.map((one) => one.call('makeGroups', groups)))
    await this.#pollUntil('all are in their groups', async () => {
      const left = await this.#sumOverProcesses((one) => one.call('outsiders', groups))
      return left === 0 ? true : `${left} are not`
    })
  }

  /** Lets the users send their messages, until all are delivered or progress stalls. */
  async sendUntilDeliveredOrStalled(): Promise<void> {
    const { tell } = this.options
    const { messages } = this.options
    const startedMs = performance.now()
    tell(`${messages} texts, ${this.#expectedDeliveries} to arrive`)
    await Promise.all(this.town.map((one) => one.call('send')))
    const crashing = this.#injectCrashes()
    // Only log the error here. It is thrown below, when sending has ended.
    crashing.catch((error: unknown) => tell(`What was gone does not come back: ${String(error)}`))
    const fetching = this.#startPeriodicMailboxFetch()
    try {
      await this.#pollUntil('every text is delivered', async () => {
        const { sent, delivered, received } = await this.#fetchCombinedStatus()
        const isDone = delivered === messages && received >= this.#expectedDeliveries
        if (isDone) return true
        return `${sent} sent, ${received} of ${this.#expectedDeliveries} arrived, ${delivered} receipted`
      })
    } catch (error) {
      if (!(error instanceof StuckError)) throw error
      tell(error.message)
      tell(await this.#describeState())
    } finally {
      fetching.stop()
      await Promise.race([crashing, pause(nodeDownMsMax * 4, undefined, { ref: false })])
    }
    this.figures.talkedMs = performance.now() - startedMs
  }

  /**
   * Removes a member from the first group, and waits until the other members have seen that. Runs after all messages.
   */
  async removeMemberFromFirstGroup(): Promise<void> {
    const [group] = this.plan.groups
    const name = group?.members.at(-1)
    if (group === undefined || name === undefined) return
    const removal = { group, name }
    this.options.tell(`${name} is taken out of ${group.title}`)
    await Promise.all(this.town.map((one) => one.call('remove', removal)))
    await this.#pollUntil(`${name} is out`, async () => {
      const left = await this.#sumOverProcesses((one) => one.call('unaware', removal))
      return left === 0 ? true : `${left} members do not know`
    })
  }

  /** Sums the answers of all processes. */
  async #sumOverProcesses(ask: (one: SoakProcess) => Promise<number>): Promise<number> {
    const counts = await Promise.all(this.town.map(ask))
    return counts.reduce((sum, one) => sum + one, 0)
  }

  /** Describes the state of the nodes, the processes and the mixnet, for diagnosing a stall. */
  async #describeState(): Promise<string> {
    const { nodes, mixnet } = this.cluster
    const counters = await fetch(mixnet.countersUrl, {
      signal: AbortSignal.timeout(countersTimeoutMs),
    })
      .then((answer) => answer.text())
      .catch(String)
    const processes = this.town.map((one) => ({
      users: one.homes.map(({ user }) => user.name),
      isAway: this.#killed.has(one),
      ...this.#statuses.get(one),
    }))
    const states = nodes.map(({ name, state }) => `${name} ${state}`)
    return JSON.stringify({ states, processes, counters })
  }

  /** Kills and restarts first one user process and then one node, both without warning. */
  async #injectCrashes(): Promise<void> {
    const { options, cluster, town } = this
    const sentShare = async () => (await this.#fetchCombinedStatus()).sent / options.messages
    const [victims] = town
    await this.#waitForSentShare(killUsersAt, sentShare)
    if (victims !== undefined) {
      this.#killed.add(victims)
      await victims.kill()
      this.figures.killedUsers = victims.homes.length
      options.tell(`${victims.homes.length} users are gone (SIGKILL)`)
      await victims.open()
      await victims.call('send')
      this.#killed.delete(victims)
      options.tell('and are back, with their homes')
    }
    await this.#waitForSentShare(killNodeAt, sentShare)
    const node = cluster.nodes[1]
    if (node === undefined) return
    const killedMs = performance.now()
    await node.kill()
    await this.#waitForSentShare(killNodeAt + nodeDownShare, sentShare, nodeDownMsMax)
    await cluster.startNode(node.name)
    this.figures.nodeAwayMs = performance.now() - killedMs
  }

  async #waitForSentShare(
    part: number,
    sentShare: () => Promise<number>,
    msMax = Infinity,
  ): Promise<void> {
    const startedMs = performance.now()
    while ((await sentShare()) < part && performance.now() - startedMs < msMax) {
      await pause(pollMs / 4, undefined, { signal: this.options.signal })
    }
  }

  #startPeriodicMailboxFetch(): { stop(): void } {
    const timer = setInterval(() => {
      for (const one of this.town) {
        if (!this.#killed.has(one)) one.call('fetch').catch(() => {})
      }
    }, fetchIntervalMs)
    return { stop: () => clearInterval(timer) }
  }

  async #fetchCombinedStatus(): Promise<UserProcessStatus> {
    await Promise.all(
      this.town.map(async (one) => {
        if (this.#killed.has(one)) return
        try {
          this.#statuses.set(one, await one.call('status'))
        } catch (error) {
          // The process may have been killed during the request.
          if (!this.#killed.has(one)) throw error
        }
      }),
    )
    const all = [...this.#statuses.values()]
    const sum = (of: (one: UserProcessStatus) => number) => all.reduce((s, one) => s + of(one), 0)
    const rssBytes = sum((one) => one.rssBytes)
    this.figures.peopleBytesMax = Math.max(this.figures.peopleBytesMax, rssBytes)
    return {
      live: sum((one) => one.live),
      sent: sum((one) => one.sent),
      rssBytes,
      delivered: sum((one) => one.delivered),
      received: sum((one) => one.received),
      warnings: sum((one) => one.warnings),
    }
  }

  /**
   * Polls until a condition holds.
   * @param check Returns true, or a description of the progress. Any change in the description counts as progress.
   * @throws StuckError if there is no progress for too long
   */
  async #pollUntil(what: string, check: () => Promise<true | string>): Promise<void> {
    const { signal, patienceMs, tell } = this.options
    let last = ''
    let movedMs = performance.now()
    for (let round = 0; ; round++) {
      const progress = await check()
      if (progress === true) return
      if (progress !== last) movedMs = performance.now()
      if (performance.now() - movedMs > patienceMs) {
        throw new StuckError(
          `No progress for ${patienceMs / 1_000} s while waiting until ${what}: ${progress}.`,
        )
      }
      if (progress !== last && round % 5 === 0) tell(progress)
      last = progress
      await pause(pollMs, undefined, { signal })
    }
  }

  async collectResults() {
    const reports = await Promise.all(this.town.map((one) => one.call('report')))
    return {
      plan: this.plan,
      due: this.#expectedDeliveries,
      faults: findDeliveryFaults(
        this.plan,
        reports.flatMap(({ users }) => users),
      ),
      warnings: reports.flatMap(({ warnings }) => warnings),
    }
  }
}

class StuckError extends Error {}
