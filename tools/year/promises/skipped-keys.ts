/**
 * Recognises the messages whose keys a reader on 0.3.0 may delete unused. Its protocol, "Groups": clients "keep up to 1,024 skipped
 * message keys per sender and epoch, or 64 in groups of 32 or more devices". A returning device reads its mailboxes in any order, so
 * more than that many later contents can come first. The writer cannot learn of the loss if another device of the reader confirms.
 */
import type { RowChange } from '../../../client/messaging/store/message-store.js'
import type { Device } from '../device.js'
import type { TrackedMessage } from '../tracked-message.js'

/** The number of skipped keys that 0.3.0 keeps for all senders of a group together, and at least for each. */
const keptKeys = { total: 2_048, min: 64 }

/** How many contents a device had encrypted with its leaf at some time. */
interface KeyUse {
  readonly atMs: number
  readonly epoch: number
  readonly encrypted: number
  readonly devices: number
}

export class SkippedKeys {
  /** The uses by device and group, oldest first. */
  readonly #uses = new Map<string, KeyUse[]>()

  recordSaved(device: string, changes: readonly RowChange[], atMs: number): void {
    for (const change of changes) {
      if (change.table !== 'groups' || !('put' in change)) continue
      const { key, epoch, encrypted, members } = change.put
      const uses = this.#uses.get(`${device} ${key}`) ?? []
      this.#uses.set(`${device} ${key}`, uses)
      if (uses.at(-1)?.epoch !== epoch || uses.at(-1)?.encrypted !== encrypted)
        uses.push({ atMs, epoch, encrypted, devices: members.length })
    }
  }

  /** Whether the writer of a content had used more further keys of that epoch than a reader on 0.3.0 keeps, when that reader was opened. */
  mayBeDeleted(
    { device, conversation, atMs }: Pick<TrackedMessage, 'device' | 'conversation' | 'atMs'>,
    { isReleased, openedAtMs = 0 }: Pick<Device, 'isReleased' | 'openedAtMs'>,
  ): boolean {
    if (!isReleased || openedAtMs <= atMs) return false
    const uses = this.#uses.get(`${device} ${conversation}`) ?? []
    const own = uses.findLast((one) => one.atMs <= atMs)
    const last = uses.findLast((one) => one.epoch === own?.epoch && one.atMs <= openedAtMs)
    if (own === undefined || last === undefined) return false
    const kept = Math.max(keptKeys.min, Math.floor(keptKeys.total / own.devices))
    return last.encrypted - own.encrypted > kept
  }
}
