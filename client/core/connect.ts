/**
 * Implements `connect`, which turns an invite into a client that looks up and registers names. See docs/library.md,
 * "Names only".
 */
import { RefusedError } from '../../proto/errors.js'
import { type Invite, parseInvite } from '../../proto/invites/invite.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { Signatures, Verified } from '../../proto/signatures/signatures.js'
import type { CarrierState } from '../mixnet/carrier.js'
import { contextOf, registerContext } from './client-context.js'
import type { Context } from './context.js'
import { createContext, type OpenAnother } from './create-context.js'
import { nodeShareMsDefault, timeoutMsDefault } from './default-timeouts.js'
import { ClientError } from './errors.js'
import type { ClientEvent, Tell } from './events.js'
import type { ClaimWishes, OwnResult, ServiceWishes } from './names/change-name.js'
import { keepInvitation } from './names/invitation.js'
import { type FriendInvites, inviteFriends } from './names/invite-friends.js'
import { type Assurance, type LookupResult, lookup, normalName } from './names/lookup.js'
import { followPushedCertificates } from './names/pushed-certificates.js'
import { createMeeting, followNode } from './nodes/discover-members.js'
import { Federation } from './nodes/federation.js'
import { askNodes } from './nodes/nodes.js'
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
import { type Exchange, openExchange } from './requests/exchange.js'
import { createUnaskedMessages } from './requests/pushed-messages.js'
import { type Patience, patienceDefault, RoundTrips } from './requests/round-trips.js'
import { login, logout, type Pong, ping, type Session } from './requests/sessions.js'
import { shuffled } from './shuffled.js'
import { forgetfulKeys, forgetfulMemory } from './store-in-memory.js'
import { turns } from './turns.js'
import { backgroundDeadline, type Deadline, deadlineIn } from './waiting.js'

export interface ConnectOptions {
  /** The federation's invite, as text (`rookery:<federation id>@<address>,…`) or parsed. */
  readonly invite: string | Invite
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
  readonly signatures?: Signatures
  readonly clock?: Clock
  readonly random?: RandomBytes
  readonly patience?: Patience
  /** The default timeout of each call, in milliseconds. A call can override it. */
  readonly timeoutMs?: number
  /** The time that one node gets to respond before the client tries the next one, in milliseconds. */
  readonly nodeShareMs?: number
  /** The default assurance of lookups: `one` unless set. */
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
   * `one` asks a single node. `quorum` asks a quorum of the federation's members, and reports each member's response.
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
  readonly connection: CarrierState
  lookup(name: string, options?: LookupOptions): Promise<LookupResult>
  register(name: string, options?: CallOptions & ClaimWishes): Promise<OwnResult>
  update(name: string, options: CallOptions & ServiceWishes): Promise<OwnResult>
  /**
   * Replaces the name's owner key with a new one. The same registration also changes the devices and home nodes, if the
   * options list them.
   */
  rotate(name: string, options?: CallOptions & ServiceWishes): Promise<OwnResult>
  retire(name: string, options?: CallOptions): Promise<OwnResult>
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
    memory = forgetfulMemory(),
    keys = forgetfulKeys(random),
    signatures = portableSignatures,
    timeoutMs = timeoutMsDefault,
    nodeShareMs = nodeShareMsDefault,
    assurance = 'one',
    patience = patienceDefault,
    openSeparateCarrier,
    signal,
  } = options
  const invite = inviteToAsk(options, random)
  const tell: Tell = (event) => options.onEvent?.(event)
  const until = (call: CallOptions = {}) =>
    deadlineIn(clock, call.timeoutMs ?? timeoutMs, call.signal)
  const introduction = until(signal === undefined ? {} : { signal })
  const unasked = createUnaskedMessages()
  const onRepeat = (node: string, attempt: number) => tell({ kind: 'repeat', node, attempt })
  const ports = { random, clock, roundTrips: new RoundTrips(patience), onRepeat }
  const open = (
    openCarrier: OpenCarrier,
    { onUnasked, onForeign }: Parameters<OpenAnother>[0],
    deadline: Deadline,
  ) => openExchange({ ...ports, openCarrier, onUnasked, onForeign }, deadline)
  const exchange = await open(options.openCarrier, unasked, introduction)
  const openAnother: OpenAnother | undefined =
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
      onNews: () => meeting.start(),
      onLeft: (node, deadline) => followNode(federation, node, deadline),
    })
    const meeting = createMeeting(federation, () => backgroundDeadline(clock, timeoutMs))
    const parts = {
      ...shared,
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
    await federation.withNode(introduction, async () => {})
    if (invite.code !== undefined) {
      // A failure to save the code, as on a full disk, must not prevent the connection.
      await keepInvitation(memory, invite.code).catch(() => {})
    }
    meeting.start()
    // If no member's address is known yet, wait for discovery: a mirror cannot confirm that a name is free.
    const { membersWithoutAddress: unknown, newest } = federation
    if (unknown.length === newest.members.length) await meeting.ended()
    context.onPushed('expiring', ({ sessionSeconds }) => tell({ kind: 'expiring', sessionSeconds }))
    const certificatesTaken = followPushedCertificates(context, signatures)
    const close = async () => {
      closing.abort()
      await Promise.all([exchange.close(), closeOthers()])
      await Promise.all([meeting.ended(), certificatesTaken()])
      // If saving fails, the next run detects the unresponsive nodes again.
      await federation.keepSilences().catch(() => {})
    }
    return clientOf(context, { exchange, until, assurance, close })
  } catch (error) {
    await exchange.close()
    throw error
  }
}

