/** Records when each device has lost envelopes, and which other devices it has shared a chat with since. This module does no I/O. */

import type { GroupRow } from '../../../client/messaging/store/rows/group-rows.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { dayMs } from '../simulated-time.js'
import type { OnlineTimes } from './online-times.js'

interface Period {
  readonly fromMs: number
  readonly untilMs: number
}

export class MailboxLosses {
  /** The first loss of each absence or restore, by device id. */
  readonly #losses = new Map<string, number[]>()
  /** When each device has had each other one (hex) in a group, by device id and conversation. */
  readonly #leaves = new Map<string, Map<string, Map<string, Period>>>()

  constructor(private readonly online: OnlineTimes) {}

  recordLoss(id: string, atMs: number): void {
    const earlier = this.#losses.get(id) ?? []
    const lastMs = earlier.at(-1)
    const isSameAbsence = lastMs !== undefined && this.#returnMs(id, lastMs) >= atMs
    if (!isSameAbsence) this.#losses.set(id, [...earlier, atMs])
  }

  recordEpoch(id: string, before: GroupRow | undefined, after: GroupRow, atMs: number): void {
    const chats = this.#leaves.get(id) ?? new Map<string, Map<string, Period>>()
    const leaves = chats.get(after.conversation) ?? new Map<string, Period>()
    this.#leaves.set(id, chats.set(after.conversation, leaves))
    const record = (members: GroupRow['members'], untilMs: number): void => {
      for (const key of members.map(({ deviceKey }) => bytesToHex(deviceKey)))
        leaves.set(key, { fromMs: leaves.get(key)?.fromMs ?? atMs, untilMs })
    }
    record(before?.members ?? [], atMs)
    record(after.members, Infinity)
  }

  /** Whether a device has ever had another one (hex) in a group of a conversation. */
  hasSharedChat(id: string, conversation: string, key: string): boolean {
    return this.#leaves.get(id)?.get(conversation)?.has(key) === true
  }

  /**
   * Returns the number of losses after which a device of a chat was gone before it had the time to say what it had written.
   * @param formerIds The ids of the devices that are lost or out of the chat, by their keys (hex).
   */
  countUnanswered(
    id: string,
    isOfChat: (conversation: string) => boolean,
    formerIds: ReadonlyMap<string, string>,
    nowMs: number,
  ): number {
    const leaves = [...(this.#leaves.get(id) ?? [])].flatMap(([conversation, all]) =>
      isOfChat(conversation) ? [...all] : [],
    )
    return (this.#losses.get(id) ?? []).filter((atMs) =>
      leaves.some(([key, { fromMs, untilMs }]) => {
        const former = formerIds.get(key)
        if (former === undefined || untilMs < atMs) return false
        // The reader may need days to learn who has joined during its absence.
        if (fromMs > this.#returnMs(id, atMs) + 12 * dayMs) return false
        return this.online.afterTogether([id, former], atMs, 2 * dayMs) > Math.min(untilMs, nowMs)
      }),
    ).length
  }

  #returnMs(id: string, sinceMs: number): number {
    return this.online.afterTogether([id], sinceMs, 1)
  }
}
