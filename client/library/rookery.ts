/**
 * The public interface of the library, which is the same in Node.js and in web pages. docs/library.md is the manual.
 */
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
import type { Answer } from './home-nodes/node-info.js'
import type { BackupFile } from './homes/read-backup.js'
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
   * `fileOf` can return them at once. Defaults to false.
   */
  readonly fetchesPictures?: boolean
  /** Aborts the opening. */
  readonly signal?: AbortSignal
}

/**
 * An event of an open Rookery. Use `kind` to tell events apart. client/core/events.ts describes the events about names.
 */
export type RookeryEvent = ClientEvent | MessengerEvent | FileProgress | PollEvent

/**
 * The progress that `send` waits for. `written`: the message is saved on this device, and is sent as soon as possible.
 * `stored`: a node has it. `delivered`: a device of the recipient has it.
 */
export type WaitFor = 'written' | 'stored' | 'delivered'

/** Options for sending a message. */
export interface SendOptions extends CallOptions {
  /** How far the message must get before the call resolves. Defaults to `stored`. */
  readonly wait?: WaitFor
  /** The `id` of the message that this one replies to. */
  readonly replyTo?: string
  /**
   * The `id` of the new message, from `newMessageId`. A second call with the same id in the same conversation sends nothing more, so
   * a program can repeat a call whose outcome it does not know. The id is random when absent.
   */
  readonly id?: string
}

/**
 * The content of a file to send, up to 10 MB. A `File`, or a stream from `createReadStream`, also supplies the file
 * name.
 */
export type FileContent = Blob | Uint8Array | AsyncIterable<Uint8Array>

/** Options for sending a file. The media type is detected from the content. */
export interface SendFileOptions extends Omit<SendOptions, 'id'> {
  /**
   * The file name, which overrides the file's own. An empty string sends the file without a name, as for a voice
   * recording.
   */
  readonly name?: string
  /** A caption for the file. By default there is none. */
  readonly text?: string
  /** A thumbnail or waveform of up to 2,048 bytes, which is sent inside the message. */
  readonly preview?: Uint8Array
  /** The width of a picture or video, in pixels. `height` is in pixels too. */
  readonly width?: number
  readonly height?: number
  /** The duration of a recording or video. */
  readonly durationMs?: number
  /**
   * Keeps the metadata of a picture: where and when it was taken, and with which camera. By default the metadata is
   * removed, without changing any pixels.
   */
  readonly keepDetails?: boolean
}

/** An outgoing message, with its delivery state at the time when the call resolved. */
export interface SentMessage extends Message {
  /**
   * The delivery state. `failed` and `expired` are final. If the message has not got as far as `wait` asked, sending
   * continues in the background, and `state-change` events report the progress.
   */
  readonly state: DeliveryState
  /**
   * Why the message failed, what it is waiting for, or which node has reported its delivery. Always present if `state`
   * is `failed` or `waiting`.
   */
  readonly reason?: string
}

/** A received message, as `messages()` yields it. */
export interface IncomingMessage extends Message {
  /** The group in which the message was sent. Undefined for a message in a direct conversation. */
  readonly group?: Conversation
  /**
   * Sends a reply in the same conversation: to the sender, or to the group.
   * @throws the same errors as `send`
   */
  reply(text: string, options?: Omit<SendOptions, 'replyTo'>): Promise<SentMessage>
  /**
   * Marks the message as handled, so that `messages()` does not yield it again. The loop does this when it asks for the
   * next message, so you only need to call it before you leave the loop.
   */
  done(): Promise<void>
}

/** Options of `messages`. */
export interface MessagesOptions {
  /**
   * Also yields system messages, which report for example that a member joined, left or renamed a group. Their `kind`
   * is `note`.
   */
  readonly notes?: boolean
  /** Ends the loop when it is aborted. */
  readonly signal?: AbortSignal
}

/** Options of `newMessages`, for paging through unread messages. */
export interface NewMessagesOptions {
  /** Returns only the messages after this position in the conversation. Pass the `place` of a message. */
  readonly after?: number
  /** The maximum number of messages. Defaults to 50, and is capped at 200. */
  readonly limit?: number
}

/** Options of `archive`. */
export interface ArchivingOptions {
  /**
   * Keeps the conversation archived even when a new message arrives, as is always the case for a muted conversation.
   */
  readonly stays?: boolean
}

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
export interface RecoveringOptions extends CallOptions {
  /** The name to recover. Required unless this home already knows a name with this owner key. */
  readonly name?: string
}

