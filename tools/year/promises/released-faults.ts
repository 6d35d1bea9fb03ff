/** Recognises the faults of 0.3.0 that show on newer devices, and that those cannot repair. */
import type { Device } from '../device.js'
import { dayMs } from '../simulated-time.js'
import type { DeviceView } from './device-view.js'
import { type Arrival, isDirect } from './facts.js'
import { awake, type OnlineTimes } from './online-times.js'
import { oldKeysMs, outboxMs, turnMs } from './rules.js'

/** After months away, 0.3.0 resends in the epoch that it left. Forward secrecy forbids keeping those keys. */
export function isResentInOldEpoch(writer: Device, arrival: Arrival, reader: DeviceView): boolean {
  const { group, epoch, atMs } = arrival
  return writer.isReleased && reader.epochEndedAtMs(group, epoch) < atMs - oldKeysMs
}

/**
 * Whether a reader lacks a commit that a direct message of 0.3.0 needs. That version sends such a commit to one mailbox only.
 * If that one is off, the reader depends on the sequencer.
 */
export function lacksCommitOfReleased(
  { writer, conversation }: { readonly writer: Device; readonly conversation: string },
  { group, epoch }: Arrival,
  reader: DeviceView,
  atMs: number,
): boolean {
  return (
    writer.isReleased && isDirect(conversation) && reader.epochEndedAtMs(group, epoch - 1) > atMs
  )
}

/**
 * Whether the keys of an envelope were in a Welcome by which 0.3.0 added the reader again, and which expired before `fetchedAtMs`.
 * @param released The views of the devices on 0.3.0.
 * @param device The reader's key (hex).
 */
export function lacksExpiredWelcome(
  released: readonly DeviceView[],
  { group, epoch }: Arrival,
  { device, view }: { readonly device: string; readonly view: DeviceView },
  fetchedAtMs: number,
): boolean {
  return released
    .flatMap(({ additions }) => additions)
    .filter((one) => one.group === group && one.device === device && one.epoch < epoch)
    .some(
      (one) =>
        fetchedAtMs > one.atMs + outboxMs && !view.hasHadEpochBetween(group, one.epoch + 1, epoch),
    )
}

/**
 * Whether a reader has yet to pass a commit by which a device took over as admin beside 0.3.0, and that device is no longer listed.
 * Such a commit states no time, so the reader cannot tell it from a thief's.
 */
export function lacksUndatedTakeover(
  former: readonly DeviceView[],
  { group, epoch }: Arrival,
  reader: DeviceView,
  atMs: number,
): boolean {
  return former.some(({ takeovers }) => {
    const takenIn = takeovers.get(group) ?? Infinity
    return takenIn < epoch && reader.epochEndedAtMs(group, takenIn) > atMs
  })
}

/**
 * Version 0.3.0 resends its latest messages to a member with a new device, also those from before she joined.
 * @param views All devices that the reader's name has had, oldest first.
 */
export function mayBeResentToNewDevice(
  { writer, atMs }: { readonly writer: Device; readonly atMs: number },
  views: readonly DeviceView[],
): boolean {
  // The writer learns of a device up to a day late.
  return writer.isReleased && views.slice(1).some(({ sinceMs }) => sinceMs > atMs - dayMs)
}

/** Whether 0.3.0 has given up an update before the reader's new device was added to the group, as it does with messages. */
export function hasExpiredBeforeJoining(
  {
    writer,
    conversation,
    atMs,
  }: { readonly writer: Device; readonly conversation: string; readonly atMs: number },
  reader: DeviceView,
): boolean {
  return writer.isReleased && (reader.joinedAtMs(conversation) ?? 0) > atMs + outboxMs
}

/**
 * Whether a full mailbox has cost a reader on 0.3.0 a message, or the commit that it needs. That version's manual, "Limits": a
 * device that was away for three days, "in a full mailbox, it loses what the name's other devices have fetched".
 * @param evictedAtMs When a node last dropped an envelope for the reader that may have been a commit.
 */
export function isLostInFullMailbox(
  { isReleased }: Pick<Device, 'isReleased'>,
  view: DeviceView,
  { group, epoch, atMs, isEvicted = false }: Arrival,
  evictedAtMs: number = Number.NEGATIVE_INFINITY,
): boolean {
  const lacksCommit =
    Math.abs(atMs - evictedAtMs) < outboxMs &&
    view.epochEndedAtMs(group, epoch - 1) > Math.max(atMs, evictedAtMs) + dayMs
  return isReleased && (isEvicted || lacksCommit)
}

/** The number of past epochs whose keys 0.3.0 keeps. Its protocol, "Groups": "Clients keep the keys of the last five epochs." */
const releasedPastEpochs = 5

/** Whether a reader on 0.3.0 has deleted the keys of an envelope that was waiting, because it read later commits at another node first. */
export function isOvertakenByCommits(
  { isReleased }: Pick<Device, 'isReleased'>,
  view: DeviceView,
  { group, epoch, atMs, removedAtMs = Number.NEGATIVE_INFINITY }: Arrival,
): boolean {
  const deletedAtMs = view.epochEndedAtMs(group, epoch + releasedPastEpochs)
  return isReleased && atMs < deletedAtMs && deletedAtMs <= removedAtMs
}

/**
 * Whether the user's other device may still be supplying an envelope that a full mailbox has dropped. A client of 0.3.0 numbers
 * nothing, so that device supplies all of its messages. The deadline of 0.3.0 also counts the time that the simulation skips.
 */
export function isBeingSupplied(
  online: OnlineTimes,
  reader: string,
  { isEvicted = false, droppedAtMs }: Pick<Arrival, 'isEvicted' | 'droppedAtMs'>,
  nowMs: number,
): boolean {
  return (
    isEvicted &&
    droppedAtMs < Infinity &&
    online.afterTogether([reader, awake], droppedAtMs, turnMs) > nowMs
  )
}

/** A setting as one device of an admin shows it. */
export interface AdminSetting {
  readonly isReleased: boolean
  readonly isOpenToMembers: boolean
  readonly value: string | number
  /** When the device's user last changed the setting, or 0. */
  readonly setAtMs: number
}

/** Returns the last value of a restricted setting if an admin on 0.3.0 has set it, and no newer admin has got it. Members cannot prove it. */
export function unprovableValueOf(settings: readonly AdminSetting[]): string | number | undefined {
  const [last] = settings.filter(({ setAtMs }) => setAtMs > 0).sort((a, b) => b.setAtMs - a.setAtMs)
  const isProvable = settings.some(({ isReleased, value }) => !isReleased && value === last?.value)
  return isProvable || last?.isOpenToMembers ? undefined : last?.value
}
