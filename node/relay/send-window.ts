/**
 * Flow control towards one node: limits what is in flight, pauses after failures, and lists the queues that wait to
 * send. This keeps a slow or dead node from delaying messages that can take another hop.
 */
import type { Timers } from '../../cluster/ports.js'
import { backoffMs } from './backoff.js'

export interface WindowLimits {
  readonly messages: number
  readonly bytes: number
}

/**
 * The window to a home node. It is smaller than the overlay's limit for a peer, to leave space for proxied messages.
 */
export const homeWindow: WindowLimits = { messages: 32, bytes: 524_288 }
/**
 * The window to a home node through proxies. It is small, because their answers take longer, and messages to other
 * nodes need space meanwhile.
 */
export const proxiedWindow: WindowLimits = { messages: 8, bytes: 262_144 }
/** The window through one proxy, in addition to that for messages to the proxy itself. */
export const proxyWindow: WindowLimits = { messages: 24, bytes: 393_216 }

export interface SendWindow<Waiting> {
  /**
   * Whether the window is paused after a failure, or is being tested with one message. Queues should prefer another hop
   * then.
   */
  readonly isDown: boolean
  /** Whether another message may be sent. After a failure, only one is sent, and the others wait for its answer. */
  readonly canSend: boolean
  /** Whether no message is in flight. */
  readonly isEmpty: boolean
  /** Whether no message is in flight, no queue is waiting, and the last message was answered. */
  readonly isIdle: boolean
  /** The queues that wait to send, in the order of arrival. */
  readonly waiting: Set<Waiting>
  left(bytes: number): void
  release(bytes: number): void
  /** Records that the node has answered, even if with a refusal. */
  answered(): void
  /** Records that the node did not answer, and pauses sending for a while. */
  failed(): void
  /** Ends a pause early, because the node has connected again. */
  wake(): void
  close(): void
}

/**
 * Creates a send window.
 * @param onPauseEnded Called when the pause after a failure is over.
 */
export function createSendWindow<Waiting>(
  limits: WindowLimits,
  { timers, random }: { readonly timers: Timers; readonly random: () => number },
  onPauseEnded: () => void,
): SendWindow<Waiting> {
  const waiting = new Set<Waiting>()
  let messages = 0
  let bytesInFlight = 0
  let failures = 0
  let cancelPause: (() => void) | undefined

  function endPauseEarly(): void {
    cancelPause?.()
    cancelPause = undefined
  }

  return {
    waiting,
    wake: endPauseEarly,
    close: endPauseEarly,
    get isDown() {
      return cancelPause !== undefined || (failures > 0 && messages > 0)
    },
    get isEmpty() {
      return messages === 0
    },
    get isIdle() {
      return failures === 0 && messages === 0 && waiting.size === 0
    },
    get canSend() {
      if (cancelPause !== undefined) return false
      if (failures > 0) return messages === 0
      return messages < limits.messages && bytesInFlight < limits.bytes
    },
    left(bytes) {
      messages += 1
      bytesInFlight += bytes
    },
    release(bytes) {
      messages -= 1
      bytesInFlight -= bytes
    },
    answered() {
      failures = 0
    },
    failed() {
      // Messages that were sent together fail together, which counts as one failure.
      if (cancelPause !== undefined) return
      failures += 1
      cancelPause = timers.after(backoffMs(failures, random()), () => {
        cancelPause = undefined
        onPauseEnded()
      })
    },
  }
}