/** The result of `groups.join`. */
export interface Joined {
  /** The group, if the user is already a member. */
  readonly group?: Conversation
  /** The pending join request, if the user is not a member yet. */
  readonly joining?: Joining
}

/**
 * Group conversations. A `group` parameter is the `key` of the group's conversation. If the group has `roles`, a call
 * that the user's role does not allow throws ClientError `refused`.
 */
export interface Groups {
  /** Returns all groups, including those that the user has left. `standing` shows the user's membership of each. */
  list(): Promise<readonly Conversation[]>
  /**
   * Creates a group with all the given members. If one of them cannot be added, no group is created.
   * @throws ClientError `unknown-name`, `no-device`, `key-changed`
   */
  create(title: string, members: readonly string[], options?: GroupOptions): Promise<Conversation>
  /**
   * Sends a message to a group.
   * @throws the same errors as `Rookery.send`
   */
  send(group: string, text: string, options?: SendOptions): Promise<SentMessage>
  /**
   * Sends a file to a group.
   * @throws the same errors as `Rookery.sendFile`
   */
  sendFile(group: string, file: FileContent, options?: SendFileOptions): Promise<SentMessage>
  /**
   * Adds members to a group. Like `remove`, `changeRoles`, `rename` and `letIn`, it resolves when the change has taken
   * effect, after a node has ordered it with the changes of other members.
   * @throws ClientError `unknown-name` (the group does not exist, or a name is not registered), `refused` (the message
   *   gives the reason), `timeout` (the change is not confirmed yet, and continues in the background)
   */
  invite(group: string, names: readonly string[], options?: CallOptions): Promise<Conversation>
  /** Removes a member. In a group with admins, only an admin can do this. */
  remove(group: string, name: string, options?: CallOptions): Promise<Conversation>
  /**
   * Appoints or demotes admins, and sets the rights of the other members. In a group without admins, only the creator
   * can call it, and any change, even an empty one, turns admins on permanently.
   * @throws the same errors as `invite`, and ClientError `refused` (the user is not an admin, or no admin would
   *   remain), `invalid-input`, `key-changed`
   */
  changeRoles(group: string, change?: RoleChange, options?: CallOptions): Promise<Conversation>
  rename(group: string, title: string, options?: CallOptions): Promise<Conversation>
  leave(group: string, options?: CallOptions): Promise<Conversation>
  /** Accepts a stranger's invitation to a group. Sending a message to the group also accepts it. */
  accept(group: string): Promise<Conversation>
  /** Declines a stranger's invitation to a group, and deletes the group's messages. */
  dismiss(group: string): Promise<void>
  /** Creates a new group that replaces this one. Use it when the old group no longer works. */
  recreate(group: string, reason: string): Promise<Conversation>
  /**
   * Returns the group's join link, or undefined if it has none. People use the link to ask to join, and the group's
   * `entry` says who is admitted without approval.
   * @throws ClientError `unknown-name`, `refused` (the group has changed, or another device of the user runs an older
   *   client)
   */
  link(group: string): Promise<string | undefined>
  /**
   * Creates the join link, changes who is admitted through it, or turns it off. In a group with admins, only an admin
   * can do this. Settings that `change` omits stay as they are.
   * @returns the link that is valid after the change, or undefined if there is none
   * @throws the same errors as `link`
   */
  changeLink(group: string, change?: LinkChange): Promise<string | undefined>
  /**
   * Sends a join request to members of a group. The group appears among the conversations once a member has admitted
   * the user, which may take days, and a `group-changed` event reports it. `link` may be part of a URL or of a longer
   * text.
   * @throws ClientError `invalid-input` (the link is truncated, or belongs to another federation), `unknown-name` (no
   *   member can be asked)
   */
  join(link: string): Promise<Joined>
  /** Returns the user's pending join requests. */
  joining(): Promise<readonly Joining[]>
  /**
   * Discards a pending join request, so that no further members are asked. Members who have already received it can
   * still admit the user. `key` is the key of an entry of `joining()`.
   */
  forgetJoining(key: string): Promise<void>
  /**
   * Approves the join request of a name. The group's `knocks` lists the pending requests.
   * @throws the same errors as `invite`
   */
  letIn(group: string, name: string, options?: CallOptions): Promise<Conversation>
  /**
   * Hides the join request of a name on this device. No notification is sent, and other members can still approve the
   * request.
   */
  turnAway(group: string, name: string): Promise<void>
}

