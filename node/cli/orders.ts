/** The commands `propose suspend`, `propose lift`, `propose label` and `suspensions`. See docs/abuse.md. */
import type { Suspension } from '../../cluster/orders/order-book.js'
import { suspensionReasons } from '../../proto/orders/entry.js'
import type { OrderAnswer, SuspensionsAnswer } from '../orders/order-commands.js'
import { askRunningNode, requireInitialisedDataPaths } from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { formatTable } from './table.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export const orderChanges: readonly string[] = ['suspend', 'lift', 'label']

export async function proposeOrder(
  cliOptions: CliOptions,
  change: string,
  items: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const [reason, contact] = [cliOptions.text('reason'), cliOptions.text('contact')]
  if (change === 'suspend' && reason === undefined) {
    throw new UsageError(`Missing --reason. Use one of: ${suspensionReasons.join(', ')}.`)
  }
  const paths = requireInitialisedDataPaths(cliOptions)
  const answer = await askRunningNode(paths, 'propose-order', { change, items, reason, contact })
  return reportOrderOutcome(answer as unknown as OrderAnswer, json, terminal)
}

export function reportOrderOutcome(
  answer: OrderAnswer,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const { id, outcome, changes, approvals, needed, notes } = answer
  if (json) {
    terminal.data(JSON.stringify(answer))
    return exitCodes.done
  }
  for (const line of [...changes, ...notes.map((note) => `note: ${note}`)]) terminal.notice(line)
  if (outcome === 'decided') terminal.data('A quorum has approved the change.')
  else {
    terminal.data(id)
    terminal.notice(
      `${approvals} of ${needed} approvals. Next operator: rookery-node approve ${id}`,
    )
  }
  return exitCodes.done
}

const suspensionColumns: readonly (readonly [string, (one: Suspension) => string])[] = [
  ['name', ({ name }) => name],
  ['reason', ({ reason }) => reason],
  ['since', ({ sinceMs }) => new Date(sinceMs).toISOString().slice(0, 10)],
]

export async function printSuspensions(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const answer = await askRunningNode(requireInitialisedDataPaths(cliOptions), 'suspensions')
  const { suspensions, voided } = answer as unknown as SuspensionsAnswer
  if (json) terminal.data(JSON.stringify(answer))
  else if (suspensions.length === 0) terminal.notice('No name is suspended.')
  else for (const line of formatTable(suspensionColumns, suspensions)) terminal.data(line)
  if (!json && voided.length > 0) {
    const names = voided.map(({ name, reason }) => `${name} (${reason})`).join(', ')
    terminal.notice(
      `A recovery has ended these suspensions: ${names}. To renew them: rookery-node propose suspend`,
    )
  }
  return exitCodes.done
}
