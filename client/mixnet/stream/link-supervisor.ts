/** Tells the transport whether the stream works, and when it should move to another gateway. */
import { hasOtherGateway } from '../gateway-choice.js'
import { createOutageWatcher, nextMoveAtMs } from '../gateway-outage.js'
import type { NetworkDirectory } from '../network-directory.js'
import type { FromWorker, WorkerStart } from '../worker-messages.js'

const notForwardingReason =
  'the gateway is connected, but messages do not arrive through the mixnet'

/** The time that a last attempt to reconnect gets before the client moves. */
const lastAttemptMs = 4_000

interface LinkState {
  readonly isUp: boolean
  readonly reason?: string
}

export interface LinkSupervisor {
  readonly onLink: (link: LinkState) => void
  readonly onForwarding: (isForwarding: boolean) => void
}

export interface LinkSupervisorDeps {
  readonly directory: NetworkDirectory
  readonly gateway: string
  readonly tell: (message: FromWorker) => void
  /** Skips the wait before the next attempt to connect. */
  readonly reconnectNow: () => void
}

export function superviseLink(
  { wish, moves, outageMsMax }: WorkerStart,
  { directory, gateway, tell, reconnectNow }: LinkSupervisorDeps,
): LinkSupervisor {
  let socket: LinkState = { isUp: true }
  let notForwardingSinceMs: number | undefined
  let moveTimer: ReturnType<typeof setTimeout> | undefined
  const noteLink = createOutageWatcher({
    directory,
    msMax: outageMsMax,
    mayLeave: () =>
      wish.mayMove === true &&
      Date.now() >= nextMoveAtMs(moves) &&
      hasOtherGateway(directory, gateway, wish.tls),
    onOver() {
      if (socket.isUp) return tell({ kind: 'gateway-gone' })
      // Our own network may have come back since the last attempt.
      reconnectNow()
      moveTimer = setTimeout(() => tell({ kind: 'gateway-gone' }), lastAttemptMs)
    },
  })
  const report = (): void => {
    const link =
      socket.isUp && notForwardingSinceMs !== undefined
        ? { isUp: false, reason: notForwardingReason }
        : socket
    if (link.isUp) {
      clearTimeout(moveTimer)
      directory.refreshIfOutdated()
    }
    noteLink(link.isUp)
    tell({ kind: 'link', ...link })
  }
  return {
    onLink(link) {
      socket = link
      report()
    },
    onForwarding(isForwarding) {
      notForwardingSinceMs = isForwarding ? undefined : (notForwardingSinceMs ?? Date.now())
      if (notForwardingSinceMs !== undefined) {
        // The fault may be in our topology, for example in outdated keys.
        directory.refreshDuringOutage(notForwardingSinceMs)
        noteLink(false, 0)
      }
      report()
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
