/**
 * Open polls: an ordinary text with a question and choices, for a group or for two. People vote by reacting with the emoji of a
 * choice, and everybody sees who chose what. Earlier programs show the text, and take the reactions.
 */
import { choicesMax } from '../../../proto/limits.js'
import { choicesFault, questionFault } from '../../../proto/polls/poll-file.js'
import { ClientError } from '../../core/errors.js'
import type { Reaction } from '../events.js'

/** A text that `openPollText` could have made. */
export interface OpenPoll {
  readonly question: string
  readonly choices: readonly OpenChoice[]
}

/** One choice of an open poll. */
export interface OpenChoice {
  /** Reacting with it votes: `react` of a Rookery. */
  readonly emoji: string
  readonly text: string
}

const mark = '📊'
const tenth = '🔟'
const emojis = Array.from({ length: choicesMax }, (_, i) =>
  i < 9 ? `${i + 1}\ufe0f\u20e3` : tenth,
)

/** Writes an open poll: a text to send, as any other. @throws ClientError `invalid-input` */
export function openPollText(question: string, choices: readonly string[]): string {
  const [first, ...others] = [question, ...choices].map(inOneLine)
  const fault = questionFault(first ?? '') ?? choicesFault(others)
  if (fault !== undefined) throw new ClientError('invalid-input', fault)
  return [`${mark} ${first}`, ...others.map((one, i) => `${emojis[i]} ${one}`)].join('\n')
}

/** As questions and choices are shown. */
export function inOneLine(typed: string): string {
  return typed.trim().replace(/\s+/g, ' ')
}

/** Finds the open poll in a text. @returns undefined: it is something else */
export function readOpenPoll(text: string): OpenPoll | undefined {
  const [first = '', ...lines] = text.trimEnd().split('\n')
  if (!first.startsWith(mark)) return undefined
  const question = first.slice(mark.length).trim()
  const choices = lines.map((line, i): OpenChoice => {
    const emoji = emojis[i] ?? ''
    // Some keyboards leave out what makes an emoji of a digit.
    const begin = [emoji, plain(emoji)].find((one) => one !== '' && line.startsWith(one)) ?? line
    return { emoji, text: line.slice(begin.length).trim() }
  })
  const texts = choices.map((one) => one.text)
  const fault = questionFault(question) ?? choicesFault(texts)
  return fault === undefined ? { question, choices } : undefined
}

/**
 * Who chose what, by choice. Each name has one reaction, the last one.
 * @param reactions of the message with the poll
 */
export function openPollVotes(
  { choices }: OpenPoll,
  reactions: readonly Reaction[] = [],
): readonly (readonly string[])[] {
  return choices.map(({ emoji }) => {
    const those = reactions.filter((one) => plain(one.emoji) === plain(emoji))
    return those.map(({ name }) => name)
  })
}

function plain(emoji: string): string {
  return emoji.replace('\ufe0f', '')
}

/** Votes name a choice by its position, so neither a poll nor a text that would become one can be edited. */
export function isEditable(before: string, after: string): boolean {
  return readOpenPoll(before) === undefined && readOpenPoll(after) === undefined
}
