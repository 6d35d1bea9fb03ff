/**
 * The public interface of the library, which is the same in Node.js and in web pages. docs/library.md is the manual.
 */

import type { Certificate } from '../../proto/names/certificate.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import type { CallOptions, Client, LookupOptions } from '../core/connect.js'
import type { ClientEvent } from '../core/events.js'
import type { ClaimWishes, NameChangeResult } from '../core/names/change-name.js'
import type { Freshness } from '../core/names/freshness.js'
import type { Assurance } from '../core/names/lookup.js'
import type { LookupResult } from '../core/names/lookup-result.js'
import type { Suspension } from '../core/names/suspension.js'
import type {
  Conversation,
  ConversationMarks,
  Message,
  MessengerEvent,
} from '../messaging/events.js'
import type { FileProgress } from '../messaging/files/progress.js'
import type { HomeState } from '../messaging/mail/mail.js'
import type { HistoryOptions, Messenger } from '../messaging/messenger.js'
import type { TextPage, TextsOptions } from '../messaging/store/bare-texts.js'
import type { TrafficMode } from '../mixnet/traffic-modes.js'
import type { Contacts, Profiles } from './interface/contacts.js'
import type { Devices } from './interface/devices.js'
import type { FederationRecoveries } from './interface/federation-recovery.js'
import type { Groups } from './interface/groups.js'
import type { HomeNodes, Operators } from './interface/home-nodes.js'
import type {
  ArchivingOptions,
  FileContent,
  ForwardOptions,
  IncomingMessage,
  MessagesOptions,
  NewMessagesOptions,
  SendFileOptions,
  SendOptions,
  SentMessage,
} from './interface/messages.js'
import type { NameWarningEvent, NameWarnings } from './interface/name-warnings.js'
import type { NewKeyOptions, OwnerKeyLocation, WordsOptions } from './interface/paper-keys.js'
import type { NameQueries, OwnRecords, SignedContent } from './interface/records.js'
import type { Passes } from './polls/passes.js'
import type { PollEvent, Polls } from './polls/polls.js'
import type { ProblemReport } from './report/report.js'

/** The options of `openRookery` that Node.js and web pages have in common. */
export interface CommonOptions {
  /**
   * The name to act as, called the active name. It is needed if the home has several names. Defaults to the home's only
   * name, or else to the first one that `register` claims.
   */
  readonly name?: string | undefined
  /** The timeout of each call that does not set its own. Defaults to 60,000 ms. */
  readonly timeoutMs?: number
  /** Whether lookups ask `one` node (the default) or a `quorum` of nodes. Each lookup can override this. */
  readonly assurance?: Assurance
  /**
   * The average delay before this device sends a delivery receipt. Defaults to ten minutes, so that nodes cannot tell
   * from the timing that one mailbox answers another. Senders see `delivered` sooner, because the recipient's home node
   * reports it.
   */
  readonly receiptDelayMs?: number
  /**
   * Turns on direct mode: contacts learn this device's mixnet address, and messages to contacts who also use direct
   * mode bypass the home nodes. Defaults to false.
   */
  readonly isDirect?: boolean
  /** An event listener, like one passed to `Rookery.onEvent`. It also receives the events that occur during opening. */
  readonly onEvent?: (event: RookeryEvent) => void
  /**
   * Downloads small pictures from accepted contacts in advance, at a random time after their message arrives, so that
   * `fileOf` can return them at once. A function decides for each picture, just before its download. Defaults to false.
   */
  readonly fetchesPictures?: boolean | ((conversation: Conversation) => boolean)
  /** Aborts the opening. */
  readonly signal?: AbortSignal
}

/**
 * An event of an open Rookery. Use `kind` to tell events apart. client/core/events.ts describes the events about names.
 */
export type RookeryEvent =
  ClientEvent | MessengerEvent | FileProgress | PollEvent | NameWarningEvent

