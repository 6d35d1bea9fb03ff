/** Opens the home for a command, with or without a connection, and closes it afterwards. */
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
} from '../library/home.js'
import type { Client } from '../library/index.js'
import { writingTo } from '../platform/files/disk.js'
import { hereOrThere, untilFree } from '../rpc/connection/home-elsewhere.js'
import { UsageError } from '../rpc/failures.js'
import { tellAsker } from '../rpc/server/asker.js'
import { warningOf } from '../tui/text/show-messages.js'
import { exitCodeOf, exitCodes } from './exit-codes.js'
import { mixnetOf } from './mixnet.js'
import type { Running } from './running.js'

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

/** For `rookery report`. What was typed wrong is no problem. */
export function noteFailure(error: unknown): void {
  if (exitCodeOf(error) !== exitCodes.usage) noteProblem('command', error)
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
