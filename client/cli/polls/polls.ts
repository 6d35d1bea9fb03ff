/** The commands `poll create`, `poll show` and `poll vote`. */

import { asTyped, ToldError, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { typedDayMs } from '../../rpc/server/typed-days.js'
import {
  cardLines,
  choiceMeant,
  lastDayOf,
  ownLines,
  type Poll,
} from '../../tui/text/poll-lines.js'
import { canAsk, confirm } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { pause } from '../waiting.js'
import { typedCount } from './typed.js'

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
    running.print({ ok: true, ...poll }, ownLinesFor(running, poll))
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
  const untilMs = performance.now() + options.timeoutMs
  feedback.doing('Getting your ballot from the members')
  while (poll.own.state === 'none' && !poll.isOver && performance.now() < untilMs) {
    await pause(lookMs, signal)
    const { polls } = await ask('polls.list', {})
    poll = polls.find((one) => one.link === poll.link) ?? poll
  }
  feedback.done()
  return poll
}

function pollLines(running: Running, poll: Poll): string[] {
  return [...cardLines(poll), ...ownLinesFor(running, poll)]
}

/** The commands that these lines propose include the `--home` that the user typed. */
function ownLinesFor({ options }: Running, poll: Poll): string[] {
  return ownLines(poll).map((line) => forHome(line, options.typedHome))
}