/** The people with whom the user has exchanged messages, and the keys that are trusted for them. */
export interface Contacts {
  /**
   * Returns everyone the user has written to or heard from. The `state` of a contact is `known`, or `changed` if the
   * contact's key has changed.
   */
  list(): Promise<readonly Contact[]>
  /**
   * Looks up the current registration of a contact, and returns the updated contact.
   * @throws ClientError `unknown-name`
   */
  check(name: string, options?: CallOptions): Promise<Contact>
  /**
   * Returns the contacts whose names look like this one, such as `annabell` for `annabe11`. Use it to warn the user
   * before the first message. The list is empty once the user has written to the name or accepted it.
   */
  lookAlikes(name: string): Promise<readonly string[]>
  /**
   * Returns the safety number of the user and a contact: sixty digits, which are the same on both sides.
   * @throws ClientError `unknown-name`
   */
  safetyNumber(name: string): Promise<string>
  /** Trusts the contact's current key, and accepts the contact's message request, if there is one. */
  accept(name: string): Promise<Contact>
  /** Deletes the message request of a stranger. If the stranger writes again, that starts a new request. */
  dismiss(name: string): Promise<void>
  /**
   * Blocks a name: hides its further direct messages, and declines its group invitations. The sender sees its messages
   * as `held`, just as a stranger does whom the user has not accepted.
   * @throws ClientError `unknown-name`
   */
  block(name: string): Promise<Contact>
  /**
   * Unblocks a name. The messages that were held in the meantime are sent again.
   * @throws ClientError `unknown-name`
   */
  unblock(name: string): Promise<Contact>
}

/**
 * Display names and profile pictures. People choose them freely, and they are not verified. Always show a display name
 * beside the registered name, which is bound to a key, and never instead of it.
 */
export interface Profiles {
  /** Returns the user's own profile. It is shared with the people whom the user writes to or has accepted. */
  own(): Promise<OwnProfile>
  /**
   * Changes the user's profile. Fields that `change` omits stay as they are. Contacts receive the profile with the next
   * message or receipt, and the user's other devices some minutes later. Strangers whom the user has not answered do
   * not receive it.
   * @throws ClientError `invalid-input` if the display name could be mistaken for another name, or the picture was not
   *   made by `smallPicture`
   */
  set(change: ProfileChange): Promise<OwnProfile>
  /** Returns the profiles that accepted contacts have shared. `profile-changed` events report changes. */
  list(): Promise<readonly Profile[]>
  /** Returns the profile picture of a contact or of the user as a small JPEG, or undefined if there is none. */
  picture(name: string): Promise<Uint8Array | undefined>
}

/** A device of a name: a home on disk or in a browser, which can act as the name with a key of its own. */
export interface Device {
  /** The device's public key: P-256, SEC1 compressed. */
  readonly key: Uint8Array
  /** The fingerprint of `key`, for people to compare. */
  readonly fingerprint: string
  /** Whether this entry is the current device. */
  readonly isHere: boolean
  /** Whether the device's key is the name's owner key. */
  readonly isOwner: boolean
}

/**
 * A new device's request to be added to a name. The new device shows the code as text or as a QR code, and the device
 * with the owner key passes it to `devices.add`.
 */
export interface DeviceRequest {
  readonly name: string
  /** The device code, `rookery-device:…`. It is valid only in this federation. */
  readonly code: string
}

/** Options of the calls that change the devices or home nodes of a name. */
export interface ChangeOptions extends CallOptions {
  /**
   * Called with the resulting registration, before conversations or mailboxes are updated. `changed` is false if the
   * registration needed no change.
   */
  readonly onRegistered?: (registration: Certificate['registration'], changed: boolean) => void
}

/** Options of `devices.lost`. If this device does not have the owner key, they supply it from a backup. */
export interface LossOptions extends ChangeOptions {
  /** A backup that was made on a device with the owner key. */
  readonly backup?: BackupFile
  /** The passphrase of the backup. */
  readonly passphrase?: string
}

/** The size of the history that `devices.bring` would transfer to another device. */
export interface HistorySize {
  readonly messages: number
  /** The estimated duration of the transfer while both devices are online. */
  readonly aboutMs: number
}

/**
 * Manages the devices of a name. To add a device, call `request` on it and show the code, pass the code to `add` on the
 * device with the owner key, and then call `joined` and `login` on the new device. The new device joins the
 * conversations soon after it has logged in. `bring` transfers earlier messages to it.
 */
