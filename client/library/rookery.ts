/** What a program has of Rookery: a name, whom it writes to, and what comes in. README.md says how to open one. */
import type { Certificate } from '../../proto/names/certificate.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import type { CallOptions, Client, LookupOptions } from '../core/connect.js'
import type { ClientEvent } from '../core/events.js'
import type { ClaimWishes } from '../core/names/change-name.js'
import type { Assurance, LookupResult } from '../core/names/lookup.js'
import type { ProfileChange } from '../messaging/contacts/own-profile.js'
import type {
  Contact,
  Conversation,
  ConversationMarks,
  HistoryProgress,
  Joining,
  Message,
  MessengerEvent,
  OwnProfile,
  Profile,
} from '../messaging/events.js'
import type { FileProgress } from '../messaging/files/progress.js'
import type { GroupOptions } from '../messaging/groups/change-group.js'
import type { LinkChange } from '../messaging/groups/join-links/group-link.js'
import type { RoleChange } from '../messaging/groups/roles/role-changes.js'
import type { HomeState } from '../messaging/mail/mail.js'
import type { HistoryOptions, Messenger } from '../messaging/messenger.js'
import type { TextPage, TextsOptions } from '../messaging/store/bare-texts.js'
import type { DeliveryState } from '../messaging/store/message-store.js'
import type { TrafficMode } from '../mixnet/traffic-modes.js'
import type { Answer } from './home-nodes/nodes.js'
import type { BackupFile } from './homes/restoring.js'
import type { Passes } from './polls/passes.js'
import type { PollEvent, Polls } from './polls/polls.js'
import type { ProblemReport } from './report/report.js'

/** What `openRookery` takes in Node and in pages. */
export interface CommonOptions {
  /**
   * Which name speaks, where there are several. When absent: the only one there is, or the first that `register`
   * claims.
   */
  readonly name?: string | undefined
  /** For each call, unless it says otherwise: 60,000 when absent. */
  readonly timeoutMs?: number
  /** Whom lookups ask that say nothing else: `one` node when absent, or a `quorum` of them. */
  readonly assurance?: Assurance
  /**
   * How long receipts wait on average: ten minutes when absent, so that no node sees one mailbox answer another.
   * Senders see `delivered` sooner, by the word of a node.
   */
  readonly receiptDelayMs?: number
  /**
   * Direct mode, off when absent: contacts learn our mixnet address, and texts to those who use it too go there without a
   * node between.
   */
  readonly isDirect?: boolean
  /** As `onEvent` of what is opened, from the start. */
  readonly onEvent?: (event: RookeryEvent) => void
  /**
   * Small pictures of people whom we have accepted are fetched before anybody asks for them, a random moment after the message
   * came: `fileOf` has them at once then. Off when absent.
   */
  readonly fetchesPictures?: boolean
  /** Ends the opening. */
  readonly signal?: AbortSignal
}

/** What happens while it works: each has a `kind`. Those of names are in client/core/events.ts. */
export type RookeryEvent = ClientEvent | MessengerEvent | FileProgress | PollEvent

/**
 * How far a text has come when `send` resolves. written: it is kept here, and leaves as soon as it can; stored: a node
 * has it; delivered: a device of the recipient has it.
 */
export type WaitFor = 'written' | 'stored' | 'delivered'

/** How far a text has to come before `send` resolves, and what it answers. */
export interface SendOptions extends CallOptions {
  /** `stored` when absent. */
  readonly wait?: WaitFor
  /** `id` of the message that this one answers. */
  readonly replyTo?: string
  /**
   * The `id` of the new message, from `newMessageId`. A second call with the same id in the same conversation sends nothing more, so
   * a program can repeat a call whose outcome it does not know. The id is random when absent.
   */
  readonly id?: string
}

/** A `File` and a file of `createReadStream` have their names with them. Up to 10 MB. */
export type FileContent = Blob | Uint8Array | AsyncIterable<Uint8Array>

