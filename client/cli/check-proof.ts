/** The `check-proof` command: verifies a proof file, without a home and without the network. */
import { resolve } from 'node:path'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { showDuration } from '../../proto/basics/show-time.js'
import { checkProofFile } from '../library/index.js'
import { expandTilde } from '../platform/files/folders.js'
import { readTextFile } from '../platform/files/text-file.js'
import { provenNameToJson } from '../rpc/answers/name-data.js'
import { withUsageErrors } from '../rpc/failures.js'
import { formatSuspension } from '../tui/text/suspension-lines.js'
import { formatLabelValueTable } from '../tui/text/table.js'
import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { formatCertificateTable } from './format-results.js'
import { proofFileBytesMax } from './limits.js'

/**
 * Prints what a proof file proves. The command succeeds for every valid file, also one that proves an absence.
 * @param federation The id or an invite of the federation that the file must be from.
 */
export async function checkProof(
  context: CommandContext,
  typedPath: string,
  federation: string | undefined,
): Promise<ExitCode> {
  const path = resolve(context.terminal.folder, expandTilde(typedPath))
  const text = readTextFile(path, { what: `The proof file ${path}`, bytesMax: proofFileBytesMax })
  const proven = await withUsageErrors(() => checkProofFile(text, { federation }))
  const data = provenNameToJson(proven, { isFederationChecked: federation !== undefined })
  const { registration, checkpoint } = data
  const signers = `${checkpoint.quorum} of ${countWithNoun(checkpoint.members, 'member')}, epoch ${checkpoint.epoch}`
  const allRows = registration ? formatCertificateTable(registration) : []
  // A certificate of an unknown federation must not be shown as verified.
  const rows = allRows.filter((row) => data.isFederationChecked || !row.startsWith('verified'))
  context.print({ ok: true, ...data }, [
    formatStatement(data),
    ...formatLabelValueTable([
      ['complete', `up to ${data.asOf} (${formatAge(proven.atMs)}); no earlier change is missing`],
      ['signed by', signers],
      ['federation', data.federationId],
      ...(data.recovery ? [['recovery', data.recovery.fingerprint] as const] : []),
    ]),
    ...(registration ? ['', ...rows] : []),
    '',
    ...formatLimits(data),
  ])
  return exitCodes.ok
}

type ProvenNameData = ReturnType<typeof provenNameToJson>

function formatStatement({
  name,
  status,
  suspension,
  isFederationChecked,
}: ProvenNameData): string {
  const verdict = isFederationChecked
    ? 'The proof is valid:'
    : 'The federation was not checked, so anybody could have made this file. It claims that'
  if (status === 'absent') return `${verdict} '${name}' was not registered.`
  const state = status === 'held' ? 'registered' : 'retired'
  const standing = suspension ? `suspended ${formatSuspension(suspension)}` : 'not suspended'
  return `${verdict} '${name}' was ${state}, and ${standing}.`
}

function formatAge(atMs: number): string {
  const ageMs = Date.now() - atMs
  return ageMs >= 0
    ? `${showDuration(ageMs)} ago`
    : `${showDuration(-ageMs)} ahead of this computer's clock`
}

/** Returns the lines that say what an offline check cannot know. */
function formatLimits({ isFederationChecked, recovery }: ProvenNameData): string[] {
  const lines = [
    'The file cannot show what has happened since: a change of the name, new members, or a recovery.',
  ]
  if (!isFederationChecked) {
    lines.push(
      'Anybody can create a federation. To check that this is yours, add --federation with its id or your invite.',
    )
  }
  if (recovery && !recovery.isInInvite) {
    lines.push(
      "The proof depends on a recovery. Compare its fingerprint with the one that the federation's operators have published.",
    )
  }
  return lines
}
