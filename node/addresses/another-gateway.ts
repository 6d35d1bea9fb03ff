/**
 * Connects this node to the mixnet through another gateway. The new address is used only after a loop probe (a message
 * from the node to itself) has come back through it. Until then it is not announced.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { bestGateway } from '../../client/mixnet/gateway-choice.js'
import type { MixnetAddress } from './mixnet-address.js'

/**
 * Resolves the requested gateway to a gateway key. The request is a key, or `best` for any reliable gateway.
 * @param known The gateways at which the node already has addresses, the current one last. `best` avoids them if there
 *   are others, and never picks the current one.
 * @throws Error if waiting would not help
 */
export type ChooseGateway = (
  wish: string,
  known: readonly string[],
  signal: AbortSignal,
) => Promise<string>

export interface AnotherGatewayParts {
  readonly chooseGateway: ChooseGateway
  /** Returns the node's existing address at this gateway, or creates a new one. */
  readonly addressAt: (gateway: string) => MixnetAddress
  /** The timeout for each step: choosing a gateway, connecting to it, and testing it. */
  readonly stepMs: number
  /** A monotonic clock in milliseconds, unaffected by changes to the system time. */
  readonly elapsedMs: () => number
}

/** The current step of a move to another gateway, as text for the operator. */
export interface MoveProgress {
  readonly doing: string
  /** The reason why this step is waiting, if known. */
  readonly reason: string | undefined
}

export interface GatewayWish {
  readonly gateway: string
  readonly known: readonly string[]
  readonly signal: AbortSignal
  /** Called at the start of each step, with a function that returns the current progress. */
  readonly onStep: (progress: () => MoveProgress) => void
}

/**
 * The maximum number of gateways to try. Even a reliable gateway may refuse this client, or accept only paid
 * credentials.
 */
const gatewaysMax = 5
const lookMs = 100

/**
 * Connects to the requested gateway and tests it. For `best`, tries several gateways in turn.
 * @returns An address at which a loop probe has come back.
 * @throws The signal's reason, or the error of the last attempt
 */
export async function findWay(
  parts: AnotherGatewayParts,
  wish: GatewayWish,
): Promise<MixnetAddress> {
  const attemptsMax = wish.gateway === bestGateway ? gatewaysMax : 1
  for (let attempt = 1; ; attempt++) {
    try {
      return await tryGateway(parts, wish)
    } catch (error) {
      const isLast = attempt === attemptsMax || (error as { code?: string }).code !== 'disconnected'
      if (isLast || wish.signal.aborted) throw error
    }
  }
}

async function tryGateway(parts: AnotherGatewayParts, wish: GatewayWish): Promise<MixnetAddress> {
  const { chooseGateway, addressAt, stepMs, elapsedMs } = parts
  const { signal, onStep } = wish
  onStep(() => ({ doing: 'looking for a gateway', reason: undefined }))
  const choosing = AbortSignal.any([signal, AbortSignal.timeout(stepMs)])
  const gateway = await orAborted(chooseGateway(wish.gateway, wish.known, choosing), signal)
  const address = addressAt(gateway)
  const tell = (doing: string) =>
    onStep(() => ({ doing, reason: address.side.reachability.reason }))
  try {
    tell(`connecting to gateway ${gateway}`)
    await orAborted(address.open({ gateway, connectTimeoutMs: stepMs }), signal)
    tell(`testing gateway ${gateway}`)
    const isBack = () => address.side.reachability.isReachable
    if (await comesTrue(isBack, stepMs, { elapsedMs, signal })) return address
    throw new NoWayError(`gateway ${gateway} did not return a test message`)
  } catch (error) {
    if (address.leaving === undefined) await address.end()
    throw error
  }
}

/** The gateway did not return the loop probe. The code `disconnected` lets the caller try another gateway. */
class NoWayError extends Error {
  readonly code = 'disconnected'
}

/**
 * Waits for `work`, but rejects as soon as the signal aborts. The work itself cannot be cancelled and keeps running.
 * @throws The signal's reason
 */
function orAborted<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason)
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort, { once: true })
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort))
  })
}

/**
 * Polls a condition for at most `timeoutMs`, and returns whether it became true.
 * @throws The signal's reason
 */
export async function comesTrue(
  holds: () => boolean,
  msMax: number,
  { elapsedMs, signal }: { readonly elapsedMs: () => number; readonly signal: AbortSignal },
): Promise<boolean> {
  const endMs = elapsedMs() + msMax
  while (!holds()) {
    if (elapsedMs() >= endMs) return false
    await pause(lookMs)
    signal.throwIfAborted()
  }
  return true
}