/** What is said with a file. Its type is found from its content. */
export interface SendFileOptions extends Omit<SendOptions, 'id'> {
  /** Instead of the one that it has; empty: none, as of a recording. */
  readonly name?: string
  /** Words beside it: none when absent. */
  readonly text?: string
  /** A small picture or a waveform, up to 2,048 bytes, which comes with the message itself. */
  readonly preview?: Uint8Array
  /** Of a picture or a film, in pixels. */
  readonly width?: number
  readonly height?: number
  /** Of a recording or a film. */
  readonly durationMs?: number
  /**
   * Sends a picture with all that is in its file: where and when it was taken, and with which camera. That is removed otherwise, and
   * not a pixel changes.
   */
  readonly keepDetails?: boolean
}

/** A text of ours, as far as it has come. */
export interface SentMessage extends Message {
  /**
   * `failed` and `expired` are final. Anything less than was waited for means that the time was up: it goes on, and
   * `state-change` events tell.
   */
  readonly state: DeliveryState
  /** Why it failed, what it waits for, or by whose word it is delivered. Always there with `failed` and `waiting`. */
  readonly reason?: string
}

/** A message that came in. */
export interface IncomingMessage extends Message {
  /** The group that it was said in; undefined: only to us. */
  readonly group?: Conversation
  /** Answers where it was said: its sender, or the group. @throws as `send` */
  reply(text: string, options?: Omit<SendOptions, 'replyTo'>): Promise<SentMessage>
  /**
   * Notes that it is dealt with, so that it is not given out again. The loop does that when it asks for the next one;
   * call it before you leave the loop.
   */
  done(): Promise<void>
}

/** What `messages` gives out, and until when. */
export interface MessagesOptions {
  /** Gives notes too: who came, left, or renamed a group (`kind` is `note`). */
  readonly notes?: boolean
  /** Ends the loop. */
  readonly signal?: AbortSignal
}

/** Which new messages of a conversation `newMessages` gives. */
export interface NewMessagesOptions {
  /** Only what stands after it: `place` of a message. */
  readonly after?: number
  /** 50 when absent, at most 200. */
  readonly limit?: number
}

/** When an archived conversation comes back. */
export interface ArchivingOptions {
  /** Not even with the next text, as of one that is muted. */
  readonly stays?: boolean
}

/** A name that is ours, as `register` returns it. */
export interface Registered {
  /** As it is written: lower case. */
  readonly name: string
  /** False: it was ours already. */
  readonly changed: boolean
  /** Of the key that holds it, for people to compare. */
  readonly fingerprint: string
  /** What the members of the federation have signed. */
  readonly certificate: Verified<Certificate>
  /**
   * Our home nodes, each as it answered; `live` ones take messages for us. Where none is, nobody can write to us yet, and
   * `login` does the rest. Empty when another name speaks here: then open the same home with `name` to be reached under
   * this one.
   */
  readonly homes: readonly HomeState[]
}

/** Which name `recover` brings back. */
export interface RecoveringOptions extends CallOptions {
  /** Needed unless this place knows a name with this key. */
  readonly name?: string
}

/** What has come of a group's link. */
export interface Joined {
  /** We are in it already. */
  readonly group?: Conversation
  /** What was asked. */
  readonly joining?: Joining
}

/**
 * Conversations of several. A group is named by the `key` of its conversation. If it has `roles`, a call that our role does not
 * allow throws ClientError `refused`.
 */
