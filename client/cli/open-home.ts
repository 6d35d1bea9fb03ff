/** Opens the home for a command, with or without a connection, and closes it afterwards. */
import { HomeError, parseEnteredInvite } from '../library/helpers.js'
import {
  defaultHome,
  givenOrStoredInvite,
  type Home,
  type HomeConnectOptions,
  hasHome,
  type InviteErrors,
  type OpenedHome,
  openHomeForCommand,
  recordProblem,
} from '../library/home.js'
import type { Client } from '../library/index.js'
import { withDiskErrors } from '../platform/files/disk-errors.js'
import { openWhenUnlocked, runLocallyOrRemotely } from '../rpc/connection/locked-home.js'
import { UsageError } from '../rpc/failures.js'
import { inviteAndMixnetOf } from '../rpc/home-settings.js'
import { reportProgressToCaller } from '../rpc/server/current-caller.js'
import { urgentWarningOfEvent } from '../tui/text/format-messages.js'
import type { CommandContext } from './command-context.js'
import { exitCodeOf, exitCodes } from './exit-codes.js'
import { mergeMixnetConfiguration, savedMixnetConfigOf } from './mixnet.js'
import { createNoticePrinter } from './standing-notices.js'

/**
 * Opens the home without connecting, runs `work`, and closes the home.
 * @param opening With `create`, a missing home is created.
 */
export function withOfflineHome<T>(
  running: CommandContext,
  opening: Pick<HomeOpeningOptions, 'create'>,
  work: (home: Home) => Promise<T>,
): Promise<T> {
  return withOpenedHome(running, opening, ({ home }) => work(home))
}

interface HomeOpeningOptions {
  readonly create: boolean
  /** How to connect to the federation. If undefined, the home stays offline. */
  readonly connecting?: HomeConnectOptions
  /** Whether the command runs until it is stopped. */
  readonly isStaying?: boolean
}

function withOpenedHome<T>(
  running: CommandContext,
  { create, connecting, isStaying = false }: HomeOpeningOptions,
  work: (opened: OpenedHome) => Promise<T>,
): Promise<T> {
  const { options, feedback, signal, passphrase } = running
  const { timeoutMs, receiptDelayMs } = options
  const warn = (sentence: string) => feedback.show(`Warning: ${sentence}`)
  const notices = createNoticePrinter(running, warn)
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
          notices.onEvent(event)
          const warning = urgentWarningOfEvent(event)
          if (warning === undefined) reportProgressToCaller(feedback, event)
          else warn(warning)
        },
      },
      command: {
        signal,
        isWriting: false,
        isStaying,
        async notListedError(home, name) {
          const { deviceNotListedError } = await import('../rpc/server/own-names.js')
          return deviceNotListedError(home, name)
        },
        onLeaving: () => feedback.doing('Sending receipts and unsent messages'),
      },
    })
  return withDiskErrors(options.home ?? defaultHome(), async () => {
    try {
      const opened = await openWhenUnlocked(running, open)
      try {
        return await work(opened)
      } catch (error) {
        recordErrorForProblemReport(error)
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

/** Records an error for `rookery report`. Usage errors are not recorded. */
export function recordErrorForProblemReport(error: unknown): void {
  if (exitCodeOf(error) !== exitCodes.usage) recordProblem('command', error)
}

export interface ConnectedHome extends OpenedHome {
  readonly client: Client
}

/** The requirements of a command for its connection. */
export interface ConnectionRequirements extends Pick<HomeOpeningOptions, 'isStaying'> {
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
export async function withConnectedClient<T>(
  running: CommandContext,
  { newInvite, keys = false, contacts = false, expect, ...opening }: ConnectionRequirements,
  work: (connected: ConnectedHome) => Promise<T>,
): Promise<T> {
  const { options, feedback, ways } = running
  // Validate the mixnet options before a home is created.
  if (!hasHome(options.home)) mergeMixnetConfiguration(options, undefined)
  const given = newInvite === undefined ? undefined : parseEnteredInvite(newInvite)
  const connecting = {
    async choose(home: Home) {
      const invite = givenOrStoredInvite(home.setting('invite'), given, createInviteErrors(home))
      const mixnet = mergeMixnetConfiguration(options, savedMixnetConfigOf(home))
      await expect?.(home)
      return { invite, mixnet, invitation: given?.code }
    },
    usesKeys: keys,
    hidesContacts: contacts,
    savesSettings: given !== undefined,
    onConnecting: () => feedback.doing('Connecting to the mixnet'),
    transports: ways,
  }
  const wanted = { ...opening, create: given !== undefined, connecting }
  return withOpenedHome(running, wanted, ({ client, ...opened }) => {
    // This cannot happen: a failure to connect has already thrown.
    if (client === undefined) throw new Error('A connection without a client.')
    return work({ ...opened, client })
  })
}

export function createInviteErrors({ folder }: Home): InviteErrors {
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

/**
 * Reads the current invite and the mixnet configuration, even if another process has the home open. It needs no passphrase.
 */
export function readHomeSettings(running: CommandContext): ReturnType<typeof inviteAndMixnetOf> {
  return runLocallyOrRemotely(
    running,
    () => withOfflineHome(running, { create: false }, (home) => inviteAndMixnetOf(home)),
    async (remote) => remote,
  )
}
