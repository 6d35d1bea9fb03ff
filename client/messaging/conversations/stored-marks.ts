/**
 * Pure functions on the marks of a conversation: whether it is pinned, muted and archived. Each mark has the time of its
 * last change, so all devices of a user end up with the same marks in any order of arrival.
 */
import { type Mark, type MarkName, type Marks, markNames } from '../content/own-device-content.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'

/** The fields of a conversation that hold its marks, also in backups and history transfers. */
export type StoredMarks = Pick<ConversationRow, 'isPinned' | 'isMuted' | 'archived' | 'markedAtMs'>

/** The values of `archived`, by their number in a `Mark`. */
export const archiveModes = [undefined, 'until-text', 'always'] as const

/**
 * How far another of our devices may date a setting ahead. A change is always dated after the one that it replaces, so
 * a wrong clock does no harm. The limit only keeps a stolen device from using the highest time, which nothing could follow.
 */
export const settingAheadMsMax = 100 * 365 * 86_400_000

export function storedMarksOf(row: StoredMarks): StoredMarks {
  const { isPinned, isMuted, archived, markedAtMs } = row
  return {
    ...(isPinned && { isPinned }),
    ...(isMuted && { isMuted }),
    ...(archived && { archived }),
    ...(markedAtMs && { markedAtMs }),
  }
}

export function withoutMarks<Row extends StoredMarks>(row: Row): Omit<Row, keyof StoredMarks> {
  const { isPinned, isMuted, archived, markedAtMs, ...others } = row
  return others
}

export function marksOf({ isPinned, isMuted, archived, markedAtMs }: StoredMarks): Marks {
  // A mark that an older version has set has no time. It replaces only a mark that was never set.
  const markOf = (name: MarkName, value: number): Mark => ({
    value,
    setAtMs: markedAtMs?.[name] ?? Math.min(value, 1),
  })
  return {
    pinned: markOf('pinned', isPinned ? 1 : 0),
    muted: markOf('muted', isMuted ? 1 : 0),
    // A muted conversation is archived permanently only for as long as it is muted.
    archived: markOf('archived', archived && isMuted ? 1 : archiveModes.indexOf(archived)),
  }
}

/** Returns the row with some of its marks replaced. */
export function withMarks(row: ConversationRow, changes: Partial<Marks>): ConversationRow {
  const marks = { ...marksOf(row), ...changes }
  const { archived: _, ...others } = row
  const isMuted = marks.muted.value > 0
  // A new message does not bring a muted conversation back from the archive.
  const archived = archiveModes[isMuted && marks.archived.value > 0 ? 2 : marks.archived.value]
  const markedAtMs = Object.fromEntries(markNames.map((name) => [name, marks[name].setAtMs]))
  const isPinned = marks.pinned.value > 0
  return { ...others, isPinned, isMuted, ...(archived && { archived }), markedAtMs }
}

/** Returns those of another device's marks that replace ours: the later one wins, and then the lower value. */
export function winningMarks(row: StoredMarks, theirs: Marks, nowMs: number): Partial<Marks> {
  const ours = marksOf(row)
  const winners = markNames.filter((name) => {
    const { value, setAtMs } = theirs[name]
    // The other device has ended the archiving before it knew of our mute.
    const isProtected =
      name === 'archived' && ours.muted.value > 0 && ours.muted.setAtMs > theirs.muted.setAtMs
    const order = setAtMs - ours[name].setAtMs || (isProtected ? 0 : ours[name].value - value)
    return order > 0 && setAtMs <= nowMs + settingAheadMsMax
  })
  // A message may have undone the archiving here before the mute arrived that has prevented this on the other device.
  // Likewise, a mute that had ended there may have prevented it here.
  const isAffected = winners.includes('muted') && theirs.muted.value + ours.archived.value > 0
  if (isAffected && theirs.archived.setAtMs === ours.archived.setAtMs) winners.push('archived')
  return Object.fromEntries(winners.map((name) => [name, theirs[name]]))
}
