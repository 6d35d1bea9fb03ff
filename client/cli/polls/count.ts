/** The `poll count` command: counts a finished poll by its link, or offline from result files. */
import { resolve } from 'node:path'
import { counted } from '../../../proto/basics/count-with-noun.js'
import type { PollCount } from '../../library/index.js'
import { mergePollFiles, pollScheme } from '../../library/offline-polls.js'
import { expandedPath } from '../../platform/files/folders.js'
import { readText } from '../../platform/files/text-file.js'
import { asTyped, UsageError } from '../../rpc/failures.js'
import { type BackupPlace, expectFree, writeTextAt } from '../../rpc/server/back-up.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import type { Running } from '../running.js'

/** The size limit of a result file. One with 100,000 ballots has about 50 MB. */
const fileBytesMax = 268_435_456

export interface Counting {
  readonly as: string | undefined
  /** Either one poll link, or the paths of result files. */
  readonly polls: readonly string[]
  /** The path for a result file, which contains everything needed to verify the count. */
  readonly save: string | undefined
  /** Whether to overwrite an existing file. */
  readonly force: boolean
}

export function countPolls(
  running: Running,
  { as, polls, save, force }: Counting,
): Promise<ExitCode> {
  const pathOf = (typed: string) => resolve(running.terminal.folder, expandedPath(typed))
  const place = save === undefined ? undefined : { path: pathOf(save), replace: force }
  if (place !== undefined) expectFree(place)
  const [link = '', ...others] = polls
  if (!polls.some((one) => one.toLowerCase().includes(pollScheme))) {
    return countFiles(running, polls.map(pathOf), place)
  }
  if (others.length > 0) throw new UsageError('Give one link, or result files.')
  return withCalls(running, { as }, async ({ ask }) => {
    running.feedback.doing('Getting all ballots from the members')
    const { file, ...count } = await asTyped(() => ask('polls.count', { link, ...place }))
    return report(running, count, file)
  })
}

async function countFiles(
  running: Running,
  paths: readonly string[],
  place: BackupPlace | undefined,
): Promise<ExitCode> {
  const texts = paths.map((path) =>
    readText(path, { what: `The result file ${path}`, bytesMax: fileBytesMax }),
  )
  running.feedback.doing('Verifying the ballots')
  const merged = await asTyped(() => mergePollFiles(texts)).finally(running.feedback.done)
  if (place !== undefined) await writeTextAt(place, merged.fileText())
  return report(running, merged.count, place?.path)
}

function report(running: Running, count: PollCount, file: string | undefined): ExitCode {
  const { question, choices, votes, members, late, double, isOwnCounted, federationId } = count
  running.feedback.done()
  const width = Math.max(...votes.map((one) => `${one}`.length))
  const sum = votes.reduce((before, one) => before + one, 0)
  running.print({ ok: true, ...count, file }, [
    question,
    ...choices.map((one, i) => `  ${`${votes[i]}`.padStart(width)}  ${one}`),
    ...table([
      ['ballots', `${sum}`],
      ['counted from', `${members.counted} of ${counted(members.all, 'member')}`],
      ['federation', federationId],
      ...(file === undefined ? [] : [['file', file] as const]),
    ]),
    ...(members.counted < members.all ? [othersMissing] : []),
    ...(late > 0 ? [`Not counted because they arrived too late: ${late}`] : []),
    ...(double > 0
      ? [`Not counted because the same ballot was used for several choices: ${double}`]
      : []),
    ...(isOwnCounted === undefined ? [] : [ownTexts[isOwnCounted ? 'counted' : 'missing']]),
  ])
  return exitCodes.ok
}

const othersMissing =
  'Some members did not answer, so votes may be missing. Count again later, or combine the result files of several people.'

const ownTexts = {
  counted: 'Your vote was counted.',
  missing:
    'YOUR VOTE WAS NOT COUNTED. Ask others to count, too: they may reach members that have it.',
}
