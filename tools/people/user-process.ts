/** Runs simulated users in a child process, whose functions the parent calls. Both ends of the channel are here. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'

type AnyCalls = Record<string, (...args: never[]) => Promise<unknown>>

interface Call {
  readonly id: number
  readonly name: string
  readonly args: never[]
}

interface Outcome {
  readonly id: number
  readonly value?: unknown
  readonly error?: string
}

/** The child sends an outcome with this id when it is ready for calls. */
const readyId = 0

/** The parent's end. The process can be killed and started again. */
export class UserProcess<Calls extends AnyCalls> {
  readonly #program: URL
  readonly #pending = new Map<number, (outcome: Outcome) => void>()
  #child: ChildProcess | undefined
  #lastId = readyId

  /** @param program A module that calls `serveParent`. */
  constructor(program: URL) {
    this.#program = program
  }

  async start(): Promise<void> {
    const child = fork(this.#program, { serialization: 'advanced' })
    this.#child = child
    const killAtExit = (): boolean => child.kill('SIGKILL')
    process.once('exit', killAtExit)
    child.once('exit', (code, signal) => {
      process.off('exit', killAtExit)
      if (this.#child === child) this.#child = undefined
      const error = `A process of users ended (${signal ?? code}).`
      for (const [id, settle] of this.#pending) settle({ id, error })
    })
    child.on('message', (outcome: Outcome) => this.#pending.get(outcome.id)?.(outcome))
    await this.#resultOf(readyId)
  }

  /** @throws Error if the function throws, or the process ends first */
  async call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    if (this.#child === undefined) throw new Error('A process of users is not running.')
    const id = ++this.#lastId
    // A send fails only if the process is ending, and its exit then rejects the call.
    this.#child.send({ id, name, args }, () => {})
    return (await this.#resultOf(id)) as Awaited<ReturnType<Calls[Name]>>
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

  async #resultOf(id: number): Promise<unknown> {
    const { value, error } = await new Promise<Outcome>((settle) => this.#pending.set(id, settle))
    this.#pending.delete(id)
    if (error !== undefined) throw new Error(error)
    return value
  }
}

/** The child's end. It answers calls until the parent is gone, and then ends the process. */
export function serveParent(calls: AnyCalls): void {
  process.once('disconnect', () => process.exit(1))
  process.on('message', async ({ id, name, args }: Call) => {
    try {
      process.send?.({ id, value: await calls[name]?.(...args) })
    } catch (error) {
      process.send?.({ id, error: (error instanceof Error && error.stack) || String(error) })
    }
  })
  process.send?.({ id: readyId })
}
