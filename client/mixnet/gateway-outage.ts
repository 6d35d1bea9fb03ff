/**
 * Detects a gateway that is down while the rest of the network works. The socket of a running client would wait for its
 * gateway for ever, but a client that may move need not.
 */
import type { NetworkDirectory } from './network-directory.js'
import { gatewayOutageMsMax } from './settings.js'

export interface OutageDeps {
  readonly directory: Pick<NetworkDirectory, 'refresh'>
  readonly msMax?: number | undefined
  /** Called when the gateway has been unreachable for `msMax` although nym-api responds. */
  readonly onOver: () => void
}

/** Returns a function to call whenever the link to the gateway goes up or down. */
export function createOutageWatcher({
  directory,
  msMax = gatewayOutageMsMax,
  onOver,
}: OutageDeps): (isUp: boolean) => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const check = async () => {
    const timerAtStart = timer
    const isApiReachable = await directory.refresh().then(
      () => true,
      () => false,
    )
    // The link came back while we were waiting for nym-api.
    if (timer !== timerAtStart) return
    // If nym-api is unreachable too, our own connection is at fault, and another gateway would not help.
    if (isApiReachable) onOver()
    else timer = setTimeout(check, msMax)
  }
  return (isUp) => {
    if (!isUp) {
      timer ??= setTimeout(check, msMax)
      return
    }
    clearTimeout(timer)
    timer = undefined
  }
}
