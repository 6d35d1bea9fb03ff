/**
 * Implements `connect`, which turns an invite into a client that looks up and registers names. See docs/library.md,
 * "Names only: connect".
 */

import { RefusedError } from '../../proto/errors.js'
import { type FederationInvite, parseInvite } from '../../proto/invites/invite.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { SignatureVerifier, Verified } from '../../proto/signatures/signatures.js'
import type { TransportState } from '../mixnet/transport.js'
import { attachContextToClient, contextOf } from './client-context.js'
import type { Context } from './context.js'
import { createContext, type OpenLane } from './create-context.js'
import { backgroundDeadline, type Deadline, deadlineIn } from './deadlines.js'
import { nodeShareMsDefault, timeoutMsDefault } from './default-timeouts.js'
import { ClientError } from './errors.js'
import type { ClientEvent, Tell } from './events.js'
import { createKeyedMutex } from './keyed-mutex.js'
import type { ClaimWishes, NameChangeResult, ServiceWishes } from './names/change-name.js'
import type { Freshness } from './names/freshness.js'
import { FreshnessTracker } from './names/freshness-tracker.js'
import type { FriendInvites } from './names/invite-friends.js'
import { KnownSuspensions } from './names/known-suspensions.js'
import { type Assurance, lookup, normalizeName } from './names/lookup.js'
import type { LookupResult } from './names/lookup-result.js'
import { followPushedCertificates } from './names/pushed-certificates.js'
import { createMemberDiscovery, followMovedNode } from './nodes/discover-members.js'
import { Federation } from './nodes/federation.js'
import { fetchPresences } from './nodes/fetch-presences.js'
import {
  type Clock,
  type Keys,
  type Memory,
  type OpenCarrier,
  type OpenSeparateCarrier,
  type RandomBytes,
  systemClock,
  systemRandom,
} from './ports.js'
import { openExchange, type RequestExchange } from './requests/exchange.js'
import { createPushListeners } from './requests/pushed-messages.js'
import {
  type RetransmissionTiming,
  RoundTripEstimator,
  retransmissionTimingDefault,
} from './requests/round-trips.js'
import { login, logout, type Pong, ping, type Session } from './requests/sessions.js'
import { shuffled } from './shuffled.js'
import { createInMemoryKeys, createInMemoryStore } from './store-in-memory.js'

export interface ConnectOptions {
  /** The federation's invite, as text (`rookery:<federation id>@<address>,…`) or parsed. */
  readonly invite: string | FederationInvite
  /**
   * The order in which the invite's nodes are first contacted: `drawn` (random, the default) or `given`. All users have
   * the same invite, so a fixed order would send them all to the same node.
   */
  readonly inviteOrder?: 'drawn' | 'given'
  readonly openCarrier: OpenCarrier
  /**
   * Opens additional short-lived lanes, that is, mixnet clients with new sender tags. The client uses one lane for each
   * other user's name that it looks up or sends to. Without this option all requests have the same sender tag, so nodes
   * can link those names. Set it if the client logs in.
   */
  readonly openSeparateCarrier?: OpenSeparateCarrier | undefined
  /**
   * The store for private keys. By default the keys are kept in memory only, so registered names are lost when the
   * process ends.
   */
  readonly keys?: Keys
  /** The store for verified manifests, known nodes and certificates. By default they are kept in memory only. */
  readonly memory?: Memory
  readonly signatures?: SignatureVerifier
  readonly clock?: Clock
  readonly random?: RandomBytes
  readonly patience?: RetransmissionTiming
  /** The default timeout of each call, in milliseconds. A call can override it. */
  readonly timeoutMs?: number
  /** The time that one node gets to respond before the client tries the next one, in milliseconds. */
  readonly nodeShareMs?: number
  /** The default assurance of lookups, including those for messages: `one` unless set. */
  readonly assurance?: Assurance
  readonly onEvent?: (event: ClientEvent) => void
  /** Aborts the initial connection, up to the first node's response. */
  readonly signal?: AbortSignal
}

/** The timeout and the abort signal of a call. */
export interface CallOptions {
  /** The timeout in milliseconds. It defaults to the `timeoutMs` with which the client or the Rookery was opened. */
  readonly timeoutMs?: number
  /** Aborts the call, which then rejects with the ClientError `aborted`. */
  readonly signal?: AbortSignal
}

/** The options of a lookup: how many nodes it asks, and how long it may take. */
export interface LookupOptions extends CallOptions {
  /**
   * `one` asks a single node, and others only if it cannot prove that its answer is fresh. `quorum` asks a quorum of the
   * federation's members, and reports each member's response.
   */
  readonly assurance?: Assurance
}

/**
 * A client that looks up and registers names in a federation. A Rookery exposes one as `client`, for operations that it
 * has no method for.
 *
 * Names are case-insensitive. Every method may throw a ClientError.
 */
