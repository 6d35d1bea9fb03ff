/** The `federation` commands: review and accept a recovery of the federation, and resolve the names that it has set back. */
import { ClientError, normalizeName } from '../library/helpers.js'
import type { FederationRecoveryStatus } from '../library/index.js'
import { UsageError } from '../rpc/failures.js'
import {
  formatConflict,
  formatRecovery,
  formatRecoveryStatus,
} from '../tui/text/federation-recovery.js'
import type { CommandContext } from './command-context.js'
import { askYesOrNo } from './confirm.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { type HomeCallsOptions, withHomeCalls } from './home-calls.js'
import { addHomeOption } from './suggested-commands.js'

interface InviteOption {
  readonly invite?: string | undefined
}

/** These commands print the whole state, so the warnings that point to them would only repeat it. */
const needs: HomeCallsOptions = { isNameless: true, uses: 'names', onWarning: () => {} }

function printStatus(
  { feedback, options, print }: CommandContext,
  status: FederationRecoveryStatus,
): void {
  feedback.done()
  const lines = formatRecoveryStatus(status, 'rookery federation')
  print(
    { ok: true, ...status },
    lines.map((line) => addHomeOption(line, options.typedHome)),
  )
}

/** Prints the state. The exit code tells whether a decision is due. */
export function showFederationRecovery(
  context: CommandContext,
  { name, invite }: InviteOption & { readonly name?: string | undefined },
): Promise<ExitCode> {
  return withHomeCalls(context, { ...needs, invite }, async ({ ask }) => {
    context.feedback.doing('Asking the nodes')
    const status = await ask('federationRecovery.check', {
      ...(name && { name }),
      ...(invite && { invite }),
    })
    printStatus(context, status)
    return status.pending.length + status.conflicts.length > 0 ? exitCodes.undecided : exitCodes.ok
  })
}

export function acceptFederationRecovery(
  context: CommandContext,
  { fingerprint: given, invite }: InviteOption & { readonly fingerprint?: string | undefined },
): Promise<ExitCode> {
  return withHomeCalls(context, { ...needs, invite }, async ({ ask }) => {
    context.feedback.doing('Asking the nodes')
    const status = await ask('federationRecovery.check', invite ? { invite } : {})
    const fingerprint = given ?? (await askWhichRecovery(context, status))
    context.feedback.doing('Checking your names')
    printStatus(context, await ask('federationRecovery.accept', { fingerprint }))
    return exitCodes.ok
  })
}

/**
 * Shows each pending recovery, and returns the fingerprint of the one that the user confirms.
 * @throws ClientError `federation-recovery` if the user confirms none, or there is no terminal; UsageError if none is pending
 */
async function askWhichRecovery(
  context: CommandContext,
  { pending }: FederationRecoveryStatus,
): Promise<string> {
  if (pending.length === 0) {
    throw new UsageError(
      'No recovery waits for your decision. If you have a new invite, add --invite INVITE.',
    )
  }
  for (const recovery of pending) {
    for (const line of formatRecovery(recovery)) context.feedback.show(line)
    const question = 'Have your operators published this fingerprint, and do you accept it'
    // Anybody can offer a recovery, so `--yes` must not accept one that the user has not seen.
    if (!context.options.yes && (await askYesOrNo(context, question))) return recovery.fingerprint
  }
  const message =
    'Not accepted. To accept without a question: rookery federation accept FINGERPRINT'
  throw new ClientError('federation-recovery', message, { recovery: 'offered' })
}

export function acceptNameChange(
  context: CommandContext,
  options: { readonly name: string; readonly yes: boolean },
): Promise<ExitCode> {
  const name = normalizeName(options.name)
  return withHomeCalls(context, needs, async ({ ask }) => {
    context.feedback.doing('Asking the nodes')
    const { conflicts } = await ask('federationRecovery.check', { name })
    const conflict = conflicts.find((one) => one.name === name)
    if (conflict === undefined) throw new UsageError(`No lost change of '${name}' is known.`)
    for (const line of formatConflict(conflict)) context.feedback.show(line)
    if (!options.yes && !(await askYesOrNo(context, 'Use what the federation has'))) {
      const message = 'Not accepted. To accept without a question, add --yes.'
      throw new ClientError('federation-recovery', message, { recovery: 'conflict' })
    }
    const status = await ask('federationRecovery.acceptName', { name })
    context.feedback.done()
    context.print({ ok: true, ...status }, [
      `This device now uses what the federation has for '${name}'.`,
    ])
    return exitCodes.ok
  })
}

export function repeatLostChanges(
  context: CommandContext,
  options: { readonly name: string; readonly invitation?: string | undefined },
): Promise<ExitCode> {
  const name = normalizeName(options.name)
  return withHomeCalls(context, { ...needs, uses: 'messages' }, async ({ ask }) => {
    const { invitation } = options
    const status = await ask('federationRecovery.repeatChanges', {
      name,
      ...(invitation && { invitation }),
    })
    context.feedback.done()
    context.print({ ok: true, ...status }, [`The lost changes of '${name}' are registered again.`])
    return exitCodes.ok
  })
}
