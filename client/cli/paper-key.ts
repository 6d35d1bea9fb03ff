/** Lets the user choose where a new owner key is kept, and has a paper key written down before anything is signed. */
import { createRecoveryPhrase } from '../library/helpers.js'
import type { NewKeyOptions, OwnerKeyLocation, WordsOptions } from '../library/index.js'
import { UsageError } from '../rpc/failures.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { CommandContext } from './command-context.js'
import { promptForLine } from './confirm.js'
import type { PaperOptions } from './paper-options.js'
import {
  askingForWords,
  isAtTerminal,
  onPrivateScreen,
  promptForPhrase,
  promptForSheet,
  readSheetsFromStdin,
  requireTyped,
} from './typed-words.js'

export const paperConfirmedText =
  'The new owner key is on paper only. Keep the new sheet safe. Earlier words and backups can no longer change the name.'

const wordsPerRow = 4

/** Lays out a name and its numbered words in rows, to be read from left to right. */
export function formatSheet(name: string | undefined, words: string): string[] {
  const cells = words.split(' ').map((word, i) => `${String(i + 1).padStart(2)} ${word.padEnd(10)}`)
  const rows = cells.flatMap((_, i) =>
    i % wordsPerRow === 0
      ? [
          cells
            .slice(i, i + wordsPerRow)
            .join('')
            .trimEnd(),
        ]
      : [],
  )
  return name === undefined ? rows : [`name: ${name}`, '', ...rows]
}

/** @throws UsageError unless secret words may be written to the output */
export function assertMayShowWords(
  { terminal }: CommandContext,
  { print }: Pick<PaperOptions, 'print'>,
): void {
  if (print || terminal.screen !== undefined) return
  throw new UsageError(
    'These words are secret, so they are only shown in a terminal. To print them anyway, add --print.',
  )
}

/**
 * Returns where the owner key of a name is kept, or undefined if the home does not have the name.
 * @param name If undefined, the home's only name.
 */
export async function findOwnerKeyLocation(
  { ask }: HomeCalls,
  name: string | undefined,
): Promise<OwnerKeyLocation | undefined> {
  const { names } = await ask('whoami', {})
  return names.find((one) => (name === undefined ? names.length === 1 : one.name === name))
    ?.ownerKeyLocation
}

export interface KeyChange extends PaperOptions {
  readonly name: string | undefined
  readonly location: OwnerKeyLocation | undefined
  /** The words of the present key, if the user has typed them already. */
  readonly typed?: string | undefined
}

/**
 * Runs a change that replaces the owner key. Without `--paper` or `--no-paper`, a paper key is followed by a paper key, and a user
 * who has typed words is offered one.
 * @returns The result, and whether the new key is on paper.
 */
export async function replaceOwnerKey<Result>(
  context: CommandContext,
  options: KeyChange,
  change: (keys: WordsOptions & NewKeyOptions) => Promise<Result>,
): Promise<{ result: Result; isOnPaper: boolean }> {
  const { name, location, typed, paper } = options
  const sheets = typed === undefined ? [] : [typed]
  const wasOnPaper = location === 'paper' || location === 'pending'
  if (
    isAtTerminal(context) &&
    typed === undefined &&
    (location === 'paper' || location === 'elsewhere')
  ) {
    const reason = `This device does not have the owner key of '${name}'. This change needs its present 24 words.`
    sheets.push(requireTyped(await promptForSheet(context, reason)))
  }
  const isOnPaper = paper ?? (wasOnPaper || (sheets.length > 0 && (await offerPaper(context))))
  if (!isOnPaper) {
    // A process of an older version may have the home open, so the option is sent only where it can matter.
    const result = await askingForWords(context, sheets, (words) =>
      change({ ...words, ...(words.words && { storesNewKey: true }) }),
    )
    return { result, isOnPaper }
  }
  assertMayShowWords(context, options)
  const newWords = await createRecoveryPhrase()
  if (isAtTerminal(context)) await showUntilTypedBack(context, name, newWords)
  else sheets.push(...(await printAndReadBack(context, name, newWords)))
  context.feedback.show(
    'Keep all your sheets, old and new, until the change is confirmed. rookery whoami shows its state.',
  )
  const result = await askingForWords(context, sheets, () =>
    change({ words: sheets.filter((one) => one !== newWords), newWords }),
  )
  return { result, isOnPaper }
}

/** Replaces the owner key of a name, and keeps its devices. */
export async function rotateOwnerKey(
  context: CommandContext,
  calls: HomeCalls,
  name: string,
  options: PaperOptions,
) {
  const location = await findOwnerKeyLocation(calls, name)
  return replaceOwnerKey(context, { ...options, name, location }, (keys) =>
    calls.ask('rotate', { name, ...keys }),
  )
}

async function offerPaper(context: CommandContext): Promise<boolean> {
  context.feedback.show(
    'If the new key is on paper only, a thief of this device cannot take your name. You then need the words for each change of devices.',
  )
  if (context.options.yes) return true
  return !/^no?$/i.test(await promptForLine(context, 'Keep the new key on paper only? [Y/n] '))
}

const advice = [
  'Write down these NEW words and your name. No device will store them, and they cannot be shown again.',
  'You need them to change devices or home nodes. If you lose them, the name can never change again.',
  'Anybody who has them can take the name. Your contacts will be asked to accept the new key.',
]

async function showUntilTypedBack(
  context: CommandContext,
  name: string | undefined,
  newWords: string,
): Promise<void> {
  for (let remark: string[] = []; ;) {
    await onPrivateScreen(context, () => {
      for (const line of [...remark, ...formatSheet(name, newWords), '', ...advice])
        context.feedback.show(line)
      return promptForLine(context, 'Press Enter to hide the words, or Ctrl-C to change nothing. ')
    })
    const typed = await promptForPhrase(
      context,
      'Type all 24 NEW words from your sheet, or press Enter to see them again.',
    )
    if (typed === newWords) return
    remark =
      typed === undefined ? [] : ['Those were other words. Compare your sheet with these.', '']
  }
}

/**
 * Prints the new words for a script, which must send them back on stdin.
 * @returns All sheets on stdin.
 */
async function printAndReadBack(
  context: CommandContext,
  name: string | undefined,
  newWords: string,
): Promise<string[]> {
  context.print({ name, newWords }, formatSheet(name, newWords))
  for (const line of advice) context.feedback.show(line)
  context.feedback.show('Reading the new words back from stdin, with the present ones if needed.')
  const sheets = await readSheetsFromStdin(context)
  if (sheets.includes(newWords)) return sheets
  throw new UsageError('The new words were not typed back. Nothing was changed.')
}
