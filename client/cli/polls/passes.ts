/** The `pass` commands. Each member can obtain one anonymous pass per day for a service, which learns no names. */
import { resolve } from 'node:path'
import { expandTilde } from '../../platform/files/folders.js'
import { readTextFile } from '../../platform/files/text-file.js'
import { withUsageErrors } from '../../rpc/failures.js'
import { parseDayMs } from '../../rpc/server/typed-days.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { serviceFileBytesMax } from '../limits.js'
import { parseDayCount } from './parse-days.js'

export interface CreateServiceOptions {
  readonly as: string | undefined
  readonly what: readonly string[]
  readonly days: string | undefined
  readonly age: string | undefined
}

/** Creates a service and prints its file to stdout, so that the user can redirect it to where the service reads it. */
export function createAndPrintServiceFile(
  context: CommandContext,
  { as, what, days: typedDays, age }: CreateServiceOptions,
): Promise<ExitCode> {
  const days = parseDayCount(typedDays, '--days')
  const ageDays = parseDayCount(age, '--age')
  return withHomeCalls(context, { as }, async ({ ask }) => {
    context.feedback.doing('Getting keys from the members')
    const created = await withUsageErrors(() =>
      ask('passes.create', {
        what: what.join(' '),
        ...(days !== undefined && { days }),
        ...(ageDays !== undefined && { ageDays }),
      }),
    )
    context.print({ ok: true, ...created }, created.service.trimEnd().split('\n'))
    context.feedback.show(
      'This is the service file. Publish it where everybody gets the same copy.',
    )
    return exitCodes.ok
  })
}

export interface ObtainPassOptions {
  readonly as: string | undefined
  readonly service: string
  readonly day: string | undefined
}

export async function obtainPass(
  context: CommandContext,
  { as, service: file, day }: ObtainPassOptions,
): Promise<ExitCode> {
  if (day !== undefined) parseDayMs(day)
  const service = readServiceFile(context, file)
  return withHomeCalls(context, { as }, async ({ ask }) => {
    context.feedback.doing('Asking the members to sign your pass')
    const obtained = await withUsageErrors(() =>
      ask('passes.draw', { service, ...(day !== undefined && { day }) }),
    )
    context.print({ ok: true, ...obtained }, [obtained.pass])
    return exitCodes.ok
  })
}

export interface CheckPassOptions {
  readonly service: string
  readonly pass: string
}

/** Verifies a pass. It needs no network and no home. */
export async function verifyPassOffline(
  context: CommandContext,
  { service, pass }: CheckPassOptions,
): Promise<ExitCode> {
  const text = readServiceFile(context, service)
  const { verifyPass } = await import('../../library/index.js')
  const id = await withUsageErrors(() => verifyPass(text, pass))
  context.print({ ok: true, id }, [id])
  context.feedback.show(
    'The pass is valid. Keep its id, and refuse passes with an id that you have seen before.',
  )
  return exitCodes.ok
}

function readServiceFile({ terminal }: CommandContext, typed: string): string {
  const path = resolve(terminal.folder, expandTilde(typed))
  return readTextFile(path, { what: `The service file ${path}`, bytesMax: serviceFileBytesMax })
}
