/** The client: from an invite to names. README.md shows its use. */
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
  /** As text (`rookery:<federation id>@<address>,…`) or parsed. */
  readonly invite: string | Invite
  /**
   * In which order the nodes of the invite are asked at first. Drawn when absent: everybody has the same invite, and
   * no node should be everybody's.
   */
  readonly inviteOrder?: 'drawn' | 'given'
  readonly openCarrier: OpenCarrier
  /**
   * Opens further lanes, each with new sender tags and for a short time: one for each name that is
   * asked about or written to and is not ours. Without it the nodes see, by the one sender tag,
   * which names belong together: wanted where somebody logs in.
   */
  readonly openSeparateCarrier?: OpenSeparateCarrier | undefined
  /** Forgetful when absent: what is registered is lost with the process. */
  readonly keys?: Keys
  /** Forgetful when absent. */
  readonly memory?: Memory
  readonly signatures?: Signatures
  readonly clock?: Clock
  readonly random?: RandomBytes
  readonly patience?: Patience
  /** For each operation, unless it says otherwise. */
  readonly timeoutMs?: number
  /** How long one of several nodes may keep us waiting before the next is tried. */
  readonly nodeShareMs?: number
  /** Of lookups that say nothing else; `one` when absent. */
  readonly assurance?: Assurance
  readonly onEvent?: (event: ClientEvent) => void
  /** Ends the first introduction. */
  readonly signal?: AbortSignal
}

/** How long a call may take, and what ends it earlier. */
export interface CallOptions {
  /** In milliseconds. When absent, what was said when the client or the Rookery was opened. */
  readonly timeoutMs?: number
  /** Ends the call when it fires: ClientError `aborted`. */
  readonly signal?: AbortSignal
}

/** Whom a lookup asks, and how long it may take. */
export interface LookupOptions extends CallOptions {
  /** `quorum` asks q different members, and shows what each of them said. */
  readonly assurance?: Assurance
}

/**
 * Asks the federation about names, and registers them. `client` of a Rookery is one, for what a Rookery has no call for.
 * Upper case in names counts as lower case. Every call may throw a ClientError.
 */
export interface Client {
  readonly federationId: Uint8Array
  /** Verified, from the genesis to the newest epoch that is known here. */
  readonly manifests: ManifestChain
  /** Our own mixnet address. */
  readonly address: string
  /** How the gateway of the mixnet can be reached now. */
  readonly connection: CarrierState
  lookup(name: string, options?: LookupOptions): Promise<LookupResult>
  register(name: string, options?: CallOptions & ClaimWishes): Promise<OwnResult>
  update(name: string, options: CallOptions & ServiceWishes): Promise<OwnResult>
  /** Replaces the owner key, and changes devices and home nodes with it where they are given. */
  rotate(name: string, options?: CallOptions & ServiceWishes): Promise<OwnResult>
  retire(name: string, options?: CallOptions): Promise<OwnResult>
  /** Links for friends, of a name that is ours; `count` is 1 when absent. */
  inviteFriends(
    name: string,
    options?: CallOptions & { readonly count?: number },
  ): Promise<FriendInvites>
  login(name: string, options?: CallOptions): Promise<Session>
  logout(session: Pick<Session, 'name' | 'node'>, options?: CallOptions): Promise<void>
  /** At the first node that answers, unless one is named by its mixnet address. */
  ping(options?: CallOptions & { readonly node?: string }): Promise<Pong>
  /** What the nodes that one node knows say about themselves; statements that do not hold are left out. */
  nodes(options?: CallOptions): Promise<readonly Verified<Presence>[]>
  /** Ends what is under way with `closed`, and closes the carrier. */
  close(): Promise<void>
}

export { contextOf, nodeShareMsDefault, timeoutMsDefault }

/**
 * Opens the carrier, asks a node of the invite for the genesis and the manifests that follow it, and
 * verifies them against the federation id in the invite.
 * @throws ClientError `invalid-input` (the invite), `unreachable`, `timeout`, `misbehaviour`, `memory`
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
      // A full disk keeps nobody from connecting.
      await keepInvitation(memory, invite.code).catch(() => {})
    }
    meeting.start()
    // A mirror alone could not tell that a name is free.
    const { membersWithoutAddress: unknown, newest } = federation
    if (unknown.length === newest.members.length) await meeting.ended()
    context.onPushed('expiring', ({ sessionSeconds }) => tell({ kind: 'expiring', sessionSeconds }))
    const certificatesTaken = followPushedCertificates(context, signatures)
    const close = async () => {
      closing.abort()
      await Promise.all([exchange.close(), closeOthers()])
      await Promise.all([meeting.ended(), certificatesTaken()])
      // Without it the next run finds out by itself.
      await federation.keepSilences().catch(() => {})
    }
    return clientOf(context, { exchange, until, assurance, close })
  } catch (error) {
    await exchange.close()
    throw error
  }
}

/** @throws ClientError `invalid-input` */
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
  // Two drafts of one name at once would make their owner its own rival.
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
