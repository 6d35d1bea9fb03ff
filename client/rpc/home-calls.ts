/** The client interface of a home. It is the same whether this process or another one has the home open. */
import { toReportableFailure } from './failures.js'
import type { HomeEvent } from './server/home-events.js'
import type { Method, ParametersOf, ResultOf } from './server/methods.js'

export interface HomeCalls {
  /** The active name, or an empty string if there is none. */
  readonly name: string
  /** Whether the home is connected to the mixnet. */
  readonly isOnline: boolean
  /** Whether the home is closed when this command ends. If so, the command must finish sending before it returns. */
  readonly isClosedAfter: boolean
  /** The time that it took to connect, or 0 if another process holds the connection. */
  readonly connectMs: number
  /** Aborts when the command must end, because the user stopped it or the process that has the home open exited. */
  readonly signal: AbortSignal
  /**
   * Makes a request. Its timeout is the command's `--timeout`, unless `params` sets one. The parameter `as` selects a
   * name of the home other than the active one.
   * @throws The library's errors, or a RemoteError with the same code
   */
  ask<Name extends Method>(
    method: Name,
    params: ParametersOf<Name> & { readonly as?: string },
  ): Promise<ResultOf<Name>>
  /** Subscribes to all further events of the home. */
  follow(listener: (event: HomeEvent) => void): Promise<void>
}

/**
 * Awaits a request and ignores the error `aborted`. The request is still carried out when the user has stopped the
 * command; only its answer is no longer awaited.
 */
export async function awaitIgnoringAbort(asked: Promise<unknown>): Promise<void> {
  try {
    await asked
  } catch (error) {
    if (toReportableFailure(error)?.code !== 'aborted') throw error
  }
}