export interface Groups {
  /** Those that we left, too: `standing` tells. */
  list(): Promise<readonly Conversation[]>
  /** Everybody is in it at once, or there is none. @throws ClientError `unknown-name`, `no-device`, `key-changed` */
  create(title: string, members: readonly string[], options?: GroupOptions): Promise<Conversation>
  /** @throws as `send` of Rookery */
  send(group: string, text: string, options?: SendOptions): Promise<SentMessage>
  /** @throws as `sendFile` of Rookery */
  sendFile(group: string, file: FileContent, options?: SendFileOptions): Promise<SentMessage>
  /**
   * This and what follows resolves when the change is made, which the nodes put in order with those of others.
   * @throws ClientError `unknown-name` (no such group, or nobody holds a name), `refused` (with the reason), `timeout`
   *   (it is under way, and goes on)
   */
  invite(group: string, names: readonly string[], options?: CallOptions): Promise<Conversation>
  /** Removes a member. In a group with admins, only they can. */
  remove(group: string, name: string, options?: CallOptions): Promise<Conversation>
  /**
   * Appoints or demotes admins, and sets the rights of the other members. In a group without admins only the creator can call
   * it: any change, also an empty one, turns admins on for good.
   * @throws ClientError as `invite`; `refused` (we are no admin, or none would remain), `invalid-input`, `key-changed`
   */
  changeRoles(group: string, change?: RoleChange, options?: CallOptions): Promise<Conversation>
  rename(group: string, title: string, options?: CallOptions): Promise<Conversation>
  leave(group: string, options?: CallOptions): Promise<Conversation>
  /** Takes up a group that a stranger has made; writing to it does that too. */
  accept(group: string): Promise<Conversation>
  /** Declines a group that a stranger has brought us into, and forgets what was said there. */
  dismiss(group: string): Promise<void>
  /** Goes on in a new group, when the old one cannot. */
  recreate(group: string, reason: string): Promise<Conversation>
  /**
   * The link by which people ask to come in; `entry` of the group says who does at once. @returns undefined: there is none
   * @throws ClientError `unknown-name`, `refused` (the group has changed, or another device of ours has an earlier program)
   */
  link(group: string): Promise<string | undefined>
  /**
   * Makes a link, changes who comes in by it, or ends it. In a group with admins, only they can. What is left out stays.
   * @returns the link that holds now @throws ClientError as `link`
   */
  changeLink(group: string, change?: LinkChange): Promise<string | undefined>
  /**
   * Asks members of a group to be let in. It is a conversation of ours once one has done it, perhaps days later: `group-changed`
   * tells. @param link also in the address of a page, or with words around it
   * @throws ClientError `invalid-input` (it is cut off, or of another federation), `unknown-name` (nobody can be asked)
   */
  join(link: string): Promise<Joined>
  /** Groups that we have asked to come into, and are not in yet. */
  joining(): Promise<readonly Joining[]>
  /** Asks no further members. Whoever was asked can still let us in. @param key of `joining` */
  forgetJoining(key: string): Promise<void>
  /** Lets somebody in who has come with the link: `knocks` of the group. @throws as `invite` */
  letIn(group: string, name: string, options?: CallOptions): Promise<Conversation>
  /** Shows that one no more on this device. Nobody is told, and other members can still let him in. */
  turnAway(group: string, name: string): Promise<void>
}

/** Whom we have talked with, and whether their keys are what they were. */
export interface Contacts {
  /** Everybody whom we wrote to or heard of, with `state` `known` or `changed`. */
  list(): Promise<readonly Contact[]>
  /** Asks who holds the name now. @throws ClientError `unknown-name` */
  check(name: string, options?: CallOptions): Promise<Contact>
  /**
   * Contacts whose names one could take for this one, as `annabell` for `annabe11`: for a warning before the first text. Empty
   * once the name has been written to, or was accepted.
   */
  lookAlikes(name: string): Promise<readonly string[]>
  /** Sixty digits: the contact sees the same ones. @throws ClientError `unknown-name` */
  safetyNumber(name: string): Promise<string>
  /** Trusts the key that holds the name now, and takes up what a stranger began. */
  accept(name: string): Promise<Contact>
  /** Forgets what a stranger began. If the stranger writes again, that is a new request. */
  dismiss(name: string): Promise<void>
  /**
   * Shows nothing more that a name writes to us alone, and follows it into no group. It learns that its texts are held, as
   * others do whom we have not accepted. @throws ClientError `unknown-name`
   */
  block(name: string): Promise<Contact>
  /** Texts that were held meanwhile come again. @throws ClientError `unknown-name` */
  unblock(name: string): Promise<Contact>
}

/**
 * What people call themselves, and how they look. It is their own word: show a display name beside the registered one, which
 * belongs to a key, and never instead of it.
 */
