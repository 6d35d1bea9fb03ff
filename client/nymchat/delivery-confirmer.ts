/**
 * Confirms to a server that its messages have arrived. A Rookery node keeps a message until it hears from the
 * recipient's sender tag again a while later (node/nymchat/delivery.ts). A client that only reads would send nothing,
 * so it sends a harmless query for this purpose. A server that stores no messages answers that query too.
 */
import { nymchatConfirmMs } from '../../proto/limits.js'
import type { Clock } from '../core/ports.js'

/** While messages keep arriving, the confirmation is no longer postponed once this many are unconfirmed. */
const unconfirmedMax = 256

export interface DeliveryConfirmer {
  /** Records that a message from the server has arrived and is stored. */
  recordArrival(): void
  /**
   * Resolves when the pending confirmation has been sent or has failed.
   * @returns Whether all received messages were confirmed.
   */
  settled(): Promise<boolean>
  close(): void
}

/**
 * Creates the confirmer.
 * @param contactServer Sends any request to the server, and resolves with its answer. If it throws, the messages count
 *   as unconfirmed.
 */
export function createDeliveryConfirmer(
  clock: Pick<Clock, 'startTimer'>,
  contactServer: () => Promise<unknown>,
): DeliveryConfirmer {
  let unconfirmed = 0
  let cancel: (() => void) | undefined
  let isConfirming = false
  let isConfirmed = true
  let isClosed = false
  let waiting: ((waiters: boolean) => void)[] = []

  function restartConfirmTimer(): void {
    cancel?.()
    cancel = clock.startTimer(nymchatConfirmMs, () => void confirmByContactingServer())
  }

  async function confirmByContactingServer(): Promise<void> {
    cancel = undefined
    unconfirmed = 0
    isConfirming = true
    isConfirmed = await contactServer().then(
      () => true,
      () => false,
    )
    isConfirming = false
    if (unconfirmed > 0 && !isClosed) restartConfirmTimer()
    else resolveWaiters()
  }

  function resolveWaiters(): void {
    const waiters = waiting
    waiting = []
    for (const resolveWaiter of waiters) resolveWaiter(isConfirmed)
  }

  return {
    recordArrival() {
      unconfirmed += 1
      if (isClosed || isConfirming) return
      if (cancel === undefined || unconfirmed < unconfirmedMax) restartConfirmTimer()
    },
    settled() {
      if (cancel === undefined && !isConfirming) return Promise.resolve(isConfirmed)
      return new Promise((resolve) => waiting.push(resolve))
    },
    close() {
      isClosed = true
      if (cancel === undefined) return
      cancel()
      cancel = undefined
      isConfirmed = false
      resolveWaiters()
    },
  }
}
