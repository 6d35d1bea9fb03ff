import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import type { ListedGateway, NetworkDirectory } from './network-directory.js'
import { CarrierError } from './transport.js'

/** The criteria by which a client chooses its gateway. */
export interface GatewayCriteria {
  /** The base58 key of the gateway at which the identity is registered. */
  readonly registered?: string | undefined
  /**
   * Whether the client may move to another gateway if its own is unreachable. That changes its address, so it suits
   * only clients whose address is not published.
   */
  readonly mayMove?: boolean
  /** The base58 key of the gateway that the user has chosen, or `best`. A registered identity needs `mayMove` for it. */
  readonly preferred?: string | undefined
  /** Like `preferred`, but a new identity also takes another gateway if this one fails. */
  readonly suggested?: string | undefined
  /** The keys of gateways that have just failed, oldest first. Other gateways are tried first. */
  readonly tried?: readonly string[]
  readonly tls: boolean
}

/** The value that selects a reliable gateway, with wss if one offers it. Pages loaded over https need wss. */
export const bestGateway = 'best'

/** The requested gateway cannot be used, and waiting would not help. */
export class GatewayChoiceError extends Error {
  override readonly name = 'GatewayChoiceError'
}

/** The gateway does not accept the connection, or does not respond on it. */
export class SilentGatewayError extends CarrierError {
  constructor() {
    super('disconnected', 'the gateway does not answer')
  }
}

/**
 * The minimum performance of a reliable gateway. Nym's own threshold is 50 %, but most gateways deliver far more than
 * that.
 */
const reliablePerformance = 0.95
/** A client that may move does not start at a gateway with a lower performance, unless the user has chosen it. */
export const usablePerformance = 0.5
/** The number of attempts at its own gateway after which a client that may move chooses another. */
export const ownGatewayAttempts = 2

/**
 * Returns the number of the next connection attempt. A client that may move skips its remaining attempts at an
 * unresponsive gateway, since each would take as long as the first.
 */
export function nextAttemptNumber(
  attempt: number,
  error: unknown,
  { mayMove }: { readonly mayMove: boolean },
): number {
  const leaves = mayMove && error instanceof SilentGatewayError
  return leaves ? Math.max(attempt + 1, ownGatewayAttempts) : attempt + 1
}

const pollDelays = { firstMs: 250, longestMs: 60_000 }
/** A poll that nym-api answers costs a whole download, so those become as rare as a node's regular ones. */
const answeredPollDelays = { ...pollDelays, longestMs: 300_000 }
/**
 * The number of polls without backoff while nym-api lists no gateway at all, which means that the network is just
 * starting.
 */
const earlyPolls = 60

/**
 * Polls nym-api until it responds and lists a suitable gateway, without a time limit. A gateway that nym-api could not
 * reach is missing from the list for up to about an hour.
 * @param attempt The number of failed connection attempts so far.
 * @param onWaiting Called with the reason for waiting, whenever that reason changes.
 * @throws GatewayChoiceError, or the signal's reason
 */
export async function pollForSuitableGateway(
  directory: NetworkDirectory,
  criteria: GatewayCriteria,
  attempt: number,
  onWaiting: (reason: string) => void,
  signal?: AbortSignal,
): Promise<ListedGateway> {
  let reported = ''
  let doublings = 0
  for (let polls = 0; ; polls++) {
    const reason =
      polls === 0 && directory.isInherited
        ? undefined
        : await directory.refresh().then(
            () => undefined,
            (error: Error) => error.message,
          )
    const found = reason ?? chooseGatewayOrWaitReason(directory, criteria, attempt)
    if (typeof found !== 'string') return found
    const waitsFor = found
    if (waitsFor !== reported) onWaiting(waitsFor)
    reported = waitsFor
    const isNetworkStarting = reason === undefined && directory.gateways().length === 0
    const isEarly = isNetworkStarting && polls < earlyPolls
    // The early polls do not count, or one incomplete list after them would cause the longest pause.
    const delayMs = retryDelayMs(
      isEarly ? 0 : doublings++,
      reason === undefined && !isNetworkStarting ? answeredPollDelays : pollDelays,
    )
    await sleepUnlessAborted(delayMs, signal)
    signal?.throwIfAborted()
  }
}

/**
 * Returns the gateway to use or, if none is available now, the reason for waiting.
 * @throws GatewayChoiceError
 */
