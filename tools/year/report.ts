/** Formats the findings of a run by promise, and the excuses that it has used. */

import type { Judge } from './promises/judge.js'
import { type Excuse, excuses, promiseTitles } from './promises/rules.js'
import type { Expectation } from './promises/verdicts.js'
import type { CountedFault } from './simulation.js'

/** The most findings of one kind that the summary lists. The log of the run has all of them. */
const examplesMax = 5

export function formatFindings(faults: readonly CountedFault[]): string[] {
  const titles = Object.entries(promiseTitles).map(([key, title]) => [
    key,
    `Promise ${key}: ${title}`,
  ])
  return [...titles, ['', 'Other checks']].flatMap(([key, title]) => {
    const found = faults.filter(({ promise = '' }) => `${promise}` === key)
    const lines = [...new Set(found.map(({ kind }) => kind))].flatMap((kind) => {
      const all = found.filter((fault) => fault.kind === kind)
      const examples = all
        .slice(0, examplesMax)
        .map(
          ({ day, sentence, times }) =>
            `  day ${day}: ${sentence}${times > 1 ? ` (${times} times)` : ''}`,
        )
      const more = all.length - examples.length
      return more > 0 ? [...examples, `  and ${more} more of this kind`] : examples
    })
    return lines.length > 0 ? [`${title}`, ...lines, ''] : []
  })
}

export function formatExcuses({ verdicts }: Judge): string[] {
  const lines = Object.entries(excuses).map(
    ([excuse, meaning]) =>
      `${`${verdicts.countOf(excuse as Excuse)}`.padStart(7)}  ${excuse}: ${meaning}`,
  )
  return ['Excuses used', ...lines, '']
}

/** Describes how much the judge has seen, and what it has left undecided. */
export function formatCoverage({ facts, undecided: { messages, receipts } }: Judge): string {
  return `${facts.arrivalCount} arrivals in mailboxes; ${formatOpen(messages, 'messages')} and ${formatOpen(receipts, 'receipts')} undecided`
}

function formatOpen(open: readonly Expectation[], noun: string): string {
  const reasons = open.map(({ postponedBy = 'not due' }) => postponedBy)
  const counts = [...new Set(reasons)].map(
    (reason) => `${reasons.filter((one) => one === reason).length} ${reason}`,
  )
  const why = counts.length > 0 ? ` (${counts.join(', ')})` : ''
  return `${open.length} ${noun}${why}`
}
