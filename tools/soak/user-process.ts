/**
 * The soak test's handle on a child process of simulated users. It can be killed, and reopened with the same data
 * directories.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import type {
  UserConfig,
  UserProcessRequestName,
  UserProcessRequests,
} from './user-process-requests.js'

const program = fileURLToPath(new URL('people-process.js', import.meta.url))

export class UserProcess {
  readonly homes: readonly UserConfig[]
  #child: ChildProcess | undefined
  #lastRequestId = 0
  readonly #pending = new Map<number, PromiseWithResolvers>()

  constructor(homes: readonly UserConfig[]) {
    this.homes = homes
  }

  /** Starts the process, and resolves when all its users are connected and have registered their names. */
  async open(): Promise<void> {
    const child = fork(program, { serialization: 'advanced' })
    this.#child = child
    const killAtExit = () => child.kill('SIGKILL')
    process.once('exit', killAtExit)
    child.once('exit', (code, signal) => {
      process.off('exit', killAtExit)
      if (this.#child === child) this.#child = undefined
      for (const { reject } of this.#pending.values()) {
        reject(new Error(`A process of people ended (${signal ?? code}).`))
      }
      this.#pending.clear()
    })
    await once(child, 'message')
    child.on('message', (message) => this.#handleResponse(message as ChildResponse))
    await this.ask('open', { homes: this.homes })
  }

  #handleResponse({ id, answer, error }: ChildResponse): void {
    const waiting = this.#pending.get(id)
    this.#pending.delete(id)
    if (error === undefined) waiting?.resolve(answer)
    else waiting?.reject(new Error(error))
  }

  async ask<A extends UserProcessRequestName>(
    ask: A,
    content: UserProcessRequests[A]['ask'],
  ): Promise<UserProcessRequests[A]['answer']> {
    const child = this.#child
    if (child === undefined) throw new Error('A process of people has ended.')
    const id = ++this.#lastRequestId
    const answered = new Promise<unknown>((resolve, reject) => {
      this.#pending.set(id, { resolve, reject })
    })
    child.send({ id, ask, content })
    return (await answered) as UserProcessRequests[A]['answer']
  }

  /** Kills the process with SIGKILL, so that its users cannot finish any pending work. */
  async kill(): Promise<void> {
    const child = this.#child
    if (child === undefined) return
    this.#child = undefined
    const ended = once(child, 'exit')
    child.kill('SIGKILL')
    await ended
  }

  async close(): Promise<void> {
    if (this.#child === undefined) return
    await this.ask('close', {}).catch(() => undefined)
    await this.kill()
  }
}

interface PromiseWithResolvers {
  readonly resolve: (answer: unknown) => void
  readonly reject: (error: Error) => void
}

interface ChildResponse {
  readonly id: number
  readonly answer?: unknown
  readonly error?: string
}
