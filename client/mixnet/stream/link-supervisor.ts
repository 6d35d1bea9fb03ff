/** Tells the transport whether the stream works, and when it should move to another gateway. */
import { hasOtherGateway } from '../gateway-choice.js'
import { createOutageWatcher, nextMoveAtMs } from '../gateway-outage.js'
import type { NetworkDirectory } from '../network-directory.js'
import type { FromWorker, WorkerStart } from '../worker-messages.js'

const notForwardingReason =
  'the gateway is connected, but messages do not arrive through the mixnet'

export interface LinkSupervisor {
  readonly onLink: (link: { readonly isUp: boolean; readonly reason?: string }) => void
  readonly onForwarding: (isForwarding: boolean) => void
}

export function superviseLink(
  { wish, moves, outageMsMax }: WorkerStart,
  directory: NetworkDirectory,
  gateway: string,
  tell: (message: FromWorker) => void,
): LinkSupervisor {
  let notForwardingSinceMs: number | undefined
  const noteLink = createOutageWatcher({
    directory,
    msMax: outageMsMax,
    mayLeave: () =>
      wish.mayMove === true &&
      Date.now() >= nextMoveAtMs(moves) &&
      hasOtherGateway(directory, gateway, wish.tls),
    onOver: () => tell({ kind: 'gateway-gone' }),
  })
  const onLink: LinkSupervisor['onLink'] = (socket) => {
    const link =
      socket.isUp && notForwardingSinceMs !== undefined
        ? { isUp: false, reason: notForwardingReason }
        : socket
    if (link.isUp) directory.refreshIfOutdated()
    noteLink(link.isUp)
    tell({ kind: 'link', ...link })
  }
  return {
    onLink,
    onForwarding(isForwarding) {
      notForwardingSinceMs = isForwarding ? undefined : (notForwardingSinceMs ?? Date.now())
      if (notForwardingSinceMs !== undefined) {
        // The fault may be in our topology, for example in outdated keys.
        directory.refreshDuringOutage(notForwardingSinceMs)
        noteLink(false, 0)
      }
      onLink({ isUp: true })
    },
  }
}

const wakeCheckMs = 1_000
const sleepMsMin = 10_000

/** Calls `onWake` whenever the machine has slept, which the wall clock shows. */
export function watchForWake(onWake: () => void): void {
  let checkedAtMs = Date.now()
  setInterval(() => {
    if (Date.now() - checkedAtMs > sleepMsMin) onWake()
    checkedAtMs = Date.now()
  }, wakeCheckMs)
}
