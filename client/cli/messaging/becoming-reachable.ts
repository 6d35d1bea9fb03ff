/** After a registration: the home nodes get key packages of this device, so that others can begin to write to the name. */
import { ClientError } from '../../library/helpers.js'
import type { HomeState } from '../../library/index.js'
import { ToldError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { Running } from '../running.js'

/** Home nodes that are there have answered long before; the name is registered all the same. */
const reachingMsMax = 30_000

/** A home node, as far as it says whether others can write to a name. */
type Supplied = Partial<Pick<HomeState, 'isSupplied' | 'reason'>>

/** @throws ClientError `aborted` */
export function becomeReachable(running: Running, { ask }: HomeCalls, name: string): Promise<void> {
  return tellReachable(running, name, async () => {
    return (await ask('login', { as: name, timeoutMs: reachingMs(running.options) })).homes
  })
}

export function reachingMs({ timeoutMs }: Pick<Running['options'], 'timeoutMs'>): number {
  return Math.min(reachingMsMax, timeoutMs)
}

/**
 * Says whether others can write to a name, and what does the rest if something remains.
 * @param login gives the home nodes when they have answered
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

/** @returns undefined: they can */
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
