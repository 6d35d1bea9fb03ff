/** The committer and all receivers derive the next roles with this one function, so that they agree. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { type GroupState, membersOf, upkeepOf } from './group.js'
import { groupMetadataOf } from './group-metadata.js'
import type { CommitSummary, Roles } from './roles.js'
import { hasMoved } from './sequencer-move.js'

/** Returns the roles after a commit on `state`. It does not check that the committer was allowed to change them. */
export function rolesAfterCommit(
  { roles: before, ratchetTree, groupContext }: GroupState,
  { sender, added, removed, claim }: CommitSummary,
  unlistedLeaves: readonly number[] = [],
  awaited: readonly string[] = [],
): Roles | undefined {
  const claimed = claim === 'malformed' ? undefined : claim
  // After a move the metadata no longer names the creator, so the receiver of the commit checks that.
  const mayBeCreator =
    hasMoved(Number(groupContext.epoch)) || sender === groupMetadataOf(groupContext).creatorName
  const isFirst = claimed?.isFirst && mayBeCreator
  const settings = before === undefined && !isFirst ? undefined : (claimed ?? before)
  if (settings === undefined) return undefined
  const members = membersOf(ratchetTree)
  const staying = members.filter(
    (member) =>
      !removed.some(
        (gone) => gone.name === member.name && equalBytes(gone.deviceKey, member.deviceKey),
      ),
  )
  // Members who stay are ordered by leaf, and new ones by their proposals.
  const names = [...staying, ...added].map(({ name }) => name)
  const isMember = (name: string): boolean => names.includes(name)
  if (before === undefined && !settings.admins.some(isMember)) return undefined
  const { seniority = [] } = before ?? {}
  const hadDevice = (name: string): boolean => members.some((one) => one.name === name)
  // A name that has replaced all its devices stays until an admin's commit omits it, so that any member can add the new ones.
  const isByAdmin = before?.admins.includes(sender)
  const waiting = [
    ...seniority.filter((name) => !hadDevice(name) && (!isByAdmin || awaited.includes(name))),
    ...members
      .filter(({ leafIndex }) => isByAdmin && unlistedLeaves.includes(leafIndex))
      .map(({ name }) => name),
  ]
  const senior = seniority.filter((name) => hadDevice(name) && isMember(name))
  const order = [...senior, ...names, ...(upkeepOf(ratchetTree) ? waiting : [])]
  return {
    admins: settings.admins.filter(isMember),
    rights: settings.rights,
    seniority: [...new Set(order)].slice(0, groupDevicesMax),
  }
}
