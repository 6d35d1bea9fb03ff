/** A child process that runs test files one after another. worker.ts is its program. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { type FileOrCheckResult, type FileReport, failureSkipAndFigureLines } from './results.js'
import { root } from './root.js'

export interface Options {
  /** The only time limit of a test file. It ends a test that hangs, and is far above what any file needs. */
  readonly fileMs: number
  /** A process that is still alive this long after its last file has leaked a timer, a socket or a child. */
  readonly exitMs: number
  /** Where the process prints anything that is not TAP, such as the stack of a crash. */
  readonly output: 'inherit' | 'ignore'
  /** Whether the process has the lowest priority. */
  readonly isBackground: boolean
}

const defaultOptions: Options = {
  fileMs: 1_500_000,
  exitMs: 120_000,
  output: 'inherit',
  isBackground: false,
}

/** The time that a timed-out process gets to report what hangs, before it is killed. */
const reportMs = 5_000

export class TestProcess {
  static readonly #running = new Set<ChildProcess>()
  static #started = 0

  readonly #child: ChildProcess
  readonly #options: Options
  /** Resolves to the reason why the process ended, or to undefined after exit code 0. */
  readonly #ended: Promise<string | undefined>
  readonly #files: string[] = []
  #killedBecause: string | undefined

  static killAll(signal: NodeJS.Signals): void {
    for (const child of TestProcess.#running) sendSignal(child, signal)
  }

  constructor(options: Partial<Options> = {}) {
    this.#options = { ...defaultOptions, ...options }
    const { output, isBackground } = this.#options
    TestProcess.#started += 1
    // tap names the directories of `t.testdir()` after the arguments, so each process gets its own.
    const id = `${process.pid}-${TestProcess.#started}`
    const child = fork(new URL('worker.js', import.meta.url), [id], {
      cwd: root,
      // The other jobs keep the cores busy, so parallel garbage collection only adds work.
      execArgv: [
        '--enable-source-maps',
        '--min-semi-space-size=32',
        '--initial-old-space-size=400',
        '--single-threaded-gc',
      ],
      env: {
        ...process.env,
        TAP_TIMEOUT: '0',
        // Windows cannot remove a file that a test still has open, so main.ts removes the folders of `t.testdir()`.
        ...(process.platform === 'win32' && { TAP_SAVE_FIXTURE: '1' }),
        // The temporary folder of macOS takes half of the 103 bytes that the path of a socket may have.
        ...(process.platform === 'darwin' && { TMPDIR: '/private/tmp' }),
        // Tests start many processes, which reuse each other's compiled code.
        NODE_COMPILE_CACHE: join(root, 'node_modules/.cache/compiled'),
      },
      stdio: ['ignore', output, output, 'ipc'],
    })
    if (isBackground && child.pid) setPriority(child.pid, constants.priority.PRIORITY_LOW)
    this.#child = child
    TestProcess.#running.add(child)
    this.#ended = once(child, 'exit').then(([code, signal]) => {
      TestProcess.#running.delete(child)
      if (this.#killedBecause !== undefined) return this.#killedBecause
      return code === 0 ? undefined : `the process ended with ${signal ?? `exit code ${code}`}`
    })
  }

  get isRunning(): boolean {
    return TestProcess.#running.has(this.#child)
  }

  /**
   * Runs one file. A file fails if it asserts nothing, exceeds the time limit, or ends the process.
   * @param file a path below dist/test/, or an absolute one
   */
  async run(file: string): Promise<FileOrCheckResult> {
    const startedMs = performance.now()
    const name = file.replace(/\.js$/, '.ts')
    this.#files.push(name)
    const { fileMs } = this.#options
    const cancel = this.#killAfter(fileMs, `the file did not finish within ${fileMs / 1_000} s`)
    this.#child.send(file, () => {})
    const report = await Promise.race([
      this.#nextReport(),
      this.#ended.then((reason) => reason ?? 'the process ended before the file had finished'),
    ])
    cancel()
    const wallMs = performance.now() - startedMs
    if (typeof report === 'string') return failedResult(name, report, wallMs)
    const { counts, hasAssertions, output, cpuMs } = report
    if (!hasAssertions) {
      return failedResult(name, 'the file has no assertions', wallMs)
    }
    return { name, counts, lines: failureSkipAndFigureLines(output), wallMs, cpuMs }
  }

  /** Runs one file and ends the process. */
  async runFileAndExit(file: string): Promise<FileOrCheckResult> {
    const result = await this.run(file)
    const exitFailure = await this.close()
    if (exitFailure === undefined) return result
    const counts = { ...result.counts, fail: result.counts.fail + 1 }
    return { ...result, counts, lines: [...result.lines, ...exitFailure.lines] }
  }

  /** Lets the process end. Returns a failure if it does not end by itself, or fails after its last file. */
  async close(): Promise<FileOrCheckResult | undefined> {
    if (!this.isRunning) return undefined
    const startedMs = performance.now()
    const cancel = this.#killAfter(this.#options.exitMs, 'a test left a timer or a handle open')
    if (this.#child.connected) this.#child.disconnect()
    const reason = await this.#ended
    cancel()
    if (reason === undefined) return undefined
    const message = `${reason}, after ${this.#files.join(', ')}`
    return failedResult('the end of a test process', message, performance.now() - startedMs)
  }

  #nextReport(): Promise<FileReport> {
    return new Promise((resolve) => {
      const onMessage = (message: FileReport | object): void => {
        // tap sends messages of its own on the same channel.
        if (!('counts' in message)) return
        this.#child.off('message', onMessage)
        resolve(message)
      }
      this.#child.on('message', onMessage)
    })
  }

  /** Ends the process after `ms`, for this reason. Returns a function that cancels the timer. */
  #killAfter(ms: number, reason: string): () => void {
    let timer = setTimeout(() => {
      this.#killedBecause = reason
      sendSignal(this.#child, 'SIGALRM')
      timer = setTimeout(() => this.#child.kill('SIGKILL'), reportMs)
    }, ms)
    return () => clearTimeout(timer)
  }
}

/** Sends a signal that ends a process. Windows can only kill it, and does not know most signals by name. */
function sendSignal(child: ChildProcess, signal: NodeJS.Signals): void {
  child.kill(process.platform === 'win32' ? 'SIGKILL' : signal)
}

function failedResult(name: string, reason: string, wallMs: number): FileOrCheckResult {
  return { name, counts: { pass: 0, fail: 1, skip: 0 }, lines: [`not ok - ${reason}`], wallMs }
}
