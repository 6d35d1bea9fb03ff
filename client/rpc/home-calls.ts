/** The client interface of a home. It is the same whether this process or another one has the home open. */
import { failureOf } from './failures.js'
import type { HomeEvent } from './server/home-events.js'
import type { AnswerOf, Method, ParametersOf } from './server/methods.js'

export interface HomeCalls {
  /** Who speaks; empty: nobody. */
  readonly name: string
  /** Whether anybody can be reached. */
  readonly isOnline: boolean
  /** The home is closed when the command ends: what has to leave cannot do it later. */
  readonly isClosedAfter: boolean
  /** How long it took to connect; 0 where another process is connected. */
  readonly connectMs: number
  /** Fires when the command has to end: its user stops it, or the process ends that has the home open. */
  readonly signal: AbortSignal
  /**
   * Waits as long as the command may take, unless it says otherwise. `as`: another name of the home than the one that speaks.
   * @throws as the library does, or ToldError with the same code
   */
  ask<Name extends Method>(
    method: Name,
    params: ParametersOf<Name> & { readonly as?: string },
  ): Promise<AnswerOf<Name>>
  /** Tells what happens in the home from now on. */
  follow(listener: (event: HomeEvent) => void): Promise<void>
}

/** What was asked for is done, also when the user has stopped the command, and nobody waits for the answer. */
export async function untilDone(asked: Promise<unknown>): Promise<void> {
  try {
    await asked
  } catch (error) {
    if (failureOf(error)?.code !== 'aborted') throw error
  }
}