export interface Client {
  readonly federationId: Uint8Array
  /** The verified chain of manifests, from the genesis to the newest epoch that this client knows. */
  readonly manifests: ManifestChain
  /** This client's mixnet address. */
  readonly address: string
  /** The current state of the connection to the mixnet gateway. */
  readonly connection: TransportState
  /** Whether the latest lookup was confirmed to be up to date. Undefined before the first one. */
  readonly freshness: Freshness | undefined
  lookup(name: string, options?: LookupOptions): Promise<LookupResult>
  register(name: string, options?: CallOptions & ClaimWishes): Promise<NameChangeResult>
  update(name: string, options: CallOptions & ServiceWishes): Promise<NameChangeResult>
  /**
   * Replaces the name's owner key with a new one. The same registration also changes the devices and home nodes, if the
   * options list them.
   */
  rotate(name: string, options?: CallOptions & ServiceWishes): Promise<NameChangeResult>
  retire(name: string, options?: CallOptions): Promise<NameChangeResult>
  /** Creates invite links for friends on behalf of one of this client's names. `count` defaults to 1. */
  inviteFriends(
    name: string,
    options?: CallOptions & { readonly count?: number },
  ): Promise<FriendInvites>
  login(name: string, options?: CallOptions): Promise<Session>
  logout(session: Pick<Session, 'name' | 'node'>, options?: CallOptions): Promise<void>
  /** Pings the node with the mixnet address `node`, or by default the first node that responds. */
  ping(options?: CallOptions & { readonly node?: string }): Promise<Pong>
  /**
   * Asks one node for the presences (signed self-descriptions) of all nodes that it knows. Presences that fail
   * verification are left out.
   */
  nodes(options?: CallOptions): Promise<readonly Verified<Presence>[]>
  /** Closes the mixnet transport. Calls in progress reject with the ClientError `closed`. */
  close(): Promise<void>
}

export { contextOf, nodeShareMsDefault, timeoutMsDefault }

/**
 * Connects to a federation. Opens the mixnet transport, fetches the genesis and the later manifests from a node of the
 * invite, and verifies them against the invite's federation id.
 * @throws ClientError `invalid-input` (a malformed invite), `unreachable`, `timeout`, `misbehaviour`, `memory`
 */
export async function connect(options: ConnectOptions): Promise<Client> {
  const {
    clock = systemClock,
    random = systemRandom,
    memory = createInMemoryStore(),
    keys = createInMemoryKeys(random),
    signatures = portableSignatures,
    timeoutMs = timeoutMsDefault,
    nodeShareMs = nodeShareMsDefault,
    assurance = 'one',
    patience = retransmissionTimingDefault,
    openSeparateCarrier,
    signal,
  } = options
  const invite = parseAndShuffleInvite(options, random)
  const tell: Tell = (event) => options.onEvent?.(event)
  const until = (call: CallOptions = {}) =>
    deadlineIn(clock, call.timeoutMs ?? timeoutMs, call.signal)
  const connectDeadline = until(signal === undefined ? {} : { signal })
  const unasked = createPushListeners()
  const onRepeat = (node: string, attempt: number) => tell({ kind: 'repeat', node, attempt })
  const ports = { random, clock, roundTrips: new RoundTripEstimator(patience), onRepeat }
  const open = (
    openCarrier: OpenCarrier,
    { onUnasked, onForeign }: Parameters<OpenLane>[0],
    deadline: Deadline,
  ) => openExchange({ ...ports, openCarrier, onUnasked, onForeign }, deadline)
  const exchange = await open(options.openCarrier, unasked, connectDeadline)
  const openAnother: OpenLane | undefined =
    openSeparateCarrier &&
    ((listeners, deadline) =>
      open((events) => openSeparateCarrier(events, exchange.address), listeners, deadline))
  const closing = new AbortController()
  const closed = closing.signal
  try {
    const shared = { memory, clock, random, tell }
    const federation: Federation = await Federation.load({
      ...shared,
      invite,
      exchange,
      signatures,
      nodeShareMs,
      onNews: () => discovery.start(),
      onLeft: (node, deadline) => followMovedNode(federation, node, deadline),
    })
    const discovery = createMemberDiscovery(federation, () => backgroundDeadline(clock, timeoutMs))
    const suspensions = await KnownSuspensions.load(memory, federation)
    suspensions.onChange((name) =>
      tell({ kind: 'suspension-changed', name, suspension: suspensions.of(name) }),
    )
    const parts = {
      ...shared,
      suspensions,
      freshness: await FreshnessTracker.load(shared),
      assurance,
      federation,
      keys,
      closed,
      exchange,
      unasked,
      openAnother,
      until,
    }
    const { context, close: closeOthers } = createContext(parts)
    tell({ kind: 'stage', stage: 'asking' })
    await federation.withNodeFailover(connectDeadline, async () => {})
    if (invite.code !== undefined) {
      const { storeInvitation } = await import('./names/invitation.js')
      // A failure to save the code, as on a full disk, must not prevent the connection.
      await storeInvitation(memory, invite.code).catch(() => {})
    }
    discovery.start()
    // If no member's address is known yet, wait for discovery: a mirror cannot confirm that a name is free.
    const { membersWithoutAddress: unknown, newest } = federation
    if (unknown.length === newest.members.length) await discovery.ended()
    context.onPushed('expiring', ({ sessionSeconds }) => tell({ kind: 'expiring', sessionSeconds }))
    const certificatesHandled = followPushedCertificates(context, signatures)
    const close = async () => {
      closing.abort()
      await Promise.all([exchange.close(), closeOthers()])
      await Promise.all([discovery.ended(), certificatesHandled()])
      // If saving fails, the next run detects the unresponsive nodes again.
      await federation.saveUnresponsiveNodes().catch(() => {})
    }
    return createClient(context, { exchange, until, close })
  } catch (error) {
    await exchange.close()
    throw error
  }
}

