/** Checks a node's files at its start and in the background, and keeps the findings for its status. */
import { type ChildProcess, fork } from 'node:child_process'
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
// The check runs in another process, so it follows real time even where a simulation has replaced the global timers.
import { clearTimeout, setTimeout } from 'node:timers'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { storeName } from '../backup/content.js'
import { invalidateUsedState } from '../backup/used-state.js'
import type { DataPaths } from '../keys/data-directory.js'
import { FederationError } from '../membership/federation.js'
import { fileKindOf } from './files.js'
import { type Finding, inspectFiles } from './inspect.js'
import { hasContent } from './old-store.js'
import { type BackupRecord, readBackupRecord, readInventory, writeInventory } from './records.js'
import { describeFinding, describeLoss, needsRepair } from './remedies.js'
import { setAside } from './set-aside.js'

/** The result of a node's checks of its own files. */
export interface FilesStatus {
  /** The end of the last full check in ISO 8601, or null if none has finished since the start. */
  readonly checkedAt: string | null
  /** The files that are damaged, empty or missing, and need a repair. */
  readonly damaged: readonly string[]
  /** The files that were missing or empty at the start, and without which the node went on. */
  readonly lost: readonly string[]
}

export interface BackgroundCheckOptions {
  readonly everyMs: number
  readonly clock: () => number
  /** Called once for each damaged file, with the message for the operator. */
  readonly onDamage: (message: string) => void
}

/** The first check waits until the node has connected and caught up. */
const firstCheckMs = 60_000

export class FileWatch {
  readonly #paths: DataPaths
  readonly #nodeKey: string
  readonly #lost: Finding[] = []
  /** The message for each damaged file. It stays until a restart, because a disk may fail only now and then. */
  readonly #damaged = new Map<string, string>()
  readonly #known: Set<string>
  #options: BackgroundCheckOptions | undefined
  #checkedAt: string | null = null
  #checkFailure: string | undefined
  #backupFailure: string | null | undefined
  #timer: NodeJS.Timeout | undefined
  #child: ChildProcess | undefined

  /**
   * Checks a locked directory before its databases are opened.
   * @throws FederationError if the database of names is empty, which opening it would hide
   */
  constructor(paths: DataPaths, nodeKey: Uint8Array) {
    this.#paths = paths
    this.#nodeKey = bytesToHex(nodeKey)
    this.#known = new Set(readInventory(paths)?.files)
    this.#backupFailure = this.backup.failure
    for (const finding of inspectFiles(paths, { depth: 'quick' })) this.#handleAtStart(finding)
  }

  #handleAtStart(finding: Finding): void {
    const { file, state } = finding
    const paths = this.#paths
    const isGone = state === 'missing' || (state === 'empty' && file.endsWith('.sqlite'))
    if (isGone && file === storeName) throw new FederationError(describeFinding(paths, finding))
    if (!needsRepair(finding)) rmSync(join(paths.directory, file), { force: true })
    else if (isGone && fileKindOf(file)?.loss !== undefined) {
      setAside(paths, file)
      invalidateUsedState(paths, file)
    } else {
      this.#damaged.set(file, describeFinding(paths, finding))
      return
    }
    this.#lost.push(finding)
    this.#known.delete(file)
  }

  /** Whether the node must not vote, because a name that it has given away may look free. */
  get areNamesDamaged(): boolean {
    return this.#damaged.has(storeName)
  }

  get status(): FilesStatus {
    const lost = this.#lost.filter(needsRepair).map(({ file }) => file)
    return { checkedAt: this.#checkedAt, damaged: [...this.#damaged.keys()], lost }
  }

  get backup(): BackupRecord {
    return readBackupRecord(this.#paths) ?? { madeAt: null, failure: null }
  }

  /** The message for each damaged file, with its remedy. */
  get damage(): string[] {
    return [...this.#damaged.values()]
  }

  /** The problems that do not make the node unhealthy. */
  get warnings(): string[] {
    const lost = this.#lost.map((one) => describeLoss(this.#paths, one))
    return [...lost, this.backup.failure, this.#checkFailure].flatMap((one) => one ?? [])
  }

  start(options: BackgroundCheckOptions): void {
    this.#options = options
    for (const message of this.damage) options.onDamage(message)
    this.#saveInventory()
    this.#schedule(Math.min(firstCheckMs, options.everyMs))
  }

  /** Records new files. After a failed backup, which may have met damage, it brings the next check forward. */
  runPeriodicMaintenance(): void {
    this.#saveInventory()
    const { failure } = this.backup
    if (failure !== null && failure !== this.#backupFailure && this.#child === undefined)
      this.#schedule(0)
    this.#backupFailure = failure
  }

  addFindings(findings: readonly Finding[]): void {
    for (const finding of findings.filter(needsRepair)) {
      const { file, state } = finding
      // A database that is being created is empty for a moment.
      const isNew =
        state === 'empty' && fileKindOf(file)?.loss !== undefined && !this.#known.has(file)
      if (isNew || this.#damaged.has(file)) continue
      const message = describeFinding(this.#paths, finding)
      this.#damaged.set(file, message)
      this.#options?.onDamage(message)
    }
    this.#saveInventory()
  }

  stop(): void {
    if (this.#options === undefined) return
    this.#options = undefined
    clearTimeout(this.#timer)
    this.#child?.kill()
    this.#saveInventory()
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.#check(), delayMs).unref()
  }

  async #check(): Promise<void> {
    const result = await this.#runCheckProcess().catch(String)
    this.#child = undefined
    if (this.#options === undefined) return
    if (typeof result === 'string') {
      this.#checkFailure = `The files could not be checked (${result}). Run: rookery-node verify`
    } else {
      this.#checkFailure = undefined
      this.#checkedAt = new Date(this.#options.clock()).toISOString()
      this.addFindings(result)
    }
    this.#schedule(this.#options.everyMs)
  }

  /** Resolves with the findings, or with the reason why there are none. */
  #runCheckProcess(): Promise<Finding[] | string> {
    return new Promise((resolve, reject) => {
      const program = new URL('check-process.js', import.meta.url)
      this.#child = fork(program, [this.#paths.directory], { execArgv: [], stdio: 'ignore' })
        .once('message', (result) => resolve(result as Finding[] | string))
        .once('close', (code, signal) => resolve(`the check ended with ${signal ?? code}`))
        .on('error', reject)
    })
  }

  #saveInventory(): void {
    const { directory } = this.#paths
    if (!existsSync(directory)) return
    for (const name of readdirSync(directory)) {
      const { loss, isDerived } = fileKindOf(name) ?? {}
      if (loss !== undefined && !isDerived && hasContent(join(directory, name)))
        this.#known.add(name)
    }
    writeInventory(this.#paths, {
      nodeKey: this.#nodeKey,
      files: [...this.#known],
      damaged: [...this.#damaged.keys()],
    })
  }
}
