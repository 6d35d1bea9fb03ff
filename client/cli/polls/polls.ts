/** The commands `poll create`, `poll show` and `poll vote`. */

import { brief } from '../../../proto/basics/brief.js'
import { counted } from '../../../proto/basics/count-with-noun.js'
import { dayOf, dayText } from '../../../proto/basics/days.js'
import { systemClock } from '../../core/ports.js'
import { deadlineIn, pause, remainingMs } from '../../core/waiting.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { canAsk, confirm } from '../confirm.js'
import { asTyped, type ExitCode, exitCodes, ToldError, UsageError } from '../exit-codes.js'
import { type HomeCalls, withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { table } from '../show.js'
import { typedCount, typedDayMs } from './typed.js'

type Poll = AnswerOf<'polls.open'>

export interface NewPoll {
  readonly as: string | undefined
  readonly question: readonly string[]
  readonly choice: readonly string[]
  /** The last day for voting, as the user typed it. */
  readonly until: string | undefined
  /** The minimum age, in days, of the names that can vote. */
  readonly age: string | undefined
  /** Whether to skip the confirmation after a warning. */
  readonly yes: boolean
}

export function createPoll(
  running: Running,
  { as, question, choice: choices, until, age, yes }: NewPoll,
): Promise<ExitCode> {
  const ageDays = typedCount(age, '--age')
  if (until !== undefined) typedDayMs(until)
  return withCalls(running, { as }, async ({ ask }) => {
    const warning = await ageWarning(ask, ageDays)
    if (warning !== undefined) {
      running.feedback.show(`Warning: ${warning} With --age 0, every name can vote.`)
      if (!yes && canAsk(running) && !(await confirm(running, 'Create the poll anyway'))) {
        throw new UsageError('The poll was not created.')
      }
    }
    running.feedback.doing('Getting keys from the members')
    const poll = await asTyped(() =>
      ask('polls.create', {
        question: question.join(' '),
        choices,
        ...(until !== undefined && { lastDay: until }),
        ...(ageDays !== undefined && { ageDays }),
      }),
    )
    running.feedback.done()
    running.print({ ok: true, ...poll }, [poll.link])
    running.feedback.show(`People can vote until the end of ${lastDayOf(poll)} (UTC).`)
    running.feedback.show('Share the link with them. Anybody who has it can see the poll.')
    return exitCodes.ok
  })
}

async function ageWarning(
  ask: HomeCalls['ask'],
  ageDays: number | undefined,
): Promise<string | undefined> {
  try {
    const options = ageDays === undefined ? {} : { ageDays }
    return (await asTyped(() => ask('polls.checkAge', options))).warning?.sentence
  } catch (error) {
    // An older version that has the home open lacks this request, and can still create the poll.
    if (error instanceof ToldError && error.message === 'Method not found') return undefined
    throw error
  }
}

export function listPolls(running: Running, as: string | undefined): Promise<ExitCode> {
  return withCalls(running, { as, uses: 'home' }, async ({ ask }) => {
    const { polls } = await ask('polls.list', {})
    const none = 'No polls yet. To open one, run: rookery poll show LINK'
    running.print(
      { ok: true, polls },
      polls.length === 0
        ? [forHome(none, running.options.typedHome)]
        : polls.flatMap((poll, i) => [...(i === 0 ? [] : ['']), ...pollLines(running, poll)]),
    )
    return exitCodes.ok
  })
}

export function showPoll(
  running: Running,
  as: string | undefined,
  link: string,
): Promise<ExitCode> {
  return withCalls(running, { as }, async (calls) => {
    const poll = await opened(running, calls, link)
    running.print({ ok: true, ...poll }, pollLines(running, poll))
    return exitCodes.ok
  })
}

export interface Vote {
  readonly as: string | undefined
  readonly link: string
  /** The choice: its number, counted from 1, or the words of its text. */
  readonly choice: readonly string[]
  readonly now: boolean
  /** Whether to skip the confirmation. */
  readonly yes: boolean
}

export function vote(
  running: Running,
  { as, link, choice: typed, now: isNow, yes }: Vote,
): Promise<ExitCode> {
  return withCalls(running, { as }, async (calls) => {
    const before = await opened(running, calls, link)
    const choice = choiceMeant(before, typed.join(' '))
    const { warning } = before.own
    if (warning !== undefined) running.feedback.show(`Warning: ${warning.sentence}`)
    const mayVote = before.own.state !== 'refused' && !before.isOver
    if (!yes && mayVote && canAsk(running)) {
      running.feedback.show(`${before.question} You cannot change your vote later.`)
      const isMeant = await confirm(running, `Vote for '${before.choices[choice]}'`)
      if (!isMeant) throw new UsageError('You have not voted.')
    }
    running.feedback.doing('Voting')
    const poll = await calls.ask('polls.vote', { link, choice, isNow })
    running.feedback.done()
    running.print({ ok: true, ...poll }, ownLines(running.options.typedHome, poll))
    return exitCodes.ok
  })
}

/** The interval at which the home is polled for the user's ballot. */
const lookMs = 200

/**
 * Opens a poll, and waits until the request for the user's ballot has an outcome, the poll is over, or the timeout
 * passes.
 */
async function opened(running: Running, { ask }: HomeCalls, link: string): Promise<Poll> {
  const { feedback, signal, options } = running
  feedback.doing('Loading the poll')
  let poll = await asTyped(() => ask('polls.open', { link }))
  const deadline = deadlineIn(systemClock, options.timeoutMs, signal)
  feedback.doing('Getting your ballot from the members')
  while (poll.own.state === 'none' && !poll.isOver && remainingMs(deadline) > 0) {
    await pause(lookMs, deadline)
    const { polls } = await ask('polls.list', {})
    poll = polls.find((one) => one.link === poll.link) ?? poll
  }
  feedback.done()
  return poll
}

/**
 * Finds the choice that the user typed by its text or number.
 * @returns Its index, counted from 0.
 * @throws UsageError
 */
export function choiceMeant({ choices }: Poll, typed: string): number {
  const isSame = (one: string) => one.trim().toLowerCase() === typed.trim().toLowerCase()
  // Match the text first, because a choice may itself be a number, such as a year.
  const byWords = choices.findIndex(isSame)
  if (byWords !== -1) return byWords
  const number = /^\d{1,2}$/.test(typed.trim()) ? Number(typed) : 0
  if (number >= 1 && number <= choices.length) return number - 1
  const all = choices.map((one, i) => `${i + 1} ${one}`).join(', ')
  throw new UsageError(`'${brief(typed)}' is not one of the choices: ${all}`)
}

function lastDayOf({ endsAt }: Pick<Poll, 'endsAt'>): string {
  return dayText(dayOf(Date.parse(endsAt) - 1))
}

/** Formats an ISO time, such as `2027-01-31 14:05 (UTC)`. */
function minuteOf(time: string): string {
  return `${time.slice(0, 16).replace('T', ' ')} (UTC)`
}

const whatIsKnown = [
  'Members of the federation know who takes part, but not what anybody votes for.',
  'A name has one vote. One person can have several names, unless names are by invitation.',
]

function pollLines(running: Running, poll: Poll): string[] {
  return [...cardLines(poll), ...ownLines(running.options.typedHome, poll)]
}

/** Formats the question and choices of a poll, and what the user should know before voting. */
export function cardLines(poll: Poll): string[] {
  const { link, question, choices, organiser, isOver, ageDays } = poll
  return [
    question,
    ...choices.map((one, i) => `  ${i + 1}  ${one}`),
    ...table([
      ['created by', organiser],
      [isOver ? 'closed at' : 'open until', `the end of ${lastDayOf(poll)} (UTC)`],
      [
        'who can vote',
        ageDays === 0 ? 'every name' : `names at least ${counted(ageDays, 'day')} old`,
      ],
      ['link', link],
    ]),
    ...(isOver || 'choice' in poll.own ? [] : whatIsKnown),
  ]
}

/** Formats the state of the user's vote, and the command to run next. */
export function ownLines(typedHome: string | undefined, { own, choices, isOver }: Poll): string[] {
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
          `Your vote for ${chosen} will be sent at ${minuteOf(own.leavesAt)}. The delay keeps it secret.`,
          'Keep Rookery running until then: rookery login --stay. Otherwise your vote is sent with the next rookery login, and members may be able to guess that it is yours.',
        ]
      case 'leaving':
        return isOver
          ? [`Your vote for ${chosen} may have arrived too late. Count the votes to check.`]
          : [
              `Sending your vote for ${chosen}: ${counted(own.holders, 'member has', 'members have')} it so far.`,
            ]
      case 'cast':
        return [
          `Your vote for ${chosen} is cast: ${counted(own.holders, 'member has', 'members have')} it.`,
        ]
      case 'refused':
        return [own.code === 'too-late' ? own.reason : `You cannot vote: ${own.reason}`]
    }
  }
  return [
    ...said(),
    ...(own.warning === undefined ? [] : [`Warning: ${own.warning.sentence}`]),
    ...(isOver ? ['To see the result: rookery poll count LINK'] : []),
  ].map((line) => forHome(line, typedHome))
}