/**
 * Parses the invite and shuffles its addresses, unless `inviteOrder` is `given`.
 * @throws ClientError `invalid-input`
 */
function inviteToAsk({ invite, inviteOrder }: ConnectOptions, random: RandomBytes): Invite {
  const given = readInvite(invite)
  if (inviteOrder === 'given') return given
  return { ...given, addresses: shuffled(given.addresses, random) }
}

function readInvite(invite: string | Invite): Invite {
  if (typeof invite !== 'string') return invite
  try {
    return parseInvite(invite)
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-input', error.message)
    throw error
  }
}

interface ClientParts {
  readonly exchange: Exchange
  readonly until: (call?: CallOptions) => Deadline
  readonly assurance: Assurance
  readonly close: () => Promise<void>
}

/** Most runs change no name, so the chat page fetches this code only when it is needed. */
const nameChanges = () => import('./names/change-name.js')

function clientOf(context: Context, { exchange, until, assurance, close }: ClientParts): Client {
  const { federation } = context
  // Changes to one name run one at a time. Two concurrent registrations by the same owner would compete with each
  // other.
  const inTurn = turns()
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
    lookup: async (text, call = {}) => {
      const look =
        (call.assurance ?? assurance) === 'quorum'
          ? (await import('./names/quorum.js')).lookupWithQuorum
          : lookup
      const name = normalName(text)
      const deadline = until(call)
      return context.about(name, deadline, (about) => look(about, name, deadline))
    },
    register: async (text, call = {}) => {
      const name = normalName(text)
      return inTurn(name, async () =>
        (await nameChanges()).register(context, name, call, until(call)),
      )
    },
    update: async (text, call) => {
      const name = normalName(text)
      return inTurn(name, async () =>
        (await nameChanges()).update(context, name, call, until(call)),
      )
    },
    rotate: async (text, call = {}) => {
      const name = normalName(text)
      return inTurn(name, async () =>
        (await nameChanges()).rotate(context, name, call, until(call)),
      )
    },
    retire: async (text, call) => {
      const name = normalName(text)
      return inTurn(name, async () => (await nameChanges()).retire(context, name, until(call)))
    },
    inviteFriends: async (name, call = {}) =>
      inviteFriends(context, normalName(name), call.count ?? 1, until(call)),
    login: async (name, call) => login(context, normalName(name), until(call)),
    logout: (session, call) => logout(context, session, until(call)),
    ping: (call) => ping(context, call?.node, until(call)),
    nodes: (call) =>
      federation.withNode(until(call), async ({ address }, share) => {
        const met: Verified<Presence>[] = []
        for await (const nodes of askNodes(federation, address, share)) {
          met.push(...(await federation.answers.meet(address, nodes, share)))
        }
        return met
      }),
    close,
  }
  registerContext(client, context)
  return client
}
