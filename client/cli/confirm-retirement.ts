/** Confirms `retire` by having the user type the name again, because retiring takes effect immediately. */
import { normalizeName } from '../library/helpers.js'
import { UsageError } from '../rpc/failures.js'
import type { CommandContext } from './command-context.js'
import { promptForLine } from './confirm.js'

/**
 * Prompts for the name, if there is a terminal.
 * @param name The name in normal form.
 * @throws UsageError if the input does not match, ClientError `aborted`
 */
export async function confirmRetirement(context: CommandContext, name: string): Promise<void> {
  const { terminal, feedback } = context
  const isInteractive = terminal.screen !== undefined && terminal.feedback.isTTY
  // A process that lends its terminal has already asked for confirmation before it sent the command.
  if (terminal.isLent || !isInteractive) return
  feedback.show(
    `This gives up '${name}'. You will no longer receive messages for it, and nodes delete its waiting messages and files, including those in groups that you created. You can register it again; others can after a waiting period, usually 30 days.`,
  )
  const typed = await promptForLine(context, 'To confirm, type the name: ')
  if (typed !== '' && normalizeName(typed) === name) return
  throw new UsageError('The name does not match. Nothing was changed.')
}
