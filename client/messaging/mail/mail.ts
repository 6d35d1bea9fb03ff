/**
 * The interfaces through which the messenger sends envelopes to other mailboxes (`Mail`) and receives them from its own
 * (`Mailbox`). This layer handles nodes, sessions and retries, and does not look inside envelopes. See
 * docs/protocol/messages.md, "Mailboxes".
 */

import type { Registration } from '../../../proto/names/registration.js'
import type { ContactToken } from '../../../proto/requests/contact-tokens.js'
import type {
  CommitOrder,
  DeliveryState,
  DeviceKeyPackage,
  SlotCommit,
} from '../../../proto/requests/messages.js'
import type { RingPlace } from '../../../proto/requests/push.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Deadline } from '../../core/deadlines.js'
import type { KnownSuspensions } from '../../core/names/known-suspensions.js'
import type { Suspension } from '../../core/names/suspension.js'

/**
 * The data that sending needs from the newest certified registration of a name. This client has verified the
 * certificate.
 */
export interface RecipientInfo {
  readonly name: string
  /** The sequence number, which rises with each registration of the name. */
  readonly sequence: number
  /** See `registration-order.ts`. */
  readonly recoveryEpoch?: number
  /** When the registration was signed, in ms since 1970 by its owner's clock. */
  readonly issuedAtMs: number
  /** The owner key: P-256, SEC1 compressed, 33 bytes. */
  readonly ownerKey: Uint8Array
  /** The 1 to 8 device keys that may log in. If the registration lists no device, this is the owner key. */
  readonly devices: readonly Uint8Array[]
  /** The keys of at most 3 home nodes, in order of preference. If there are none, the name has no mailbox. */
  readonly homeNodes: readonly Uint8Array[]
  /** The complete registration, for code that needs to know why it changed. */
  readonly registration?: Registration
}

export interface RecipientLookupOptions {
  readonly isFresh?: boolean
}

export interface CachedLookup {
  /** The recipient's data, or undefined if the name was not registered. */
  readonly addressee: RecipientInfo | undefined
  /** The time since a node gave this answer. */
  readonly ageMs: number
  /** True if a later registration may be missing from this answer, although the federation can normally rule that out. */
  readonly isUnconfirmed?: boolean | undefined
}

/** An envelope to be sent, with its addressing. Every attempt sends the same bytes. */
export interface OutgoingEnvelope {
  readonly recipient: string
  /**
   * The id of the envelope: 16 bytes that look random. If we have the recipient's contact token, it is computed by
   * `contactMessageId`.
   */
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  /** The SHA-256 hash of the receipt key. */
  readonly receiptHash: Uint8Array
  /** The key of a home node that already has the envelope. That node is tried only if no other home node answers. */
  readonly alreadyAt?: Uint8Array
  /** Asks the home node to keep the envelope as long as commits. `PostResult.untilMs` shows whether it does. */
  readonly isLasting?: boolean
  /** Whether the envelope is one of many, which may start a burst of fast send slots. */
  readonly isBulk?: boolean
  /** Whether the home nodes may come from a lookup that is hours old. A former home node relays the envelope. */
  readonly allowsOldLookup?: boolean
}

export interface PostResult {
  /**
   * `stored` if a home node of the recipient accepted the envelope, and `queued` if another node did and will relay it.
   */
  readonly outcome: 'stored' | 'queued'
  /** The key of the node that accepted the envelope. */
  readonly node: Uint8Array
  /** When the envelope expires, in ms since 1970 by that node's clock. */
  readonly untilMs: number
}

export type OrderedPostResult =
  | { readonly outcome: 'stored' }
  /** Another commit already holds this slot. The answer carries its envelope. */
  | { readonly outcome: 'conflict'; readonly messageId: Uint8Array; readonly envelope: Uint8Array }

/** The content of a commit slot: its commit, or why there is none. */
export type SlotContent = SlotCommit | 'free' | 'evicted' | 'unsupported'

/** An envelope from our mailbox, or directly from a contact. */
export interface ReceivedEnvelope {
  /** The id of the envelope: 16 bytes. */
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  /** When the home node stored the envelope, by its clock. Undefined if the envelope came directly. */
  readonly storedAtMs: number | undefined
}

/**
 * Processes one envelope and saves the result durably. The envelope is acknowledged when the promise resolves, and is
 * delivered again if it rejects or the process ends first. The same envelope may arrive twice, also from two home
 * nodes.
 */
