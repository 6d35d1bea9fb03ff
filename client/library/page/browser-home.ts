/** A home that stays open while its connections come and go, for a web client that also works offline. */
import { text } from '../../../proto/basics/input-validators.js'
import { type FederationInvite, formatInvite } from '../../../proto/invites/invite.js'
import type { CallOptions } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { deviceKeysOrOwnerKey } from '../../core/names/own-keys.js'
import type { TrafficControl } from '../../mixnet/traffic-modes.js'
import type { TransportState } from '../../mixnet/transport.js'
import type { ScryptCost } from '../../store/cipher.js'
import { backedUpDeviceKeysOf } from '../../store/former-devices.js'
import type { Vault } from '../../store/vault.js'
import { pendingDeviceRequests } from '../devices/device-requests.js'
import { keyToReplace, localOwnerKey } from '../devices/owner-key.js'
import { openInPlace } from '../homes/open-in-place.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { createListeners } from '../listeners.js'
import { listNamesWithUsableKey } from '../messenger/own-names.js'
import { restoreOptionsSchema } from '../option-schemas.js'
import type { CommonOptions, Rookery, RookeryEvent } from '../rookery.js'
import { validateArgument, validateOptions } from '../validate-calls.js'
import { homeDatabaseName, openPageHome } from './home.js'
import { browserTransportFactories, type PageMixnet, serializeMixnetSetting } from './transports.js'

/** Identifies a home in this browser, and unlocks it. */
export interface BrowserHomeOptions {
  /** The name of the home. */
  readonly home: string
  readonly passphrase: string
  /** The cost of trying a passphrase, as in `PageOptions`. It applies only to a new home. */
  readonly scryptCost?: ScryptCost | undefined
}

/** The options of `BrowserHome.openRookery`. */
export interface SessionOptions extends Omit<CommonOptions, 'onEvent'> {
  /** The invite of the home's federation. */
  readonly invite: FederationInvite
  readonly mixnet: PageMixnet
  /** Without a connection the Rookery is offline: it reads the history, and queues what is sent. */
  readonly connection?: ConnectionOptions | undefined
}

/** Steers and observes a connection to the mixnet. */
export interface ConnectionOptions {
  /** Sets the cover traffic. The Rookery has no `traffic` of its own, and its calls do not count as activity of the user. */
  readonly trafficControl: TrafficControl
  /** Reports the state of the connection. After `failed` or `closed`, only a new Rookery can connect again. */
  readonly onState?: (state: TransportState, reason?: string) => void
}

/** The options of `BrowserHome.resume`. */
export interface ResumeOptions extends CallOptions {
  /** Is called when an interrupted replacement of the owner key has been completed. The name has new `words` then. */
  readonly onKeyReplaced?: () => void
}

/** An open home. No other tab can open it until it is closed. */
export interface BrowserHome {
  /** The invite that the home has stored, or undefined if it has never connected. */
  readonly invite: string | undefined
  /**
   * Opens a Rookery on this home. Closing it leaves the home open, and leaves unsent messages to the next Rookery. Only one Rookery
   * at a time may handle messages: the next one may connect early, but close the previous one before any other call.
   * @throws ClientError `invalid-input`, `unreachable`, `timeout`, `misbehaviour`
   */
  openRookery(options: SessionOptions): Promise<Rookery>
  /**
   * Starts a connected Rookery as its `start` does. Before that, it completes an interrupted `recover` or `devices.lost`, and lets a
   * restored home replace the devices of its backup. It does nothing if the Rookery has no name.
   * @throws ClientError `not-owner` if the name does not list this device; `pending`, `timeout`, `unreachable`
   */
  resume(rookery: Rookery, options?: ResumeOptions): Promise<void>
  /** Subscribes to the events of every Rookery that is opened on this home. @returns a function that unsubscribes */
  onEvent(listener: (event: RookeryEvent) => void): () => void
  /** Returns the names for which this home has a valid key, or has a registration under way. */
  names(): Promise<readonly string[]>
  /**
   * Returns a name that has removed this device and whose conversations are still here, provided that the home has no other name.
   * Pass it to `openRookery` as `name` to read them.
   */
  droppedName(federationId: Uint8Array): Promise<string | undefined>
  /** Returns whether the home comes from a backup and has not yet replaced the devices of that backup. */
  isRestored(name: string): boolean
  /** Returns the public owner key of a name, or undefined if this home does not have the private key. */
  ownerKey(name: string): Promise<Uint8Array | undefined>
  /** Returns a vault with which the client can encrypt data of its own, such as drafts, under the home's key. */
  vault(): Promise<Vault>
  /** Releases the home. Close its Rookery first. */
  close(): Promise<void>
}

