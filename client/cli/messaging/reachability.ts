/**
 * Logs in after a registration. This uploads key packages of this device to the home nodes, so that others can start
 * conversations with the name.
 */
import { ClientError } from '../../library/helpers.js'
import type { HomeState } from '../../library/index.js'
import { RemoteError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { CommandContext } from '../command-context.js'
import { loginTimeoutMsMax } from '../limits.js'

/** The fields of a home node's state that show whether it has key packages of this device, and if not, why. */
type KeyPackageState = Partial<Pick<HomeState, 'isSupplied' | 'reason'>>

export const replaceHomeNodeAdvice =
  'If a home node stays down, find it with rookery home. Then replace it on the device with the owner key: rookery home move NODE'

/**
 * Logs in as the new name and reports whether it can receive messages.
 * @throws ClientError `aborted`
 */
export function loginAndReportReachability(
  context: CommandContext,
  { ask }: HomeCalls,
  name: string,
): Promise<void> {
  return logInAndReportReachability(context, name, async () => {
    return (await ask('login', { as: name, timeoutMs: loginTimeoutMsOf(context.options) })).homes
  })
}

export function loginTimeoutMsOf({
  timeoutMs,
}: Pick<CommandContext['options'], 'timeoutMs'>): number {
  return Math.min(loginTimeoutMsMax, timeoutMs)
}

/**
 * Tells the user whether the name can receive messages, and if not, which command to run.
 * @param login Returns the states of the home nodes once they have answered.
 * @throws ClientError `aborted`
 */
export async function logInAndReportReachability(
  { feedback }: CommandContext,
  name: string,
  login: () => Promise<readonly KeyPackageState[]>,
): Promise<void> {
  feedback.doing('Connecting to your home nodes')
  const reason = await findUnreachableReason(login)
  feedback.done()
  if (reason === undefined) feedback.show(`'${name}' can receive messages now.`)
  else
    feedback.show(
      `'${name}' cannot receive messages yet: ${reason} Try again: rookery login ${name}`,
    )
}

/** Returns the reason why the name cannot receive messages yet, or undefined if it can. */
async function findUnreachableReason(
  login: () => Promise<readonly KeyPackageState[]>,
): Promise<string | undefined> {
  try {
    const homes = await login()
    if (homes.some(({ isSupplied }) => isSupplied)) return undefined
    return homes.find(({ reason }) => reason !== undefined)?.reason ?? 'No home node answered.'
  } catch (error) {
    const isExpected = error instanceof ClientError || error instanceof RemoteError
    if (!isExpected || error.code === 'aborted') throw error
    return error.message
  }
}
