/** One node of a cluster, run as a child process that can be started, stopped and killed repeatedly. */
import { type ChildProgram, startProgramUntilReady } from './child-program.js'
import { ClusterError, exitCodes } from './cluster-error.js'

export type RunState = 'stopped' | 'starting' | 'running' | 'stopping' | 'killed' | 'failed'

export interface NodeVariant {
  /** `watched-node` records everything that it receives, and `dishonest-node` cheats in polls. */
  readonly program: 'watched-node' | 'dishonest-node'
  readonly args: readonly string[]
}

export interface SupervisedNodeOptions {
  readonly name: string
  readonly role: 'member' | 'mirror'
  /** A modified node program to run instead of `rookery-node`, with the arguments that come before the usual ones. */
  readonly variant?: NodeVariant | undefined
  /** Returns the arguments of `rookery-node`. It is called at each start. */
  readonly args: () => readonly string[]
  readonly logFile: string
  readonly readyMsMax: number
  /** Called with a short description of each event of the node. */
  readonly onEvent: (text: string) => void
}

/** The fields of a node's ready line. */
export interface ReadyNode {
  readonly invite: string
  readonly address: string
  readonly nodeKey: string
  /** The URL of the node's dashboard, if it has one. */
  readonly dashboard?: string
}

export class SupervisedNode {
  readonly #options: SupervisedNodeOptions
  #state: RunState = 'stopped'
  #child: ChildProgram | undefined
  #starting: { readonly abort: AbortController; readonly over: Promise<unknown> } | undefined
  #ready: ReadyNode | undefined
  #lastEvent = { text: 'not started yet', atMs: Date.now() }

  constructor(options: SupervisedNodeOptions) {
    this.#options = options
  }

  get name(): string {
    return this.#options.name
  }

  get role(): 'member' | 'mirror' {
    return this.#options.role
  }

  get state(): RunState {
    return this.#state
  }

  /** The process id, while the node has a process. */
  get pid(): number | undefined {
    return this.#child?.pid
  }

  /** The node's latest ready line. Undefined until it has been ready once. */
  get ready(): ReadyNode | undefined {
    return this.#ready
  }

  get lastEvent(): { readonly text: string; readonly atMs: number } {
    return this.#lastEvent
  }

  /**
   * Starts the node and resolves when it is ready.
   * @throws ClusterError if it is already running, or fails to start
   */
  async start(signal?: AbortSignal): Promise<ReadyNode> {
    if (this.#state === 'running' || this.#state === 'starting' || this.#state === 'stopping') {
      throw this.#createWrongStateError(`is already ${this.#state}`)
    }
    const abort = new AbortController()
    // A killed process may still be exiting. It is detached here, so that its exit does not affect the new one's state.
    const previousExit = this.#child?.ended
    this.#child = undefined
    const starting = this.#spawnAndAwaitReady(
      previousExit,
      signal ? AbortSignal.any([signal, abort.signal]) : abort.signal,
    )
    this.#starting = { abort, over: starting.catch(() => undefined) }
    try {
      return await starting
    } finally {
      this.#starting = undefined
    }
  }

  async #spawnAndAwaitReady(
    previousExit: Promise<unknown> | undefined,
    signal: AbortSignal,
  ): Promise<ReadyNode> {
    const { variant, args, logFile, readyMsMax } = this.#options
    const startedMs = performance.now()
    this.#setState('starting', 'starting')
    let child: ChildProgram
    await previousExit
    try {
      child = await startProgramUntilReady({
        program: variant?.program ?? 'rookery-node',
        args: [...(variant?.args ?? []), ...args()],
        logFile,
        readyMsMax,
        signal,
      })
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      if (signal.aborted) this.#setState('stopped', 'stopped while starting')
      else this.#setState('failed', `did not start: ${lastLine(reason)}`)
      throw signal.aborted
        ? error
        : new ClusterError(`${this.name}: ${reason}`, 1, { cause: error })
    }
    this.#child = child
    const { invite, address, nodeKey, dashboard } = child.ready
    const ready = {
      invite: `${invite}`,
      address: `${address}`,
      nodeKey: `${nodeKey}`,
      ...(typeof dashboard === 'string' && { dashboard }),
    }
    this.#ready = ready
    child.ended.then((exitStatus) => {
      if (this.#child === child) this.#handleProcessExit(exitStatus)
    })
    this.#setState('running', `ready after ${formatSeconds(performance.now() - startedMs)}`)
    return ready
  }

  #handleProcessExit(exitStatus: number | NodeJS.Signals): void {
    const wanted = this.#state
    this.#child = undefined
    if (wanted === 'stopping') this.#setState('stopped', 'stopped')
    else if (wanted === 'killed') this.#recordEvent('killed')
    else this.#setState('failed', `ended by itself (${exitStatus})`)
  }

  /**
   * Stops the node cleanly: it first answers the requests that it has accepted.
   * @throws ClusterError if it is not running
   */
  async stop(): Promise<void> {
    if (this.#state === 'starting') return this.#abortStart()
    const child = this.#requireRunningChild()
    this.#setState('stopping', 'stopping')
    await child.stop()
  }

  /**
   * Kills the node with SIGKILL, to simulate a crash.
   * @throws ClusterError if it is not running
   */
  async kill(): Promise<void> {
    if (this.#state === 'starting') return this.#abortStart()
    const child = this.#child
    if (child === undefined) throw this.#createWrongStateError('is not running')
    this.#setState('killed', 'being killed')
    await child.kill()
  }

  async #abortStart(): Promise<void> {
    this.#starting?.abort.abort(new ClusterError(`${this.name} was told to stop while starting.`))
    await this.#starting?.over
  }

  #requireRunningChild(): ChildProgram {
    if (this.#child !== undefined && this.#state === 'running') return this.#child
    throw this.#createWrongStateError('is not running')
  }

  #createWrongStateError(what: string): ClusterError {
    const pid = this.#child === undefined ? '' : `, as process ${this.#child.pid}`
    return new ClusterError(`${this.name} ${what}${pid}.`, exitCodes.usage)
  }

  #setState(state: RunState, text: string): void {
    this.#state = state
    this.#recordEvent(text)
  }

  #recordEvent(text: string): void {
    this.#lastEvent = { text, atMs: Date.now() }
    this.#options.onEvent(text)
  }
}

/** Returns the last line of a program's output, which gives the reason why it ended. */
function lastLine(reason: string): string {
  return reason.trimEnd().split('\n').at(-1) ?? reason
}

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`
}
