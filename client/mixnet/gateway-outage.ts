/**
 * Detects a gateway that is down while the rest of the network works. The socket of a running client would wait for its
 * gateway for ever, but a client that may move need not.
 */
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import type { NetworkDirectory } from './network-directory.js'
import { gatewayOutageMsMax } from './settings.js'

export interface OutageDeps {
  readonly directory: Pick<NetworkDirectory, 'refresh'>
  readonly msMax?: number | undefined
  /** Returns whether the client could move now. */
  readonly mayLeave: () => boolean
  /** Called when the gateway has been unreachable for `msMax` although nym-api responds. */
  readonly onOver: () => void
}

/** Returns a function to call whenever the link to the gateway goes up or down. `waitMs` replaces the first `msMax`. */
export function createOutageWatcher({
  directory,
  msMax = gatewayOutageMsMax,
  mayLeave,
  onOver,
}: OutageDeps): (isUp: boolean, waitMs?: number) => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const check = async (failures = 0): Promise<void> => {
    const timerAtStart = timer
    const asksApi = mayLeave()
    const shouldLeave =
      asksApi &&
      (await directory.refresh().then(
        () => true,
        () => false,
      ))
    // The link came back while we were waiting for nym-api.
    if (timer !== timerAtStart) return
    // If nym-api is unreachable too, our own connection is at fault, and another gateway would not help.
    if (shouldLeave) onOver()
    else {
      const delayMs = retryDelayMs(failures, { firstMs: msMax, longestMs: 10 * msMax })
      timer = setTimeout(() => check(asksApi ? failures + 1 : 0), delayMs)
    }
  }
  return (isUp, waitMs = msMax) => {
    if (!isUp) {
      timer ??= setTimeout(check, waitMs)
      return
    }
    clearTimeout(timer)
    timer = undefined
  }
}

/** A client's departure from a gateway that had failed. */
export interface GatewayMove {
  readonly gateway: string
  readonly atMs: number
}

/**
 * Returns the earliest time for another move. The pause grows with the recent moves, because a failure of the whole
 * mixnet, or an attacker, would otherwise drive the client through all gateways.
 */
export function nextMoveAtMs(moves: readonly GatewayMove[]): number {
  const last = moves.at(-1)
  if (last === undefined) return 0
  return last.atMs + retryDelayMs(2 * (moves.length - 1), { firstMs: 60_000, longestMs: 3_600_000 })
}
