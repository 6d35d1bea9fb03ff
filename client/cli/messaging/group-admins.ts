/** `group admins`: shows or changes the admins of a group, and the rights of its other members. */
import { normalizeName } from '../../library/helpers.js'
import type { MemberRight } from '../../library/index.js'
import { shortKeyOf } from '../../tui/text/format-messages.js'
import type { CommandContext } from '../command-context.js'
import type { ExitCode } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { addHomeOption } from '../suggested-commands.js'
import { applyGroupChange, findOwnGroupByTitleOrKey, printGroup } from './groups.js'

interface AdminOptions {
  readonly as?: string | undefined
  readonly enable?: boolean | undefined
  readonly add?: readonly string[] | undefined
  readonly remove?: readonly string[] | undefined
  readonly allow?: readonly MemberRight[] | undefined
  readonly restrict?: readonly MemberRight[] | undefined
}

export function showOrChangeGroupAdmins(
  context: CommandContext,
  groupInput: string,
  { as, enable, add = [], remove = [], allow = [], restrict = [] }: AdminOptions,
): Promise<ExitCode> {
  const change = {
    promote: add.map(normalizeName),
    demote: remove.map(normalizeName),
    allow,
    restrict,
  }
  const hasChange = Object.values(change).some(({ length }) => length > 0)
  if (!enable && !hasChange) return showAdmins(context, as, groupInput)
  const outcome = hasChange ? 'Roles saved.' : 'Admins are turned on.'
  return applyGroupChange(context, as, groupInput, outcome, ({ ask }, group) =>
    ask('groups.changeRoles', { group, ...change }),
  )
}

function showAdmins(
  context: CommandContext,
  as: string | undefined,
  groupInput: string,
): Promise<ExitCode> {
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) => {
    const group = await findOwnGroupByTitleOrKey(calls, groupInput)
    if (group.roles !== undefined || group.standing !== 'open') {
      return printGroup(context, calls, group, undefined)
    }
    const command = `rookery group admins ${shortKeyOf(group.key)} --enable`
    const advice =
      group.creator === calls.name
        ? `To turn them on, run: ${addHomeOption(command, context.options.typedHome)}`
        : group.members.includes(group.creator)
          ? `Only '${group.creator}' can turn them on.`
          : `Only '${group.creator}' could turn them on, and is no longer a member.`
    const outcome = `This group has no admins, so every member can change it. ${advice}`
    return printGroup(context, calls, group, outcome)
  })
}
