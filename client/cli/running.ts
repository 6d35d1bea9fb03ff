/** What every command has at hand, and how it is taken apart again. */

import { givenInvite, HomeError } from '../library/helpers.js'
import {
  type Connecting,
  defaultHome,
  type Home,
  hasHome,
  type InviteFaults,
  inviteFor,
  mixnetFor,
  noteProblem,
  type OpenedHome,
  openHomeForCommand,
  settingsOf,
  type Ways,
} from '../library/home.js'
import type { Client, PassphraseSource } from '../library/index.js'
import { writingTo } from '../platform/files/disk.js'
import { OutputError } from '../platform/files/stdout.js'
import { hereOrThere, untilFree } from '../rpc/connection/home-elsewhere.js'
import { plainJson } from '../rpc/connection/plain-json.js'
import { UsageError } from '../rpc/failures.js'
import { tellAsker } from '../rpc/server/asker.js'
import { plainLine } from '../tui/text/plain-text.js'
import { warningOf } from '../tui/text/show-messages.js'
import { type ExitCode, exitCodeOf, exitCodes } from './exit-codes.js'
import { createFeedback, type Feedback } from './feedback.js'
import type { Environment } from './global-options.js'
import { type MixnetOptions, mixnetOf } from './mixnet.js'
import { forHome } from './next-steps.js'
import type { Terminal } from './terminal.js'

export interface GlobalOptions extends MixnetOptions {
  readonly home?: string | undefined
  /** The same, if it was typed: a command that is proposed needs it, too. */
  readonly typedHome?: string | undefined
  readonly passphraseFile?: string | undefined
  readonly json: boolean
  readonly verbose: boolean
  readonly timeoutMs: number
  /** How long receipts wait, on average. */
  readonly receiptDelayMs?: number
}

/** Where a command runs. */
export interface Surroundings {
  readonly signal: AbortSignal
  readonly terminal: Terminal
  readonly version: string
  /** The home's folder, whatever is said. */
  readonly home?: string | undefined
  /** Into a mixnet of this process, instead of the one that the home names. */
  readonly ways?: Ways | undefined
  /** Runs a command line that another process sends to this one. It is passed in because the runner imports every command. */
  readonly runCommand: CommandRunner
}

export interface ProgramOptions extends Omit<Surroundings, 'runCommand'> {
  readonly env: Environment
}

export type CommandRunner = (words: readonly string[], options: ProgramOptions) => Promise<ExitCode>

export interface Running extends Surroundings {
  readonly options: GlobalOptions
  readonly feedback: Feedback
  /** Of the home's keys. */
  readonly passphrase: PassphraseSource
  /** Data: one JSON object with --json, otherwise lines for people. */
  print(data: object, lines: readonly string[]): void
}

export function createRunning(said: GlobalOptions, surroundings: Surroundings): Running {
  const { terminal, home = said.home } = surroundings
  const options = { ...said, home }
  const { verbose, json, passphraseFile: file } = options
  const plain = createFeedback({ stream: terminal.feedback, verbose })
  const feedback = {
    ...plain,
    show: (line: string) => plain.show(forHome(line, options.typedHome)),
  }
  return {
    ...surroundings,
    options,
    feedback,
    passphrase(isNew) {
      feedback.done()
      return terminal.passphrase({ file, isNew })
    },
    print(data, lines) {
      feedback.done()
      const text = json ? plainJson(data) : lines.map(plainLine).join('\n')
      terminal.write(`${text}\n`)
    },
  }
}

/** Opens the home without asking anybody. @param opening `create` makes it where it is not there */
export function withHome<T>(
  running: Running,
  opening: Pick<Opening, 'create'>,
  work: (home: Home) => Promise<T>,
): Promise<T> {
  return withOpenedHome(running, opening, ({ home }) => work(home))
}

interface Opening {
  readonly create: boolean
  /** Undefined: nobody is asked. */
  readonly connecting?: Connecting
  /** Whether the command goes on until it is stopped. */
  readonly isStaying?: boolean
}