/**
 * Parses the invite and shuffles its addresses, unless `inviteOrder` is `given`.
 * @throws ClientError `invalid-input`
 */
function parseAndShuffleInvite(
  { invite, inviteOrder }: ConnectOptions,
  random: RandomBytes,
): FederationInvite {
  const given = readInvite(invite)
  if (inviteOrder === 'given') return given
  return { ...given, addresses: shuffled(given.addresses, random) }
}

function readInvite(invite: string | FederationInvite): FederationInvite {
  if (typeof invite !== 'string') return invite
  try {
    return parseInvite(invite)
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-input', error.message)
    throw error
  }
}

/** The options with which the library lends a change of a name keys that are not stored, such as a paper key. */
interface CallWithKeys extends CallOptions {
  readonly keys?: Keys
}

interface ClientDeps {
  readonly exchange: RequestExchange
  readonly until: (call?: CallOptions) => Deadline
  readonly close: () => Promise<void>
}

/** Most runs change no name, so the chat page fetches this code only when it is needed. */
const loadNameChanges = () => import('./names/change-name.js')

function createClient(context: Context, { exchange, until, close }: ClientDeps): Client {
  const { federation } = context
  // Changes to one name run one at a time. Two concurrent registrations by the same owner would compete with each
  // other.
  const runExclusive = createKeyedMutex()
  const contextFor = ({ keys }: CallWithKeys = {}): Context =>
    keys ? { ...context, keys } : context
  const client: Client = {
    federationId: federation.id,
    get manifests() {
      return federation.chain
    },
    get address() {
      return exchange.address
    },
    get connection() {
      return exchange.state
    },
    get freshness() {
      return context.freshness.current
    },
    lookup: async (text, call = {}) => {
      const name = normalizeName(text)
      const deadline = until(call)
      return context.about(name, deadline, (about) => lookup(about, name, deadline, call.assurance))
    },
    register: async (text, call = {}) => {
      const name = normalizeName(text)
      return runExclusive(name, async () =>
        (await loadNameChanges()).registerName(contextFor(call), name, call, until(call)),
      )
    },
    update: async (text, call) => {
      const name = normalizeName(text)
      return runExclusive(name, async () =>
        (await loadNameChanges()).updateDevicesAndHomeNodes(
          contextFor(call),
          name,
          call,
          until(call),
        ),
      )
    },
    rotate: async (text, call = {}) => {
      const name = normalizeName(text)
      return runExclusive(name, async () =>
        (await loadNameChanges()).rotateOwnerKey(contextFor(call), name, call, until(call)),
      )
    },
    retire: async (text, call) => {
      const name = normalizeName(text)
      return runExclusive(name, async () =>
        (await loadNameChanges()).retireName(contextFor(call), name, until(call)),
      )
    },
    inviteFriends: async (name, call = {}) => {
      const { createFriendInviteLinks } = await import('./names/invite-friends.js')
      return createFriendInviteLinks(context, normalizeName(name), call.count ?? 1, until(call))
    },
    login: async (name, call) => login(context, normalizeName(name), until(call)),
    logout: (session, call) => logout(context, session, until(call)),
    ping: (call) => ping(context, call?.node, until(call)),
    nodes: (call) =>
      federation.withNodeFailover(until(call), async ({ address }, nodeDeadline) => {
        const presences: Verified<Presence>[] = []
        for await (const nodes of fetchPresences(federation, address, nodeDeadline)) {
          presences.push(
            ...(await federation.answers.verifyAndStorePresences(address, nodes, nodeDeadline)),
          )
        }
        return presences
      }),
    close,
  }
  attachContextToClient(client, context)
  return client
}
