/** A home that is open for a command, and connected as far as the command needs it. Several names may speak in it. */
import { parseInvite } from '../../../proto/invites/invite.js'
import type { Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { isOutOfReach } from '../../core/requests/failures.js'
import type { CarrierConfiguration } from '../../mixnet/open-carrier.js'
import type { TrafficControl } from '../../mixnet/traffic-modes.js'
import { type Home, openHome } from '../../store/home.js'
import type { PassphraseSource } from '../../store/sealed-keys.js'
import { createListeners } from '../listeners.js'
import type { CommandNeeds } from '../messenger/active-name.js'
import type { ActiveNames } from '../messenger/active-names.js'
import { nativeChecks } from '../polls/count-natively.js'
import { keepProblems, loadProblems } from '../report/kept-problems.js'
import { noteProblem } from '../report/problems.js'
import type { CommonOptions } from '../rookery.js'
import { federationOf } from './invite-for.js'
import { type Ways, waysInto } from './mixnet.js'

/** Whom a home asks, and how. */
export interface HomeConnection {
  /** Of the federation. */
  readonly invite: string
  readonly mixnet: CarrierConfiguration
  /** A code that came with the invite. */
  readonly invitation?: string | undefined
}

/** How `openHomeForCommand` connects to the federation. */
export interface Connecting {
  /** Asked before anything is unlocked or connected. @throws what is wrong with the home */
  readonly choose: (home: Home) => Promise<HomeConnection>
  /** Whether private keys will be used: the passphrase is asked for first. */
  readonly usesKeys: boolean
  /** Whether others are written to, each by a way of its own: nodes must not see whose contacts they are. */
  readonly hidesContacts: boolean
  /** Whether the home keeps what was chosen, once it has proved right. */
  readonly isKept: boolean
  /** Told when the passphrase was given. */
  readonly onConnecting: () => void
  /** Goes on without anybody who can be reached; undefined: that is an error. */
  readonly onOffline?: ((reason: ClientError) => void) | undefined
  /** Into a mixnet of this process, instead of the one that was chosen. */
  readonly ways?: Ways | undefined
}

/** The options of `openHomeForCommand`. */
export interface HomeOpening {
  /** A folder, which is `defaultHome()` when undefined; or a home that is open, and stays so. */
  readonly home: Home | string | undefined
  /** Makes the home where it is not there. */
  readonly create: boolean
  readonly passphrase: PassphraseSource
  /** Undefined: nobody is asked. */
  readonly connecting?: Connecting | undefined
  /** Of whoever speaks. */
  readonly options: Omit<CommonOptions, 'name' | 'signal'>
  readonly command: Omit<CommandNeeds, 'unlisted'> & {
    readonly unlisted: (home: Home, name: string) => Promise<ClientError>
  }
}

/** A home that this process has open, and its connection. `activeName` returns the Rookery of one of its names. */
export interface OpenedHome extends ActiveNames {
  readonly home: Home
  /** Undefined: nobody can be reached. */
  readonly client: Client | undefined
  /** Undefined if nobody can be reached, or the carrier has no traffic modes. */
  readonly trafficControl: TrafficControl | undefined
  /** How long that took; 0 when nobody was asked. */
  readonly connectMs: number
  /** Lets what is on its way leave, and closes everything that was opened for this. */
  close(): Promise<void>
}

/**
 * Opens or creates a home without choosing a name, and connects if `connecting` is given.
 * @throws HomeError, ClientError, and what `choose` throws
 */
export async function openHomeForCommand(opening: HomeOpening): Promise<OpenedHome> {
  const { home: asked, create, passphrase, connecting, command } = opening
  const isOpen = typeof asked === 'object'
  const { signal } = command
  const home = isOpen ? asked : openHome({ folder: asked, create, passphrase, signal })
  if (!isOpen) loadProblems(home)
  const closeHome = async () => {
    if (isOpen) return
    try {
      await keepProblems(home)
    } finally {
      home.close()
    }
  }
  try {
    const connection = connecting && (await connectHome(home, connecting, opening))
    return openedHome(home, connection, opening, closeHome)
  } catch (error) {
    noteProblem('open', error)
    await closeHome()
    throw error
  }
}

interface Connection {
  readonly client: Client
  readonly trafficControl: TrafficControl | undefined
  readonly connectMs: number
}

/** @returns undefined: nobody can be reached */
async function connectHome(
  home: Home,
  { choose, usesKeys, hidesContacts, isKept, onConnecting, onOffline, ways }: Connecting,
  { options, command: { signal } }: HomeOpening,
): Promise<Connection | undefined> {
  const { invite, mixnet, invitation } = await choose(home)
  if (usesKeys) await home.keys.unlock()
  const { timeoutMs, assurance, onEvent } = options
  const { openCarrier, openSeparateCarrier, trafficControl } = waysInto(mixnet, home, timeoutMs)
  const startedMs = performance.now()
  onConnecting()
  try {
    const { connect } = await import('../../core/connect.js')
    const client = await connect({
      invite: { ...parseInvite(invite), code: invitation },
      signal,
      keys: home.keys,
      memory: home.memory,
      onEvent: createListeners(onEvent).tell,
      openCarrier,
      ...(timeoutMs !== undefined && { timeoutMs }),
      ...(assurance !== undefined && { assurance }),
      ...(hidesContacts && { openSeparateCarrier }),
      ...ways,
    })
    const connectMs = performance.now() - startedMs
    try {
      if (isKept) home.saveSettings({ invite, mixnet: JSON.stringify(mixnet) })
    } catch (error) {
      await client.close()
      throw error
    }
    return { client, trafficControl, connectMs }
  } catch (error) {
    noteProblem('connect', error)
    if (onOffline === undefined || !isOutOfReach(error)) throw error
    onOffline(error)
    return undefined
  }
}

function openedHome(
  home: Home,
  { client, trafficControl, connectMs }: Partial<Connection> = {},
  { options, command }: HomeOpening,
  closeHome: () => Promise<void>,
): OpenedHome {
  let activeNames: Promise<ActiveNames> | undefined
  const unlisted = (name: string) => command.unlisted(home, name)

  // Loaded by those who need it: most commands write to nobody.
  async function loadActiveNames(): Promise<ActiveNames> {
    const federationId = client?.federationId ?? federationOf(home)
    if (federationId === undefined) {
      throw new ClientError('invalid-input', 'This home has not joined a federation yet.')
    }
    const { activeNamesIn } = await import('../messenger/active-names.js')
    return activeNamesIn({
      place: home,
      client,
      trafficControl,
      federationId,
      options,
      countChecks: nativeChecks,
      command: { ...command, unlisted },
    })
  }

  return {
    home,
    client,
    trafficControl,
    connectMs: connectMs ?? 0,
    async activeName(name) {
      activeNames ??= loadActiveNames()
      return (await activeNames).activeName(name)
    },
    async close() {
      try {
        await (await activeNames)?.close()
        await client?.close()
      } finally {
        await closeHome()
      }
    },
  }
}