export type EnvelopeHandler = (received: ReceivedEnvelope) => Promise<void>

/**
 * Sends envelopes to other names. Besides the errors that it lists, every method may throw the ClientErrors of node
 * requests.
 */
export interface Mail {
  /**
   * Returns the devices and home nodes of a recipient.
   * @param options With `isFresh` a node is asked now. Otherwise a result of the last few minutes is reused.
   * @throws ClientError `unknown-name` if the name is not registered, or `pending` while its registration is being
   *   decided
   */
  addressee(
    name: string,
    deadline: Deadline,
    options?: RecipientLookupOptions,
  ): Promise<RecipientInfo>
  /**
   * Returns the cached result of the last lookup of a name, whatever its purpose. Undefined if it was not looked up
   * recently.
   */
  remembered(name: string): CachedLookup | undefined
  /**
   * Sends an envelope to a home node of its recipient, in order of preference, or else to any other node, which relays
   * it. Sending it again later, to any node, is harmless.
   * @throws ClientError `unknown-name`, `no-mailbox` (the name lists no home node), `suspended`, `refused` (mailbox-full)
   */
  post(outgoing: OutgoingEnvelope, deadline: Deadline): Promise<PostResult>
  /**
   * Sends a commit to a group's sequencer, to claim the slot that `order` identifies. Repeating the call with the same
   * bytes is harmless.
   * @throws ClientError `refused` (not-home: the node is not a home node of the recipient; mailbox-full)
   */
  postInOrder(
    outgoing: OutgoingEnvelope,
    order: CommitOrder,
    sequencer: Uint8Array,
    deadline: Deadline,
  ): Promise<OrderedPostResult>
  /**
   * Reads a commit slot of a group that `creator` has created, without claiming it.
   * @throws ClientError `refused` (not-home, unknown-name: the slot is free, but the node no longer orders the group)
   */
  readCommit?(
    creator: string,
    order: CommitOrder,
    sequencer: Uint8Array,
    deadline: Deadline,
  ): Promise<SlotContent>
  /**
   * Asks the node that accepted an envelope, and the recipient's home nodes, for its delivery state. Returns the most
   * advanced one.
   */
  stateOf(
    outgoing: Pick<OutgoingEnvelope, 'recipient' | 'messageId'>,
    receiptKey: Uint8Array,
    takenBy: Uint8Array | undefined,
    deadline: Deadline,
  ): Promise<DeliveryState>
  /**
   * Fetches one key package for each device of a name, starting at the first home node that has any. The packages are
   * not parsed. The list is empty if home nodes answer but have none.
   * @param device If given, only this device's package is fetched.
   * @throws ClientError `unknown-name`, `no-mailbox`, `suspended`
   */
  takeKeyPackages(
    name: string,
    deadline: Deadline,
    device?: Uint8Array,
  ): Promise<readonly DeviceKeyPackage[]>
  /**
   * Sends an envelope directly to a contact's mixnet address. There is no confirmation that it arrived.
   * @throws ClientError `unreachable` if our own transport does not accept it
   */
  sendDirect(address: string, outgoing: OutgoingEnvelope): Promise<void>
  /** Our own mixnet address, to which contacts send with `sendDirect`. */
  readonly address: string
  /** The suspensions that lookups have verified. Absent while offline. */
  readonly suspensions?: Pick<KnownSuspensions, 'of' | 'liftedAtMs' | 'onChange'>
}

/** The source of the key packages that this device publishes. It is asked for more when a home node has few left. */
export interface KeyPackageSupply {
  /**
   * Creates key packages, and saves them durably before returning them. The last-resort package stays the same until it
   * is due for replacement.
   * @param count May be 0, to get only the last-resort package.
   */
  make(
    count: number,
    options?: { readonly withLastResort?: boolean },
  ): Promise<{ readonly packages: readonly Uint8Array[]; readonly lastResort?: Uint8Array }>
  /** Called when a home node has confirmed a last-resort package, so that the secrets of older ones can be deleted. */
  notePublished?(node: Uint8Array, lastResort: Uint8Array): Promise<void>
  /** Whether this device has certainly never published at this home node, so that it need not ask how many are left. */
  isNewAt?(node: Uint8Array): boolean
  /** The lifetime of single-use key packages. */
  readonly lifetimeSeconds: number
}

