/** The rows by which devices notice and fill the gaps in a conversation (`../../sync/README.md`). */

import type { NumberRange, StreamProgress } from '../../content/content-extensions.js'
import type { Row } from './row.js'

/** The numbered contents of one device in one conversation, as far as this device has them. */
export interface Stream extends StreamProgress {
  /** The received numbers whose contents were held back, as from a blocked name, or answered as empty. Our other devices may have them. */
  readonly withheld?: readonly NumberRange[]
  readonly name: string
  /** The highest number that is known to exist. */
  readonly highest: number
  /** The first number that was certainly meant for this device. Lower ones are requested, but get no note. */
  readonly expectedFrom?: number | undefined
  /** For a stream of our name, the number up to which each device (hex) has acknowledged it. */
  readonly acknowledged?: Readonly<Record<string, number>>
  /** For a stream that a backup or a history transfer has brought, the first of those numbers that each device may request. */
  readonly inheritedReaders?: readonly { readonly device: Uint8Array; readonly first: number }[]
}

/** Another device in the conversation, and the contents that it may request. */
export interface Reader {
  readonly name: string
  readonly device: Uint8Array
  /** False while the device runs a client that does not know streams. */
  readonly isSupported: boolean
  /** The `index` of the first journal row that was written while the device was in the conversation. */
  readonly fromIndex: number
  /** The epoch in which the device joined, unless it joined before this one. */
  readonly joinedEpoch?: number
  /** The latest epoch in which the device has stated the last number of its stream. */
  readonly reportedEpoch?: number
  /** An earlier time since which the device may request contents, because we have learned late that it belongs to a member. */
  readonly listedAtMs?: number
  /** The time at which the device has paid for our answers, at the allowed rate. It gets no answer before then. */
  readonly paidAtMs?: number
  /** When we last told the device that we have left. */
  readonly answeredAtMs?: number
  /** The time until which we need not ask whether the device has written anything that has expired in our mailbox. */
  readonly settledAtMs?: number | undefined
}

/** A device that may have written during our absence, and will probably never tell us. */
export interface UnheardDevice {
  readonly name: string
  readonly device: Uint8Array
  /** When that absence began. */
  readonly sinceMs: number
  /** The key of the note, once it is shown. */
  readonly note?: string
}

export type FormerReader = Pick<Reader, 'device' | 'fromIndex' | 'answeredAtMs'> &
  Partial<Pick<Reader, 'name' | 'isSupported'>>

/** A gap request that is scheduled, or that waits for its answer. */
export interface PendingRequest {
  readonly name: string
  readonly dueAtMs: number
  readonly attempts: number
  /** True if the request is sent even if no gap is known. */
  readonly isProbe?: boolean
  readonly isKeyReused?: boolean
  /** True if the request is repeated early, because a device of the name has returned. */
  readonly isHastened?: boolean
}

export interface PendingAnswer {
  readonly device: Uint8Array
  readonly dueAtMs: number
  /** The streams as the device has reported them. It is absent for a new device, which has not asked. */
  readonly streams?: readonly StreamProgress[]
  /** True if `streams` are from a gap request, so that the answers leave nothing out. */
  readonly isRequested?: boolean | undefined
  /** The MLS group of the request. The device may not know a later one of a direct conversation. */
  readonly askedIn?: string
  /** When the first unanswered request reached our mailbox. */
  readonly askedAtMs?: number
  /** When the request with these `streams` did. */
  readonly reportedAtMs?: number
  /** The time of the group picture that the device has reported. A snapshot has only a later one. */
  readonly pictureSetAtMs?: number
}

/** A member who had joined before this device wrote some messages without it. */
export interface MissedMember {
  readonly name: string
  /** The keys of those messages, oldest first. */
  readonly messages: readonly string[]
  readonly dueAtMs: number
}

/** The contents that this device wrote, and has lost in a restore. */
export interface OwnLoss {
  /** The key of the note that stands for them. */
  readonly note: string
  /** The number and the tag of the last one. */
  readonly last: number
  readonly tag: number
  /** The devices that were not told of the loss, and whose names have not reported any of the contents. */
  readonly unaware: readonly Pick<Reader, 'name' | 'device'>[]
  /** The devices that were not told because their names have all contents up to `last`. */
  readonly spared?: OwnLoss['unaware']
}

