/** The `group` commands: create, list, change and leave groups. */

import { resolve } from 'node:path'
import { countWithNoun } from '../../../proto/basics/count-with-noun.js'
import {
  needsSuccessorAdminOnLeave,
  normalizeName,
  toShowable,
  validateGroupTitle,
} from '../../library/helpers.js'
import { expandTilde } from '../../platform/files/folders.js'
import type { conversationToJson } from '../../rpc/answers/message-data.js'
import { toReportableFailure, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { formatMemberList, shortKeyOf } from '../../tui/text/format-messages.js'
import { resolveGroup } from '../../tui/text/resolve-group.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { warnAboutLookAlikes } from '../look-alikes.js'
import { addHomeOption } from '../suggested-commands.js'

type As = string | undefined
type Group = ReturnType<typeof conversationToJson>

export function createGroup(
  context: CommandContext,
  as: As,
  typed: string,
  { names, admins }: { readonly names: readonly string[]; readonly admins?: boolean | undefined },
): Promise<ExitCode> {
  const title = validateGroupTitle(toShowable(typed, 'line'))
  const members = parseNames(names)
  return withHomeCalls(context, { as }, async (calls) => {
    for (const name of members) await warnAboutLookAlikes(context, calls, name, 'invite')
    context.feedback.doing('Looking up the devices of all members')
    // Send `hasAdmins` only if it is set: an older version that has the home open refuses unknown parameters.
    const group = await calls.ask('groups.create', {
      title,
      members,
      ...(admins && { hasAdmins: true }),
    })
    return printGroup(context, calls, group, 'Group created.')
  })
}

/** Parses a list of names, which users separate with spaces or commas. */
function parseNames(words: readonly string[]): string[] {
  return words
    .flatMap((word) => word.split(',').filter((one) => one.trim() !== ''))
    .map(normalizeName)
}

export function listGroups(context: CommandContext, as: As): Promise<ExitCode> {
  return withHomeCalls(context, { as, isOfflineToo: true }, async ({ name, ask }) => {
    // An older version that has the home open does not return `joining`.
    const { groups, joining = [] } = await ask('groups.list', {})
    const rows = groups
      .filter(({ continuedIn }) => continuedIn === undefined)
      .map((group) => {
        const requesters = (group.knocks ?? []).map((one) => one.name).join(', ')
        const lines = [
          `${group.title}${membershipStatusSuffix(group, context)}`,
          formatMemberList(group),
        ]
        if (requesters !== '') lines.push(`ask to join: ${requesters}`)
        return [shortKeyOf(group.key), lines] as const
      })
    const none = 'No groups yet. Create one: rookery group create TITLE NAME…'
    context.print(
      { ok: true, name, groups, joining },
      groups.length + joining.length === 0
        ? [addHomeOption(none, context.options.typedHome)]
        : [
            ...rows.flatMap((row) => formatLabelValueTable([row])),
            ...joining.map(describePendingJoin),
          ],
    )
    return exitCodes.ok
  })
}

const joiningTexts = {
  asked: 'waiting for approval',
  unanswered: 'no answer for a week. Ask again, or send a member a message',
  withdrawn: 'the link no longer works',
  'not-in-group': 'the link no longer works: the people who could approve you have left the group',
} as const

function describePendingJoin({ title, names, state }: ResultOf<'groups.list'>['joining'][number]) {
  return `${title}: ${joiningTexts[state]} (${names.join(', ')})`
}

export function showGroup(context: CommandContext, as: As, groupInput: string): Promise<ExitCode> {
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) =>
    printGroup(context, calls, await findOwnGroupByTitleOrKey(calls, groupInput), undefined),
  )
}

export function inviteToGroup(
  context: CommandContext,
  as: As,
  groupInput: string,
  typed: readonly string[],
): Promise<ExitCode> {
  const names = parseNames(typed)
  return applyGroupChange(
    context,
    as,
    groupInput,
    (before, ownName) => describeInvitation(names, [ownName, ...before.members]),
    async (calls, group) => {
      for (const name of names) await warnAboutLookAlikes(context, calls, name, 'invite')
      return calls.ask('groups.invite', { group, names })
    },
  )
}

function describeInvitation(names: readonly string[], members: readonly string[]): string {
  const added = [...new Set(names)].filter((name) => !members.includes(name)).join(', ')
  const present = members.filter((name) => names.includes(name)).join(', ')
  return [added && `Added ${added}.`, present && `Already in the group: ${present}.`]
    .filter(Boolean)
    .join(' ')
}

export function removeFromGroup(
  context: CommandContext,
  as: As,
  groupInput: string,
  typed: string,
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return applyGroupChange(context, as, groupInput, `Removed '${name}'.`, ({ ask }, group) =>
    ask('groups.remove', { group, name }),
  )
}

export function leaveGroup(context: CommandContext, as: As, groupInput: string): Promise<ExitCode> {
  const outcome = ({ standing, isAwaited }: Group): string => {
    if (standing !== 'removed') return 'You left the group.'
    return isAwaited
      ? 'This device is not in the group yet. Leave it on another device.'
      : 'You had already been removed from the group.'
  }
  return applyGroupChange(context, as, groupInput, outcome, async (calls, key) => {
    const before = await findOwnGroupByTitleOrKey(calls, key)
    const after = await calls.ask('groups.leave', { group: key })
    if (before.standing === 'open' && needsSuccessorAdminOnLeave(before, calls.name)) {
      context.feedback.show('You were the only admin. The longest-standing member will take over.')
    }
    return after
  })
}