/**
 * The contact tokens that our name gives to its contacts. Home nodes reserve mailbox space for envelopes that match
 * them.
 */
export interface OwnContactTokens {
  /** Returns the current tokens, at most 2, newest first. */
  present(): readonly ContactToken[]
  /** Whether a home node was sent the tokens recently, in this run or an earlier one. */
  isLeftAt(node: Uint8Array): boolean
  /**
   * Handles a home node's report of the tokens that it knows, and of whether envelopes that match them are flooding the
   * mailbox.
   * @returns Our current tokens, which are sent to the node if it lacks any.
   */
  take(
    node: Uint8Array,
    known: readonly ContactToken[],
    state: { readonly isFlooded: boolean },
  ): Promise<readonly ContactToken[]>
}

/** Stores how far this device has read its queue at each home node, so that it notices envelopes that have expired. */
export interface ReadPositions {
  /** Returns the position of the last envelope from a node, if one was saved. */
  lastAt(node: Uint8Array): number | undefined
  /** Returns the last `emptiedAtMs` that `onRead` has reported for a node, if any. */
  emptiedAtMs?(node: Uint8Array): number | undefined
  /** Saves a position durably. `hasGap` says that the node has dropped envelopes since the previous one. */
  save(node: Uint8Array, position: number, state: { readonly hasGap: boolean }): Promise<void>
}

export interface MailboxOptions {
  readonly name: string
  readonly device: Signer
  readonly take: EnvelopeHandler
  readonly keyPackages: KeyPackageSupply
  /** Our contact tokens. Without them, home nodes cannot tell contacts from strangers. */
  readonly words?: OwnContactTokens
  /** Without stored positions, expired envelopes go unnoticed. */
  readonly positions?: ReadPositions
  /**
   * Called when everything that a home node held for us has been fetched: once per run, and then every hour.
   * @param atMs The time by that node's clock.
   * @param emptiedAtMs A time, independent of that clock, before which the node has stored no unfetched envelope.
   */
  readonly onRead?: (node: Uint8Array, atMs: number, emptiedAtMs?: number) => Promise<void>
}

/** The state of the connection to one of our home nodes, which store our messages until we fetch them. */
export interface HomeState {
  readonly node: Uint8Array
  readonly state: 'connecting' | 'live' | 'unreachable' | 'refused'
  /** Why the connection is not working, as a sentence for the user. Undefined while it is `live`. */
  readonly reason: string | undefined
  /** Set if `state` is `refused` because the operators have suspended our name. */
  readonly suspension?: Suspension
  /**
   * When this device had last fetched everything from the node, by the node's clock. Absent if that has not happened
   * since the mailbox was opened.
   */
  readonly readAtMs?: number
  /**
   * Whether this device has published key packages at the node since the mailbox was opened, so that others can start
   * conversations with it.
   */
  readonly isSupplied?: boolean
  /**
   * The number of envelopes that the node still holds for this device, according to its last answer. Absent if there
   * are none.
   */
  readonly waiting?: number
  /** Whether the node triggers a push notification when a message arrives while this device is offline. */
  readonly isRung?: boolean
}

/**
 * Our own mailbox at all home nodes of our name. Until it is closed, it logs in, fetches, acknowledges and keeps the
 * sessions alive.
 */
export interface Mailbox {
  readonly homes: readonly HomeState[]
  /**
   * Fetches up to about 2 MB from each home node now. To get everything, repeat the call until no home node reports
   * `waiting`. When it resolves, the envelopes are acknowledged and our key packages are published.
   * @returns The number of accepted envelopes.
   * @throws ClientError `suspended`, or another one if no home node answers
   */
  fetch(deadline: Deadline): Promise<number>
  /**
   * Looks up our own registration, and switches to the home nodes that it now lists. This also happens periodically.
   */
  follow(deadline: Deadline): Promise<void>
  /**
   * Sets the push target that home nodes notify when a message arrives while this device is offline. `isRung` in
   * `homes` shows which of them have accepted it.
   * @param place The push target, or undefined to turn push notifications off.
   */
  ringAt(place: RingPlace | undefined): void
  /** Registers a listener for changes of `homes`, and returns a function that removes it. */
  onChange(listener: () => void): () => void
  close(): Promise<void>
}
