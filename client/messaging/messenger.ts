/**
 * A messenger: conversations of one name on one device. `openMessenger` puts its parts together; README.md says
 * what it promises, with an example that runs.
 */
import type { RingPlace } from '../../proto/requests/rings.js'
import type { Signatures, Signer } from '../../proto/signatures/signatures.js'
import type { Opener } from '../core/hpke.js'
import type { Clock, RandomBytes } from '../core/ports.js'
import { remainingMs, within } from '../core/waiting.js'
import {
  groups,
  type HistoryOptions,
  people,
  reading,
  type WriteOptions,
  writing,
} from './calls.js'
import { ownWords } from './contacts/contact-words.js'
import type { ProfileChange } from './contacts/own-profile.js'
import { lookAtEndings } from './conversations/endings.js'
import { type BringsMessages, transfersOf } from './conversations/history-transfers.js'
import type {
  Contact,
  Conversation,
  ConversationMarks,
  Joining,
  Message,
  MessengerEvent,
  OwnProfile,
  Profile,
} from './events.js'
import type { GroupOptions } from './groups/change-group.js'
import { scheduleLeafUpdates } from './groups/commits/leaf-updates.js'
import type { LinkChange } from './groups/join-links/group-link.js'
import { keySupply } from './groups/key-packages.js'
import { noteRead, rememberLastRead } from './groups/resync/absence.js'
import type { RoleChange } from './groups/roles/role-changes.js'
import { followAnswer } from './groups/unknown-members.js'
import type { HomeState, Mail, Mailbox, MailboxOptions } from './mail/mail.js'
import { openEngine } from './mls/engine.js'
import { takeEnvelope } from './receive/inbox.js'
import { callDeadline, isOnline, type MessengerParts } from './runtime/messenger-parts.js'
import { NameCache } from './runtime/name-cache.js'
import { defaultTimings, type Timings } from './runtime/timings.js'
import { retryNow } from './send/retry-now.js'
import type { TextPage, TextsOptions } from './store/bare-texts.js'
import type { MessageMemory, Upload } from './store/message-store.js'
import { type Transaction, Transactions } from './store/transactions.js'
import { openWorkers } from './workers.js'

export type { HistoryOptions, WriteOptions } from './calls.js'

export interface MessengerOptions {
  /** In normal form; a certified registration lists the device. */
  readonly name: string
  /** 32 bytes. */
  readonly federationId: Uint8Array
  /** Of this device: its signer, and the opener of what is sealed for it. */
  readonly device: { readonly signer: Signer; readonly opener: Opener }
  readonly mail: Mail
  /** Called once; the messenger closes what it gives. */
  readonly openMailbox: (options: MailboxOptions) => Promise<Mailbox>
  /** For this name and device alone, and for one messenger at a time. */
  readonly memory: MessageMemory
  readonly signatures: Signatures
  readonly clock: Clock
  /** The time by the nodes' clocks, ms since 1970, by which texts are dated: `clock.nowMs` when absent. */
  readonly timeMs?: () => number
  /** The earliest time that it can be while nobody knows whether the clock was set: `timeMs` when absent. */
  readonly earliestTimeMs?: () => number
  readonly random: RandomBytes
  readonly onEvent?: (event: MessengerEvent) => void
  /** Direct mode, off by default: contacts learn our mixnet address, and write to it without a node between. */
  readonly isDirect?: boolean
  /** Times that differ from the default. */
  readonly pace?: Partial<Timings>
}

/**
 * The conversations of one name on one device. `messenger()` of a Rookery gives it, for what a Rookery has no call for.
 *
 * What resolves is durable. What throws has changed nothing; ClientError `memory`, `closed` may come from every call,
 * those of asking nodes from what says that it asks.
 */
