/**
 * The `Messenger` interface, which holds the conversations of one name on one device, and its options. docs/library.md has an
 * example, under "Conversations: `openMessenger`".
 */

import type { RingPlace } from '../../proto/requests/push.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'
import type { Opener } from '../core/hpke.js'
import type { Clock, RandomBytes } from '../core/ports.js'
import type { HasTransfers } from './account/history-transfers.js'
import type { ProfileChange } from './account/own-profile.js'
import type { HistoryOptions, WriteOptions } from './calls.js'
import type { DeviceLabel } from './content/device-labels.js'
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
import type { LinkChange } from './groups/join-links/group-link.js'
import type { RoleChange } from './groups/roles/role-changes.js'
import type { HomeState, Mail, Mailbox, MailboxOptions } from './mail/mail.js'
import type { Timings } from './runtime/timings.js'
import type { TextPage, TextsOptions } from './store/bare-texts.js'
import type { MessageStore } from './store/message-store.js'
import type { Upload } from './store/rows/history-rows.js'

export interface MessengerOptions {
  /** Our name, in normal form. Its certified registration must list the device. */
  readonly name: string
  /** The id of the federation: 32 bytes. */
  readonly federationId: Uint8Array
  /** This device's signer, and the HPKE opener for envelopes that are sealed for it. */
  readonly device: { readonly signer: Signer; readonly opener: Opener }
  readonly mail: Mail
  /** Opens our mailbox. The messenger calls it once, and closes the result. */
  readonly openMailbox: (options: MailboxOptions) => Promise<Mailbox>
  /** The message store. It must belong to this name and device alone, and only one messenger may use it at a time. */
  readonly memory: MessageStore
  readonly signatures: SignatureVerifier
  readonly clock: Clock
  /**
   * Returns the time by the nodes' clocks, in ms since 1970, with which messages are dated. The default is
   * `clock.nowMs`.
   */
  readonly timeMs?: () => number
  /**
   * Returns a lower bound of the current time, for when it is unknown whether the local clock was changed. The default
   * is `timeMs`.
   */
  readonly earliestTimeMs?: () => number
  readonly random: RandomBytes
  readonly onEvent?: (event: MessengerEvent) => void
  /**
   * Turns on direct mode, which is off by default. Contacts then learn our mixnet address, and send to it without a
   * node in between.
   */
  readonly isDirect?: boolean
  /** The name under which the user's devices list this one, until she renames it. By default it has none. */
  readonly deviceName?: string
  /** Overrides for the default timings. */
  readonly pace?: Partial<Timings>
}

/**
 * The conversations of one name on one device. `messenger()` of a Rookery returns it, for operations that the Rookery
 * itself does not offer.
 *
 * When a call resolves, its changes are saved durably. When it throws, nothing has changed. Every call may throw
 * ClientError `memory` (the store has failed) or `closed`. Calls that contact nodes may also throw the errors of node
 * requests.
 */
