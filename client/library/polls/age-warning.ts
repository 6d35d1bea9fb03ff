/** Warns the creator of a poll whose minimum age may exclude every voter. */
import { dayMs, formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import type { Registration } from '../../../proto/names/registration.js'
import { lastEligibleDay } from '../../../proto/polls/poll-file.js'
import type { AgeWarning } from './polls.js'

/**
 * Returns a warning unless the creator's own name is known to be old enough for a poll that begins now. A client cannot
 * list the names of a community, so its own name is the only evidence that anyone can vote.
 * @param newest The newest registration of the creator's name.
 */
export function ageWarningFor(
  newest: Pick<Registration, 'issuedAtMs' | 'sequence'>,
  ageDays: number,
  nowMs: number,
): AgeWarning | undefined {
  const lastDay = lastEligibleDay({ firstDay: utcDayNumberOf(nowMs), ageDays })
  if (ageDays === 0 || utcDayNumberOf(newest.issuedAtMs) <= lastDay) return undefined
  // Only the first registration shows when the name was claimed.
  const isCertain = newest.sequence === 0
  return {
    code: isCertain ? 'too-young' : 'maybe-too-young',
    lastDayMs: lastDay * dayMs,
    sentence:
      `Only names registered on ${formatDayAsIsoDate(lastDay)} or earlier can vote, and yours ${isCertain ? 'is' : 'may be'} newer. ` +
      'In a newer community, nobody can vote unless you lower the minimum age.',
  }
}
