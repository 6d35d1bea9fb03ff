/**
 * Pure functions that apply edits and deletions to a message. All devices end up with the same result, regardless of
 * the order of arrival.
 */
import { compareBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { messageVersionsMax } from '../runtime/limits.js'
import type { HistoryRow, MessageVersion } from './rows/history-rows.js'

/** Returns the versions of a message, oldest first. The original may be missing, because an edit can overtake it. */
export function versionsOf({
  versions,
  id,
  text,
  sentAtMs,
}: HistoryRow): readonly MessageVersion[] {
  return versions ?? [{ id, text, atMs: sentAtMs }]
}

/** Returns the latest edit, or undefined if the message was never edited. */
export function lastEdit({ versions }: HistoryRow): MessageVersion | undefined {
  return versions?.at(-1)
}

/** Whether the message has an edit that this device knows of, but has not received. */
export function lacksEdit({ lostEdit, versions = [] }: HistoryRow): boolean {
  return lostEdit !== undefined && !versions.some(({ id }) => equalBytes(id, lostEdit))
}

/** Returns the row with a version added, or undefined if the version is known already or the message was deleted. */
export function withVersionIfNew(row: HistoryRow, version: MessageVersion): HistoryRow | undefined {
  const before = versionsOf(row)
  if (row.isDeleted || before.some(({ id }) => equalBytes(id, version.id))) return undefined
  const isOriginal = ({ id }: MessageVersion) => equalBytes(id, row.id)
  const all = [...before, version].sort((a, b) => {
    if (isOriginal(a) !== isOriginal(b)) return isOriginal(a) ? -1 : 1
    return a.atMs - b.atMs || compareBytes(a.id, b.id)
  })
  const versions = all.length > messageVersionsMax ? all.toSpliced(1, 1) : all
  return { ...row, text: versions.at(-1)?.text ?? row.text, versions }
}

/** Returns the tombstone that replaces a deleted message. */
export function tombstoneOf(row: HistoryRow): HistoryRow {
  const { key, shelf, place, kind, direction, conversation, sender, id } = row
  const { sentAtMs, arrivedAtMs, lifetime, endsAtMs } = row
  return {
    key,
    ...(shelf !== undefined && { shelf }),
    ...(place !== undefined && { place }),
    kind,
    direction,
    conversation,
    sender,
    id,
    text: '',
    sentAtMs,
    arrivedAtMs,
    isDeleted: true,
    ...(lifetime && { lifetime }),
    ...(endsAtMs !== undefined && { endsAtMs }),
  }
}
