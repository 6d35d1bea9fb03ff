/** The `pass` commands. Each member can obtain one anonymous pass per day for a service, which learns no names. */
import { resolve } from 'node:path'
import { verifyPass } from '../../library/offline-polls.js'
import { expandedPath } from '../../platform/files/folders.js'
import { readText } from '../../platform/files/text-file.js'
import { asTyped } from '../../rpc/failures.js'
import { typedDayMs } from '../../rpc/server/typed-days.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import type { Running } from '../running.js'
import { typedCount } from './typed.js'

/** The size limit of a service file. It exceeds that of any poll file in base64. */
const serviceBytesMax = 131_072

export interface NewService {
  readonly as: string | undefined
  readonly what: readonly string[]
  readonly days: string | undefined
  readonly age: string | undefined
}

/** Creates a service and prints its file to stdout, so that the user can redirect it to where the service reads it. */
export function createService(
  running: Running,
  { as, what, days: typedDays, age }: NewService,
): Promise<ExitCode> {
  const days = typedCount(typedDays, '--days')
  const ageDays = typedCount(age, '--age')
  return withCalls(running, { as }, async ({ ask }) => {
    running.feedback.doing('Getting keys from the members')
    const created = await asTyped(() =>
      ask('passes.create', {
        what: what.join(' '),
        ...(days !== undefined && { days }),
        ...(ageDays !== undefined && { ageDays }),
      }),
    )
    running.print({ ok: true, ...created }, created.service.trimEnd().split('\n'))
    running.feedback.show(
      'This is the service file. Publish it where everybody gets the same copy.',
    )
    return exitCodes.ok
  })
}

export interface PassWishes {
  readonly as: string | undefined
  readonly service: string
  readonly day: string | undefined
}

export async function drawPass(
  running: Running,
  { as, service: file, day }: PassWishes,
): Promise<ExitCode> {
  if (day !== undefined) typedDayMs(day)
  const service = serviceIn(running, file)
  return withCalls(running, { as }, async ({ ask }) => {
    running.feedback.doing('Asking the members to sign your pass')
    const drawn = await asTyped(() =>
      ask('passes.draw', { service, ...(day !== undefined && { day }) }),
    )
    running.print({ ok: true, ...drawn }, [drawn.pass])
    return exitCodes.ok
  })
}

export interface PassCheck {
  readonly service: string
  readonly pass: string
}

/** Verifies a pass. It needs no network and no home. */
export async function checkPass(running: Running, { service, pass }: PassCheck): Promise<ExitCode> {
  const text = serviceIn(running, service)
  const id = await asTyped(() => verifyPass(text, pass))
  running.print({ ok: true, id }, [id])
  running.feedback.show(
    'The pass is valid. Keep its id, and refuse passes with an id that you have seen before.',
  )
  return exitCodes.ok
}

function serviceIn({ terminal }: Running, typed: string): string {
  const path = resolve(terminal.folder, expandedPath(typed))
  return readText(path, { what: `The service file ${path}`, bytesMax: serviceBytesMax })
}