export interface Devices {
  /** Returns the devices of the active name, according to its newest registration. */
  list(options?: CallOptions): Promise<readonly Device[]>
  /**
   * Prepares this home to become a device of a name that was registered elsewhere. The first call creates a device key,
   * and later calls reuse it. Makes no network request.
   * @returns the device code, to be passed to `add` on the device with the owner key
   * @throws ClientError `invalid-input` (this device has the owner key, and needs no request), `invalid-name`
   */
  request(name: string): Promise<string>
  /**
   * Returns the device requests of this home that are still pending, according to locally stored data. It includes
   * requests for all names, not only the active one, so that a program can resume them after a restart.
   */
  requests(): Promise<readonly DeviceRequest[]>
  /**
   * Resolves when the name lists the device that `request` has prepared. This home can then act as the name, which
   * becomes the active name unless another one is active. It looks the name up every few seconds at first, and then
   * less and less often.
   * @throws ClientError `unknown-name` (the name is not registered), `invalid-input` (`request` was not called),
   *   `aborted`
   */
  joined(name: string, options?: Pick<CallOptions, 'signal'>): Promise<void>
  /**
   * Adds the device that this code identifies. Like `remove`, it needs the name's owner key, and returns the updated
   * list of devices. It also updates the conversations; if that has to wait, it emits a `warning` event.
   * @throws ClientError `invalid-input` (the text is not a device code or has a typo, or the name has too many
   *   devices), `not-owner` (this device does not have the owner key)
   */
  add(code: string, options?: ChangeOptions): Promise<readonly Device[]>
  /**
   * Removes a device from the active name and from its conversations. The device receives no further messages, but
   * keeps those that it has. `key` is the device's key, or a function that picks the key from the current devices.
   * @throws ClientError `invalid-input` (the device is not listed, is the only one, or is this device), `not-owner`
   */
  remove(
    key: Uint8Array | ((devices: readonly Device[]) => Uint8Array),
    options?: ChangeOptions,
  ): Promise<readonly Device[]>
  /**
   * Secures the active name after a device was lost or stolen: replaces the owner key, and removes all devices except
   * this one. The removed devices, including any that a thief has added, receive no further messages and cannot add
   * devices. Earlier backups and recovery phrases no longer control the name. A thief who has a device with the owner
   * key can do the same, and may be first.
   * @throws ClientError `not-owner` (neither this device nor the backup has the owner key, or the key was replaced
   *   first by someone else), `superseded` (the key was replaced after the backup was made); HomeError `passphrase`,
   *   `backup`
   */
  lost(options?: LossOptions): Promise<readonly Device[]>
  /** Returns the size of the history that `bring` would transfer from this device. Makes no network request. */
  toBring(): Promise<HistorySize>
  /**
   * Transfers the message history to another device of the active name. `device` is the `key` of that device. Messages
   * travel newest first through the name's home nodes, encrypted for that device alone.
   *
   * The call resolves when the transfer has started. The transfer continues while both programs run, and resumes after
   * a restart. Both devices emit `history-progress` events. Messages that the other device already has are not
   * duplicated, and none count as unread.
   * @throws ClientError `invalid-input` (the device is not listed, or is this device), and the errors of requests to
   *   nodes
   */
  bring(device: Uint8Array): Promise<HistoryProgress>
  /**
   * Returns the progress or outcome of the history transfers in both directions. It also resumes unfinished transfers
   * in a short-lived command, which does not resume them by itself.
   */
  bringing(): Promise<readonly HistoryProgress[]>
  /**
   * Cancels the history transfer on both devices. Messages that were already transferred are kept. `device` is the
   * `key` of the other device.
   */
  stopBringing(device: Uint8Array): Promise<void>
}

/** A home node, which stores messages for the active name, and whether it responds. */
export type HomeNode = Answer & {
  /** The node's key, as in `Rookery.homes`. */
  readonly node: Uint8Array
  /** The node's index among the members of the federation. Undefined if it is no longer a member. */
  readonly member: number | undefined
  /** The node's mixnet address. Undefined if it could not be found. */
  readonly mixnetAddress: string | undefined
}

/** Options of `homeNodes.add`. */
export interface AddingOptions extends ChangeOptions {
  /**
   * The keys of the members to add; `client.nodes` lists the candidates. By default, responding members are picked at
   * random until the name has the maximum number of home nodes.
   */
  readonly nodes?: readonly Uint8Array[]
}

/** Options of `homeNodes.remove`. */
export interface LeavingOptions extends ChangeOptions {
  /**
   * Called if the node to be removed does not respond. Return true to remove it anyway, and lose any messages that wait
   * there. Without this callback, such a node is not removed.
   */
  readonly leaveSilent?: (home: HomeState) => boolean | Promise<boolean>
}

