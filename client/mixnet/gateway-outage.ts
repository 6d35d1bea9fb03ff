/**
 * Detects a gateway that is down while the rest of the network works. The socket of a running client would wait for its
 * gateway for ever, but a client that may move need not.
 */
import type { NetworkDirectory } from './network-directory.js'

/**
 * The time after which a gateway counts as gone. A gateway that merely restarts is back sooner, and its client then
 * loses nothing.
 */
export const outageMsMax = 30_000

export interface OutageParts {
  readonly directory: Pick<NetworkDirectory, 'refresh'>
  readonly msMax?: number | undefined
  /** Called when the gateway has been unreachable for `msMax` although nym-api responds. */
  readonly onOver: () => void
}

/** Returns a function to call whenever the link to the gateway goes up or down. */
export function watchOutage({
  directory,
  msMax = outageMsMax,
  onOver,
}: OutageParts): (isUp: boolean) => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const look = async () => {
    const looking = timer
    const isNetworkThere = await directory.refresh().then(
      () => true,
      () => false,
    )
    // The link came back while we were waiting for nym-api.
    if (timer !== looking) return
    // If nym-api is unreachable too, our own connection is at fault, and another gateway would not help.
    if (isNetworkThere) onOver()
    else timer = setTimeout(look, msMax)
  }
  return (isUp) => {
    if (!isUp) {
      timer ??= setTimeout(look, msMax)
      return
    }
    clearTimeout(timer)
    timer = undefined
  }
}
