/**
 * Connects this node to the mixnet through another gateway. The new address is used only after a loop probe (a message
 * from the node to itself) has come back through it. Until then it is not announced.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { bestGateway } from '../../client/mixnet/gateway-choice.js'
import { triedGatewaysMax } from '../settings.js'
import type { MixnetAddress } from './mixnet-address.js'

/**
 * Resolves the requested gateway to a gateway key. The request is a key, or `best` for any reliable gateway.
 * @param known The gateways at which the node already has addresses, the current one last. `best` avoids them if there
 *   are others, and never picks the current one.
 * @throws Error if waiting would not help
 */
export type ChooseGateway = (
  request: string,
  known: readonly string[],
  signal: AbortSignal,
) => Promise<string>

export interface AnotherGatewayDeps {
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

export interface GatewayAttemptOptions {
  readonly gateway: string
  readonly known: readonly string[]
  readonly signal: AbortSignal
  /** Called at the start of each step, with a function that returns the current progress. */
  readonly onStep: (progress: () => MoveProgress) => void
}

const pollIntervalMs = 100

/**
 * Connects to the requested gateway and tests it. For `best`, tries several gateways in turn.
 * @returns An address at which a loop probe has come back.
 * @throws The signal's reason, or the error of the last attempt
 */
export async function connectToNewGateway(
  deps: AnotherGatewayDeps,
  request: GatewayAttemptOptions,
): Promise<MixnetAddress> {
  const attemptsMax = request.gateway === bestGateway ? triedGatewaysMax : 1
  for (let attempt = 1; ; attempt++) {
    try {
      return await connectAndProbeNewGateway(deps, request)
    } catch (error) {
      const isLast = attempt === attemptsMax || (error as { code?: string }).code !== 'disconnected'
      if (isLast || request.signal.aborted) throw error
    }
  }
}

async function connectAndProbeNewGateway(
  deps: AnotherGatewayDeps,
  request: GatewayAttemptOptions,
): Promise<MixnetAddress> {
  const { chooseGateway, addressAt, stepMs, elapsedMs } = deps
  const { signal, onStep } = request
  onStep(() => ({ doing: 'looking for a gateway', reason: undefined }))
  const choosing = AbortSignal.any([signal, AbortSignal.timeout(stepMs)])
  const gateway = await raceWithAbort(
    chooseGateway(request.gateway, request.known, choosing),
    signal,
  )
  const address = addressAt(gateway)
  const reportStep = (doing: string) =>
    onStep(() => ({ doing, reason: address.requestLoop.reachability.reason }))
  try {
    reportStep(`connecting to gateway ${gateway}`)
    await raceWithAbort(address.open({ gateway, connectTimeoutMs: stepMs }), signal)
    reportStep(`testing gateway ${gateway}`)
    const isReachable = () => address.requestLoop.reachability.isReachable
    if (await pollUntil(isReachable, stepMs, { elapsedMs, signal })) return address
    throw new GatewayProbeError(`gateway ${gateway} did not return a test message`)
  } catch (error) {
    if (address.leaving === undefined) await address.closeAndDeleteIdentity()
    throw error
  }
}

/** The gateway did not return the loop probe. The code `disconnected` lets the caller try another gateway. */
class GatewayProbeError extends Error {
  readonly code = 'disconnected'
}

/**
 * Waits for `work`, but rejects as soon as the signal aborts. The work itself cannot be cancelled and keeps running.
 * @throws The signal's reason
 */
function raceWithAbort<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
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
export async function pollUntil(
  condition: () => boolean,
  timeoutMs: number,
  { elapsedMs, signal }: { readonly elapsedMs: () => number; readonly signal: AbortSignal },
): Promise<boolean> {
  const endMs = elapsedMs() + timeoutMs
  while (!condition()) {
    if (elapsedMs() >= endMs) return false
    await pause(pollIntervalMs)
    signal.throwIfAborted()
  }
  return true
}
