/** What becomes of a text that its writer edits or deletes (pure). In whichever order that comes, all devices show the same in the end. */
import { compareBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { textVersionsMax } from '../runtime/limits.js'
import type { HistoryRow, TextVersion } from '../store/message-store.js'

/** The first one may be missing: an edit can be faster than its text. */
export function versionsOf({ versions, id, text, sentAtMs }: HistoryRow): readonly TextVersion[] {
  return versions ?? [{ id, text, atMs: sentAtMs }]
}

/** The edit that shows; undefined: it was never edited. */
export function lastEdit({ versions }: HistoryRow): TextVersion | undefined {
  return versions?.at(-1)
}

/** @returns undefined: it is known, or the text was deleted */
export function withVersion(row: HistoryRow, version: TextVersion): HistoryRow | undefined {
  const before = versionsOf(row)
  if (row.isDeleted || before.some(({ id }) => equalBytes(id, version.id))) return undefined
  const isFirst = ({ id }: TextVersion) => equalBytes(id, row.id)
  const all = [...before, version].sort((a, b) => {
    if (isFirst(a) !== isFirst(b)) return isFirst(a) ? -1 : 1
    return a.atMs - b.atMs || compareBytes(a.id, b.id)
  })
  const versions = all.length > textVersionsMax ? all.toSpliced(1, 1) : all
  return { ...row, text: versions.at(-1)?.text ?? row.text, versions }
}

/** What is left where a text was. */
export function withoutText(row: HistoryRow): HistoryRow {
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
