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

/** Whether this device knows of a later edit than it has received. */
export function lacksEdit(row: HistoryRow): boolean {
  return row.lostEditAtMs !== undefined && row.lostEditAtMs > (lastEdit(row)?.atMs ?? -1)
}

/** Returns the row with the later of two lost edits. It is the same object if nothing changes. */
export function withLostEdit<Updated extends Pick<HistoryRow, 'lostEditAtMs'>>(
  row: Updated,
  lostEditAtMs: number | undefined,
): Updated {
  const isLater = lostEditAtMs !== undefined && lostEditAtMs > (row.lostEditAtMs ?? -1)
  return isLater ? { ...row, lostEditAtMs } : row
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
