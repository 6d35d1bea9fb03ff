import type { CallOptions } from '../../core/connect.js'
import type { ProfileChange } from '../../messaging/account/own-profile.js'
import type { Contact, OwnProfile, Profile } from '../../messaging/events.js'
import type { SendOptions, SentMessage } from './messages.js'

/** The content of a report of abuse, and how to send it. */
export interface AbuseReportOptions extends Omit<SendOptions, 'replyTo' | 'id'> {
  /** The `key` of each message to quote, up to 20. All must be from the reported name. */
  readonly messages?: readonly string[]
  /** The user's own description, up to 1,000 characters. */
  readonly comment?: string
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
   * @throws ClientError `unknown-name`, `timeout`, `aborted`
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
  /**
   * Asks the members who receives reports of abuse. Returns the name that more than half of them announce, or
   * undefined if there is none.
   * @throws ClientError `timeout` if too few members answer, `aborted`
   */
  reportRecipient(options?: CallOptions): Promise<string | undefined>
  /**
   * Reports a name, by sending an ordinary direct message that quotes the chosen messages with their earlier versions.
   * Long messages are shortened, and files are only named. A report does not prove who wrote the messages.
   * @param to The recipient, usually from `reportRecipient`. Show it to the user first.
   * @throws ClientError `invalid-input`, and the errors of `send`
   */
  report(name: string, to: string, options?: AbuseReportOptions): Promise<SentMessage>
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
