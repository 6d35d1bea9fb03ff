/** The `report` command: prints a problem report about this home, which the user can read and pass on. */

import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withHomeCalls } from './home-calls.js'
import { abuseReportHint } from './usage-errors.js'

/** Prints the report. It also works offline and without a name, because that may be the problem. */
export function printProblemReport(context: CommandContext): Promise<ExitCode> {
  const needs = { isNameless: true, uses: 'names', isOfflineToo: true } as const
  return withHomeCalls(context, needs, async ({ ask }) => {
    context.feedback.doing('Checking your home nodes')
    const { text, ...fields } = await ask('report', {})
    context.feedback.done()
    context.print({ ok: true, ...fields }, text.split('\n'))
    context.feedback.show(
      'This report was not sent to anybody. Read it, then send it to the person helping you.',
    )
    context.feedback.show(abuseReportHint)
    return exitCodes.ok
  })
}
