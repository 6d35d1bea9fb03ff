/** What our devices say to each other while one brings old messages along to another. `client/library/history` does the work. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { HistoryContent } from '../content/content.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { queueContent } from '../send/outgoing-messages.js'
import { type Reached, reachDevice, tellDevice } from '../send/own-devices.js'
import type { GroupRow, TransferRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import type { OldMessages } from './old-messages.js'
import { endedTransfer, putTransfer, transferKey } from './transfers.js'

export interface TransferChange {
  readonly row: TransferRow
  /** For the other device, in the same step. */
  readonly content?: HistoryContent
  /** Whether nothing changes when the other device cannot be told. */
  readonly isOnlyIfTold?: boolean
}

/** Old messages on their way between our devices. */
export interface Transfers {
  list(): readonly TransferRow[]
  /** Whether another device of ours can be told anything now. */
  reach(device: Uint8Array): Promise<Reached>
  /**
   * Changes how one stands.
   * @param decide gets what is saved now; undefined: nothing changes
   * @returns undefined: nothing was to be told
   */
  change(
    key: string,
    decide: (now: TransferRow | undefined) => TransferChange | undefined,
  ): Promise<Reached | undefined>
  /** Adds what another device of ours had: what is here already is there once. */
  add(messages: OldMessages): Promise<void>
}

/** What a messenger has for `client/library/history` alone: `devices.bring` of a Rookery does it all. */
export interface BringsMessages {
  readonly transfers: Transfers
}

export function transfersOf(parts: MessengerParts): Transfers {
  const { transactions } = parts
  return {
    list: () => transactions.list('transfers'),
    reach: (device) => transactions.step((transaction) => reachDevice(parts, transaction, device)),
    change: (key, decide) =>
      transactions.step(async (transaction) => {
        const change = decide(transaction.find('transfers', key))
        if (change === undefined) return undefined
        const { row, content, isOnlyIfTold = false } = change
        const times = row.rounds?.toldTimes
        const reached =
          content && (await tellDevice(parts, transaction, row.device, content, times))
        if (reached === 'told' || !isOnlyIfTold) putTransfer(transaction, row)
        return reached
      }),
    // Most devices never need it.
    add: async (messages) => (await import('./old-messages.js')).addOldMessages(parts, messages),
  }
}

/** @param group in which it was said @param device of ours, which says it */
export async function takeHistoryStep(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  device: Uint8Array,
  content: HistoryContent,
): Promise<void> {
  const { transfer } = content
  const rowOf = (direction: TransferRow['direction']) => {
    const row = transaction.find('transfers', transferKey(direction, device))
    return row && equalBytes(row.transfer, transfer) ? row : undefined
  }
  if (content.step === 'stopped') {
    for (const row of [rowOf('in'), rowOf('out')]) {
      if (row?.state === 'going') putTransfer(transaction, endedTransfer(row, 'stopped'))
    }
    return
  }
  if (content.step === 'taken') {
    const row = rowOf('out')
    if (row?.state !== 'going' || row.part?.number !== content.number) return
    const { part, ...others } = row
    const { number, messages, isLast } = part
    return putTransfer(transaction, {
      ...others,
      number,
      messages,
      state: isLast ? 'done' : 'going',
    })
  }
  const known = rowOf('in')
  // Another conversation may be broken: so it is told by several, one after the other.
  const answer = (step: HistoryContent) =>
    queueContent(parts, transaction, group, step, { names: [parts.name], devices: [device] })
  const { kind, step: _, transfer: __, ...part } = content
  if (known && part.number <= known.number) {
    // The other device has not heard of it.
    await answer({ kind, step: 'taken', transfer, number: part.number })
  } else if (known && known.state !== 'going') {
    await answer({ kind, step: 'stopped', transfer })
  } else {
    putTransfer(transaction, {
      key: transferKey('in', device),
      direction: 'in',
      device,
      transfer,
      state: 'going',
      messages: known?.messages ?? 0,
      allMessages: part.allMessages,
      number: known?.number ?? 0,
      part,
    })
  }
}
