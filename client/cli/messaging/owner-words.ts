/** The `words` and `recover` commands: show the 24-word recovery phrase of a name, and recover a name from it. */
import { HomeError, loadRecoveryWords, normalName } from '../../library/helpers.js'
import { openedBy } from '../../library/home.js'
import { asTyped, failureOf, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { ask as askPerson } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import { knownPassphrase, type Running } from '../running.js'
import { tellReachable } from './becoming-reachable.js'
import { reportDevices } from './devices.js'

const wordsInRow = 4

export interface WordsOptions {
  /** The name whose phrase is shown. If undefined, the home's only name. */
  readonly name: string | undefined
  /** Whether to print the phrase even if the output is not a terminal. */
  readonly print: boolean
}

export async function showWords(
  running: Running,
  { name: asked, print }: WordsOptions,
): Promise<ExitCode> {
  const { terminal, feedback } = running
  if (!print && terminal.screen === undefined) {
    const sentence =
      'These words are secret, so they are only shown in a terminal. To print them anyway, add --print.'
    throw new UsageError(sentence)
  }
  return withCalls(running, { as: asked, uses: 'home' }, async ({ name, ask }) => {
    const said = await knownPassphrase(running)
    const { words } = await openedBy(said, (passphrase) => ask('words', { passphrase }))
    running.print({ ok: true, name, words }, [`name: ${name}`, '', ...rowsOf(words.split(' '))])
    feedback.show(
      'Write down the words and the name, and keep the paper safe: anybody who has the words can take over the name.',
    )
    feedback.show(
      `To recover the name on a new device: rookery recover ${name}. You get new words after that, and with each new owner key.`,
    )
    return exitCodes.ok
  })
}

/** Lays the numbered words out in rows, to be read from left to right. */
function rowsOf(words: readonly string[]): string[] {
  const cells = words.map((word, i) => `${String(i + 1).padStart(2)} ${word.padEnd(10)}`)
  return cells.flatMap((_, i) => {
    return i % wordsInRow === 0
      ? [
          cells
            .slice(i, i + wordsInRow)
            .join('')
            .trimEnd(),
        ]
      : []
  })
}

/**
 * Recovers a name from its recovery phrase.
 * @param nameInput If undefined, the name comes from the `name:` line of the input or from this home, or else the user
 *   is asked.
 */
export function recover(running: Running, asked: string | undefined): Promise<ExitCode> {
  const as = asked === undefined ? undefined : normalName(asked)
  return withCalls(running, { as, isNameless: true }, async (calls) => {
    const paper = await paperOf(running)
    const typed = as === undefined ? {} : { name: as }
    const answer = await bringBack(running, calls, { ...paper, ...typed })
    const { name, homes } = answer
    const devices = answer.devices.map((key) => ({ key }))
    reportDevices(running, { ...answer, devices }, [
      `Recovered '${name}'. It has a new owner key, and this is its only device.`,
      forHome(
        'The old words no longer work. Write down the new ones: rookery words',
        running.options.typedHome,
      ),
      'Earlier messages are only in your backups. Your contacts will be asked to accept the new key.',
    ])
    await tellReachable(running, name, async () => homes)
    return exitCodes.ok
  })
}

/**
 * Sends the `recover` request. If the name is unknown, it prompts for the name and tries again.
 * @throws UsageError
 */
async function bringBack(
  running: Running,
  { ask }: Pick<HomeCalls, 'ask'>,
  { name, words }: Paper,
): Promise<AnswerOf<'recover'>> {
  running.feedback.doing('Recovering the name')
  try {
    return await asTyped(() => ask('recover', { words, ...(name !== undefined && { name }) }))
  } catch (error) {
    if (name !== undefined || failureOf(error)?.code !== 'no-name') throw error
  }
  return bringBack(running, { ask }, { name: await askForName(running), words })
}

interface Paper {
  /** The name from the `name:` line that `rookery words` prints above the phrase. */
  readonly name?: string
  readonly words: string
}

const nameLine = /^\s*name:\s*(\S+)\s*$/im

/**
 * Reads the recovery phrase from the terminal or from stdin.
 * @throws UsageError, ClientError `aborted`
 */
async function paperOf(running: Running): Promise<Paper> {
  const { terminal, feedback } = running
  feedback.done()
  const isPerson = terminal.screen !== undefined
  if (isPerson && terminal.isLent) {
    const sentence = 'rookery recover needs the home to itself. Stop the process that has it open.'
    throw new HomeError('locked', sentence)
  }
  const text = isPerson ? await askForWords(running) : await terminal.readAll()
  const name = nameLine.exec(text)?.[1]
  return { ...(name && { name: normalName(name) }), words: text.replace(nameLine, '') }
}

/** Prompts for the phrase, any number of words per line. A line with an unknown word must be typed again. */
async function askForWords(running: Running): Promise<string> {
  const { findWordsFault, ownerWordsCount, typedWords } = await loadRecoveryWords()
  running.feedback.show(`Type your ${ownerWordsCount} recovery words, on one or more lines.`)
  let text = ''
  for (let count = 0; count < ownerWordsCount; count = typedWords(text).length) {
    const longer = `${text} ${await askPerson(running, `From word ${count + 1}: `)}`
    const fault = findWordsFault(longer)
    if (fault?.kind !== 'unknown') text = longer
    else
      running.feedback.show(
        `'${fault.word}' is not a recovery word. Did you mean '${fault.nearest}'?`,
      )
  }
  return text
}

/**
 * Prompts for the name to recover.
 * @throws UsageError if there is no terminal or the answer is empty
 */
async function askForName(running: Running): Promise<string> {
  const sentence = 'Missing name. Use: rookery recover NAME'
  if (running.terminal.screen === undefined) throw new UsageError(sentence)
  const typed = await askPerson(running, 'Name: ')
  if (typed === '') throw new UsageError(sentence)
  return normalName(typed)
}
