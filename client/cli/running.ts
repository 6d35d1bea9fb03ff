/** The context that every command receives, and the helpers that open and close its home and connection. */
import type { Client } from '../core/connect.js'
import { givenInvite } from '../library/homes/given-invite.js'
import { type InviteFaults, inviteFor } from '../library/homes/invite-for.js'
import type { Ways } from '../library/homes/mixnet.js'
import {
  type Connecting,
  type OpenedHome,
  openHomeForCommand,
} from '../library/homes/opened-home.js'
import { noteProblem } from '../library/report/problems.js'
import type { CarrierConfiguration } from '../mixnet/open-carrier.js'
import { writingTo } from '../platform/files/disk.js'
import { OutputError } from '../platform/files/stdout.js'
import { hereOrThere, untilFree } from '../rpc/connection/home-elsewhere.js'
import { tellAsker } from '../rpc/server/asker.js'
import { HomeError } from '../store/errors.js'
import { defaultHome, type Home, hasHome } from '../store/home.js'
import type { PassphraseSource } from '../store/sealed-keys.js'
import { exitCodes, failureOf, UsageError } from './exit-codes.js'
import { createFeedback, type Feedback } from './feedback.js'
import { warningOf } from './messaging/show-messages.js'
import { type MixnetOptions, mixnetOf, storedMixnet } from './mixnet.js'
import { forHome } from './next-steps.js'
import { plainJson, plainLine } from './plain-text.js'
import type { Terminal } from './terminal.js'

export interface GlobalOptions extends MixnetOptions {
  readonly home?: string | undefined
  /** The value of `--home`, if it was given on the command line. Suggested commands must repeat it. */
  readonly typedHome?: string | undefined
  readonly passphraseFile?: string | undefined
  readonly json: boolean
  readonly verbose: boolean
  readonly timeoutMs: number
  /** The average delay before receipts are sent. */
  readonly receiptDelayMs?: number
}

/** The environment in which a command runs. */
export interface Surroundings {
  readonly signal: AbortSignal
  readonly terminal: Terminal
  readonly version: string
  /** The folder of the home. It overrides `--home`. */
  readonly home?: string | undefined
  /** Transport factories for an in-process mixnet, which replace the mixnet that the home is configured for. */
  readonly ways?: Ways | undefined
}

export interface Running extends Surroundings {
  readonly options: GlobalOptions
  readonly feedback: Feedback
  /** Provides the passphrase of the home's keys. */
  readonly passphrase: PassphraseSource
  /** Prints a result to stdout: `data` as one JSON object with `--json`, and otherwise `lines`. */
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

/**
 * Opens the home without connecting, runs `work`, and closes the home.
 * @param opening With `create`, a missing home is created.
 */
export function withHome<T>(
  running: Running,
  opening: Pick<Opening, 'create'>,
  work: (home: Home) => Promise<T>,
): Promise<T> {
  return withOpenedHome(running, opening, ({ home }) => work(home))
}

interface Opening {
  readonly create: boolean
  /** How to connect to the federation. If undefined, the home stays offline. */
  readonly connecting?: Connecting
  /** Whether the command runs until it is stopped. */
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
          const { unlistedError } = await import('./messaging/own-names.js')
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

/** Reads or prompts for the home's existing passphrase. */
export function knownPassphrase({ passphrase }: Running): ReturnType<PassphraseSource> {
  const isNew = false
  return passphrase(isNew)
}

/** Records an error for `rookery report`. Usage errors are not recorded. */
export function noteFailure(error: unknown): void {
  if (failureOf(error)?.exitCode !== exitCodes.usage) noteProblem('command', error)
}

/**
 * Checks that a long-running command was stopped by the user.
 * @throws HomeError `ended` if the process that has the home open exited instead; OutputError if stdout can no longer
 *   be written
 */
export function expectStoppedByUser({ signal }: Pick<Running, 'signal'>): void {
  if (isReasonToTell(signal.reason)) throw signal.reason
}

/**
 * Whether an abort reason means that something other than the user stopped the command, so that it must be reported.
 */
export function isReasonToTell(reason: unknown): reason is HomeError | OutputError {
  return reason instanceof HomeError || reason instanceof OutputError
}

export interface Connected extends OpenedHome {
  readonly client: Client
}

/** The requirements of a command for its connection. */
export interface Wanted extends Pick<Opening, 'isStaying'> {
  /** An invite to use instead of the stored one. The home saves it once it has been verified. */
  readonly newInvite?: string
  /** Whether the command uses private keys. If so, the passphrase is requested before connecting. */
  readonly keys?: boolean
  /** Whether the command writes to other users. If so, nodes must not be able to see whose contacts they are. */
  readonly contacts?: boolean
  /** Checks the command's preconditions on the home before connecting. */
  readonly expect?: (home: Home) => Promise<unknown>
}

/** Opens the home, connects to its federation, runs `work`, and closes both. */
export async function withClient<T>(
  running: Running,
  { newInvite, keys = false, contacts = false, expect, ...opening }: Wanted,
  work: (connected: Connected) => Promise<T>,
): Promise<T> {
  const { options, feedback, ways } = running
  // Validate the mixnet options before a home is created.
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
    // This cannot happen: a failure to connect has already thrown.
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

/** Returns the stored invite and mixnet configuration of a home. */
export function settingsOf(home: Home) {
  return { invite: home.setting('invite'), mixnet: home.setting('mixnet') }
}

/**
 * Reads the stored invite and mixnet configuration, even if another process has the home open. It needs no passphrase.
 */
export function settingsFor(running: Running): Promise<ReturnType<typeof settingsOf>> {
  return hereOrThere(
    running,
    () => withHome(running, { create: false }, async (home) => settingsOf(home)),
    async (remote) => remote,
  )
}

export function mixnetFor(home: Home): CarrierConfiguration | undefined {
  const stored = home.setting('mixnet')
  return stored === undefined ? undefined : storedMixnet(stored)
}
