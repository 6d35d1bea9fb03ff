/** The commands for a group's join link and join requests: `group link`, `join`, `let-in` and `turn-away`. */
import { isInvitingRestricted, normalName } from '../../library/helpers.js'
import type { GroupEntry } from '../../library/index.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { heedLookAlikes } from '../look-alikes.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { changed, meant, report } from './groups.js'

type As = string | undefined

export const entrySentences: Readonly<Record<GroupEntry, string>> = {
  'by-hand': 'Anybody with the link can ask to join. A member must approve each request.',
  known: 'Contacts of a member join at once. For others, a member must approve the request.',
  anybody: 'Anybody with the link can join.',
}

/** The descriptions of the link's rules for a group in which only admins can add members. */
const restrictedEntrySentences: Readonly<Record<GroupEntry, string>> = {
  ...entrySentences,
  'by-hand': 'Anybody with the link can ask to join. An admin must approve each request.',
  known: 'Contacts of an admin join at once. For others, an admin must approve the request.',
}

interface LinkOptions {
  readonly for?: GroupEntry | 'nobody' | undefined
  readonly new?: boolean | undefined
}

/** Shows the group's join link. It creates the link if there is none, and changes it as the options say. */
export function linkGroup(
  running: Running,
  as: As,
  asked: string,
  { for: entry, new: isNew }: LinkOptions,
): Promise<ExitCode> {
  return withCalls(running, { as }, async (calls) => {
    const before = await meant(calls, asked)
    const isToChange = entry !== undefined || isNew || before.entry === undefined
    const change = { ...(entry && { entry }), ...(isNew && { isNew }) }
    const { link } = isToChange
      ? await calls.ask('groups.changeLink', { group: before.key, ...change })
      : await calls.ask('groups.link', { group: before.key })
    const after = await meant(calls, before.key)
    const { key, title, entry: now } = after
    running.print(
      { ok: true, name: calls.name, key, title, link, entry: now },
      link === undefined ? [`The group '${title}' has no link.`] : [link],
    )
    const sentences = isInvitingRestricted(after) ? restrictedEntrySentences : entrySentences
    if (now !== undefined) running.feedback.show(sentences[now])
    return exitCodes.ok
  })
}

export function joinGroup(running: Running, as: As, link: string): Promise<ExitCode> {
  return withCalls(running, { as }, async (calls) => {
    running.feedback.doing('Looking up the members')
    const { group, joining } = await calls.ask('groups.join', { link })
    if (group !== undefined) return report(running, calls, group, 'You are in the group.')
    running.feedback.done()
    const { title = '', names = [] } = joining ?? {}
    const fetching = forHome('rookery inbox', running.options.typedHome)
    running.print({ ok: true, name: calls.name, joining }, [
      `You asked to join '${title}'. Request sent to: ${names.join(', ')}.`,
      `To see whether a member has approved it, run: ${fetching}`,
    ])
    return exitCodes.ok
  })
}

export function letIntoGroup(
  running: Running,
  as: As,
  asked: string,
  typed: string,
): Promise<ExitCode> {
  const name = normalName(typed)
  return changed(running, as, asked, `Added '${name}'.`, async (calls, group) => {
    await heedLookAlikes(running, calls, name, 'invite')
    return calls.ask('groups.letIn', { group, name })
  })
}

export function turnAwayFromGroup(
  running: Running,
  as: As,
  asked: string,
  typed: string,
): Promise<ExitCode> {
  const name = normalName(typed)
  return withCalls(running, { as }, async (calls) => {
    const { key, title } = await meant(calls, asked)
    await calls.ask('groups.turnAway', { group: key, name })
    const sentence = `Declined the request from '${name}'. Other members can still approve it.`
    running.print({ ok: true, key, title }, [sentence])
    return exitCodes.ok
  })
}
