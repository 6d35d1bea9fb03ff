/** The commands for a group's join link and join requests: `group link`, `join`, `let-in` and `turn-away`. */
import { isInvitingRestricted, normalizeName } from '../../library/helpers.js'
import type { GroupEntry } from '../../library/index.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { warnAboutLookAlikes } from '../look-alikes.js'
import { addHomeOption } from '../suggested-commands.js'
import { applyGroupChange, findOwnGroupByTitleOrKey, printGroup } from './groups.js'

type As = string | undefined

export const entryDescriptions: Readonly<Record<GroupEntry, string>> = {
  'by-hand': 'Anybody with the link can ask to join. A member must approve each request.',
  known: 'Contacts of a member join at once. For others, a member must approve the request.',
  anybody: 'Anybody with the link can join.',
}

/** The descriptions of the link's rules for a group in which only admins can add members. */
const restrictedEntryDescriptions: Readonly<Record<GroupEntry, string>> = {
  ...entryDescriptions,
  'by-hand': 'Anybody with the link can ask to join. An admin must approve each request.',
  known: 'Contacts of an admin join at once. For others, an admin must approve the request.',
}

interface LinkOptions {
  readonly for?: GroupEntry | 'nobody' | undefined
  readonly new?: boolean | undefined
}

/** Shows the group's join link. It creates the link if there is none, and changes it as the options say. */
export function showOrChangeGroupLink(
  context: CommandContext,
  as: As,
  groupInput: string,
  { for: entry, new: isNew }: LinkOptions,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) => {
    const before = await findOwnGroupByTitleOrKey(calls, groupInput)
    const isToChange = entry !== undefined || isNew || before.entry === undefined
    const change = { ...(entry && { entry }), ...(isNew && { isNew }) }
    const { link } = isToChange
      ? await calls.ask('groups.changeLink', { group: before.key, ...change })
      : await calls.ask('groups.link', { group: before.key })
    const after = await findOwnGroupByTitleOrKey(calls, before.key)
    const { key, title, entry: currentEntry } = after
    context.print(
      { ok: true, name: calls.name, key, title, link, entry: currentEntry },
      link === undefined ? [`The group '${title}' has no link.`] : [link],
    )
    const descriptions = isInvitingRestricted(after)
      ? restrictedEntryDescriptions
      : entryDescriptions
    if (currentEntry !== undefined) context.feedback.show(descriptions[currentEntry])
    return exitCodes.ok
  })
}

export function joinGroup(context: CommandContext, as: As, link: string): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) => {
    context.feedback.doing('Looking up the members')
    const { group, joining } = await calls.ask('groups.join', { link })
    if (group !== undefined) return printGroup(context, calls, group, 'You are in the group.')
    context.feedback.done()
    const { title = '', names = [] } = joining ?? {}
    const fetching = addHomeOption('rookery inbox', context.options.typedHome)
    context.print({ ok: true, name: calls.name, joining }, [
      `You asked to join '${title}'. Request sent to: ${names.join(', ')}.`,
      `To see whether a member has approved it, run: ${fetching}`,
    ])
    return exitCodes.ok
  })
}

export function approveJoinRequest(
  context: CommandContext,
  as: As,
  groupInput: string,
  typed: string,
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return applyGroupChange(context, as, groupInput, `Added '${name}'.`, async (calls, group) => {
    await warnAboutLookAlikes(context, calls, name, 'invite')
    return calls.ask('groups.letIn', { group, name })
  })
}

export function declineJoinRequest(
  context: CommandContext,
  as: As,
  groupInput: string,
  typed: string,
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return withHomeCalls(context, { as }, async (calls) => {
    const group = await findOwnGroupByTitleOrKey(calls, groupInput)
    const { key, title } = group
    await calls.ask('groups.turnAway', { group: key, name })
    const others = isInvitingRestricted(group) ? 'admins' : 'members'
    const outcome = `Declined the request from '${name}'. Other ${others} can still approve it.`
    context.print({ ok: true, key, title }, [outcome])
    return exitCodes.ok
  })
}
