/** Tracks history transfers, which copy earlier messages from one of the user's devices to another. */
import { type Signal, signal } from '@preact/signals'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { HistoryProgress } from '../../../library/browser.js'
import type { Account } from './account.js'

export class HistoryTransfers {
  /** The progress of all transfers in both directions, including finished ones. */
  readonly transfers: Signal<readonly HistoryProgress[]> = signal([])
  readonly #account: Account
  readonly #stop: () => void

  constructor(account: Account) {
    this.#account = account
    const read = () => void this.#reloadTransfers().catch(() => {})
    const unsubscribeEvents = account.onEvent(({ kind }) => {
      if (kind === 'history-progress') read()
    })
    const unsubscribeReload = account.turn.subscribe(read)
    this.#stop = () => {
      unsubscribeEvents()
      unsubscribeReload()
    }
  }

  close(): void {
    this.#stop()
  }

  /** Returns the transfer from this browser to `device`, or undefined if there has never been one. */
  findTransferTo(device: Uint8Array): HistoryProgress | undefined {
    const key = bytesToHex(device)
    return this.transfers.value.find((transfer) => {
      return transfer.direction === 'out' && bytesToHex(transfer.device) === key
    })
  }

  async #reloadTransfers(): Promise<void> {
    if (this.#account.name.value === undefined) return
    this.transfers.value = await (await this.#account.rookery()).devices.bringing()
  }
}

export function isTransferActive({ state }: HistoryProgress): boolean {
  return state === 'waiting' || state === 'going'
}
