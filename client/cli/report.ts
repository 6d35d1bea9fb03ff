/** `report`: how this home stands, for the user to read and to send. */
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withCalls } from './home-calls.js'
import type { Running } from './running.js'

/** Also where nobody can be reached, or there is no name: that may be what is wrong. */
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