/** Options of `homeNodes.move`. */
export interface MovingOptions extends LeavingOptions {
  /** The key of the member that replaces the old node. By default, a responding member is picked at random. */
  readonly to?: Uint8Array
}

/** The key of one of the user's home nodes, or a function that picks a key from the name's current home nodes. */
export type HomeNodeChoice = Uint8Array | ((nodes: readonly Uint8Array[]) => Uint8Array)

/**
 * Manages the home nodes, which store messages for the active name. A name has up to three, so that it stays reachable
 * while one is down. Changes need the owner key. Each change returns the resulting state of all home nodes, as `login`
 * does. If nothing had to be changed, it returns the last known state without contacting them.
 * @throws ClientError `timeout` (a node to be added or removed does not respond, and nothing was changed;
 *   `details.silentNode` identifies a node to be removed), `invalid-input` (there would be too many home nodes or none,
 *   or the given node is not suitable), `not-owner`
 */
export interface HomeNodes {
  /** Pings each home node, and returns them in the order of the registration. */
  list(options?: CallOptions): Promise<readonly HomeNode[]>
  /** Adds home nodes. Only nodes that respond are added. */
  add(options?: AddingOptions): Promise<readonly HomeState[]>
  /** Removes a home node, after fetching the messages that wait there. */
  remove(node: HomeNodeChoice, options?: LeavingOptions): Promise<readonly HomeState[]>
  /** Replaces a home node with another member, after fetching the messages that wait at the old one. */
  move(from: HomeNodeChoice, options?: MovingOptions): Promise<readonly HomeState[]>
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
export interface Rookery {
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
  register(name: string, options?: CallOptions & ClaimWishes): Promise<Registered>
  /**
   * Looks up the owner of a name. The result's `status` is `held` (registered), `retired`, `absent` or `pending`. This
   * device verifies the answer, and does not take a node's word for it.
   * @throws ClientError `invalid-name`, `timeout`, `unreachable`, `no-quorum`
   */
  lookup(name: string, options?: LookupOptions): Promise<LookupResult>

  /**
   * Sends a message to a name. By default it resolves when a node has stored the message. It resolves earlier, with a
   * `reason`, if the message has `failed`, or is `waiting` because the recipient is registered but cannot receive
   * messages yet. A waiting message is sent as soon as that is possible, within 14 days.
   * @throws ClientError `unknown-name` (the name is not registered), `invalid-name`, `invalid-input` (the text is empty
   *   or too long), `key-changed` (see `contacts.accept`), `refused` (too many messages are in flight)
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
   * reaction of each name counts. Like a receipt, the reaction is sent after some minutes, and older clients do not
   * show it. `message-changed` events report the reactions of others.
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
  /** Lists and changes the nodes that store messages for the active name. */
  readonly homeNodes: HomeNodes
  /** Secret votes, in which every name of the federation has one ballot. */
  readonly polls: Polls
  /** Anonymous daily passes, with which a service admits each user once a day without learning their name. */
  readonly passes: Passes
  /** The traffic mode and the data used. Undefined if the Rookery is offline, or uses a nym-client, which has its own settings. */
  readonly traffic: Traffic | undefined
  /** Returns all conversations: direct ones and groups. */
  conversations(): Promise<readonly Conversation[]>
  /**
   * Archives a conversation on this device only, and sets its `isArchived`. The next message in the conversation
   * unarchives it. `conversation` is the conversation's `key`.
   * @throws ClientError `unknown-name`
   */
  archive(conversation: string, options?: ArchivingOptions): Promise<Conversation>
  /**
   * Takes a conversation out of the archive.
   * @throws the same errors as `archive`
   */
  unarchive(conversation: string): Promise<Conversation>
  /**
   * Mutes, unmutes, pins or unpins a conversation on this device only. It sets `isMuted` and `isPinned`, for the user
   * interface to act on. A muted conversation stays archived when new messages arrive.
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
  /** Sends delayed reactions and the copies for our other devices now. Call it when the program may soon be suspended. */
  flush(): Promise<void>
  /**
   * Fetches all messages that wait at the home nodes, for a program that exits soon. Afterwards they are available from
   * `messages()` and `history`.
   * @returns the number of envelopes that still wait at the home nodes, normally those that arrived during the call
   * @throws ClientError `timeout` if no home node answers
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
   * respects it works like `register`.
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
  replaceDevices(options?: CallOptions): Promise<void>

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
