/**
 * Runs a cluster under load while faults are injected and healed one after another. At the end, nothing may be missing.
 */
import { mkdirSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { openRookery, type Rookery } from '../../client/library/index.js'
import { Cluster } from '../cluster/cluster.js'
import { clusterPaths } from '../cluster/cluster-plan.js'
import { isNodeHealthy } from '../cluster/node-status.js'
import { registerSyntheticNames } from '../cluster/operator-requests.js'
import { readDecidedRegistrations } from './decided.js'
import { disturbances, type InjectedFault, mountSmallDisk } from './disturbances.js'
import { ChaosLedger, type DecidedRegistration } from './ledger.js'

export interface ChaosOptions {
  readonly directory: string
  readonly minutes: number
  /** Returns a random number in [0, 1). */
  readonly random: () => number
  readonly signal: AbortSignal
  readonly tell: (what: string) => void
}

export interface ChaosResult {
  readonly passed: number
  readonly faults: readonly string[]
  readonly names: number
  readonly texts: number
  readonly disturbances: Readonly<Record<string, number>>
  /** The time from healing the last fault until all nodes were healthy and had the same names. */
  readonly healedMs: number
}

const members = 4
const people = ['ann', 'bob', 'cleo', 'dan']
/** The node whose disk can be filled. */
const smallDiskNode = 'node-4'
const smallDiskMegabytes = 64
const registrationsPerSecond = 2
const loadSeconds = 5
const messageIntervalMs = 700
const sampleIntervalMs = 15_000
/** The ranges of the pause between two faults and of a fault's duration: `least` plus a random part of `more`. */
const faultGapMs = { least: 1_000, more: 5_000 }
const faultDurationMs = { least: 3_000, more: 15_000 }
const concurrentFaultsMax = 2
const healMsMax = 300_000
/** How long to wait for the last messages. Clients retry a home node that was down for long only every six minutes. */
const deliveryMsMax = 600_000

export async function runChaos(options: ChaosOptions): Promise<ChaosResult> {
  const { directory, signal, tell: report } = options
  const folder = clusterPaths(directory).node(smallDiskNode)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const unmount = mountSmallDisk(folder, smallDiskMegabytes)
  if (unmount === undefined) report('disks are not filled: that needs Linux and root')
  try {
    const cluster = await Cluster.open({
      directory,
      signal,
      wishes: { members },
      founding: { admissionBits: 1 },
      meanDelayMs: 0,
      onEvent: () => undefined,
    })
    try {
      await cluster.startAll()
      return await new ChaosRun(cluster, options, unmount && smallDiskNode).runToCompletion()
    } finally {
      await cluster.close()
    }
  } finally {
    unmount?.()
  }
}

class ChaosRun {
  readonly #ledger = new ChaosLedger()
  readonly #done = new AbortController()
  readonly #counts: Record<string, number> = {}
  readonly #activeFaults = new Set<InjectedFault>()
  readonly #users = new Map<string, Rookery>()

  constructor(
    private readonly cluster: Cluster,
    private readonly options: ChaosOptions,
    private readonly smallDisk: string | undefined,
  ) {}

  async runToCompletion(): Promise<ChaosResult> {
    const { options, cluster } = this
    const { tell: report, signal, minutes } = options
    await Promise.all(people.map((name) => this.#openUser(name)))
    report(
      `${people.length} people write, and ${registrationsPerSecond} names a second come at each node`,
    )
    const untilMs = performance.now() + minutes * 60_000
    const workload = Promise.all([
      ...people.map((name) => this.#keepSending(name)),
      ...cluster.names.map((name) => this.#keepRegistering(name)),
      this.#keepRecordingDecidedNames(),
    ])
    // Avoids an unhandled rejection. The error is thrown below, where `workload` is awaited.
    workload.catch(() => undefined)
    try {
      // If any task of the workload fails, the race rejects and ends the run.
      while (performance.now() < untilMs) {
        await this.#injectRandomFault()
        await Promise.race([
          pause(this.#randomDuration(faultGapMs), undefined, { signal }),
          workload,
        ])
      }
    } finally {
      this.#done.abort()
    }
    await Promise.all([...this.#activeFaults].map((one) => this.#heal(one)))
    await workload
    const healedMs = await this.#waitUntilHealthy()
    await this.#waitForDeliveries()
    const stores = new Map(cluster.names.map((name) => [name, this.#readRegistrationsAtNode(name)]))
    const { passed, faults } = this.#ledger.checkNamesAndDeliveries(stores)
    await Promise.all([...this.#users.values()].map((user) => user.close()))
    const { decided: names, said: texts } = this.#ledger
    return { passed, faults, names, texts, disturbances: this.#counts, healedMs }
  }

  async #openUser(name: string): Promise<void> {
    const { invite = '', apiUrls } = this.cluster
    const user = await openRookery({
      memory: true,
      invite,
      mixnet: { kind: 'local', apiUrl: apiUrls, averageHopDelayMs: 0 },
    })
    this.#users.set(name, user)
    await user.register(name)
    void this.#recordIncomingMessages(name, user)
  }

  async #recordIncomingMessages(name: string, user: Rookery): Promise<void> {
    for await (const { sender, text } of user.messages()) {
      this.#ledger.recordReceived({ from: sender, to: name, text })
    }
  }

  async #keepSending(name: string): Promise<void> {
    const user = this.#users.get(name)
    const others = people.filter((one) => one !== name)
    for (let number = 1; this.#isRunning && user !== undefined; number++) {
      const to = others[Math.floor(this.options.random() * others.length)] ?? ''
      const message = { from: name, to, text: `${name} ${number}` }
      await user.send(to, message.text, { wait: 'written' })
      this.#ledger.recordSent(message)
      await pause(messageIntervalMs)
    }
  }

  /**
   * Keeps registering names at one node. Errors are ignored: a name that a failing node has not certified does not
   * count as lost.
   */
  async #keepRegistering(name: string): Promise<void> {
    const directory = this.cluster.paths.node(name)
    const loadOptions = { count: registrationsPerSecond * loadSeconds, seconds: loadSeconds }
    while (this.#isRunning) {
      const workload = registerSyntheticNames(
        directory,
        loadOptions,
        () => undefined,
        this.#done.signal,
      )
      await Promise.race([workload.catch(() => undefined), this.#finished])
      await pause(1_000)
    }
  }

  get #isRunning(): boolean {
    return !this.#done.signal.aborted
  }

  get #finished(): Promise<void> {
    const { signal } = this.#done
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve()))
  }

  /** Periodically reads the decided registrations of a random running node into the ledger. */
  async #keepRecordingDecidedNames(): Promise<void> {
    while (this.#isRunning) {
      const [node] = [...this.cluster.running].sort(() => this.options.random() - 0.5)
      if (node !== undefined)
        for (const one of this.#readRegistrationsAtNode(node.name)) this.#ledger.recordDecided(one)
      await Promise.race([pause(sampleIntervalMs), this.#finished])
    }
  }

  #readRegistrationsAtNode(name: string): DecidedRegistration[] {
    return readDecidedRegistrations(this.cluster.paths.node(name))
  }

  #randomDuration({ least, more }: { readonly least: number; readonly more: number }): number {
    return least + this.options.random() * more
  }

  async #injectRandomFault(): Promise<void> {
    if (this.#activeFaults.size >= concurrentFaultsMax) return
    const { options, cluster, smallDisk } = this
    const kinds = Object.keys(disturbances)
    const kind = kinds[Math.floor(options.random() * kinds.length)] ?? ''
    const parts = { cluster, smallDisk, random: options.random }
    const disturbance = await disturbances[kind]?.(parts).catch(() => undefined)
    if (disturbance === undefined) return
    this.#counts[kind] = (this.#counts[kind] ?? 0) + 1
    options.tell(disturbance.what)
    this.#activeFaults.add(disturbance)
    void pause(this.#randomDuration(faultDurationMs)).then(() => this.#heal(disturbance))
  }

  /**
   * Heals a fault. If that fails, for example because the node is down for another reason, `#waitUntilHealthy` repairs
   * it at the end.
   */
  async #heal(one: InjectedFault): Promise<void> {
    if (!this.#activeFaults.delete(one)) return
    await one.heal().catch(() => undefined)
  }

  async #waitUntilHealthy(): Promise<number> {
    const { cluster, options } = this
    const fromMs = performance.now()
    for (;;) {
      const away = cluster.nodes.filter(({ state }) => !['running', 'starting'].includes(state))
      await Promise.all(away.map(({ name }) => cluster.startNode(name).catch(() => undefined)))
      const { nodes } = await cluster.overview()
      const roots = new Set(nodes.map(({ status }) => status?.namesRoot))
      const tookMs = performance.now() - fromMs
      if (nodes.every(isNodeHealthy) && roots.size === 1) return tookMs
      if (tookMs > healMsMax) throw new Error('The cluster does not heal.')
      await pause(500, undefined, { signal: options.signal })
    }
  }

  async #waitForDeliveries(): Promise<void> {
    const fromMs = performance.now()
    while (this.#ledger.underway > 0 && performance.now() - fromMs < deliveryMsMax) {
      await pause(500, undefined, { signal: this.options.signal })
    }
    // Waits for duplicates, which would arrive soon after the original.
    await pause(2_000)
  }
}
