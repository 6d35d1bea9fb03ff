/**
 * A simulated user of a local federation, with what a real client has: a data directory on disk, a Nym client, and a
 * messenger.
 */
import { type Client, connect, contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { ClientError } from '../../client/core/errors.js'
import { findDeviceKey } from '../../client/library/messenger/own-names.js'
import type { MessengerEvent } from '../../client/messaging/events.js'
import { createMail } from '../../client/messaging/mail/create-mail.js'
import { openMailbox } from '../../client/messaging/mail/mailbox.js'
import { type Messenger, openMessenger } from '../../client/messaging/messenger.js'
import type { Timings } from '../../client/messaging/runtime/timings.js'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import {
  type CarrierConfiguration,
  openCarrier,
  openSeparateCarrier,
} from '../../client/mixnet/open-carrier.js'
import type { TrafficControl } from '../../client/mixnet/traffic-modes.js'
import { type Home, openHome } from '../../client/store/home.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import type { Registration } from '../../proto/names/registration.js'

/**
 * The mixnet and federation that simulated users connect to. It is plain data, so it can be sent to another process.
 */
export interface PersonEnvironment {
  readonly apiUrl: string | readonly string[]
  /** The identity keys of the gateways. */
  readonly gateways: readonly string[]
  readonly invite: string
  readonly meanDelayMs: number
}

export interface PersonOptions {
  readonly surroundings: PersonEnvironment
  readonly name: string
  /** The user's data directory. It is created if it does not exist. */
  readonly folder: string
  /** The index of the gateway at which a new identity registers. */
  readonly gateway: number
  /** Sends all requests through the Nym client that logs in, so the user's home nodes can see who the contacts are. */
  readonly isCareless?: boolean
  /** Controls the cover traffic. Without it, the user sends no dummy packets. */
  readonly trafficControl?: TrafficControl
  readonly signal?: AbortSignal
}

/** A connected user who has no messenger open yet. */
export interface ConnectedUser {
  readonly name: string
  readonly home: Home
  readonly client: Client
  /** Closes the client and the data directory. */
  close(): Promise<void>
}

export interface PersonMessengerOptions {
  readonly timings?: Partial<Timings>
  readonly onEvent?: (event: MessengerEvent) => void
}

/**
 * A cheap key derivation. The data directory exists only for this run, so protecting it against theft would only cost
 * time.
 */
const scryptCost = { costLog2: 10, blockSize: 8, parallelism: 1 }
/** The timeout of requests. It is long, because a machine that runs fifty clients can be slow. */
export const timeoutMs = 180_000

export async function openConnectedUser(options: PersonOptions): Promise<ConnectedUser> {
  const { surroundings, name, folder, gateway, isCareless = false, signal } = options
  const { apiUrl, gateways, invite, meanDelayMs } = surroundings
  const home = openHome({ folder, create: true, passphrase: async () => name, scryptCost })
  try {
    const preferredGateway = gateways[gateway % gateways.length]
    const configuration: CarrierConfiguration = {
      kind: 'local',
      apiUrl,
      averageHopDelayMs: meanDelayMs,
      connectTimeoutMs: timeoutMs,
      waitMsMax: timeoutMs,
      ...(preferredGateway === undefined ? {} : { preferredGateway }),
    }
    const client = await connect({
      invite,
      keys: home.keys,
      memory: home.memory,
      signatures: nodeSignatures,
      timeoutMs,
      openCarrier: (events) =>
        openCarrier(
          configuration,
          events,
          fileIdentityStore(home.identityFile),
          options.trafficControl,
        ),
      openSeparateCarrier: isCareless ? undefined : openSeparateCarrier(configuration),
      ...(signal && { signal }),
    })
    const close = async () => {
      await client.close()
      home.close()
    }
    return { name, home, client, close }
  } catch (error) {
    home.close()
    throw error
  }
}

/**
 * Registers the user's name, unless that is already done.
 * @param homeNodes node keys, in order of preference
 */
export async function ensureNameRegistered(
  { name, home, client }: ConnectedUser,
  homeNodes: readonly Uint8Array[],
): Promise<Registration> {
  const known = await home.memory.loadCertificate(name)
  if (known !== undefined) return known.registration
  const { certificate } = await client.register(name, { homeNodes })
  return certificate.registration
}

/**
 * Opens the user's messenger. The caller must close it before closing the person.
 * @throws ClientError `not-owner` if the name lists no key from this data directory
 */
export async function openPersonMessenger(
  { name, home, client }: ConnectedUser,
  { timings, onEvent }: PersonMessengerOptions,
): Promise<Messenger> {
  const device = await ownDeviceKeyFor(home, client, name)
  const [signer, opener] = [await home.keys.signer(device), await home.keys.opener(device)]
  if (signer === undefined || opener === undefined) throw new RangeError('The key was here')
  const context = contextOf(client)
  const { clock, random } = context
  return openMessenger({
    name,
    device: { signer, opener },
    memory: await home.messages(name, device),
    federationId: client.federationId,
    signatures: nodeSignatures,
    clock,
    random,
    mail: createMail(context),
    openMailbox: (options) => openMailbox(context, options, deadlineIn(clock, timeoutMs)),
    ...(timings && { pace: timings }),
    ...(onEvent && { onEvent }),
  })
}

/**
 * Returns the device key with which this data directory logs in under the name.
 * @throws ClientError `not-owner`
 */
export async function ownDeviceKeyFor(
  home: Home,
  client: Client,
  name: string,
): Promise<Uint8Array> {
  const device = await findDeviceKey(home, name, client, { timeoutMs })
  if (device !== undefined) return device
  throw new ClientError('not-owner', `'${name}' does not list a device of this home.`)
}
