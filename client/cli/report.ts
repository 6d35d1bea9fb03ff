/** The `report` command: prints a problem report about this home, which the user can read and pass on. */
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withCalls } from './home-calls.js'
import type { Running } from './running.js'

/** Prints the report. It also works offline and without a name, because that may be the problem. */
export function report(running: Running): Promise<ExitCode> {
  const wanted = { isNameless: true, uses: 'names', isOfflineToo: true } as const
  return withCalls(running, wanted, async ({ ask }) => {
    running.feedback.doing('Checking your home nodes')
    const { text, ...facts } = await ask('report', {})
    running.feedback.done()
    running.print({ ok: true, ...facts }, text.split('\n'))
    running.feedback.show(
      'This report was not sent to anybody. Read it, then send it to the person helping you.',
    )
    return exitCodes.ok
  })
}
