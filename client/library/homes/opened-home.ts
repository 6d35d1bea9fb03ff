/**
 * Opens a home for a command, and connects to the federation if the command needs it. Several names can be active in
 * the home at once.
 */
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

/** The federation and the mixnet to which a home connects. */
export interface HomeConnection {
  /** The federation's invite. */
  readonly invite: string
  readonly mixnet: CarrierConfiguration
  /** The invitation code that came with the invite, if any. */
  readonly invitation?: string | undefined
}

/** How `openHomeForCommand` connects to the federation. */
export interface Connecting {
  /**
   * Determines the federation and the mixnet. It is called before any key is unlocked or any connection is made.
   * @throws An error if the home is not usable for the command.
   */
  readonly choose: (home: Home) => Promise<HomeConnection>
  /** Whether private keys will be used. If so, the passphrase is requested before connecting. */
  readonly usesKeys: boolean
  /** Whether each contact gets a separate mixnet connection, so that nodes cannot see whose contacts they are. */
  readonly hidesContacts: boolean
  /** Whether to save the chosen invite and mixnet in the home, once the connection has succeeded. */
  readonly isKept: boolean
  /** Called when connecting begins, after the passphrase was entered. */
  readonly onConnecting: () => void
  /**
   * Called if no node can be reached, after which the home is opened offline. Without this callback, that is an error.
   */
  readonly onOffline?: ((reason: ClientError) => void) | undefined
  /** Transports to use instead of the chosen mixnet, for a mixnet that runs in this process. */
  readonly ways?: Ways | undefined
}

/** The options of `openHomeForCommand`. */
export interface HomeOpening {
  /**
   * A folder, which defaults to `defaultHome()`, or a home that is already open. An open home is left open afterwards.
   */
  readonly home: Home | string | undefined
  /** Whether to create the home if it does not exist. */
  readonly create: boolean
  readonly passphrase: PassphraseSource
  /** How to connect. Undefined opens the home offline. */
  readonly connecting?: Connecting | undefined
  /** The options for the Rookery of each active name. */
  readonly options: Omit<CommonOptions, 'name' | 'signal'>
  readonly command: Omit<CommandNeeds, 'unlisted'> & {
    readonly unlisted: (home: Home, name: string) => Promise<ClientError>
  }
}

/** A home that this process has open, and its connection. `activeName` returns the Rookery of one of its names. */
export interface OpenedHome extends ActiveNames {
  readonly home: Home
  /** Undefined when offline. */
  readonly client: Client | undefined
  /** Undefined when offline, or if the transport has no traffic modes. */
  readonly trafficControl: TrafficControl | undefined
  /** How long connecting took. 0 when offline. */
  readonly connectMs: number
  /** Waits briefly for unsent messages, and then closes everything that was opened for the command. */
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

/** Connects to the federation. Returns undefined if no node can be reached and the command may continue offline. */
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

  // Loaded lazily, because most commands send no messages.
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
