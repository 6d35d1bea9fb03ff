/**
 * Opens a home for a command, and connects to the federation if the command needs it. Several names can be active in
 * the home at once.
 */
import { parseInvite } from '../../../proto/invites/invite.js'
import type { Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { isUnreachableError } from '../../core/requests/failures.js'
import type { CarrierConfiguration } from '../../mixnet/open-carrier.js'
import type { TrafficControl } from '../../mixnet/traffic-modes.js'
import { type Home, openHome } from '../../store/home.js'
import type { PassphraseSource } from '../../store/sealed-keys.js'
import { createListeners, type EventListenerSet } from '../listeners.js'
import type { CommandOptions } from '../messenger/active-name.js'
import type { ActiveNames } from '../messenger/active-names.js'
import { loadNativeChecks } from '../polls/count-natively.js'
import { recordProblem } from '../report/problems.js'
import { restoreRecentProblems, saveRecentProblems } from '../report/saved-problems.js'
import type { CommonOptions } from '../rookery.js'
import { federationIdOf } from './choose-invite.js'
import { createTransportFactories, type TransportFactories } from './mixnet.js'

/** The federation and the mixnet to which a home connects. */
export interface HomeConnection {
  /** The federation's invite. */
  readonly invite: string
  readonly mixnet: CarrierConfiguration
  /** The invitation code that came with the invite, if any. */
  readonly invitation?: string | undefined
}

/** How `openHomeForCommand` connects to the federation. */
export interface HomeConnectOptions {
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
  readonly savesSettings: boolean
  /** Called when connecting begins, after the passphrase was entered. */
  readonly onConnecting: () => void
  /**
   * Called if no node can be reached, after which the home is opened offline. Without this callback, that is an error.
   */
  readonly onOffline?: ((reason: ClientError) => void) | undefined
  /** Transports to use instead of the chosen mixnet, for a mixnet that runs in this process. */
  readonly transports?: TransportFactories | undefined
}

/** The options of `openHomeForCommand`. */
export interface CommandHomeOptions {
  /**
   * A folder, which defaults to `defaultHome()`, or a home that is already open. An open home is left open afterwards.
   */
  readonly home: Home | string | undefined
  /** Whether to create the home if it does not exist. */
  readonly create: boolean
  readonly passphrase: PassphraseSource
  /** How to connect. Undefined opens the home offline. */
  readonly connecting?: HomeConnectOptions | undefined
  /** The options for the Rookery of each active name. */
  readonly options: Omit<CommonOptions, 'name' | 'signal'>
  readonly command: Omit<CommandOptions, 'notListedError'> & {
    readonly notListedError: (home: Home, name: string) => Promise<ClientError>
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
export async function openHomeForCommand(opening: CommandHomeOptions): Promise<OpenedHome> {
  const { home: homeOrFolder, create, passphrase, connecting, command } = opening
  const isOpen = typeof homeOrFolder === 'object'
  const { signal } = command
  const home = isOpen
    ? homeOrFolder
    : openHome({ folder: homeOrFolder, create, passphrase, signal })
  if (!isOpen) restoreRecentProblems(home)
  const closeHome = async () => {
    if (isOpen) return
    try {
      await saveRecentProblems(home)
    } finally {
      home.close()
    }
  }
  try {
    const connection = connecting && (await connectHomeToFederation(home, connecting, opening))
    return createOpenedHome(home, connection, opening, closeHome)
  } catch (error) {
    recordProblem('open', error)
    await closeHome()
    throw error
  }
}

interface FederationConnection {
  readonly client: Client
  readonly trafficControl: TrafficControl | undefined
  readonly connectMs: number
  /** The listeners for the events of the client, which all active names share. */
  readonly clientListeners: EventListenerSet
}

/** Connects to the federation. Returns undefined if no node can be reached and the command may continue offline. */
async function connectHomeToFederation(
  home: Home,
  {
    choose,
    usesKeys,
    hidesContacts,
    savesSettings,
    onConnecting,
    onOffline,
    transports,
  }: HomeConnectOptions,
  { options, command: { signal } }: CommandHomeOptions,
): Promise<FederationConnection | undefined> {
  const { invite, mixnet, invitation } = await choose(home)
  if (usesKeys) await home.keys.unlock()
  const { timeoutMs, assurance, onEvent } = options
  const { openCarrier, openSeparateCarrier, trafficControl } = createTransportFactories(
    mixnet,
    home,
    timeoutMs,
  )
  const startedMs = performance.now()
  onConnecting()
  try {
    const { connect } = await import('../../core/connect.js')
    const { watchOwnNames } = await import('../own-names/watch-own-names.js')
    const clientListeners = createListeners(onEvent)
    const client = await connect({
      invite: { ...parseInvite(invite), code: invitation },
      signal,
      keys: home.keys,
      memory: await watchOwnNames(home, clientListeners.tell, { mayUseKeys: usesKeys }),
      onEvent: clientListeners.tell,
      openCarrier,
      ...(timeoutMs !== undefined && { timeoutMs }),
      ...(assurance !== undefined && { assurance }),
      ...(hidesContacts && { openSeparateCarrier }),
      ...transports,
    })
    const connectMs = performance.now() - startedMs
    try {
      if (savesSettings) home.saveSettings({ invite, mixnet: JSON.stringify(mixnet) })
    } catch (error) {
      await client.close()
      throw error
    }
    return { client, trafficControl, connectMs, clientListeners }
  } catch (error) {
    recordProblem('connect', error)
    if (onOffline === undefined || !isUnreachableError(error)) throw error
    onOffline(error)
    return undefined
  }
}

function createOpenedHome(
  home: Home,
  { client, trafficControl, connectMs, clientListeners }: Partial<FederationConnection> = {},
  { options, command }: CommandHomeOptions,
  closeHome: () => Promise<void>,
): OpenedHome {
  let activeNames: Promise<ActiveNames> | undefined
  const notListedError = (name: string) => command.notListedError(home, name)

  // Loaded lazily, because most commands send no messages.
  async function loadActiveNames(): Promise<ActiveNames> {
    const federationId = client?.federationId ?? federationIdOf(home)
    if (federationId === undefined) {
      throw new ClientError('invalid-input', 'This home has not joined a federation yet.')
    }
    const { createActiveNames } = await import('../messenger/active-names.js')
    return createActiveNames({
      clientListeners,
      place: home,
      client,
      trafficControl,
      federationId,
      options,
      countChecks: loadNativeChecks,
      command: { ...command, notListedError },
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
