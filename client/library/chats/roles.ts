/**
 * Helpers with which user interfaces inspect the roles of a group. The messenger enforces the roles (`permissions.ts`).
 */
import type { GroupRoles } from '../../messaging/events.js'
import type { Action } from '../../messaging/membership/permissions.js'

/** A conversation, of which only the roles are needed. */
export interface WithRoles {
  readonly roles?: GroupRoles | undefined
}

/** Returns whether a name is an admin of a group. */
export function isAdminOf(group: WithRoles | undefined, name: string): boolean {
  return group?.roles?.admins.includes(name) ?? false
}

/** Whether a member may perform an action. In a conversation without admins, every member may do everything. */
export function isAllowedTo(group: WithRoles | undefined, name: string, action: Action): boolean {
  if (group?.roles === undefined || isAdminOf(group, name)) return true
  return action !== 'manage' && group.roles.rights.includes(action)
}

/** Whether only admins can add people, and therefore approve requests to join. */
export function isInvitingRestricted({ roles }: WithRoles): boolean {
  return roles !== undefined && !roles.rights.includes('invite')
}

/** Whether another member will have to take over if the user leaves. `members` does not include the user. */
export function needsSuccessorAdminOnLeave(
  group: WithRoles & { readonly members: readonly string[] },
  ownName: string,
): boolean {
  const { members } = group
  const hasOtherAdmin = members.some((name) => isAdminOf(group, name))
  return isAdminOf(group, ownName) && members.length > 0 && !hasOtherAdmin
}
