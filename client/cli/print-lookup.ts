/** Prints the result of `rookery lookup`. */
import type { ResultOf } from '../rpc/server/methods.js'
import { formatFreshness } from '../tui/text/notices.js'
import { formatSuspension } from '../tui/text/suspension-lines.js'
import { formatLabelValueTable } from '../tui/text/table.js'
import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { formatQuorumAgreement } from './format-quorum.js'
import { formatCertificateTable } from './format-results.js'

/** Prints a verified answer, and returns the exit code for it. */
export function printLookupResult(
  context: CommandContext,
  { nameFault, ...found }: ResultOf<'lookup'>,
  times: { readonly ms: number; readonly connectMs: number },
): ExitCode {
  const { status, name, quorum } = found
  const data = { ok: status === 'held', ...found, ...times }
  if (status === 'pending') {
    const quorumLines = quorum
      ? formatLabelValueTable([['members', formatQuorumAgreement(quorum)]])
      : []
    context.print(data, [
      `'${name}' is being registered right now. Try again in a moment.`,
      ...quorumLines,
    ])
    return exitCodes.timeout
  }
  if (status === 'absent') {
    context.print(data, formatNameNotRegistered(found))
    if (nameFault !== undefined) {
      context.feedback.show(`Nobody can register this name in this federation: ${nameFault}`)
    }
    return exitCodes.notFound
  }
  const lines = formatCertificateTable(found, quorum, freshnessRows(found))
  if (found.suspension) {
    lines.push(`'${name}' is suspended by the operators ${formatSuspension(found.suspension)}.`)
  }
  const isUndecided = found.pinned === 'conflict' || found.pinned === 'recovery-pending'
  if (isUndecided) {
    const warning = `Warning: this is the registration that this device knew before the federation's recovery. Review it: rookery federation show ${name}`
    context.feedback.show(warning)
  } else if (!found.settled) {
    context.feedback.show('Warning: no node is up to date. This registration may be outdated.')
  }
  if (status === 'held') context.print(data, lines)
  else context.print(data, [...lines, `'${name}' is retired. Nobody has it now.`])
  if (isUndecided) return exitCodes.undecided
  return status === 'held' ? exitCodes.ok : exitCodes.notFound
}

type Absent = Extract<ResultOf<'lookup'>, { readonly status: 'absent' }>

/** An older version that has the home open reports no freshness. */
function freshnessRows({ freshness }: Partial<Pick<Absent, 'freshness'>>) {
  return freshness ? [['up to date', formatFreshness(freshness)] as const] : []
}

function formatNameNotRegistered(found: Omit<Absent, 'nameFault'>): string[] {
  const { name, epoch, quorum } = found
  if (quorum !== undefined) {
    const line = `'${name}' is not registered. Each of these members has signed this, and the signatures are valid.`
    return [
      line,
      ...formatLabelValueTable([
        ['members', formatQuorumAgreement(quorum)],
        ...freshnessRows(found),
      ]),
    ]
  }
  const line = `'${name}' is not registered. The node has signed this for epoch ${epoch}, and the signature is valid.`
  const lines = [line, ...formatLabelValueTable(freshnessRows(found))]
  if (found.freshness?.state === 'confirmed') return lines
  return [
    ...lines,
    'A single node could hide a name. To ask a majority of the members, add --assurance quorum.',
  ]
}