export function renameGroup(
  context: CommandContext,
  as: As,
  groupInput: string,
  typed: string,
): Promise<ExitCode> {
  if (typed === '') throw new UsageError('Missing title. Use: rookery group rename GROUP TITLE…')
  const title = validateGroupTitle(toShowable(typed, 'line'))
  return applyGroupChange(context, as, groupInput, `Renamed to "${title}".`, ({ ask }, group) =>
    ask('groups.rename', { group, title }),
  )
}

export function setGroupPicture(
  context: CommandContext,
  as: As,
  {
    group,
    file = '',
    remove,
  }: { readonly group: string; readonly file: string | undefined; readonly remove: boolean },
): Promise<ExitCode> {
  if (remove === (file !== '')) throw new UsageError('Give either a file or --remove.')
  // The process that has the home open may have another working directory.
  const picture = file && resolve(context.terminal.folder, expandTilde(file))
  const outcome = remove ? 'The group has no picture now.' : 'Picture set.'
  return applyGroupChange(context, as, group, outcome, ({ ask }, key) =>
    ask('groups.setPicture', { group: key, picture }),
  )
}

export function recreateGroup(
  context: CommandContext,
  as: As,
  groupInput: string,
  reason: string,
): Promise<ExitCode> {
  return applyGroupChange(
    context,
    as,
    groupInput,
    'The old group is replaced by this one.',
    ({ ask }, group) => {
      context.feedback.doing('Looking up the devices of all members')
      return ask('groups.recreate', { group, reason })
    },
  )
}

export function acceptGroupInvitation(
  context: CommandContext,
  as: As,
  groupInput: string,
): Promise<ExitCode> {
  const outcome = ({ standing }: Group): string =>
    standing === 'request' ? 'Group accepted.' : 'There is nothing to accept.'
  return applyGroupChange(context, as, groupInput, outcome, ({ ask }, group) =>
    ask('groups.accept', { group }),
  )
}

export function dismissGroupInvitation(
  context: CommandContext,
  as: As,
  groupInput: string,
): Promise<ExitCode> {
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) => {
    const { key, title } = await findOwnGroupByTitleOrKey(calls, groupInput)
    await calls.ask('groups.dismiss', { group: key })
    context.print({ ok: true, key, title }, [`Deleted the group '${title}'.`])
    return exitCodes.ok
  })
}

export async function findOwnGroupByTitleOrKey(
  { ask }: HomeCalls,
  groupInput: string,
): Promise<Group> {
  return resolveGroup((await ask('groups.list', {})).groups, groupInput)
}

/**
 * Requests a change of a group, waits until it is committed, and prints the group. The home node of the group's creator
 * orders the commits.
 */
export function applyGroupChange(
  context: CommandContext,
  as: As,
  groupInput: string,
  outcome: string | ((before: Group, ownName: string) => string),
  change: (calls: HomeCalls, group: string) => Promise<Group>,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) => {
    const before = await findOwnGroupByTitleOrKey(calls, groupInput)
    const { key } = before
    context.feedback.doing('Waiting for the group to accept the change')
    try {
      return printGroup(
        context,
        calls,
        await change(calls, key),
        typeof outcome === 'string' ? outcome : outcome(before, calls.name),
      )
    } catch (error) {
      if (toReportableFailure(error)?.code !== 'timeout') throw error
    }
    context.feedback.show(
      'The change is not confirmed yet. It will continue the next time you connect.',
    )
    printGroup(context, calls, await findOwnGroupByTitleOrKey(calls, key), undefined)
    return exitCodes.timeout
  })
}

export function printGroup(
  context: CommandContext,
  { name }: HomeCalls,
  group: Group,
  outcome: string | undefined,
): ExitCode {
  context.feedback.done()
  const { key, title, creator, ownDevices, changesWaiting, successor, knocks = [] } = group
  context.print({ ok: true, name, ...group }, [
    ...formatLabelValueTable([
      ['group', `${title}${membershipStatusSuffix(group, context)}`],
      ['number', shortKeyOf(key)],
      ['created by', creator],
      ['members', formatMemberList(group)],
      ...groupRoleTableRows(group, name),
      ['own devices', `${ownDevices}`],
      ...(changesWaiting > 0
        ? [['waiting', countWithNoun(changesWaiting, 'change')] as const]
        : []),
      ...(knocks.length > 0
        ? [['ask to join', knocks.map((one) => one.name).join(', ')] as const]
        : []),
      ...(successor === undefined ? [] : [['replaced by', shortKeyOf(successor)] as const]),
    ]),
    ...(outcome === undefined ? [] : [outcome]),
  ])
  return exitCodes.ok
}

function groupRoleTableRows({ roles, standing }: Group, ownName: string): [string, string][] {
  // A former member no longer receives changes, so its copy of the roles may be outdated.
  if (roles === undefined || standing === 'left' || standing === 'removed') return []
  const listed = (names: readonly string[], own: string): string =>
    names.map((name) => (name === ownName ? own : name)).join(', ')
  const rows: [string, string][] = [
    ['admins', listed(roles.admins, 'you')],
    ['member rights', roles.rights.join(', ') || 'none'],
  ]
  if (roles.olderClients.length === 0) return rows
  const older = listed(roles.olderClients, 'another device of yours')
  return [...rows, ['older clients', `${older} (may not enforce roles until updated)`]]
}

function membershipStatusSuffix(
  { key, standing, successor, isAwaited }: Group,
  { options }: CommandContext,
): string {
  if (successor !== undefined) return ' (replaced by another group)'
  if (standing === 'request') {
    const accept = addHomeOption(`rookery group accept ${shortKeyOf(key)}`, options.typedHome)
    return ` (added by strangers: ${accept}, or dismiss)`
  }
  if (isAwaited) return ' (this device is not in it yet)'
  return standing === 'open' ? '' : standing === 'left' ? ' (you left)' : ' (you were removed)'
}