function chooseGatewayOrWaitReason(
  directory: NetworkDirectory,
  criteria: GatewayCriteria,
  attempt: number,
): ListedGateway | string {
  const { registered, mayMove = false, preferred, suggested, tried = [], tls } = criteria
  const usable = (key: string | undefined) => {
    const gateway = key === undefined ? undefined : directory.lastListingOfGateway(key)
    return tls && gateway?.tlsUrl === undefined ? undefined : gateway
  }
  const own = usable(registered)
  if (registered !== undefined && !mayMove)
    return own ?? describeMissingGateway(directory, registered)
  // An empty list means that the network is just starting.
  if (directory.gateways().length === 0) return 'nym-api lists no gateway at the moment'
  const isBest = preferred === bestGateway
  if (registered === undefined && preferred !== undefined && !isBest) {
    return usable(preferred) ?? throwUnusableGateway(directory, preferred)
  }
  const named = [preferred, suggested].filter(
    (key) => key !== registered && !tried.includes(key ?? ''),
  )
  const any = (offered: { readonly tls: boolean }) =>
    pickReliableGateway(directory.gateways(), { ...offered, registered, tried })
  const another = named.map(usable).find((one) => one !== undefined)
  const other = another ?? (isBest ? any({ tls: true }) : undefined) ?? any({ tls })
  if (own !== undefined && another === undefined && attempt < ownGatewayAttempts) {
    const isChosen = [preferred, suggested].includes(registered)
    const hasBetter =
      own.performance < usablePerformance && (other?.performance ?? 0) >= usablePerformance
    if (isChosen || !hasBetter) return own
  }
  const found = other ?? own
  if (found !== undefined) return found
  // The identity has used a gateway before, so wait for that one to return.
  if (registered !== undefined) return describeMissingGateway(directory, registered)
  throw new GatewayChoiceError('no gateway in this network offers wss: connect without TLS')
}

/** Throws the GatewayChoiceError that explains why the preferred gateway cannot be used. */
function throwUnusableGateway(directory: NetworkDirectory, preferred: string): never {
  const isThere = directory.lastListingOfGateway(preferred) !== undefined
  throw new GatewayChoiceError(
    isThere
      ? `the gateway ${preferred} does not offer wss`
      : `there is no gateway ${preferred} in this network, or it failed within the last hour: choose another`,
  )
}

function describeMissingGateway(directory: NetworkDirectory, gateway: string): string {
  if (directory.lastListingOfGateway(gateway) !== undefined) {
    return `the gateway ${gateway} does not offer wss at the moment, and this client takes nothing else`
  }
  return (
    `the gateway ${gateway} is not in the network's list at the moment: it is mostly back within ` +
    'the hour, and the address stays as it is'
  )
}

export function hasOtherGateway(
  directory: NetworkDirectory,
  registered: string,
  tls: boolean,
): boolean {
  return pickReliableGateway(directory.gateways(), { tls, registered, tried: [] }) !== undefined
}

/** Picks one of the reliable gateways at random, so that clients do not all gather at the best one. */
export function pickReliableGateway(
  gateways: readonly ListedGateway[],
  {
    tls,
    registered,
    tried,
  }: {
    readonly tls: boolean
    readonly registered: string | undefined
    readonly tried: readonly string[]
  },
): ListedGateway | undefined {
  const offered = gateways.filter(
    ({ identity, tlsUrl }) => identity !== registered && (!tls || tlsUrl !== undefined),
  )
  // An untried gateway has the position -1. If there is none, the one that failed longest ago comes next.
  const earliest = Math.min(...offered.map(({ identity }) => tried.lastIndexOf(identity)))
  const fitting = offered.filter(({ identity }) => tried.lastIndexOf(identity) === earliest)
  const best = Math.max(...fitting.map(({ performance }) => performance))
  const least = Math.min(best, reliablePerformance)
  const reliable = fitting.filter(({ performance }) => performance >= least)
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1))
  return reliable[random % Math.max(1, reliable.length)]
}

/** Clears its timer on abort, so that a program with a closed transport can end. */
function sleepUnlessAborted(delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', end)
      resolve()
    }
    const timer = setTimeout(end, signal?.aborted ? 0 : delayMs)
    signal?.addEventListener('abort', end)
  })
}
