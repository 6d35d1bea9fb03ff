/** Shows a secret vote as lines of text, and reads the choice that a user types. */

import { countWithNoun } from '../../../proto/basics/count-with-noun.js'
import { formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { UsageError } from '../../rpc/failures.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { formatLabelValueTable } from './table.js'

export type Poll = ResultOf<'polls.open'>

/**
 * Finds the choice that the user typed by its text or number.
 * @returns Its index, counted from 0.
 * @throws UsageError
 */
export function resolveChoiceIndex({ choices }: Poll, typed: string): number {
  const isSame = (one: string) => one.trim().toLowerCase() === typed.trim().toLowerCase()
  // Match the text first, because a choice may itself be a number, such as a year.
  const byWords = choices.findIndex(isSame)
  if (byWords !== -1) return byWords
  const number = /^\d{1,2}$/.test(typed.trim()) ? Number(typed) : 0
  if (number >= 1 && number <= choices.length) return number - 1
  const all = choices.map((one, i) => `${i + 1} ${one}`).join(', ')
  throw new UsageError(`'${truncateMiddle(typed)}' is not one of the choices: ${all}`)
}

export function formatLastVotingDay({ endsAt }: Pick<Poll, 'endsAt'>): string {
  return formatDayAsIsoDate(utcDayNumberOf(Date.parse(endsAt) - 1))
}

/** Formats an ISO time, such as `2027-01-31 14:05 (UTC)`. */
function formatUtcMinute(time: string): string {
  return `${time.slice(0, 16).replace('T', ' ')} (UTC)`
}

const privacyNotes = [
  'Members of the federation know who takes part, but not what anybody votes for.',
  'A name has one vote. One person can have several names, unless names are by invitation.',
]

/** Formats the question and choices of a poll, and what the user should know before voting. */
export function formatPollCard(poll: Poll): string[] {
  const { link, question, choices, organiser, isOver, ageDays } = poll
  return [
    question,
    ...choices.map((one, i) => `  ${i + 1}  ${one}`),
    ...formatLabelValueTable([
      ['created by', organiser],
      [isOver ? 'closed at' : 'open until', `the end of ${formatLastVotingDay(poll)} (UTC)`],
      [
        'who can vote',
        ageDays === 0 ? 'every name' : `names at least ${countWithNoun(ageDays, 'day')} old`,
      ],
      ['link', link],
    ]),
    ...(isOver || 'choice' in poll.own ? [] : privacyNotes),
  ]
}

/** Formats the state of the user's vote, and the command to run next. */
export function formatOwnVote({ own, choices, isOver }: Poll): string[] {
  const chosen = 'choice' in own ? `'${choices[own.choice]}'` : ''
  const said = (): string[] => {
    switch (own.state) {
      case 'none':
        return isOver ? ['You have not voted.'] : ['You have no ballot yet.']
      case 'drawn':
        return isOver
          ? ['You have not voted.']
          : ['To vote, run: rookery poll vote LINK CHOICE, with the number or text of a choice.']
      case 'waiting':
        return [
          `Your vote for ${chosen} will be sent at ${formatUtcMinute(own.leavesAt)}. The delay keeps it secret.`,
          'Keep Rookery running until then: rookery login --stay. Otherwise your vote is sent with the next rookery login, and members may be able to guess that it is yours.',
        ]
      case 'leaving':
        return isOver
          ? [`Your vote for ${chosen} may have arrived too late. Count the votes to check.`]
          : [
              `Sending your vote for ${chosen}: ${countWithNoun(own.holders, 'member has', 'members have')} it so far.`,
            ]
      case 'cast':
        return [
          `Your vote for ${chosen} is cast: ${countWithNoun(own.holders, 'member has', 'members have')} it.`,
        ]
      case 'refused':
        return [own.code === 'too-late' ? own.reason : `You cannot vote: ${own.reason}`]
    }
  }
  return [
    ...said(),
    ...(own.warning === undefined ? [] : [`Warning: ${own.warning.sentence}`]),
    ...(isOver ? ['To see the result: rookery poll count LINK'] : []),
  ]
}
