/** Reads the 24 words of owner keys from the terminal or from stdin, and supplies them to the changes that need them. */
import { checkRecoveryPhrase, inputLimits } from '../library/helpers.js'
import type { WordsOptions } from '../library/index.js'
import { toReportableFailure, UsageError, withUsageErrors } from '../rpc/failures.js'
import type { CommandContext } from './command-context.js'
import { canPrompt, promptForLine } from './confirm.js'

const { recoveryPhraseLength } = inputLimits

/** The line that `rookery words` prints above the words. */
export const nameLine = /^\s*name:\s*(\S+)\s*$/im

/** Runs `work` on the terminal's alternate screen, so that no words stay in the scrollback. */
export async function onPrivateScreen<Result>(
  { terminal, feedback }: CommandContext,
  work: () => Promise<Result>,
): Promise<Result> {
  feedback.done()
  if (!terminal.feedback.isTTY) return work()
  const clear = '\u001b[2J\u001b[H'
  terminal.feedback.write(`\u001b[?1049h${clear}`)
  try {
    return await work()
  } finally {
    terminal.feedback.write(`${clear}\u001b[?1049l`)
  }
}

/**
 * Prompts for a valid phrase, any number of words per line. A line with an unknown word must be typed again.
 * @returns Undefined if the first line is empty.
 */
export function promptForPhrase(
  context: CommandContext,
  ...introduction: readonly string[]
): Promise<string | undefined> {
  const { show } = context.feedback
  return onPrivateScreen(context, async () => {
    for (const line of introduction) show(line)
    let accepted: readonly string[] = []
    for (;;) {
      const line = await promptForLine(context, `From word ${accepted.length + 1}: `)
      if (line === '' && accepted.length === 0) return undefined
      const { words, problem } = await checkRecoveryPhrase([...accepted, line].join(' '))
      if (problem === undefined) return words.join(' ')
      if (problem.kind === 'unknown') {
        show(`'${problem.word}' is not a recovery word. Did you mean '${problem.nearest}'?`)
      } else if (words.length < recoveryPhraseLength) {
        accepted = words
      } else {
        show('A word is wrong, extra, or in the wrong place. Check each word, and start again.')
        accepted = []
      }
    }
  })
}

/** Asks for the words of a key that a change needs, after saying why. */
export function promptForSheet(
  context: CommandContext,
  reason: string,
): Promise<string | undefined> {
  return promptForPhrase(
    context,
    reason,
    'Type the words on one or more lines, or press Enter to stop. They are not stored.',
  )
}

/** Returns the words on stdin, split into sheets of 24. The library checks them. */
export async function readSheetsFromStdin({ terminal }: CommandContext): Promise<string[]> {
  const text = (await terminal.readAll()).replace(new RegExp(nameLine, 'gim'), '')
  const { words } = await checkRecoveryPhrase(text)
  return Array.from({ length: Math.ceil(words.length / recoveryPhraseLength) }, (_, i) =>
    words.slice(i * recoveryPhraseLength, (i + 1) * recoveryPhraseLength).join(' '),
  )
}

/**
 * Runs a change, and repeats it with the user's words while it lacks an owner key. It reads stdin only if the home knows that the
 * key is on paper, so that other scripts never wait for input.
 * @param sheets The phrases that the user has given so far. Further ones are appended.
 */
export async function askingForWords<Result>(
  context: CommandContext,
  sheets: string[],
  change: (options: WordsOptions) => Promise<Result>,
): Promise<Result> {
  for (;;) {
    try {
      return await (sheets.length > 0
        ? withUsageErrors(() => change({ words: [...sheets] }))
        : change({}))
    } catch (error) {
      const failure = toReportableFailure(error)
      if (failure?.code !== 'not-owner') throw error
      const count = sheets.length
      if (isAtTerminal(context)) {
        const sheet = await promptForSheet(context, failure.message)
        if (sheet !== undefined) sheets.push(sheet)
      } else if (failure.details?.isOnPaper && count === 0) {
        context.feedback.show('Reading the 24 words from stdin.')
        sheets.push(...(await readSheetsFromStdin(context)))
      }
      if (sheets.length === count) throw error
    }
  }
}

/** Whether the user types the input and sees the prompts. */
export function isAtTerminal(context: CommandContext): boolean {
  return context.terminal.feedback.isTTY && canPrompt(context)
}

/** @throws UsageError if the user has stopped instead of typing a phrase */
export function requireTyped(phrase: string | undefined): string {
  if (phrase === undefined) throw new UsageError('No words given. Nothing was changed.')
  return phrase
}