/** The result of `register` and `recover`: a name that belongs to the user. */
export interface Registered {
  /** The name in its normal form, which is lower case. */
  readonly name: string
  /** Whether the call changed the registration. False if the name already belonged to the user. */
  readonly changed: boolean
  /** The fingerprint of the name's owner key, for people to compare. */
  readonly fingerprint: string
  /** The registration, with the signatures of the federation's members. */
  readonly certificate: Verified<Certificate>
  /**
   * The state of each home node. Those that are `live` accept messages for the name. If none is live, others cannot
   * write to the name yet, and `login` completes the setup. The list is empty if another name is active: to receive
   * messages for this name, open the same home with the option `name`.
   */
  readonly homes: readonly HomeState[]
}

/** Options of `recover`. */
export interface RecoveringOptions extends CallOptions, NewKeyOptions {
  /** The name to recover. Required unless this home already knows a name with this owner key. */
  readonly name?: string
}

/**
 * Controls the cover traffic, and counts the data used. All names of a home share one connection, and so one mode.
 * docs/who-can-see-what.md says what each mode hides and costs.
 */
export interface Traffic {
  /** The current mode. It starts as `trafficMode` of the option `mixnet`. */
  readonly mode: TrafficMode
  /** Bytes sent to gateways and nym-api since the opening, without TCP and TLS headers. The count is updated every few seconds. */
  readonly sentBytes: number
  /** Bytes received from gateways and nym-api, counted like `sentBytes`. */
  readonly receivedBytes: number
  /** Changes the mode at once. The home does not store this choice. @throws ClientError `invalid-input` */
  setMode(mode: TrafficMode): void
  /**
   * Reports whether the program is hidden from its user, as in a background tab. `balanced` sends no dummy packets
   * then, and so does not hide when you send.
   */
  setHidden(isHidden: boolean): void
  /**
   * Reports input of the user, such as a key press. `balanced` stays fast for a minute after it. Calls that act for the user, such
   * as `send` and `lookup`, report activity themselves.
   */
  noteActivity(): void
}

/**
 * An open Rookery: the connection to a federation, and the keys and messages of one home. It acts as one name, the
 * active name.
 *
 * Each call may throw a ClientError with a stable `code`; client/core/errors.ts lists all codes. Every call about
 * messages throws `no-name` while there is no active name.
 */
export interface Rookery extends NameQueries {
  /** The active name, as which this Rookery sends and receives. Undefined until a name is registered or chosen. */
  readonly name: string | undefined
  /** The id of the federation, as 64 hex digits. Users can write to each other only if they have the same one. */
  readonly federationId: string

  /**
   * Registers a name, or confirms that it already belongs to the user. Unless another name is active, this one becomes
   * the active name: its home nodes store messages for it, and others can write to it once the call resolves. If the
   * home nodes do not respond, the name is registered all the same, and `homes` in the result shows their state.
   * @throws ClientError `taken`, `invalid-name`, `refused`, `pending`, `timeout`, `unreachable`
   */
  register(name: string, options?: CallOptions & ClaimWishes & WordsOptions): Promise<Registered>
  /**
   * Replaces the owner key of a name, and keeps its devices. With `newWords`, the new key is on paper only: no device or backup can
   * change the name any more. Contacts must accept the new key.
   * @throws ClientError `not-owner`, `invalid-input` (the words, or a device logs in with an owner key), `unknown-name`, `pending`,
   *   `timeout`, `unreachable`
   */
  rotate(
    name: string,
    options?: CallOptions & WordsOptions & NewKeyOptions,
  ): Promise<NameChangeResult>
  /**
   * Gives a name up. Its owner key can register it again at once, and others after the federation's quarantine.
   * @throws ClientError `not-owner`, `unknown-name`, `pending`, `timeout`, `unreachable`
   */
  retire(name: string, options?: CallOptions & WordsOptions): Promise<NameChangeResult>
  /** Returns where the owner key of the active name is kept. Makes no network request. */
  ownerKeyLocation(): Promise<OwnerKeyLocation>
  /**
   * Looks up the owner of a name. The result's `status` is `held` (registered), `retired`, `absent` or `pending`. This
   * device verifies the answer, and does not take a node's word for it. `freshness` says whether it is known to be
   * up to date. The result has `suspension` if the operators
   * have suspended the name.
   * @throws ClientError `invalid-name`, `timeout`, `unreachable`, `no-quorum`
   */
  lookup(name: string, options?: LookupOptions): Promise<LookupResult>