export interface Profiles {
  /** What people get whom we write to or have accepted. */
  own(): Promise<OwnProfile>
  /**
   * Changes it. People get it with the next text or receipt, our other devices some minutes later, and strangers whom we have not
   * answered nothing. What is left out stays.
   * @throws ClientError `invalid-input`: the display name could be taken for another name, or the picture is none that
   *   `smallPicture` has made
   */
  set(change: ProfileChange): Promise<OwnProfile>
  /** Of those whom we have accepted, and who have told us. `profile-changed` events tell of changes. */
  list(): Promise<readonly Profile[]>
  /** A small JPEG, of one of them or our own. */
  picture(name: string): Promise<Uint8Array | undefined>
}

/** A place that may speak for a name, by a key of its own: a home on disk, or one in a browser. */
export interface Device {
  /** P-256, SEC1 compressed. */
  readonly key: Uint8Array
  /** The same in digits, for people to compare. */
  readonly fingerprint: string
  /** It is this place. */
  readonly isHere: boolean
  /** It is the owner key itself. */
  readonly isOwner: boolean
}

/** What a new place shows, as text or as a QR code, and `devices.add` takes where the owner key is. */
export interface DeviceRequest {
  readonly name: string
  /** `rookery-device:…`, of this federation alone. */
  readonly code: string
}

/** For a call that changes which devices or home nodes a name has. */
export interface ChangeOptions extends CallOptions {
  /**
   * Gets the registration that holds then, before anything else follows it.
   * @param changed false: it was so already
   */
  readonly onRegistered?: (registration: Certificate['registration'], changed: boolean) => void
}

/** Where the owner key is that `devices.lost` needs, when it is not here. */
export interface LossOptions extends ChangeOptions {
  /** One that was made where the owner key was. */
  readonly backup?: BackupFile
  /** Of the backup. */
  readonly passphrase?: string
}

/** How much there is to bring to another device. */
export interface HistorySize {
  readonly messages: number
  /** About how long it takes while both devices are online. */
  readonly aboutMs: number
}

/**
 * The devices of names. On a new one: `request`, show the code, `joined`, and `login`. Where the owner key is: `add`.
 * Conversations let the new one in soon after it has logged in; `bring` brings what was said before.
 */
export interface Devices {
  /** Those of the name that speaks, by its newest registration. */
  list(options?: CallOptions): Promise<readonly Device[]>
  /**
   * Asks to become a device of a name that is held elsewhere: makes a key, once. Asks nobody.
   * @returns the code that tells it to the device with the owner key
   * @throws ClientError `invalid-input` (the owner key is here: no request is needed), `invalid-name`
   */
  request(name: string): Promise<string>
  /**
   * Requests of this place that are not answered yet, as far as is known here. A program that starts again goes on with
   * them, whatever `name` says.
   */
  requests(): Promise<readonly DeviceRequest[]>
  /**
   * Resolves when the name lists the device that was requested here. From then on it can speak here, and unless another
   * name does, it is the one that `login` takes. Looks the name up every few seconds at first, then ever more rarely.
   * @throws ClientError `unknown-name` (nobody holds it), `invalid-input` (nothing was requested), `aborted`
   */
  joined(name: string, options?: Pick<CallOptions, 'signal'>): Promise<void>
  /**
   * Adds the device whose code this is. This and `remove` need the owner key of the name, and give its devices then.
   * Conversations follow; a `warning` tells when that has to wait.
   * @throws ClientError `invalid-input` (no code, one with a slip in it, or no room), `not-owner` (the owner key is not here)
   */
  add(code: string, options?: ChangeOptions): Promise<readonly Device[]>
  /**
   * It gets nothing more, and conversations let it go. What it has stays on it.
   * @param key of a device of the name that speaks, or a function that picks it from those that are listed now
   * @throws ClientError `invalid-input` (it is not listed, the only one, or this place), `not-owner`
   */
  remove(
    key: Uint8Array | ((devices: readonly Device[]) => Uint8Array),
    options?: ChangeOptions,
  ): Promise<readonly Device[]>
  /**
   * After a loss or a theft: the name that speaks gets a new owner key and keeps this device only. The others get nothing
   * more, also those that a thief has added, and can add none. Backups and words of before do not hold the name any more.
   * Whoever has a lost device with the owner key can do the same, and be first.
   * @throws ClientError `not-owner` (the owner key is neither here nor in the backup, or somebody was first), `superseded` (it
   *   was replaced since the backup was made); HomeError `passphrase`, `backup`
   */
  lost(options?: LossOptions): Promise<readonly Device[]>
  /** What `bring` would bring from here. Asks nobody. */
  toBring(): Promise<HistorySize>
  /**
   * Brings what was said before to another device of the name that speaks: the newest messages first, encrypted for that device alone, by
   * way of our home nodes. Resolves when it has begun, and goes on for as long as both programs run, also after restarts;
   * `history-progress` events tell on both sides. What the other device has already is there once, and nothing counts as new.
   * @param device its `key`
   * @throws ClientError `invalid-input` (it is not listed, or is this place), and those of asking nodes
   */
  bring(device: Uint8Array): Promise<HistoryProgress>
  /** How far that is, in both directions, and how it ended. A program that was not to stay goes on with it from now on. */
  bringing(): Promise<readonly HistoryProgress[]>
  /** Ends it on both devices. What is there stays. @param device its `key` */
  stopBringing(device: Uint8Array): Promise<void>
}