function withOpenedHome<T>(
  running: Running,
  { create, connecting, isStaying = false }: Opening,
  work: (opened: OpenedHome) => Promise<T>,
): Promise<T> {
  const { options, feedback, signal, passphrase } = running
  const { timeoutMs, receiptDelayMs } = options
  const open = () =>
    openHomeForCommand({
      home: options.home,
      create,
      passphrase,
      connecting,
      options: {
        timeoutMs,
        ...(receiptDelayMs !== undefined && { receiptDelayMs }),
        onEvent(event) {
          const warning = warningOf(event)
          if (warning === undefined) tellAsker(feedback, event)
          else feedback.show(`Warning: ${warning}`)
        },
      },
      command: {
        signal,
        isWriting: false,
        isStaying,
        async unlisted(home, name) {
          const { unlistedError } = await import('../rpc/server/own-names.js')
          return unlistedError(home, name)
        },
        onLeaving: () => feedback.doing('Sending receipts and unsent messages'),
      },
    })
  return writingTo(options.home ?? defaultHome(), async () => {
    try {
      const opened = await untilFree(running, open)
      try {
        return await work(opened)
      } catch (error) {
        noteFailure(error)
        throw error
      } finally {
        feedback.done()
        await opened.close()
      }
    } finally {
      feedback.done()
    }
  })
}

/** Asks for the passphrase that the home has. */
export function knownPassphrase({ passphrase }: Running): ReturnType<PassphraseSource> {
  const isNew = false
  return passphrase(isNew)
}

/** For `rookery report`. What was typed wrong is no problem. */
export function noteFailure(error: unknown): void {
  if (exitCodeOf(error) !== exitCodes.usage) noteProblem('command', error)
}

/**
 * For a command that goes on until it is stopped.
 * @throws HomeError `ended`: not by its user, but because the process that has the home open ends; OutputError: nobody
 *   can read what it prints
 */
export function expectStoppedByUser({ signal }: Pick<Running, 'signal'>): void {
  if (isReasonToTell(signal.reason)) throw signal.reason
}

/** Whether a command was stopped by somebody else than its user. */
export function isReasonToTell(reason: unknown): reason is HomeError | OutputError {
  return reason instanceof HomeError || reason instanceof OutputError
}

export interface Connected extends OpenedHome {
  readonly client: Client
}

/** What a command needs of the connection. */
export interface Wanted extends Pick<Opening, 'isStaying'> {
  /** Instead of what the home says; kept once it has proved right. */
  readonly newInvite?: string
  /** Whether private keys will be used: the passphrase is asked for first. */
  readonly keys?: boolean
  /** Whether others are written to: nodes must not see whose contacts they are. */
  readonly contacts?: boolean
  /** Looks for what has to be there, before anybody is asked. */
  readonly expect?: (home: Home) => Promise<unknown>
}

/** Connects as the home says. */
export async function withClient<T>(
  running: Running,
  { newInvite, keys = false, contacts = false, expect, ...opening }: Wanted,
  work: (connected: Connected) => Promise<T>,
): Promise<T> {
  const { options, feedback, ways } = running
  // What is wrong is said before a home is made.
  if (!hasHome(options.home)) mixnetOf(options, undefined)
  const given = newInvite === undefined ? undefined : givenInvite(newInvite)
  const connecting = {
    async choose(home: Home) {
      const invite = inviteFor(home.setting('invite'), given, inviteFaults(home))
      const mixnet = mixnetOf(options, mixnetFor(home))
      await expect?.(home)
      return { invite, mixnet, invitation: given?.code }
    },
    usesKeys: keys,
    hidesContacts: contacts,
    isKept: given !== undefined,
    onConnecting: () => feedback.doing('Connecting to the mixnet'),
    ways,
  }
  const wanted = { ...opening, create: given !== undefined, connecting }
  return withOpenedHome(running, wanted, ({ client, ...opened }) => {
    // Otherwise it would have been an error.
    if (client === undefined) throw new Error('A connection without a client.')
    return work({ ...opened, client })
  })
}

export function inviteFaults({ folder }: Home): InviteFaults {
  return {
    missing() {
      const sentence = `The home in ${folder} has not joined a federation yet. Run: rookery init INVITE`
      return new HomeError('missing', sentence)
    },
    otherFederation(known) {
      const sentence = `The home in ${folder} already belongs to federation ${known}. To join another one, use --home with another folder.`
      return new UsageError(sentence)
    },
  }
}

/** The same of a command's home, also where it is open elsewhere. Nobody is asked for a passphrase. */
export function settingsFor(running: Running): Promise<ReturnType<typeof settingsOf>> {
  return hereOrThere(
    running,
    () => withHome(running, { create: false }, async (home) => settingsOf(home)),
    async (remote) => remote,
  )
}
