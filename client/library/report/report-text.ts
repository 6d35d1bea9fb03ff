/** Formats a problem report as text, which the user reads before deciding whether to send it. */
import { countWithNoun } from '../../../proto/basics/count-with-noun.js'
import type { ProblemReport, ReportedHomeNode, ReportedProblem } from './report.js'

export function formatReport(report: Omit<ProblemReport, 'text'>): string {
  const { version, platform, mixnet = 'unknown', connection, homes, problems } = report
  const lines = [
    `Rookery ${version}, ${platform}`,
    `Mixnet: ${mixnet}, ${connection}`,
    ...homes.map(formatHomeNodeLine),
    `Here: ${localDataText(report)}`,
    `Not sent yet: ${formatUnsentCounts(report)}`,
    problems.length === 0 ? 'Problems: none recently' : 'Problems, newest first:',
    ...problems.flatMap(formatProblemLines),
  ]
  return lines.join('\n')
}

function formatHomeNodeLine({ member, answers, state }: ReportedHomeNode): string {
  const label = member === undefined ? 'Home node' : `Home node ${member}`
  const pingResult = answers === undefined ? 'not asked' : answers ? 'answers' : 'does not answer'
  return `${label}: ${[pingResult, ...(state === undefined ? [] : [state])].join(', ')}`
}

function localDataText({ names, conversations, storedBytes }: Omit<ProblemReport, 'text'>): string {
  return [
    countWithNoun(names, 'name'),
    ...(conversations === undefined ? [] : [conversationCountText(conversations)]),
    ...(storedBytes === undefined ? [] : [`about ${(storedBytes / 1e6).toLocaleString('en')} MB`]),
  ].join(', ')
}

/** Describes the number of conversations. Numbers up to nine are exact, and larger ones are rounded. */
function conversationCountText(conversations: number): string {
  return `${conversations < 10 ? '' : 'about '}${countWithNoun(conversations, 'conversation')}`
}

function formatUnsentCounts({ waiting }: Pick<ProblemReport, 'waiting'>): string {
  if (waiting === undefined) return 'unknown, because messages are not open'
  const { unsent, files } = waiting
  return `${unsent} texts, receipts and changes; ${countWithNoun(files, 'file')}`
}

function formatProblemLines({ during, codes, places, times, hoursAgo }: ReportedProblem): string[] {
  const when = hoursAgo === 0 ? 'in the last hour' : `${countWithNoun(hoursAgo, 'hour')} ago`
  const timesText = times === 1 ? '' : `, ${times} times`
  const codeText = codes.length === 0 ? 'no code' : codes.join(', caused by ')
  return [
    `- ${during}: ${codeText} (${when}${timesText})`,
    ...places.map((location) => `    ${location}`),
  ]
}