export interface Messenger extends HasTransfers {
  readonly name: string
  /**
   * Sends a message to a name. The first message creates the conversation. The call does not wait for the network: if
   * the conversation cannot be created, the message later gets the state `failed`, with a reason.
   * @throws ClientError `invalid-name`, `invalid-input` (the text is empty or too long), `key-changed`, `refused` (too
   *   many messages are unsent)
   */
  send(to: string, text: string, options?: WriteOptions): Promise<Message>
  /**
   * Sends a message to a group.
   * @throws ClientError as `send` does, and `unknown-name` (no such group), `refused` (we are not a member)
   */
  sendGroup(conversation: string, text: string, options?: WriteOptions): Promise<Message>
  /**
   * Reacts to a message with one emoji, or withdraws our reaction. Only the last reaction of each name counts. It is
   * sent at once. Older clients do not show it.
   * @param key The key of the message.
   * @param emoji The emoji, or an empty string to withdraw the reaction.
   * @throws ClientError `unknown-name` (no such message), `invalid-input`, `key-changed`, `refused`
   */
  react(key: string, emoji: string): Promise<Message>
  /**
   * Replaces the text of one of our messages for all its recipients. The earlier versions stay readable. Older clients
   * get an additional message that begins with "Edited:".
   * @param key The key of the message.
   * @throws ClientError as `react` does, and `refused` if the message is not ours
   */
  edit(key: string, text: string): Promise<Message>
  /**
   * Replaces a message with a deletion notice for all members. It must be our own message, unless we are an admin. This
   * cannot take back what others have read or saved, and older clients keep the message.
   * @throws ClientError as `edit` does
   */
  deleteForAll(key: string): Promise<Message>
  /** Deletes messages on this device and on our other devices, and emits `message-removed`. Other members keep them. */
  deleteForMe(keys: readonly string[]): Promise<void>
  /**
   * Resends a message to the recipients for whom it has failed or expired.
   * @param key The key of the message.
   */
  retry(key: string): Promise<void>
  /**
   * Records the upload state of the file in one of our messages.
   * @param key The key of the message.
   * @param upload The state, or undefined once a node has the whole file.
   */
  noteUpload(key: string, upload: Upload | undefined): Promise<void>
  /**
   * Asks nodes for the delivery state of a conversation's messages that have no receipt yet. `state-change` events
   * report the results.
   */
  checkDeliveries(conversation: string): Promise<void>
  /** Returns one page of a conversation's messages, oldest first. By default it is the newest page. */
  history(conversation: string, options?: HistoryOptions): Promise<readonly Message[]>
  /**
   * Returns one page of a conversation's message texts for searching, newest first. It omits system messages and
   * metadata.
   */
  texts(conversation: string, options?: TextsOptions): Promise<TextPage>
  /** Returns the message with this key, or undefined if this device does not have it. */
  message(key: string): Promise<Message | undefined>
  conversations(): readonly Conversation[]
  conversation(key: string): Conversation | undefined
  contacts(): readonly Contact[]
  /** Accepts a contact's changed key: trusts the owner key that the name has now. */
  accept(name: string): Promise<void>
  /**
   * Returns the safety number: sixty digits to compare with the contact.
   * @throws ClientError `unknown-name`
   */
  safetyNumber(name: string): string
  /**
   * Whether this device already knows all devices that a message to the name must reach, so that it can send without
   * fetching first. It contacts nodes to look the name up.
   * @throws ClientError `unknown-name`, and the errors of node requests
   */
  isCurrentWith(name: string): Promise<boolean>
  /**
   * Marks this device as being in use. Our other devices then send it their copies of our messages at once, instead of
   * after some minutes.
   */
  attend(): Promise<void>
  /**
   * Sends the delayed copies of our messages for our other devices. Call it when the program is about to end.
   * @param withinMs The time within which the copies are sent. The default is some seconds.
   */
  hurry(withinMs?: number): Promise<void>
  /**
   * Looks up the newest registration of a contact, and returns the updated contact.
   * @param timeoutMs Gives the lookup more time than the messenger's other requests have.
   * @throws ClientError the errors of node requests
   */
  checkContact(name: string, timeoutMs?: number): Promise<Contact | undefined>
  /** Accepts a message request: a conversation that a stranger has started. */
  acceptRequest(conversation: string): Promise<void>
  /** Deletes a message request and its messages. If the stranger writes again, that is a new request. */
  dismissRequest(conversation: string): Promise<void>
  /**
   * Archives or unarchives a conversation, on all our devices.
   * @param archived `until-text` archives it until the next message, `always` even beyond that, and undefined
   *   unarchives it.
   * @throws ClientError `unknown-name`
   */
  archive(conversation: string, archived: 'until-text' | 'always' | undefined): Promise<void>
  /**
   * Mutes or pins a conversation, or undoes that, on all our devices.
   * @throws ClientError `unknown-name`
   */
  mark(conversation: string, marks: ConversationMarks): Promise<void>
  /**
   * Sets how long new messages in this conversation are kept before they disappear. The timer of our own message starts
   * when it is sent, and that of a received one when the user reads it on any device. Older clients keep the messages.
   * @param lifetimeMs One minute to four weeks, in whole seconds, or 0 to keep messages indefinitely.
   * @throws ClientError `unknown-name`, `invalid-input`, `refused`, `key-changed`
   */
  setLifetime(conversation: string, lifetimeMs: number): Promise<void>
  /**
   * Records that the user has read these messages on this device, which starts the timers of the disappearing ones.
   * @param keys The keys of the messages.
   */
  noteShown(keys: readonly string[]): Promise<void>
  /**
   * Deletes a conversation with all its messages and files, on this device and our other ones. A group is left first.
   * Unsent messages are discarded, and the other members keep their copies. A later message opens the conversation
   * again.
   * @throws ClientError `unknown-name`
   */
  deleteConversation(conversation: string): Promise<void>
  /**
   * Blocks a contact: hides its direct messages, and declines its group invitations. The contact sees its messages as
   * `held`.
   * @throws ClientError `unknown-name` if the name is not a contact
   */
  block(name: string): Promise<Contact>
  /**
   * Unblocks a contact, which then resends its held messages.
   * @throws ClientError as `block` does
   */
  unblock(name: string): Promise<Contact>
  /** Returns the profiles of the contacts whom the user has accepted and who have sent one. */
  profiles(): readonly Profile[]
  /** Returns the profile picture of a contact, or our own, as a small JPEG. Undefined if there is none. */
  profilePicture(name: string): Promise<Uint8Array | undefined>
  ownProfile(): Promise<OwnProfile>
  /**
   * Changes our display name or picture. Contacts get the change with our next message or receipt, and our other
   * devices after some minutes.
   * @throws ClientError `invalid-input` if the display name could be mistaken for another name, or the picture is not a
   *   small JPEG
   */
  setProfile(change: ProfileChange): Promise<OwnProfile>
  /**
   * Creates a group. If any of the members cannot be added, no group is created. It contacts nodes.
   * @returns The key of the new conversation.
   * @throws ClientError `unknown-name`, `no-mailbox`, `no-device`, `key-changed`, `invalid-input`
   */
  createGroup(title: string, members: readonly string[], options?: GroupOptions): Promise<string>
  /**
   * Changes the admins of a group, or the rights of its other members. The creator turns admins on with any change,
   * even an empty one. The change takes effect once the group's sequencer has confirmed it; a `group-changed` event or
   * a warning reports the result.
   * @throws ClientError `refused` (we are not an admin, or no admin would remain), `unknown-name`, `invalid-input`,
   *   `key-changed`
   */
  changeRoles(conversation: string, change: RoleChange): Promise<void>
  /**
   * Adds names to a group. They join once the group's sequencer has confirmed the change; a `group-changed` event or a
   * warning reports the result.
   */
  invite(conversation: string, names: readonly string[]): Promise<void>
  /** Removes a member. In a group with admins, this and the other changes throw ClientError `refused` unless our role allows them. */
  remove(conversation: string, name: string): Promise<void>
  leave(conversation: string): Promise<void>
  rename(conversation: string, title: string): Promise<void>
  /** Sets the picture of a group to a small JPEG, or removes it if `picture` is empty. It needs the right to rename. */
  setGroupPicture(conversation: string, picture: Uint8Array): Promise<void>
  /** Returns the picture of a group that the user has accepted, if it has one. */
  groupPicture(conversation: string): Uint8Array | undefined
  /** Returns the key of the user's notes to self. The first call creates them, and contacts nodes. */
  openNotes(): Promise<string>
  /**
   * Moves the conversation to a new group, for when the old one cannot continue. It contacts nodes.
   * @returns The key of the new conversation.
   */
  recreate(conversation: string, reason: string): Promise<string>
  /** Returns the key of the group that has automatically replaced this one, or the given key if none has. */
  currentGroup(conversation: string): string
  /** Creates the join link of a group, changes whom it admits, or turns it off. */
  changeLink(conversation: string, change: LinkChange): Promise<void>
  /**
   * Returns the join link of a group, or undefined if it has none.
   * @throws ClientError `refused`
   */
  link(conversation: string): Promise<string | undefined>
  /**
   * Sends a join request to the members that a group's link names. It contacts nodes.
   * @param link The link itself, or the address of a chat page that contains it.
   * @returns The key of the conversation if we are already a member, and otherwise the pending request.
   * @throws ClientError `invalid-input` (with the reason), `unknown-name`
   */
  join(link: string): Promise<string | Joining>
  /** Returns our own join requests for groups that have not admitted us yet. */
  joining(): readonly Joining[]
  /**
   * Deletes one of our own join requests on this device, and stops sending it to further members.
   * @param key The `key` of an entry of `joining`.
   */
  forgetJoining(key: string): Promise<void>
  /**
   * Approves a join request, and adds the requester as `invite` does.
   * @throws ClientError `unknown-name`, `key-changed`, `refused`
   */
  letIn(conversation: string, name: string): Promise<void>
  /**
   * Hides a join request on this device. Neither the requester nor the other members are told, and they can still
   * approve it.
   * @throws ClientError `unknown-name`
   */
  turnAway(conversation: string, name: string): Promise<void>
  /**
   * Looks up our own registration, and adds and removes our devices in every conversation to match it. It contacts
   * nodes.
   */
  syncDevices(): Promise<void>
  /** Returns the names and dates of our devices, as far as this one knows them. */
  deviceLabels(): readonly DeviceLabel[]
  /**
   * Names one of our devices, on all of them.
   * @throws ClientError `invalid-input`
   */
  renameDevice(device: Uint8Array, name: string): Promise<void>
  readonly homes: readonly HomeState[]
  /** Looks up our own registration, and switches to the home nodes that it now lists. It contacts nodes. */
  syncHomes(): Promise<void>
  /**
   * Sets the push target that home nodes notify when a message arrives while this device is offline.
   * @param place The push target, or undefined to turn push notifications off.
   */
  ringAt(place: RingPlace | undefined): void
  /**
   * Fetches our mailbox now, processes the envelopes as far as possible, and returns their number.
   * @throws ClientError if no home node answers
   */
  fetch(): Promise<number>
  onEvent(listener: (event: MessengerEvent) => void): () => void
  /** Closes the messenger. Unfinished work resumes when it is opened again. */
  close(): Promise<void>
}
