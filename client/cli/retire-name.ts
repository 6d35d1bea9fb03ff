/** Whoever gives a name up at a terminal types it again: it takes effect at once. */
import { normalName } from '../library/helpers.js'
import { UsageError } from '../rpc/failures.js'
import { ask } from './confirm.js'
import type { Running } from './running.js'

/** @param name in normal form @throws UsageError when another one is typed, ClientError `aborted` */
export async function expectRetirementMeant(running: Running, name: string): Promise<void> {
  const { terminal, feedback } = running
  const hasPerson = terminal.screen !== undefined && terminal.feedback.isTTY
  // Whoever lends a terminal has asked there, before the command came.
  if (terminal.isLent || !hasPerson) return
  feedback.show(
    `This gives up '${name}'. You will no longer receive messages for it. You can register it again; others can after a waiting period, usually 30 days.`,
  )
  const typed = await ask(running, 'To confirm, type the name: ')
  if (typed !== '' && normalName(typed) === name) return
  throw new UsageError('The name does not match. Nothing was changed.')
}
