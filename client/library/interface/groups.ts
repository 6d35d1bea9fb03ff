import type { CallOptions } from '../../core/connect.js'
import type { Conversation, Joining } from '../../messaging/events.js'
import type { GroupOptions } from '../../messaging/groups/change-group.js'
import type { LinkChange } from '../../messaging/groups/join-links/group-link.js'
import type { RoleChange } from '../../messaging/groups/roles/role-changes.js'
import type { FileContent, SendFileOptions, SendOptions, SentMessage } from './messages.js'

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
  /**
   * Sets the group's picture, which needs the right to rename. Clients of 0.3.0 do not get it.
   * @param picture A JPEG as `smallPicture` returns it. An empty array removes the picture.
   * @throws ClientError `unknown-name`, `refused`, `invalid-input`
   */
  setPicture(group: string, picture: Uint8Array): Promise<Conversation>
  /** Returns the picture of a group that the user has accepted, as a small JPEG. Undefined if there is none. */
  picture(group: string): Promise<Uint8Array | undefined>
  /** Returns the user's notes to self, a group that only her devices are in. The first call creates it. */
  notes(): Promise<Conversation>
  /**
   * Leaves a group. It resolves when this device has saved that, and the other members are told in the background.
   * @throws ClientError `unknown-name`, `timeout`, `aborted`
   */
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
