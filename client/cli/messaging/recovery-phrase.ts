/** The `words` and `recover` commands: show the 24-word recovery phrase of a name, and recover a name from it. */
import { HomeError, normalizeName } from '../../library/helpers.js'
import { tryEachPassphraseReading } from '../../library/home.js'
import type { NewKeyOptions } from '../../library/index.js'
import { toReportableFailure, UsageError, withUsageErrors } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { type CommandContext, readHomePassphrase } from '../command-context.js'
import { promptForLine as askPerson } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import {
  assertMayShowWords,
  findOwnerKeyLocation,
  formatSheet,
  paperConfirmedText,
  replaceOwnerKey,
  rotateOwnerKey,
} from '../paper-key.js'
import type { PaperOptions } from '../paper-options.js'
import { addHomeOption } from '../suggested-commands.js'
import { nameLine, promptForPhrase, requireTyped } from '../typed-words.js'
import { printChangedDevices } from './devices.js'
import { logInAndReportReachability } from './reachability.js'

export interface RecoveryPhraseOptions extends PaperOptions {
  /** The name whose phrase is shown. If undefined, the home's only name. */
  readonly name: string | undefined
}

export async function showRecoveryPhrase(
  context: CommandContext,
  { name: nameInput, ...options }: RecoveryPhraseOptions,
): Promise<ExitCode> {
  const { feedback } = context
  assertMayShowWords(context, options)
  if (options.paper) return moveKeyToPaper(context, nameInput, options)
  return withHomeCalls(context, { as: nameInput, uses: 'home' }, async ({ name, ask }) => {
    const homePassphrase = await readHomePassphrase(context)
    const { words } = await tryEachPassphraseReading(homePassphrase, (passphrase) =>
      ask('words', { passphrase }),
    )
    context.print({ ok: true, name, words }, formatSheet(name, words))
    feedback.show(
      'Write down the words and the name, and keep the paper safe: anybody who has the words can take over the name.',
    )
    feedback.show(
      `To recover the name on a new device: rookery recover ${name}. You get new words after that, and with each new owner key.`,
    )
    feedback.show(
      'A thief of this device has these words too. To prevent that: rookery words --paper',
    )
    return exitCodes.ok
  })
}

function moveKeyToPaper(
  context: CommandContext,
  as: string | undefined,
  options: PaperOptions,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) => {
    const { result } = await rotateOwnerKey(context, calls, calls.name, options)
    context.print({ ok: true, ...result, isOnPaper: true }, [paperConfirmedText])
    return exitCodes.ok
  })
}

/**
 * Recovers a name from its recovery phrase.
 * @param nameInput If undefined, the name comes from the `name:` line of the input or from this home, or else the user
 *   is asked.
 */
export function recoverNameFromPhrase(
  context: CommandContext,
  nameInput: string | undefined,
  options: PaperOptions,
): Promise<ExitCode> {
  const as = nameInput === undefined ? undefined : normalizeName(nameInput)
  return withHomeCalls(context, { as, isNameless: true }, async (calls) => {
    const location = await findOwnerKeyLocation(calls, as)
    const typed = await promptForRecoveryWords(context)
    const change = { ...options, name: as, location, typed }
    const { result: answer, isOnPaper } = await replaceOwnerKey(context, change, async (keys) => {
      const stdin = typed === undefined ? await context.terminal.readAll() : ''
      const { newWords } = keys
      const endsPaper = newWords === undefined && (location === 'paper' || location === 'pending')
      return recoverPromptingForName(context, calls, {
        name: as ?? nameLine.exec(stdin)?.[1],
        words: [keys.words ?? []].flat().at(-1) ?? (newWords ? '' : stdin.replace(nameLine, '')),
        ...(newWords && { newWords }),
        ...(endsPaper && { storesNewKey: true }),
      })
    })
    const { name, homes } = answer
    const devices = answer.devices.map((key) => ({ key }))
    printChangedDevices(context, { ...answer, devices, isOnPaper }, [
      `Recovered '${name}'. It has a new owner key, and this is its only device.`,
      isOnPaper
        ? paperConfirmedText
        : addHomeOption(
            'The old words no longer work. Write down the new ones: rookery words',
            context.options.typedHome,
          ),
      'Earlier messages are only in your backups. Your contacts will be asked to accept the new key.',
    ])
    await logInAndReportReachability(context, name, async () => homes)
    return exitCodes.ok
  })
}

/**
 * Sends the `recover` request. If the name is unknown, it prompts for the name and tries again.
 * @throws UsageError
 */
async function recoverPromptingForName(
  context: CommandContext,
  { ask }: Pick<HomeCalls, 'ask'>,
  { name, ...keys }: RecoveryInput,
): Promise<ResultOf<'recover'>> {
  context.feedback.doing('Recovering the name')
  try {
    return await withUsageErrors(() =>
      ask('recover', { ...keys, ...(name !== undefined && { name }) }),
    )
  } catch (error) {
    if (name !== undefined || toReportableFailure(error)?.code !== 'no-name') throw error
  }
  return recoverPromptingForName(context, { ask }, { name: await promptForName(context), ...keys })
}

interface RecoveryInput extends NewKeyOptions {
  readonly name: string | undefined
  readonly words: string
}

/**
 * Prompts for the recovery phrase. Returns undefined without a terminal.
 * @throws UsageError, ClientError `aborted`
 */
async function promptForRecoveryWords(context: CommandContext): Promise<string | undefined> {
  const { screen, isLent } = context.terminal
  if (screen === undefined) return undefined
  if (isLent) {
    const errorMessage =
      'rookery recover needs the home to itself. Stop the process that has it open.'
    throw new HomeError('locked', errorMessage)
  }
  return requireTyped(
    await promptForPhrase(
      context,
      'Recovering removes all other devices. The words work only once: afterwards you get new ones.',
      'Type your 24 recovery words, on one or more lines.',
    ),
  )
}

/**
 * Prompts for the name to recover.
 * @throws UsageError if there is no terminal or the answer is empty
 */
async function promptForName(context: CommandContext): Promise<string> {
  const errorMessage = 'Missing name. Use: rookery recover NAME'
  if (context.terminal.screen === undefined) throw new UsageError(errorMessage)
  const typed = await askPerson(context, 'Name: ')
  if (typed === '') throw new UsageError(errorMessage)
  return normalizeName(typed)
}
