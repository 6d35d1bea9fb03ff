/** The `group` commands: create, list, change and leave groups. */
import { counted } from '../../../proto/basics/count-with-noun.js'
import { expectTitle, needsSuccessor, normalName, showable } from '../../library/helpers.js'
import type { conversationData } from '../../rpc/answers/message-data.js'
import { failureOf, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { shortKeyOf } from '../../tui/text/show-messages.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { heedLookAlikes } from '../look-alikes.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { groupMeant } from './conversations.js'

type As = string | undefined
type Group = ReturnType<typeof conversationData>

export function createGroup(
  running: Running,
  as: As,
  typed: string,
  { names, admins }: { readonly names: readonly string[]; readonly admins?: boolean | undefined },
): Promise<ExitCode> {
  const title = expectTitle(showable(typed, 'line'))
  const members = namesIn(names)
  return withCalls(running, { as }, async (calls) => {
    for (const name of members) await heedLookAlikes(running, calls, name, 'invite')
    running.feedback.doing('Looking up the devices of all members')
    // Send `hasAdmins` only if it is set: an older version that has the home open refuses unknown parameters.
    const group = await calls.ask('groups.create', {
      title,
      members,
      ...(admins && { hasAdmins: true }),
    })
    return report(running, calls, group, 'Group created.')
  })
}

/** Parses a list of names, which users separate with spaces or commas. */
function namesIn(words: readonly string[]): string[] {
  return words.flatMap((word) => word.split(',').filter((one) => one.trim() !== '')).map(normalName)
}

export function listGroups(running: Running, as: As): Promise<ExitCode> {
  return withCalls(running, { as, isOfflineToo: true }, async ({ name, ask }) => {
    // An older version that has the home open does not return `joining`.
    const { groups, joining = [] } = await ask('groups.list', {})
    const rows = groups.map((group) => {
      const asking = (group.knocks ?? []).map((one) => one.name).join(', ')
      const said = [`${group.title}${standingText(group, running)}`, membersText(group)]
      if (asking !== '') said.push(`ask to join: ${asking}`)
      return [shortKeyOf(group.key), said] as const
    })
    const none = 'No groups yet. Create one: rookery group create TITLE NAME…'
    running.print(
      { ok: true, name, groups, joining },
      groups.length + joining.length === 0
        ? [forHome(none, running.options.typedHome)]
        : [...rows.flatMap((row) => table([row])), ...joining.map(joiningText)],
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

function joiningText({ title, names, state }: AnswerOf<'groups.list'>['joining'][number]) {
  return `${title}: ${joiningTexts[state]} (${names.join(', ')})`
}

export function showGroup(running: Running, as: As, asked: string): Promise<ExitCode> {
  return withCalls(running, { as, isOfflineToo: true }, async (calls) =>
    report(running, calls, await meant(calls, asked), undefined),
  )
}

export function inviteToGroup(
  running: Running,
  as: As,
  asked: string,
  typed: readonly string[],
): Promise<ExitCode> {
  const names = namesIn(typed)
  return changed(running, as, asked, `Added ${names.join(', ')}.`, async (calls, group) => {
    for (const name of names) await heedLookAlikes(running, calls, name, 'invite')
    return calls.ask('groups.invite', { group, names })
  })
}

export function removeFromGroup(
  running: Running,
  as: As,
  asked: string,
  typed: string,
): Promise<ExitCode> {
  const name = normalName(typed)
  return changed(running, as, asked, `Removed '${name}'.`, ({ ask }, group) =>
    ask('groups.remove', { group, name }),
  )
}

export function leaveGroup(running: Running, as: As, asked: string): Promise<ExitCode> {
  return changed(running, as, asked, 'You left the group.', async (calls, key) => {
    const before = await meant(calls, key)
    const after = await calls.ask('groups.leave', { group: key })
    if (before.standing === 'open' && needsSuccessor(before, calls.name)) {
      running.feedback.show('You were the only admin. The longest-standing member will take over.')
    }
    return after
  })
}

export function renameGroup(
  running: Running,
  as: As,
  asked: string,
  typed: string,
): Promise<ExitCode> {
  if (typed === '') throw new UsageError('Missing title. Use: rookery group rename GROUP TITLE…')
  const title = expectTitle(showable(typed, 'line'))
  return changed(running, as, asked, `Renamed to "${title}".`, ({ ask }, group) =>
    ask('groups.rename', { group, title }),
  )
}

export function recreateGroup(
  running: Running,
  as: As,
  asked: string,
  reason: string,
): Promise<ExitCode> {
  return changed(running, as, asked, 'The old group is replaced by this one.', ({ ask }, group) => {
    running.feedback.doing('Looking up the devices of all members')
    return ask('groups.recreate', { group, reason })
  })
}

export function acceptGroup(running: Running, as: As, asked: string): Promise<ExitCode> {
  return changed(running, as, asked, 'Group accepted.', ({ ask }, group) =>
    ask('groups.accept', { group }),
  )
}

export function dismissGroup(running: Running, as: As, asked: string): Promise<ExitCode> {
  return withCalls(running, { as, isOfflineToo: true }, async (calls) => {
    const { key, title } = await meant(calls, asked)
    await calls.ask('groups.dismiss', { group: key })
    running.print({ ok: true, key, title }, [`Deleted the group '${title}'.`])
    return exitCodes.ok
  })
}

export async function meant({ ask }: HomeCalls, asked: string): Promise<Group> {
  return groupMeant((await ask('groups.list', {})).groups, asked)
}

/**
 * Requests a change of a group, waits until it is committed, and prints the group. The home node of the group's creator
 * orders the commits.
 */
export function changed(
  running: Running,
  as: As,
  asked: string,
  sentence: string,
  change: (calls: HomeCalls, group: string) => Promise<Group>,
): Promise<ExitCode> {
  return withCalls(running, { as }, async (calls) => {
    const { key } = await meant(calls, asked)
    running.feedback.doing('Waiting for the group to accept the change')
    try {
      return report(running, calls, await change(calls, key), sentence)
    } catch (error) {
      if (failureOf(error)?.code !== 'timeout') throw error
    }
    running.feedback.show(
      'The change is not confirmed yet. It will continue the next time you connect.',
    )
    report(running, calls, await meant(calls, key), undefined)
    return exitCodes.timeout
  })
}

export function report(
  running: Running,
  { name }: HomeCalls,
  group: Group,
  sentence: string | undefined,
): ExitCode {
  running.feedback.done()
  const { key, title, creator, ownDevices, changesWaiting, successor, knocks = [] } = group
  running.print({ ok: true, name, ...group }, [
    ...table([
      ['group', `${title}${standingText(group, running)}`],
      ['number', shortKeyOf(key)],
      ['created by', creator],
      ['members', membersText(group)],
      ...roleRows(group, name),
      ['own devices', `${ownDevices}`],
      ...(changesWaiting > 0 ? [['waiting', counted(changesWaiting, 'change')] as const] : []),
      ...(knocks.length > 0
        ? [['ask to join', knocks.map((one) => one.name).join(', ')] as const]
        : []),
      ...(successor === undefined ? [] : [['replaced by', shortKeyOf(successor)] as const]),
    ]),
    ...(sentence === undefined ? [] : [sentence]),
  ])
  return exitCodes.ok
}

function roleRows({ roles, standing }: Group, ownName: string): [string, string][] {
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

function membersText({ members }: Group): string {
  return members.length === 0 ? 'nobody else' : `you, ${members.join(', ')}`
}

function standingText({ key, standing, successor }: Group, { options }: Running): string {
  if (successor !== undefined) return ' (replaced by another group)'
  if (standing === 'request') {
    const accept = forHome(`rookery group accept ${shortKeyOf(key)}`, options.typedHome)
    return ` (added by strangers: ${accept}, or dismiss)`
  }
  return standing === 'open' ? '' : standing === 'left' ? ' (you left)' : ' (you were removed)'
}