/** A node that keeps messages for the name that speaks, and whether it answers. */
export type HomeNode = Answer & {
  /** Its key, as `homes` has it. */
  readonly node: Uint8Array
  /** Its number among the members of the federation; undefined: it is no member now. */
  readonly member: number | undefined
  /** Undefined: nobody could say it. */
  readonly mixnetAddress: string | undefined
}

/** Which nodes `homeNodes.add` adds. */
export interface AddingOptions extends ChangeOptions {
  /** Keys of members, which `client.nodes` shows. When absent, some that answer are drawn: as many as there is room for. */
  readonly nodes?: readonly Uint8Array[]
}

/** What `homeNodes.remove` does when the node does not answer. */
export interface LeavingOptions extends ChangeOptions {
  /**
   * Is asked whether to leave a node that does not answer: what may wait there would be lost. When absent, it is not left.
   */
  readonly leaveSilent?: (home: HomeState) => boolean | Promise<boolean>
}

/** Where `homeNodes.move` moves to, and what it does when the node that is left does not answer. */
export interface MovingOptions extends LeavingOptions {
  /** Key of the member that takes its place. When absent, one that answers is drawn. */
  readonly to?: Uint8Array
}

/** Key of one of our home nodes, or a function that picks it from those that the name has now. */
export type HomeNodeChoice = Uint8Array | ((nodes: readonly Uint8Array[]) => Uint8Array)

/**
 * Which nodes keep messages for the name that speaks: up to three, so that one may be away. Changes need the owner key.
 * Each gives the state of all home nodes then, as `login` does. Where nothing had to be changed it asks them nothing, and
 * gives what is known.
 * @throws ClientError `timeout` (a node that was chosen or is to be left does not answer, and nothing was changed;
 *   `details.silentNode` is the one to be left), `invalid-input` (too many, the only one, or none of those meant),
 *   `not-owner`
 */
export interface HomeNodes {
  /** Asks each of them, in their order. */
  list(options?: CallOptions): Promise<readonly HomeNode[]>
  /** Only nodes that answer are added. */
  add(options?: AddingOptions): Promise<readonly HomeState[]>
  /** Takes what waits there first. */
  remove(node: HomeNodeChoice, options?: LeavingOptions): Promise<readonly HomeState[]>
  /** Puts another one in the place of a node, after taking what waits there. */
  move(from: HomeNodeChoice, options?: MovingOptions): Promise<readonly HomeState[]>
}

/**
 * Steers the cover traffic, and counts the data used. All names of a home share one connection, and so one mode.
 * docs/who-can-see-what.md says what each mode hides and costs.
 */
