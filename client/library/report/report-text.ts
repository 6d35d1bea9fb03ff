/** Formats a problem report as text, which the user reads before deciding whether to send it. */
import { counted } from '../../../proto/basics/count-with-noun.js'
import type { ProblemReport, ReportedHomeNode, ReportedProblem } from './report.js'

export function reportText(report: Omit<ProblemReport, 'text'>): string {
  const { version, platform, mixnet = 'unknown', connection, homes, problems } = report
  const lines = [
    `Rookery ${version}, ${platform}`,
    `Mixnet: ${mixnet}, ${connection}`,
    ...homes.map(homeLine),
    `Here: ${hereText(report)}`,
    `Not sent yet: ${waitingText(report)}`,
    problems.length === 0 ? 'Problems: none recently' : 'Problems, newest first:',
    ...problems.flatMap(problemLines),
  ]
  return lines.join('\n')
}

function homeLine({ member, answers, state }: ReportedHomeNode): string {
  const who = member === undefined ? 'Home node' : `Home node ${member}`
  const heard = answers === undefined ? 'not asked' : answers ? 'answers' : 'does not answer'
  return `${who}: ${[heard, ...(state === undefined ? [] : [state])].join(', ')}`
}

function hereText({ names, conversations, storedBytes }: Omit<ProblemReport, 'text'>): string {
  return [
    counted(names, 'name'),
    ...(conversations === undefined ? [] : [roughly(conversations)]),
    ...(storedBytes === undefined ? [] : [`about ${(storedBytes / 1e6).toLocaleString('en')} MB`]),
  ].join(', ')
}

/** Describes the number of conversations. Numbers up to nine are exact, and larger ones are rounded. */
function roughly(conversations: number): string {
  return `${conversations < 10 ? '' : 'about '}${counted(conversations, 'conversation')}`
}

function waitingText({ waiting }: Pick<ProblemReport, 'waiting'>): string {
  if (waiting === undefined) return 'unknown, because messages are not open'
  const { unsent, files } = waiting
  return `${unsent} texts, receipts and changes; ${counted(files, 'file')}`
}

function problemLines({ during, codes, places, times, hoursAgo }: ReportedProblem): string[] {
  const when = hoursAgo === 0 ? 'in the last hour' : `${counted(hoursAgo, 'hour')} ago`
  const often = times === 1 ? '' : `, ${times} times`
  const what = codes.length === 0 ? 'no code' : codes.join(', caused by ')
  return [`- ${during}: ${what} (${when}${often})`, ...places.map((place) => `    ${place}`)]
}
