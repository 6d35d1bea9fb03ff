/** The `profile` commands: show and set the display name and picture that the user's recipients see beside the name. */
import { resolve } from 'node:path'
import { expandTilde } from '../../platform/files/folders.js'
import type { ParametersOf } from '../../rpc/server/methods.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'

type As = string | undefined
type Change = ParametersOf<'profile.set'>

export function showProfile(context: CommandContext, as: As): Promise<ExitCode> {
  return withHomeCalls(context, { as, uses: 'home' }, async ({ ask }) => {
    const profile = await ask('profile.show', {})
    context.print({ ok: true, ...profile }, formatProfileTable(profile))
    return exitCodes.ok
  })
}

export function setDisplayName(
  context: CommandContext,
  as: As,
  displayName: string,
): Promise<ExitCode> {
  return updateProfile(context, as, { displayName })
}

export function setProfilePicture(
  context: CommandContext,
  as: As,
  file: string,
): Promise<ExitCode> {
  // Make the path absolute: the process that has the home open may have another working directory.
  return updateProfile(context, as, {
    picture: resolve(context.terminal.folder, expandTilde(file)),
  })
}

export function clearDisplayNameOrPicture(
  context: CommandContext,
  as: As,
  part: 'name' | 'picture' | undefined,
): Promise<ExitCode> {
  return updateProfile(context, as, {
    ...(part !== 'picture' && { displayName: '' }),
    ...(part !== 'name' && { picture: '' }),
  })
}

function updateProfile(context: CommandContext, as: As, params: Change): Promise<ExitCode> {
  return withHomeCalls(context, { as, uses: 'home' }, async ({ ask }) => {
    const profile = await ask('profile.set', params)
    context.print({ ok: true, ...profile }, [
      ...formatProfileTable(profile),
      'People see the change after your next message to them.',
    ])
    return exitCodes.ok
  })
}

interface ProfileData {
  readonly name: string
  readonly displayName: string
  readonly pictureBytes: number
}

function formatProfileTable({ name, displayName, pictureBytes }: ProfileData): string[] {
  const kilobytes = Math.ceil(pictureBytes / 1_000)
  return formatLabelValueTable([
    ['name', name],
    ['display name', displayName === '' ? 'none' : displayName],
    ['picture', pictureBytes === 0 ? 'none' : `${kilobytes} kB`],
  ])
}
