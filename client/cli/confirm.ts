/** Prompts the user at the terminal. */
import { createInterface } from 'node:readline/promises'
import { ClientError } from '../library/helpers.js'
import { sanitizeLine } from '../tui/text/plain-text.js'
import type { CommandContext } from './command-context.js'

type PromptContext = Pick<CommandContext, 'feedback' | 'signal'>

/**
 * Whether the user can answer a prompt: stdin is a terminal, and the command does not run on behalf of another process.
 */
export function canPrompt({ terminal }: Pick<CommandContext, 'terminal'>): boolean {
  return !terminal.isLent && process.stdin.isTTY
}

/**
 * Asks a yes-or-no question. Returns true with `--yes`, and otherwise false if there is no terminal to ask at.
 * @param question The question, without its question mark.
 */
export async function askYesOrNo(
  asking: PromptContext & Pick<CommandContext, 'terminal' | 'options'>,
  question: string,
): Promise<boolean> {
  if (asking.options.yes) return true
  if (!canPrompt(asking)) return false
  return /^y(es)?$/i.test(await promptForLine(asking, `${sanitizeLine(question)}? [y/N] `))
}

/**
 * Prompts for one line of input.
 * @throws ClientError `aborted` on Ctrl-C, or if stdin ends without an answer
 */
export async function promptForLine(
  { feedback, signal }: PromptContext,
  question: string,
): Promise<string> {
  feedback.done()
  const asking = createInterface({ input: process.stdin, output: process.stderr })
  const ended = new AbortController()
  for (const event of ['SIGINT', 'close'] as const) asking.on(event, () => ended.abort())
  try {
    const answer = await asking.question(question, {
      signal: AbortSignal.any([signal, ended.signal]),
    })
    return answer.trim()
  } catch (error) {
    if (error instanceof Error && error.name === 'AbortError') {
      process.stderr.write('\n')
      throw new ClientError('aborted', 'Stopped.')
    }
    throw error
  } finally {
    asking.close()
  }
}
