/** Membership of a group where it differs from the MLS tree. docs/protocol/messages.md, "Removals". */
import type { GroupRow } from '../storage/message-store.js'

/** Whether a member has announced the removal of `name`, and no commit has made it yet. */
export function isRemoved({ removals = [] }: GroupRow, name: string): boolean {
  return removals.some((removal) => removal.name === name)
}

/** Returns the sorted names that messages are sent to, including our own. */
export function activeNames(group: GroupRow): string[] {
  const names = new Set(group.members.map(({ name }) => name))
  return [...names].filter((name) => !isRemoved(group, name)).sort()
}
