/**
 * Handles the control messages of a history transfer between two of our devices. `client/library/history` packs and
 * moves the history itself.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { HistoryContent } from '../content/content.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { TransferRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import type { TransferredHistory } from './import-history.js'
import { checkReachability, type Reachability, sendTransferMessage } from './own-devices.js'
import { asEndedTransferRow, putTransferAndEmitProgress, transferKey } from './transfer-rows.js'

export interface TransferChange {
  readonly row: TransferRow
  /** A control message for the other device, queued in the same transaction. */
  readonly content?: HistoryContent
  /** If true, the row is stored only if the control message could be queued. */
  readonly isOnlyIfTold?: boolean
}

/** The state of history transfers between our devices. */
export interface HistoryTransferState {
  list(): readonly TransferRow[]
  /** Checks whether a control message can be sent to another of our devices now. */
  reach(device: Uint8Array): Promise<Reachability>
  /**
   * Updates a transfer in one transaction.
   * @param decide Receives the stored row and returns the change, or undefined to change nothing.
   * @returns Whether the control message was queued, or undefined if there was none.
   */
  change(
    key: string,
    decide: (now: TransferRow | undefined) => TransferChange | undefined,
  ): Promise<Reachability | undefined>
  /** Imports history from another of our devices. Messages that are already stored are not duplicated. */
  add(messages: TransferredHistory): Promise<void>
}

/**
 * The part of a messenger that only `client/library/history` uses. Applications call `devices.bring` of a Rookery
 * instead.
 */
export interface HasTransfers {
  readonly transfers: HistoryTransferState
}

export function createHistoryTransferState(deps: MessengerDeps): HistoryTransferState {
  const { transactions } = deps
  return {
    list: () => transactions.list('transfers'),
    reach: (device) =>
      transactions.step((transaction) => checkReachability(deps, transaction, device)),
    change: (key, decide) =>
      transactions.step(async (transaction) => {
        const change = decide(transaction.find('transfers', key))
        if (change === undefined) return undefined
        const { row, content, isOnlyIfTold = false } = change
        const times = row.rounds?.toldTimes
        const reachability =
          content && (await sendTransferMessage(deps, transaction, row.device, content, times))
        if (reachability === 'told' || !isOnlyIfTold) putTransferAndEmitProgress(transaction, row)
        return reachability
      }),
    // The module is loaded on demand, because most devices never import history.
    add: async (messages) =>
      (await import('./import-history.js')).importHistoryPart(deps, messages),
  }
}

/**
 * Handles a control message of a history transfer.
 * @param group The group in which it arrived.
 * @param device The key of our device that sent it.
 */
export async function handleTransferMessage(
  deps: MessengerDeps,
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
      if (row?.state === 'going')
        putTransferAndEmitProgress(transaction, asEndedTransferRow(row, 'stopped'))
    }
    return
  }
  if (content.step === 'taken') {
    const row = rowOf('out')
    if (row?.state !== 'going' || row.part?.number !== content.number) return
    const { part, ...others } = row
    const { number, messages, isLast } = part
    return putTransferAndEmitProgress(transaction, {
      ...others,
      number,
      messages,
      state: isLast ? 'done' : 'going',
    })
  }
  const known = rowOf('in')
  // The answer uses the group that the message arrived in. The sender tries several groups in turn, because some may be
  // broken.
  const answer = (step: HistoryContent) =>
    encryptAndQueueContent(deps, transaction, group, step, {
      names: [deps.name],
      devices: [device],
    })
  const { kind, step: _, transfer: __, ...part } = content
  if (known && part.number <= known.number) {
    // This part was imported before, and the other device has missed our confirmation.
    await answer({ kind, step: 'taken', transfer, number: part.number })
  } else if (known && known.state !== 'going') {
    await answer({ kind, step: 'stopped', transfer })
  } else {
    putTransferAndEmitProgress(transaction, {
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