const optionKinds = restoreOptionsSchema(text)

/**
 * Opens a home of this browser without connecting, and creates it if it does not exist.
 * @throws HomeError `locked` (another tab has it open), `passphrase`, `damaged`
 */
export async function openBrowserHome(options: BrowserHomeOptions): Promise<BrowserHome> {
  const { home, passphrase, scryptCost } = validateOptions(
    optionKinds,
    options,
    'openBrowserHome()',
  )
  validateArgument(text, home, "'home' of openBrowserHome()")
  validateArgument(text, passphrase, "'passphrase' of openBrowserHome()")
  const place = await openPageHome({ name: home, passphrase, scryptCost })
  const listeners = createListeners(undefined)
  return {
    get invite() {
      return place.setting('invite')
    },
    async openRookery({ invite, mixnet, connection, ...common }) {
      const { timeoutMs } = common
      return openInPlace({
        place: { ...place, close: () => {} },
        invite,
        ways:
          connection &&
          browserTransportFactories(mixnet, home, { ...connection, timeoutMs, reopensSoon: true }),
        reopensSoon: true,
        settings: { invite: formatInvite(invite), mixnet: serializeMixnetSetting(mixnet) },
        options: { ...common, onEvent: listeners.tell },
      })
    },
    resume: (rookery, call = {}) => finishReplacementsAndStart(place, rookery, call),
    onEvent: listeners.add,
    names: () => listNamesWithUsableKey(place),
    droppedName: (federationId) => findNameThatRemovedDevice(place, federationId),
    isRestored: (name) => hasBackedUpDevicesToReplace(place, name),
    ownerKey: async (name) => (await localOwnerKey(place, name))?.publicKey,
    vault: async () => place.keys.vault(),
    close: async () => place.close(),
  }
}

/** Returns the names of the homes in this browser. */
export async function listHomes(): Promise<readonly string[]> {
  const prefix = homeDatabaseName('')
  const names = (await indexedDB.databases()).map(({ name = '' }) => name)
  return names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length))
}

/** Returns the name of the Web Lock that a tab holds while it has a home open. Request the lock to wait until the home is closed. */
export function homeLockName(home: string): string {
  return homeDatabaseName(home)
}

async function finishReplacementsAndStart(
  place: HomeStorage,
  rookery: Rookery,
  { onKeyReplaced, ...call }: ResumeOptions,
): Promise<void> {
  const { name, client } = rookery
  if (name === undefined) return
  // Until an interrupted replacement is complete, a thief of the old key still controls the name.
  // If the nodes refuse it, everything else goes on, and the next connection tries again.
  const isKeyReplaced =
    client !== undefined &&
    keyToReplace(place, name) !== undefined &&
    (await (
      await import('../devices/recovery.js')
    )
      .resumeKeyReplacement(place, client, name, call)
      .catch(createErrorCodeIgnorer('refused')))
  if (isKeyReplaced) onKeyReplaced?.()
  // The holder of the owner key may have added this device already, and kept the old one.
  if (hasBackedUpDevicesToReplace(place, name))
    await rookery.replaceDevices().catch(createErrorCodeIgnorer('not-owner'))
  const messenger = await rookery.messenger()
  // Conversations that cannot be updated now catch up within hours.
  if (isKeyReplaced) void messenger.syncDevices().catch(() => {})
}

function createErrorCodeIgnorer(code: ClientError['code']): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof ClientError && error.code === code)) throw error
  }
}

function hasBackedUpDevicesToReplace(place: HomeStorage, name: string): boolean {
  return backedUpDeviceKeysOf(place, name).length > 0
}

async function findNameThatRemovedDevice(
  place: HomeStorage,
  federationId: Uint8Array,
): Promise<string | undefined> {
  if ((await listNamesWithUsableKey(place)).length > 0) return undefined
  const { keys, memory } = place
  const entries = await keys.list()
  for (const { name } of await pendingDeviceRequests({ keys, memory, federationId })) {
    for (const { publicKey } of deviceKeysOrOwnerKey(entries, name)) {
      const rows = await place.messages(name, publicKey)
      if ((await rows.all('conversations')).length > 0) return name
    }
  }
  return undefined
}