/** Names the title with the picture, the lifetime and the join link by the right that a member needs to change them. */
export type Setting = 'rename' | 'timer' | 'manage'

/** The streams of a conversation, including that of this device. The key is the conversation. */
export interface StreamsRow extends Row {
  readonly streams: readonly Stream[]
  readonly readers: readonly Reader[]
  /** The names that have lost their last device here by unlisting it. Their new devices may request what they miss meanwhile. */
  readonly recoveringNames?: readonly string[]
  /** The readers at the time when this device left the group. If it returns, they can still request what they missed. */
  readonly formerReaders?: readonly FormerReader[] | undefined
  /** The `index` of the first journal row since the user last deleted the group. */
  readonly deletedBeforeIndex?: number | undefined
  readonly requests: readonly PendingRequest[]
  readonly answers: readonly PendingAnswer[]
  readonly missedMembers?: readonly MissedMember[]
  /** When to check that all names have the contents of our other devices, and the devices whose reports are then awaited. */
  readonly strandedCheckAtMs?: number | undefined
  readonly laggingDevices?: readonly Uint8Array[]
  /** The devices whose contents that check covers, because they have written since the last check was answered. */
  readonly checkedDevices?: readonly Uint8Array[]
  /** The numbers of our other devices that names have reported before their copies reached this one. */
  readonly earlyReports?: readonly (Pick<Reader, 'name' | 'device'> & { readonly last: number })[]
  /** The `index` of the next journal row. */
  readonly nextIndex: number
  /** The first number of our stream that was sent to all current readers of other names. */
  readonly first: number
  /** The date of our last message. The next one is dated later, even if that one has disappeared. */
  readonly lastSentAtMs?: number
  /** The highest position of a message that came so late that it stands after its date. */
  readonly lastDisplaced?: number
  /** When this device last changed each setting, and the epoch in which it has sent the change. */
  readonly ownChanges?: Partial<Record<Setting, { readonly atMs: number; readonly epoch: number }>>
  /** When the note about the current gap is due, and the key of its history row once it is shown. */
  readonly noteDueAtMs?: number | undefined
  readonly note?: string | undefined
  /** The notes for unreadable messages, and the devices that may have written those and have not answered our request. */
  readonly unreadable?:
    | {
        readonly notes: readonly string[]
        readonly devices: readonly Uint8Array[]
        /** The devices whose answers have so far supplied only a part of another device's stream. */
        readonly suppliers?: readonly Uint8Array[]
      }
    | undefined
  readonly unheard?: readonly UnheardDevice[] | undefined
  /** When this device first shared the conversation with another, or came back to it. */
  readonly joinedAtMs?: number
  readonly ownLoss?: OwnLoss | undefined
  /** When an unreadable message last made this device ask all members. */
  readonly probedAtMs?: number
  /** The value of `probedAtMs` before that. */
  readonly probedEarlierAtMs?: number
  /** The last time during which envelopes for this device may have expired, by the nodes' clocks. */
  readonly absence?:
    | {
        readonly sinceMs: number
        readonly untilMs: number
        /** The start of the latest absence. `sinceMs` can be that of an earlier one with unanswered requests. */
        readonly latestSinceMs?: number
      }
    | undefined
}

/**
 * Maps a number of a stream to its message. The partition is the stream, and the position is the number. The row holds no
 * text, so a message that is deleted from the history cannot be supplied again.
 */
export interface JournalRow extends Row {
  readonly tag: number
  readonly previousTag: number
  /** The order in which this device has recorded the contents of the conversation. It is -1 for an inherited row. */
  readonly index: number
  /** When the content was sent or arrived, by the nodes' clocks. */
  readonly atMs: number
  /** The id of the content, if it has one. */
  readonly id?: Uint8Array
  /** The message that the content is or changes. It is absent for a setting, which a snapshot replaces. */
  readonly target?: {
    readonly what: 'version' | 'reaction' | 'deletion'
    readonly writer: string
    readonly id: Uint8Array
    /** The time of an edit, which outlasts its message. */
    readonly editedAtMs?: number
  }
}
