/**
 * Logs in after a registration. This uploads key packages of this device to the home nodes, so that others can start
 * conversations with the name.
 */
import { ClientError } from '../../library/helpers.js'
import type { HomeState } from '../../library/index.js'
import { ToldError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { Running } from '../running.js'

/**
 * The longest wait for the home nodes. Nodes that are up answer much sooner, and the name stays registered either way.
 */
const reachingMsMax = 30_000

/** The fields of a home node's state that show whether it has key packages of this device, and if not, why. */
type Supplied = Partial<Pick<HomeState, 'isSupplied' | 'reason'>>

/**
 * Logs in as the new name and reports whether it can receive messages.
 * @throws ClientError `aborted`
 */
export function becomeReachable(running: Running, { ask }: HomeCalls, name: string): Promise<void> {
  return tellReachable(running, name, async () => {
    return (await ask('login', { as: name, timeoutMs: reachingMs(running.options) })).homes
  })
}

export function reachingMs({ timeoutMs }: Pick<Running['options'], 'timeoutMs'>): number {
  return Math.min(reachingMsMax, timeoutMs)
}

/**
 * Tells the user whether the name can receive messages, and if not, which command to run.
 * @param login Returns the states of the home nodes once they have answered.
 * @throws ClientError `aborted`
 */
export async function tellReachable(
  { feedback }: Running,
  name: string,
  login: () => Promise<readonly Supplied[]>,
): Promise<void> {
  feedback.doing('Connecting to your home nodes')
  const reason = await reasonAgainst(login)
  feedback.done()
  if (reason === undefined) feedback.show(`'${name}' can receive messages now.`)
  else
    feedback.show(
      `'${name}' cannot receive messages yet: ${reason} Try again: rookery login ${name}`,
    )
}

/** Returns the reason why the name cannot receive messages yet, or undefined if it can. */
async function reasonAgainst(
  login: () => Promise<readonly Supplied[]>,
): Promise<string | undefined> {
  try {
    const homes = await login()
    if (homes.some(({ isSupplied }) => isSupplied)) return undefined
    return homes.find(({ reason }) => reason !== undefined)?.reason ?? 'No home node answered.'
  } catch (error) {
    const isTold = error instanceof ClientError || error instanceof ToldError
    if (!isTold || error.code === 'aborted') throw error
    return error.message
  }
}
