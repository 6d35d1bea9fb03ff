/** The command `devices warnings`: shows and dismisses the warnings about changes of the user's names. */

import { UsageError } from '../../rpc/failures.js'
import { isUnknownMethod } from '../../rpc/older-home.js'
import { withDismissHint } from '../../tui/text/notices.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { addHomeOption } from '../suggested-commands.js'

/**
 * Works offline, and needs the passphrase only if a change is not reviewed yet. It prints the warnings that it dismisses,
 * so that none goes unseen.
 */
export function showNameWarnings(
  context: CommandContext,
  { dismiss }: { readonly dismiss: boolean },
): Promise<ExitCode> {
  return withHomeCalls(context, { isNameless: true, uses: 'home' }, async ({ ask }) => {
    const { warnings } = await ask('nameWarnings.list', {}).catch((error: unknown) => {
      if (!isUnknownMethod(error)) throw error
      throw new UsageError('An older version has this home open. Stop it, and try again.')
    })
    if (dismiss) for (const { id } of warnings) await ask('nameWarnings.dismiss', { id })
    const lines = warnings.map(({ sentence, noticedAt }) => {
      const text = dismiss ? `Dismissed: ${sentence}` : withDismissHint(sentence)
      return `${noticedAt}  ${addHomeOption(text, context.options.typedHome)}`
    })
    context.print(
      { ok: true, warnings, dismissed: dismiss },
      lines.length > 0 ? lines : ['There are no warnings about your names.'],
    )
    return exitCodes.ok
  })
}
