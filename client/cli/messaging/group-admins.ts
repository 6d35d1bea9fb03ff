/** `group admins`: shows or changes the admins of a group, and the rights of its other members. */
import { normalName } from '../../library/helpers.js'
import type { MemberRight } from '../../library/index.js'
import { shortKeyOf } from '../../tui/text/show-messages.js'
import type { ExitCode } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { changed, meant, report } from './groups.js'

interface AdminOptions {
  readonly as?: string | undefined
  readonly enable?: boolean | undefined
  readonly add?: readonly string[] | undefined
  readonly remove?: readonly string[] | undefined
  readonly allow?: readonly MemberRight[] | undefined
  readonly restrict?: readonly MemberRight[] | undefined
}

export function groupAdmins(
  running: Running,
  asked: string,
  { as, enable, add = [], remove = [], allow = [], restrict = [] }: AdminOptions,
): Promise<ExitCode> {
  const change = { promote: add.map(normalName), demote: remove.map(normalName), allow, restrict }
  const hasChange = Object.values(change).some(({ length }) => length > 0)
  if (!enable && !hasChange) return showAdmins(running, as, asked)
  const sentence = hasChange ? 'Roles saved.' : 'Admins are turned on.'
  return changed(running, as, asked, sentence, ({ ask }, group) =>
    ask('groups.changeRoles', { group, ...change }),
  )
}

function showAdmins(running: Running, as: string | undefined, asked: string): Promise<ExitCode> {
  return withCalls(running, { as, isOfflineToo: true }, async (calls) => {
    const group = await meant(calls, asked)
    if (group.roles !== undefined || group.standing !== 'open') {
      return report(running, calls, group, undefined)
    }
    const command = `rookery group admins ${shortKeyOf(group.key)} --enable`
    const advice =
      group.creator === calls.name
        ? `To turn them on, run: ${forHome(command, running.options.typedHome)}`
        : `Only '${group.creator}' can turn them on.`
    const sentence = `This group has no admins, so every member can change it. ${advice}`
    return report(running, calls, group, sentence)
  })
}