export interface Messenger extends BringsMessages {
  readonly name: string
  /**
   * Writes to a name. The first text makes the conversation; whether it can be made is told by the state of the
   * text (`failed`, with a reason), since nobody need be reachable now.
   * @throws ClientError `invalid-name`, `invalid-input` (the text is empty or too long), `key-changed`, `refused` (too many
   *   texts are on their way)
   */
  send(to: string, text: string, options?: WriteOptions): Promise<Message>
  /** @throws as `send`; ClientError `unknown-name` (no such group), `refused` (we are not in it) */
  sendGroup(conversation: string, text: string, options?: WriteOptions): Promise<Message>
  /**
   * Reacts to a text, with one emoji, or takes that back: the last reaction of each name counts. It leaves after some minutes, as
   * receipts do. Who has an earlier program does not see it.
   * @param key of the message
   * @param emoji empty: no reaction any more
   * @throws ClientError `unknown-name` (there is no such text), `invalid-input`, `key-changed`, `refused`
   */
  react(key: string, emoji: string): Promise<Message>
  /**
   * Gives a text of ours other words, for all who got it; the earlier ones stay readable. Who has an earlier program gets a
   * further text: "Edited: …". @param key of the message
   * @throws ClientError as `react`; `refused` (somebody else wrote it)
   */
  edit(key: string, text: string): Promise<Message>
  /**
   * Puts a note in the place of a text of ours, or as an admin of any text, everywhere. What others have read or saved cannot be taken back, and who has an
   * earlier program keeps the text. @throws ClientError as `edit`
   */
  deleteForAll(key: string): Promise<Message>
  /** Sends a text again to whom it failed or expired. @param key of the message */
  retry(key: string): Promise<void>
  /** Shows with a text of ours how its file stands; undefined: a node has all of it. @param key of the message */
  noteUpload(key: string, upload: Upload | undefined): Promise<void>
  /** Asks what became of the texts of a conversation that have no receipt yet; `state-change` tells. */
  checkDeliveries(conversation: string): Promise<void>
  /** The newest ones, oldest first. */
  history(conversation: string, options?: HistoryOptions): Promise<readonly Message[]>
  /** Only the texts, the newest first: for a search. */
  texts(conversation: string, options?: TextsOptions): Promise<TextPage>
  /** @param key of a message @returns undefined: it is not here */
  message(key: string): Promise<Message | undefined>
  conversations(): readonly Conversation[]
  conversation(key: string): Conversation | undefined
  contacts(): readonly Contact[]
  /** Trusts the key that holds a contact's name now. */
  accept(name: string): Promise<void>
  /** Sixty digits to compare with a contact. @throws ClientError `unknown-name` */
  safetyNumber(name: string): string
  /**
   * Whether all devices that a text to a name is for are known here, so that it can be written without fetching first. Asks
   * nodes for the name. @throws ClientError `unknown-name`, and those of asking nodes
   */
  isCurrentWith(name: string): Promise<boolean>
  /**
   * Somebody looks at this device: our other devices send it at once what we wrote there, which would wait for minutes
   * otherwise.
   */
  attend(): Promise<void>
  /**
   * The program will end soon: reactions leave, and what we wrote here leaves for our other devices.
   * @param withinMs some seconds when absent
   */
  hurry(withinMs?: number): Promise<void>
  /** Asks for the newest registration of a contact. @throws ClientError of asking nodes */
  checkContact(name: string): Promise<Contact | undefined>
  /** Takes up a conversation that a stranger began. */
  acceptRequest(conversation: string): Promise<void>
  /** Forgets a conversation that a stranger began, and its texts. Whoever writes again is a new request. */
  dismissRequest(conversation: string): Promise<void>
  /**
   * Puts a conversation away, on this device alone. @param archived until-text: it comes back with the next text; undefined: now
   * @throws ClientError `unknown-name`
   */
  archive(conversation: string, archived: 'until-text' | 'always' | undefined): Promise<void>
  /** Mutes or pins it, on this device alone. @throws ClientError `unknown-name` */
  mark(conversation: string, marks: ConversationMarks): Promise<void>
  /**
   * So long texts stay that anybody writes there from now on: ours after they have left, those of others after somebody has read them
   * on a device. Who has an earlier program keeps them. @param lifetimeMs 0: for good; or a minute to four weeks, in whole seconds
   * @throws ClientError `unknown-name`, `invalid-input`, `refused`, `key-changed`
   */
  setLifetime(conversation: string, lifetimeMs: number): Promise<void>
  /** Somebody has read these messages here: from now on the time of those counts that go. @param keys of messages */
  noteShown(keys: readonly string[]): Promise<void>
  /**
   * Removes a conversation with all that was said and its files, here and on our other devices, and leaves a group first. What has
   * not left yet is not sent. Others keep what they have. What somebody writes later opens it anew.
   * @throws ClientError `unknown-name`
   */
  deleteConversation(conversation: string): Promise<void>
  /**
   * Shows nothing that a name writes to us alone, and follows it into no group. It learns that its texts are held.
   * @throws ClientError `unknown-name` for who is no contact
   */
  block(name: string): Promise<Contact>
  /** Texts that were held come again. @throws ClientError as `block` */
  unblock(name: string): Promise<Contact>
  /** What contacts call themselves: those whom we have accepted, and who have told us. */
  profiles(): readonly Profile[]
  /** The picture of a contact's profile, or our own: a small JPEG. */
  profilePicture(name: string): Promise<Uint8Array | undefined>
  ownProfile(): Promise<OwnProfile>
  /**
   * Contacts learn it with the next text or receipt that they get from us, our other devices some minutes later.
   * @throws ClientError `invalid-input`: it could be taken for another name, or the picture is no small JPEG
   */
  setProfile(change: ProfileChange): Promise<OwnProfile>
  /**
   * A group with everybody in it at once, or none. Asks nodes.
   * @returns the key of its conversation
   * @throws ClientError `unknown-name`, `no-mailbox`, `no-device`, `key-changed`, `invalid-input`
   */
  createGroup(title: string, members: readonly string[], options?: GroupOptions): Promise<string>
  /**
   * Changes the admins of a group, or the rights of its other members. The creator turns admins on with any change, also an empty
   * one. It takes effect once the group's sequencer has placed it; `group-changed` or a warning tells.
   * @throws ClientError `refused` (we are no admin, or none would remain), `unknown-name`, `invalid-input`, `key-changed`
   */
  changeRoles(conversation: string, change: RoleChange): Promise<void>
  /** Names join once the group's sequencer has placed the change; `group-changed` or a warning tells. */
  invite(conversation: string, names: readonly string[]): Promise<void>
  /** Removes a member. In a group with admins, this and the other changes throw ClientError `refused` unless our role allows them. */
  remove(conversation: string, name: string): Promise<void>
  leave(conversation: string): Promise<void>
  rename(conversation: string, title: string): Promise<void>
  /** Goes on in a new group, when the old one cannot. Asks nodes. @returns the key of its conversation */
  recreate(conversation: string, reason: string): Promise<string>
  /** Returns the key of the group that has automatically replaced this one, or the given key if none has. */
  currentGroup(conversation: string): string
  /** Makes a link by which people can ask to come into a group, changes who comes in by it, or ends it. */
  changeLink(conversation: string, change: LinkChange): Promise<void>
  /** @returns undefined: the group has no link @throws ClientError `refused` */
  link(conversation: string): Promise<string | undefined>
  /**
   * Asks members of a group to be let in. Asks nodes.
   * @param link whole, or in the address of a page
   * @returns the key of the conversation if we are in it, otherwise what was asked
   * @throws ClientError `invalid-input` (with the reason), `unknown-name`
   */
  join(link: string): Promise<string | Joining>
  /** Groups that we have asked to come into, and are not in yet. */
  joining(): readonly Joining[]
  /** @param key of `joining` */
  forgetJoining(key: string): Promise<void>
  /** Lets somebody in who has asked, as `invite` does. @throws ClientError `unknown-name`, `key-changed`, `refused` */
  letIn(conversation: string, name: string): Promise<void>
  /** Shows here no more that somebody asks. Nobody is told, and others can still let him in. @throws ClientError `unknown-name` */
  turnAway(conversation: string, name: string): Promise<void>
  /** Lets every conversation follow the devices of our own registration. Asks nodes. */
  syncDevices(): Promise<void>
  readonly homes: readonly HomeState[]
  /** Goes to the home nodes that our own registration lists by now. Asks nodes. */
  syncHomes(): Promise<void>
  /** Where home nodes have this device rung when something comes while it is away. @param place undefined: nowhere */
  ringAt(place: RingPlace | undefined): void
  /** Fetches now, and reads it as far as that is possible. @throws ClientError when no home answers */
  fetch(): Promise<number>
  onEvent(listener: (event: MessengerEvent) => void): () => void
  /** What is under way goes on when it is opened again. */
  close(): Promise<void>
}

