/** The `profile` commands: show and set the display name and picture that the user's recipients see beside the name. */
import { resolve } from 'node:path'
import { expandedPath } from '../../platform/files/folders.js'
import type { ParametersOf } from '../../rpc/server/methods.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import type { Running } from '../running.js'

type As = string | undefined
type Change = ParametersOf<'profile.set'>

export function showProfile(running: Running, as: As): Promise<ExitCode> {
  return withCalls(running, { as, uses: 'home' }, async ({ ask }) => {
    const profile = await ask('profile.show', {})
    running.print({ ok: true, ...profile }, linesOf(profile))
    return exitCodes.ok
  })
}

export function setDisplayName(running: Running, as: As, displayName: string): Promise<ExitCode> {
  return change(running, as, { displayName })
}

export function setPicture(running: Running, as: As, file: string): Promise<ExitCode> {
  // Make the path absolute: the process that has the home open may have another working directory.
  return change(running, as, { picture: resolve(running.terminal.folder, expandedPath(file)) })
}

export function removeProfile(
  running: Running,
  as: As,
  part: 'name' | 'picture' | undefined,
): Promise<ExitCode> {
  return change(running, as, {
    ...(part !== 'picture' && { displayName: '' }),
    ...(part !== 'name' && { picture: '' }),
  })
}

function change(running: Running, as: As, wanted: Change): Promise<ExitCode> {
  return withCalls(running, { as, uses: 'home' }, async ({ ask }) => {
    const profile = await ask('profile.set', wanted)
    running.print({ ok: true, ...profile }, [
      ...linesOf(profile),
      'People see the change after your next message to them.',
    ])
    return exitCodes.ok
  })
}

interface Shown {
  readonly name: string
  readonly displayName: string
  readonly pictureBytes: number
}

function linesOf({ name, displayName, pictureBytes }: Shown): string[] {
  const kilobytes = Math.ceil(pictureBytes / 1_000)
  return table([
    ['name', name],
    ['display name', displayName === '' ? 'none' : displayName],
    ['picture', pictureBytes === 0 ? 'none' : `${kilobytes} kB`],
  ])
}