export interface Traffic {
  /** The current mode. It starts as `trafficMode` of the option `mixnet`. */
  readonly mode: TrafficMode
  /** Bytes sent to gateways and nym-api since the opening, without TCP and TLS headers. The count is updated every few seconds. */
  readonly sentBytes: number
  /** Bytes received from them, counted in the same way. */
  readonly receivedBytes: number
  /** Changes the mode at once. The home does not store this choice. @throws ClientError `invalid-input` */
  setMode(mode: TrafficMode): void
  /** Reports whether the program is out of its user's sight. `balanced` sends no dummies then, and so does not hide when you send. */
  setHidden(isHidden: boolean): void
  /**
   * Reports input of the user, such as a key press. `balanced` stays fast for a minute after it. Calls that act for the user, such
   * as `send` and `lookup`, report activity themselves.
   */
  noteActivity(): void
}

/**
 * An open Rookery. Each call may throw a ClientError; its `code` is stable, and client/core/errors.ts lists all.
 * `no-name`, from every call about messages: nobody speaks here yet.
 */
export interface Rookery {
  /** Who speaks; undefined until a name is registered. */
  readonly name: string | undefined
  /** 64 hex digits: the same for everybody who can write to each other. */
  readonly federationId: string

  /**
   * Claims a name, or finds that it is ours already. Unless another name speaks here, this one does from now on: its
   * home nodes keep messages for it, and others can begin to write to it when this resolves. Home nodes that do not answer
   * leave the name registered: `homes` of the result tells.
   * @throws ClientError `taken`, `invalid-name`, `refused`, `pending`, `timeout`, `unreachable`
   */
  register(name: string, options?: CallOptions & ClaimWishes): Promise<Registered>
  /**
   * Who holds a name: `status` is `held`, `retired`, `absent` or `pending`. Verified here; no node is believed.
   * @throws ClientError `invalid-name`, `timeout`, `unreachable`, `no-quorum`
   */
  lookup(name: string, options?: LookupOptions): Promise<LookupResult>