/**
 * @throws ClientError `memory`; what `openMailbox` throws
 */
export async function openMessenger(options: MessengerOptions): Promise<Messenger> {
  const listeners = new Set<(event: MessengerEvent) => void>()
  if (options.onEvent) listeners.add(options.onEvent)
  const tell = (event: MessengerEvent) => {
    for (const listener of listeners) listener(event)
  }
  const closing = new AbortController()
  let poke = () => {}
  const transactions = await Transactions.open(options.memory, tell, () => poke())
  let mailbox: Mailbox | undefined
  const parts = await openShared(options, transactions, closing.signal, () => mailbox?.homes ?? [])
  const workers = openWorkers(parts, tell)
  await rememberLastRead(parts)
  const opened = await options.openMailbox({
    name: options.name,
    device: options.device.signer,
    take: (arrived) => takeEnvelope(parts, arrived),
    keyPackages: keySupply(parts),
    words: ownWords(parts),
    onRead: (node, atMs) => noteRead(parts, node, atMs),
  })
  mailbox = opened
  const homes = watchHomes(parts, opened, tell)
  await transactions.step(async (transaction) => {
    goOn(parts, transaction)
    await scheduleLeafUpdates(parts, transaction)
  })
  poke = () => workers.poke()
  poke()
  return {
    ...writing(parts, homes.seek),
    ...reading(parts),
    ...people(parts),
    ...groups(parts),
    transfers: transfersOf(parts),
    name: options.name,
    get homes() {
      return opened.homes
    },
    syncHomes: () => opened.follow(callDeadline(parts)),
    ringAt: (place) => opened.ringAt(place),
    async fetch() {
      const deadline = callDeadline(parts)
      const taken = await opened.fetch(deadline)
      // Whose senders had to be looked up is read by the way.
      await within(workers.caughtUp(), remainingMs(deadline), deadline)
      return taken
    },
    onEvent(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    async close() {
      if (closing.signal.aborted) return
      closing.abort()
      homes.close()
      // At once: what is stopped stays due, and would be started again and again while the mailbox closes.
      const ended = workers.close()
      await opened.close()
      await ended
      await transactions.close()
    },
  }
}

/** What was put off may be possible now. */
function goOn(parts: MessengerParts, transaction: Transaction): void {
  retryNow(parts, transaction)
  lookAtEndings(transaction)
}

/** Tells of home nodes; where one can be reached again, what reached nobody is tried again. */
function watchHomes(
  parts: MessengerParts,
  mailbox: Mailbox,
  tell: (event: MessengerEvent) => void,
) {
  const { transactions } = parts
  const countLive = () => mailbox.homes.filter(({ state }) => state === 'live').length
  let live = countLive()
  let isSeeking = false
  const close = mailbox.onChange(() => {
    tell({ kind: 'home-state', homes: mailbox.homes })
    const before = live
    live = countLive()
    // A memory that fails is told of by whatever is to be done.
    if (live > before)
      transactions.step(async (transaction) => goOn(parts, transaction)).catch(() => {})
  })
  return {
    close,
    /** Whoever writes expects an answer: a home that is left alone for some minutes is tried now. */
    seek(): void {
      if (isSeeking || !mailbox.homes.some(({ state }) => state === 'unreachable')) return
      isSeeking = true
      const over = () => {
        isSeeking = false
      }
      mailbox.fetch(callDeadline(parts)).then(over, over)
    },
  }
}

async function openShared(
  options: MessengerOptions,
  transactions: Transactions,
  signal: AbortSignal,
  homes: MessengerParts['homes'],
): Promise<MessengerParts> {
  const { name, federationId, device, mail, signatures, clock, random } = options
  const nameCache = new NameCache({
    mail,
    clock,
    onAnswer: (addressee) => followAnswer(parts, addressee),
  })
  const engine = await openEngine({
    name,
    signer: device.signer,
    signatures,
    random,
    isCertified: (certified, key) => nameCache.isListed(certified, key),
  })
  let isTimeKnown = false
  const parts: MessengerParts = {
    name,
    federationId,
    engine,
    opener: device.opener,
    transactions,
    nameCache,
    clock,
    random,
    mail,
    homes,
    timings: { ...defaultTimings, ...options.pace },
    timeMs: options.timeMs ?? (() => clock.nowMs()),
    earliestTimeMs: options.earliestTimeMs ?? options.timeMs ?? (() => clock.nowMs()),
    isTimeKnown() {
      isTimeKnown ||= isOnline({ homes })
      return isTimeKnown
    },
    isDirect: options.isDirect ?? false,
    signal,
  }
  return parts
}