  /**
   * Signs content as the active name, also offline. `verify` accepts the signature for as long as the name lists this device.
   * @param namespace The purpose, such as `file` or `login@shop.example`. A signature is valid in no other namespace.
   * @returns One line of text.
   * @throws ClientError `invalid-input`, `no-name`, `not-owner`
   */
  sign(content: SignedContent, namespace: string): Promise<string>

  /**
   * Sends a message to a name. By default it resolves when a node has stored the message. It resolves earlier, with a
   * `reason`, if the message has `failed`, or is `waiting` because the recipient is registered but cannot receive
   * messages yet. A waiting message is sent as soon as that is possible, within 14 days.
   * @throws ClientError `unknown-name` (the name is not registered), `invalid-name`, `invalid-input` (the text is empty
   *   or too long), `key-changed` (see `contacts.accept`), `refused` (too many messages are in flight), `suspended` (the
   *   operators have suspended the recipient or the active name)
   */
  send(to: string, text: string, options?: SendOptions): Promise<SentMessage>
  /**
   * Sends a file. The message is sent at once, with its preview, and the file is uploaded afterwards. The message has
   * an `upload` field until a node has the whole file, and `file-progress` events report the progress. The upload
   * resumes after a restart with the same home.
   *
   * The call resolves when the upload has finished or was given up; with `wait: 'written'`, as soon as the file is
   * saved on this device. `timeoutMs` defaults to ten minutes.
   * @throws the same errors as `send`, and ClientError `invalid-input` (the file is too large, or is a picture whose
   *   metadata cannot be removed: see `keepDetails`), `memory` (this device has no space to keep the file until it is
   *   uploaded), `refused` (the recipient's home nodes do not store files), `no-mailbox`
   */
  sendFile(to: string, file: FileContent, options?: SendFileOptions): Promise<SentMessage>
  /**
   * Yields the file of the message with this `key`, in order and chunk by chunk as it is downloaded, even while the
   * sender is still uploading. The content is decrypted and authenticated, but it is not checked against the media type
   * that the message's `file` claims. Files that this device has recently sent or downloaded are read from local
   * storage. `timeoutMs` limits the time without progress, and defaults to five minutes.
   * @throws ClientError `unknown-name` (there is no such file), `timeout` (the file does not arrive, or has expired),
   *   `misbehaviour` (nodes return other data), `refused`
   */
  fileOf(
    key: string,
    options?: CallOptions,
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined>
  /**
   * Retries the upload of a file whose message shows `upload` as `failed`. `key` is the key of the message.
   * @throws ClientError `unknown-name`, `refused`
   */
  retryFile(key: string): Promise<void>
  /**
   * Cancels the upload or download of the file of the message with this `key`. A cancelled upload counts as `failed`,
   * and `retryFile` can restart it.
   */
  stopFile(key: string): Promise<void>
  /**
   * Returns the progress of the current uploads and downloads, so that a user interface can show them before the next
   * `file-progress` event.
   */
  filesUnderWay(): Promise<readonly FileProgress[]>
  /**
   * Reacts with one emoji to the message with this `key`. An empty string removes the reaction. Only the latest
   * reaction of each name counts. The reaction is sent at once, and older clients do not show it. `message-changed`
   * events report the reactions of others.
   * @throws ClientError `unknown-name` (there is no such message), `invalid-input`, `key-changed`, `refused`
   */
  react(key: string, emoji: string): Promise<Message>
  /**
   * Changes the text of the user's own message with this `key`, for all recipients. Earlier versions stay readable in
   * the message's `edited`. Older clients receive a new message instead: "Edited: …".
   * @throws the same errors as `react`, and ClientError `refused` if another user wrote the message
   */
  edit(key: string, text: string): Promise<Message>
  /**
   * Deletes the user's own message with this `key` for all participants, and leaves a note in its place. An admin of a
   * group can delete any message there. Copies that others have read or saved cannot be taken back, and older clients
   * keep the message.
   * @throws the same errors as `edit`
   */
  deleteForAll(key: string): Promise<Message>
  /**
   * Deletes the messages with these keys, whoever wrote them, on this device and on the user's other devices. Other
   * participants keep their copies. A `message-removed` event reports each message. Unknown keys are ignored. A
   * message that has not left this device is not sent, and the upload of its file stops.
   */
  deleteForMe(keys: readonly string[]): Promise<void>
  /**
   * Sends a copy of the message with this `key` to a conversation, which is `@name` or the key of a group. The copy has
   * `isForwarded` and the current text, but not the author, reply, reactions or earlier versions. It disappears as the
   * other messages of its new conversation do. Older clients show a first line "Forwarded:".
   *
   * A file is downloaded first, unless this device has it, and is then sent as by `sendFile`, with a new id and key.
   * `timeoutMs` also limits the time for which the download may make no progress.
   * @throws the same errors as `sendFile` and `fileOf`, and ClientError `unknown-name` (there is no such message or
   *   group), `refused` (the message was deleted, or is a system message or an open poll)
   */
  forward(key: string, conversation: string, options?: ForwardOptions): Promise<SentMessage>
  /** Sends one of our texts again to the recipients for whom it has failed or expired. @param key of the message */
  retry(key: string): Promise<void>
  /**
   * Asks the nodes what has become of our texts that have no receipt yet. `state-change` events report the answers.
   * @param conversation its `key`
   */
  checkDeliveries(conversation: string): Promise<void>
  /**
   * Accepts a conversation that a stranger has started. Unlike `contacts.accept`, it does not trust a key that has changed.
   * @param conversation its `key`
   */
  acceptRequest(conversation: string): Promise<void>
  /**
   * Yields the messages that arrived while the program was not running, and then new ones as they arrive, until the
   * loop ends or the Rookery is closed. Each message is yielded once, even across restarts with the same home. A
   * message is marked as handled when the loop asks for the next one, so a program that crashes while handling it gets
   * it again. If several loops run, each message goes to one of them.
   */
  messages(options?: MessagesOptions): AsyncGenerator<IncomingMessage, void, undefined>

  /** Creates and manages groups. */
  readonly groups: Groups
  /** The user's contacts and their keys. */
  readonly contacts: Contacts
  /** The display names and pictures of the user and of contacts. */
  readonly profiles: Profiles
  /** Lists, adds and removes the devices of the active name, and lets this home become a device of a name. */
  readonly devices: Devices
  /** The warnings about changes of the user's names that none of their devices has made. */
  readonly nameWarnings: NameWarnings
  /** Lists and changes the nodes that store messages for the active name. */
  readonly homeNodes: HomeNodes
  /** Changes the public records of the active name, which `resolve` returns. */
  readonly records: OwnRecords
  /** The user's decisions after the federation has lost its quorum and was recovered. */
  readonly federationRecovery: FederationRecoveries
  /** Secret votes, in which every name of the federation has one ballot. */
  readonly polls: Polls
  /** Anonymous daily passes, with which a service admits each user once a day without learning their name. */
  readonly passes: Passes
  /** The traffic mode and the data used. Undefined if the Rookery is offline, or uses a nym-client, which has its own settings. */
  readonly traffic: Traffic | undefined
  /** Returns all conversations: direct ones and groups. */
  conversations(): Promise<readonly Conversation[]>
  /**
   * Archives a conversation on all of the user's devices, and sets its `isArchived`. The next message in the
   * conversation unarchives it. `conversation` is the conversation's `key`.
   * @throws ClientError `unknown-name`
   */
  archive(conversation: string, options?: ArchivingOptions): Promise<Conversation>
  /**
   * Takes a conversation out of the archive.
   * @throws the same errors as `archive`
   */
  unarchive(conversation: string): Promise<Conversation>
  /**
   * Mutes, unmutes, pins or unpins a conversation on all of the user's devices. It sets `isMuted` and `isPinned`, for
   * the user interface to act on. A muted conversation stays archived when new messages arrive.
   * @throws the same errors as `archive`
   */
  mark(conversation: string, marks: ConversationMarks): Promise<Conversation>
  /**
   * Sets how long new messages in a conversation are kept before they disappear, for all participants. `conversation`
   * is the conversation's `key`. `lifetimeMs` is a minute to four weeks in whole seconds, or 0 to keep messages; the
   * conversation's `lifetimeMs` shows the current value.
   *
   * The timer of an outgoing message starts when it is sent. The timer of an incoming message starts when it is read on
   * a device (`markRead`, `messages()`), or at the latest two weeks after it arrived. Older clients keep the messages,
   * and copies cannot be taken back.
   * @throws ClientError `unknown-name`, `invalid-input`, `refused` (the user is not a member), `key-changed`
   */
  setLifetime(conversation: string, lifetimeMs: number): Promise<Conversation>
  /**
   * Deletes a conversation with all its messages and files, on this device and on the user's other devices. For a
   * group, it first leaves the group. The deletion cannot be undone, and unsent messages are discarded. Other
   * participants keep their copies. A later message starts the conversation again.
   * @throws the same errors as `archive`
   */
  deleteConversation(conversation: string): Promise<void>
  /**
   * Returns a page of a conversation's messages, oldest first: by default the most recent page. `conversation` is the
   * conversation's `key`, such as `@bob` for the direct conversation with bob.
   */
  history(conversation: string, options?: HistoryOptions): Promise<readonly Message[]>
  /**
   * Returns only the texts of a conversation's messages, page by page starting with the newest, for searching. In a
   * browser it is much faster than `history`.
   */
  texts(conversation: string, options?: TextsOptions): Promise<TextPage>
  /** Returns the message with this `key`, or undefined if this device does not have it. */
  message(key: string): Promise<Message | undefined>
  /** Returns the number of unread incoming messages in a conversation. */
  unread(conversation: string): Promise<number>
  /**
   * Returns the unread messages of a conversation, oldest first, for a program that shows them and exits. They stay
   * unread until you call `markRead`.
   */
  newMessages(conversation: string, options?: NewMessagesOptions): Promise<readonly Message[]>
  /** Marks messages as read. Use it if your program shows `history` instead of looping over `messages()`. */
  markRead(messages: readonly Pick<Message, 'key' | 'direction'>[]): Promise<void>

  /**
   * Logs in at the home nodes as the active name, and resolves with their states when each has answered. It does not
   * wait for messages. Every call about messages also logs in, in the background.
   */
  login(options?: CallOptions): Promise<readonly HomeState[]>
  /**
   * Starts to send and receive like `login`, but does not wait for the home nodes.
   * @throws ClientError `not-owner` if the name does not list this device
   */
  start(): Promise<void>
  /**
   * Asks our other devices for copies of the messages written there, which they otherwise send after some minutes. Call it when the
   * user turns to this device. Do not call it on a timer: prompt copies show the nodes who has written a message.
   */
  requestCopies(): Promise<void>
  /** Sends the delayed copies for our other devices now. Call it when the program may soon be suspended. */
  flush(): Promise<void>
  /**
   * Fetches all messages that wait at the home nodes, for a program that exits soon. Afterwards they are available from
   * `messages()` and `history`. If the list of home nodes is incomplete, it is repaired first (see `HomeNodes`).
   * @returns the number of envelopes that still wait at the home nodes, normally those that arrived during the call
   * @throws ClientError `timeout` if no home node answers, `suspended`
   */
  fetch(options?: Pick<CallOptions, 'signal'>): Promise<number>
  /**
   * Returns the number of messages, receipts and group changes that are still to be sent. `close` waits some seconds
   * for them.
   */
  unsent(): Promise<number>
  /** The current state of the active name's home nodes. Empty before `login`. */
  readonly homes: readonly HomeState[]
  /**
   * The suspension of the active name, as far as this device has verified one. Undefined while offline. The event
   * `suspension-changed` reports changes, and a running Rookery resumes by itself after a lift.
   */
  readonly suspension: Suspension | undefined
  /**
   * Whether the latest lookups were confirmed to be up to date, including those that messaging makes. Undefined while
   * offline, and before the first lookup. The event `freshness-changed` reports changes. While keys are unconfirmed,
   * chats go on, and a Rookery that is logged in tries again by itself.
   */
  readonly freshness: Freshness | undefined
  /**
   * Asks the nodes how to reach the operators, for example to ask about a suspension.
   * @throws ClientError `timeout`, `unreachable`
   */
  operators(options?: CallOptions): Promise<Operators>

  /**
   * Yields an encrypted backup, which has everything that a new home needs to take over from this one. It is the same
   * file that `rookery export` writes, and `restoreHome` and `rookery import` read it. `passphrase` protects the
   * backup, and cannot be recovered if it is lost.
   * @throws HomeError `passphrase` if the passphrase is empty
   */
  backup(passphrase: string): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined>
  /**
   * Returns the recovery phrase of the active name: its owner key as 24 words, to be written on paper. Anyone who has
   * the phrase controls the name. The phrase changes with every new owner key, as after `recover` and `devices.lost`.
   * Makes no network request.
   * @throws ClientError `no-name`, `not-owner` (this device does not have the owner key)
   */
  words(): Promise<string>
  /**
   * Recovers a name from its recovery phrase, and makes this home its only device. This replaces the owner key, so the
   * old phrase stops working and `words()` returns a new one. Messages can only be restored from a backup. In all other
   * respects it works like `register`. With `newWords`, the new key is on paper only. The typed phrase is never stored,
   * so repeat the call if it was interrupted.
   *
   * The phrase may be in any letter case, its words may be numbered, and the first four letters of each word are
   * enough.
   * @throws ClientError `invalid-input` (the phrase is not valid, and the message says why), `no-name` (this home does
   *   not know the name: pass the option `name`), `not-owner` (the phrase belongs to another name), `superseded` (its
   *   key has been replaced), `unknown-name`, `pending`, `timeout`, `unreachable`
   */
  recover(words: string, options?: RecoveringOptions): Promise<Registered>
  /**
   * In a home that was restored from a backup, registers this device in place of the devices on which the backup was
   * made. Those receive no further messages, and `login` then works here. Other devices are kept.
   * @throws ClientError `not-owner` (this device does not have the owner key: add it on the device that does),
   *   `unknown-name`, `pending`, `timeout`, `unreachable`
   */
  replaceDevices(options?: CallOptions & WordsOptions): Promise<void>

  /**
   * Returns an invite with which others can join the federation. It lists up to four current members, as far as this
   * device knows them, and names the federation recovery that this home has accepted, if any. It sends no request, and
   * also works offline.
   * @throws ClientError `unreachable` if this home has never connected
   */
  invite(): Promise<string>

  /**
   * Returns a problem report for troubleshooting: the current state and recent errors, without names, keys, message
   * texts or addresses. It pings the home nodes, and sends nothing else. Show the report's `text` to the user, who
   * decides whom to give it to.
   */
  report(options?: CallOptions): Promise<ProblemReport>

  /**
   * Adds an event listener.
   * @returns a function that removes the listener
   */
  onEvent(listener: (event: RookeryEvent) => void): () => void

  /**
   * The underlying client of the name directory (client/core), for operations that this interface lacks. Undefined if
   * the Rookery was opened offline.
   */
  readonly client: Client | undefined
  /**
   * Returns the underlying messenger (client/messaging), for operations that this interface lacks. It is closed
   * together with the Rookery.
   */
  messenger(): Promise<Messenger>

  /**
   * Waits some seconds for unsent messages to be sent, and then shuts everything down. It is safe to call more than
   * once.
   */
  close(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}