  /**
   * Writes to a name. Resolves when a node has the text, or earlier with the reason: `failed`, or `waiting` where somebody
   * holds the name and cannot be written to yet. Then it goes when she can be, within 14 days.
   * @throws ClientError `unknown-name` (nobody holds it), `invalid-name`, `invalid-input` (no text, or too long),
   *   `key-changed` (see `contacts.accept`), `refused` (too much is on its way)
   */
  send(to: string, text: string, options?: SendOptions): Promise<SentMessage>
  /**
   * Sends a file. The message leaves at once, with its preview, and the file follows: `upload` of the message is there until a node
   * has all of it, `file-progress` events tell how far it is, and after a restart with the same home it goes on. Resolves when the
   * file is there too, or was given up; with `wait: 'written'`, once it is kept here. `timeoutMs` is ten minutes when absent.
   * @throws ClientError as `send`; `invalid-input` (it is too large, or a picture from which `keepDetails` cannot be taken), `memory` (there is no room to keep it until it has left),
   *   `refused` (the recipient's home nodes keep no files), `no-mailbox`
   */
  sendFile(to: string, file: FileContent, options?: SendFileOptions): Promise<SentMessage>
  /**
   * What the file of a message holds, piece by piece and in order, while it comes: also before its sender has sent all of it. It was
   * decrypted and checked; that its type is what `file` of the message says, is not. What was sent or fetched here lately is here still.
   * @param key of the message
   * @param options `timeoutMs`: how long nothing may come, five minutes when absent
   * @throws ClientError `unknown-name` (no such file), `timeout` (it does not come, or has expired), `misbehaviour` (nodes give
   *   something else), `refused`
   */
  fileOf(
    key: string,
    options?: CallOptions,
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined>
  /** Sends the file of a message of ours again, whose `upload` has `failed`. @throws ClientError `unknown-name`, `refused` */
  retryFile(key: string): Promise<void>
  /** Ends what is under way with the file of a message. One of ours has `failed` then, and can be sent again. */
  stopFile(key: string): Promise<void>
  /** How far files are that come or leave just now: for who shows them, before the next event. */
  filesUnderWay(): Promise<readonly FileProgress[]>
  /**
   * Reacts to a text with one emoji; an empty one takes that back. Of each name the last one counts. It leaves after some minutes, as
   * receipts do, and who has an earlier program does not see it. `message-changed` events tell of others.
   * @param key of the message
   * @throws ClientError `unknown-name` (there is no such text), `invalid-input`, `key-changed`, `refused`
   */
  react(key: string, emoji: string): Promise<Message>
  /**
   * Gives a text of ours other words, for all who got it; the earlier ones stay readable (`edited`). Who has an earlier program gets
   * a further text: "Edited: …". @param key of the message
   * @throws ClientError as `react`; `refused` (somebody else wrote it)
   */
  edit(key: string, text: string): Promise<Message>
  /**
   * Replaces one of our messages with a note, for everybody. An admin of a group can delete any message there. What others have
   * read or saved cannot be taken back, and older clients keep the message. @throws ClientError as `edit`
   */
  deleteForAll(key: string): Promise<Message>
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
   * What comes in, and what came while nobody was here, until the loop or the Rookery ends. Each message is given out
   * once, also over restarts with the same home. The one in hand is noted as dealt with when the loop asks for the
   * next one, so that a program that breaks off gets it again. Several loops share the messages.
   */
  messages(options?: MessagesOptions): AsyncGenerator<IncomingMessage, void, undefined>

  /** Conversations of several. */
  readonly groups: Groups
  /** Whom we know, and by which key. */
  readonly contacts: Contacts
  /** What they call themselves, and what we do. */
  readonly profiles: Profiles
  /** Other places that speak for the same name, and how this one becomes one of them. */
  readonly devices: Devices
  /** Which nodes keep messages for us. */
  readonly homeNodes: HomeNodes
  /** Votes among all who have a name, where nobody learns who voted what. */
  readonly polls: Polls
  /** One for each member and day, for services that learn no names. */
  readonly passes: Passes
  /** The traffic mode and the data used. Undefined if the Rookery is offline, or uses a nym-client, which has its own settings. */
  readonly traffic: Traffic | undefined
  /** With one other name, and in groups. */
  conversations(): Promise<readonly Conversation[]>
  /**
   * Puts a conversation away, on this device alone: `isArchived` tells. It comes back with the next text that is written in it.
   * @param conversation its `key` @throws ClientError `unknown-name`
   */
  archive(conversation: string, options?: ArchivingOptions): Promise<Conversation>
  /** Puts it back among the others. @throws ClientError as `archive` */
  unarchive(conversation: string): Promise<Conversation>
  /**
   * Mutes or pins a conversation, or takes that back, on this device alone: `isMuted` and `isPinned` tell whoever shows it. A muted
   * one stays archived whatever comes. @throws ClientError as `archive`
   */
  mark(conversation: string, marks: ConversationMarks): Promise<Conversation>
  /**
   * Lets texts disappear that anybody writes in a conversation from now on, for all who are in it: those of ours so long after they have
   * left, those of others so long after they were read on a device (`markRead`, `messages()`), or two weeks and so long after they came.
   * `lifetimeMs` of the conversation tells. Who has an earlier program keeps them, and nobody can take back what was copied.
   * @param conversation its `key` @param lifetimeMs 0: they stay; or a minute to four weeks, in whole seconds
   * @throws ClientError `unknown-name`, `invalid-input`, `refused` (you are not in it), `key-changed`
   */
  setLifetime(conversation: string, lifetimeMs: number): Promise<Conversation>
  /**
   * Removes all that was said in a conversation, with its files, here and on our other devices. A group is left first. Nothing brings
   * that back, and what has not left yet is not sent. Others keep what they have. What somebody writes later opens the conversation anew.
   * @throws ClientError as `archive`
   */
  deleteConversation(conversation: string): Promise<void>
  /** What was said, oldest first. @param conversation its `key`: `@bob` for the one with bob */
  history(conversation: string, options?: HistoryOptions): Promise<readonly Message[]>
  /**
   * Only the texts of a conversation, page by page from the newest: for a search. A browser reads them much faster than `history`.
   */
  texts(conversation: string, options?: TextsOptions): Promise<TextPage>
  /** The one with this `key`. @returns undefined: it is not here */
  message(key: string): Promise<Message | undefined>
  /** How many messages of others in a conversation nobody has dealt with. */
  unread(conversation: string): Promise<number>
  /** These messages, oldest first: for a program that shows them and ends. They stay new until `markRead`. */
  newMessages(conversation: string, options?: NewMessagesOptions): Promise<readonly Message[]>
  /** Notes that these are dealt with: for who shows the history instead of asking for `messages()`. */
  markRead(messages: readonly Pick<Message, 'key' | 'direction'>[]): Promise<void>

  /**
   * Goes online as the name that speaks, without waiting for a message, and resolves when each home node has answered.
   * Every call about messages does it too, in the background.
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
  /** Sends delayed reactions and the copies for our other devices now. Call it when the program may soon be suspended. */
  flush(): Promise<void>
  /**
   * Takes all that waits at the home nodes, for a program that ends soon: `messages()` gives it out, and `history` has it.
   * @returns how many letters have come there since it began
   * @throws ClientError `timeout` when no home node answers
   */
  fetch(options?: Pick<CallOptions, 'signal'>): Promise<number>
  /** How many texts, receipts and changes have still to leave. `close` waits for them, for some seconds. */
  unsent(): Promise<number>
  /** Our home nodes as they stand now; empty before `login`. */
  readonly homes: readonly HomeState[]

  /**
   * All that a new home needs to go on from here, encrypted: the file that `rookery export` writes. `restoreHome` and
   * `rookery import` read it.
   * @param passphrase of the backup, which nobody can recover
   * @throws HomeError `passphrase`: it is empty
   */
  backup(passphrase: string): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined>
  /**
   * The 24 words of the owner key of the name that speaks, for paper: whoever has them has the name. They are others after
   * `recover`, `devices.lost` and each new owner key. Asks nobody.
   * @throws ClientError `no-name`, `not-owner` (the owner key is elsewhere)
   */
  words(): Promise<string>
  /**
   * Brings a name back, and makes this place its only device: the words hold it no longer then, and `words` gives new ones.
   * What was said comes from a backup only. Otherwise as `register`.
   * @param words of `words`, in any letter case, also with numbers before them; four letters of each are enough
   * @throws ClientError `invalid-input` (they are no such words, and the message says why), `no-name` (the name is not known
   *   here: give it), `not-owner` (they are of another name), `superseded` (their key was replaced since), `unknown-name`,
   *   `pending`, `timeout`, `unreachable`
   */
  recover(words: string, options?: RecoveringOptions): Promise<Registered>
  /**
   * In a home that was restored: lets this device take the place of the lost ones, those that the backup was made on. They get
   * nothing more, and `login` works here. Other devices stay.
   * @throws ClientError `not-owner` (the owner key is elsewhere: add this device there), `unknown-name`, `pending`, `timeout`,
   *   `unreachable`
   */
  replaceDevices(options?: CallOptions): Promise<void>

  /**
   * How this stands and what went wrong lately, without names, keys, texts or addresses: for whoever is to find out what is wrong.
   * Asks our home nodes whether they answer, and sends nothing to anybody else. Show `text` to the user, who decides who gets it.
   */
  report(options?: CallOptions): Promise<ProblemReport>

  /** @returns how to stop */
  onEvent(listener: (event: RookeryEvent) => void): () => void

  /** What this is built on, for what is not here: names (client/core). Undefined: it was opened offline. */
  readonly client: Client | undefined
  /** The same for messages (client/messaging/talk). It is closed with this. */
  messenger(): Promise<Messenger>

  /** Lets what is on its way leave, for some seconds, and ends everything. Safe to call twice. */
  close(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}
