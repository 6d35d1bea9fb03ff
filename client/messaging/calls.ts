/** Implements the methods of a `Messenger`, which `messenger.ts` documents. */

import { backgroundDeadline } from '../core/deadlines.js'
import { ClientError } from '../core/errors.js'
import { deleteForMe } from './account/delete-for-me.js'
import { renameDevice } from './account/device-labels.js'
import { setArchived, setConversationMarks } from './account/marks.js'
import type { ProfileChange } from './account/own-profile.js'
import { recordRead } from './account/read-state.js'
import {
  acceptMessageRequest,
  blockName,
  dismissMessageRequest,
  unblockName,
} from './account/requests-and-blocking.js'
import { deleteConversationOnOwnDevices } from './actions/delete-conversation.js'
import { deleteForAll, editOwnMessage, setOwnReaction } from './actions/edit-react-delete.js'
import {
  type MessageInput,
  retryFailedMessage,
  sendDirectMessage,
  sendGroupMessage,
} from './actions/send-message.js'
import { setLifetime, validateLifetimeToSeconds } from './actions/set-lifetime.js'
import {
  acceptContactKeyChange,
  contactFromRow,
  listVisibleContacts,
  safetyNumberWith,
  syncOwnDevices,
} from './contacts/contacts.js'
import { listVisibleProfiles, readVisiblePicture } from './contacts/visible-profiles.js'
import type { AttachedFile } from './content/attached-file.js'
import type { AlbumPart } from './content/message-presentation.js'
import { validateGroupTitle } from './content/sendable-text.js'
import { conversationOf, shownPictureOf } from './conversations/conversation-view.js'
import { messageFromRow, recordUploadState } from './conversations/history.js'
import {
  currentTimeForExpiry,
  hasExpired,
  startExpiryAfterUpload,
} from './conversations/message-expiry.js'
import type { ConversationMarks, Message } from './events.js'
import * as grouping from './groups/change-group.js'
import { hasCurrentDevices } from './groups/check-direct-devices.js'
import { setGroupPicture } from './groups/group-picture.js'
import { changeLink, type LinkChange, readJoinLink } from './groups/join-links/group-link.js'
import {
  approveJoinRequest,
  declineJoinRequest,
} from './groups/join-links/incoming-join-requests.js'
import {
  dropOwnJoinRequest,
  findConversationByLink,
  ownJoinRequestFromRow,
  parseJoinLink,
  sendJoinRequest,
} from './groups/join-links/outgoing-join-requests.js'
import { openNotesToSelf } from './groups/notes-to-self.js'
import { continueInNewMlsGroup } from './groups/recreate-group.js'
import { queueRoleChange, type RoleChange } from './groups/roles/role-changes.js'
import { latestSuccessorKeyOf, predecessorsOf } from './legacy/successor-chain.js'
import { historyPageMax } from './runtime/limits.js'
import {
  directConversationKey,
  type MessengerDeps,
  messageKeyOf,
  newRequestDeadline,
} from './runtime/messenger-deps.js'
import { stepWithLookups } from './runtime/step-with-lookups.js'
import { queryUnconfirmedDeliveries } from './send/delivery-tracking.js'
import { makeOwnCopiesDueWithin } from './send/own-copies.js'
import { requestCopiesFromOwnDevices } from './send/request-copies.js'
import { resumeAfterKeyChange } from './send/resend.js'
import { deviceLabelsOf } from './send/send-device-labels.js'
import { shownMessageOf } from './send/untracked-deliveries.js'
import type { TextsOptions } from './store/bare-texts.js'
import type { HistoryRow, Upload } from './store/rows/history-rows.js'
import {
  expectMessageInput,
  expectRecreationReason,
  expectSingleEmojiOrEmpty,
  normalizeTypedName,
} from './user-input.js'

/** Options for sending a message. */
export interface WriteOptions {
  /** The `id` of the message that this one replies to. */
  readonly replyTo?: string
  /**
   * The `id` of the new message: 16 random bytes in hex. A caller that does not know whether a call succeeded can
   * repeat it with the same id, and the message is sent only once. By default a random id is chosen.
   */
  readonly id?: string
  /**
   * An attachment, which recipients download from a node. With a file, the text may be empty. Older clients show a hint
   * that there is a file.
   */
  readonly file?: AttachedFile
  /** The upload state of `file`, if no node has all of it yet. Report later changes with `noteUpload`. */
  readonly upload?: Upload
  /** Marks the message as a copy of another one. Older clients show a first line "Forwarded:". */
  readonly isForwarded?: boolean
  /** Makes the message, which must have a file, a part of an album. Older clients show the parts separately. */
  readonly album?: AlbumPart
}

/** Selects the page of a conversation that `history` returns. The default is the newest messages. */
export interface HistoryOptions {
  /** Returns only messages before this position. Pass the `place` of a message. */
  readonly before?: number
  /** The maximum number of messages: 50 by default, and at most 200. */
  readonly limit?: number
}

export function createSendMethods(deps: MessengerDeps, retryHomeNodes: () => void) {
  const findAlreadySent = async (conversation: string, { id }: MessageInput) => {
    if (id === undefined) return undefined
    return deps.transactions.step(async (transaction) => {
      // A successor may have replaced the group since the first call, so the groups that it continues are searched too.
      const predecessors = predecessorsOf(transaction, conversation)
      for (const key of [conversation, ...predecessors.map((row) => row.key)]) {
        const row = await transaction.get('history', messageKeyOf(key, deps.name, id))
        if (row !== undefined) return row
      }
      return undefined
    })
  }
  return {
    async send(to: string, text: string, options: WriteOptions = {}): Promise<Message> {
      const peer = normalizeTypedName(to)
      if (peer === deps.name) {
        throw new ClientError('invalid-input', { code: 'message-to-self' })
      }
      const input = expectMessageInput(text, options)
      const written =
        (await findAlreadySent(directConversationKey(peer), input)) ??
        (await sendDirectMessage(deps, peer, input))
      retryHomeNodes()
      return messageFromRow(written)
    },
    async sendGroup(conversation: string, text: string, options: WriteOptions = {}) {
      const input = expectMessageInput(text, options)
      const written =
        (await findAlreadySent(conversation, input)) ??
        (await sendGroupMessage(deps, conversation, input))
      retryHomeNodes()
      return messageFromRow(written)
    },
    retry: (key: string) => retryFailedMessage(deps, key),
    noteUpload: (key: string, upload: Upload | undefined) =>
      deps.transactions.step(async (transaction) => {
        await recordUploadState(transaction, key, upload)
        await startExpiryAfterUpload(deps, transaction, key)
      }),
    isCurrentWith: async (name: string) => hasCurrentDevices(deps, normalizeTypedName(name)),
    attend: createThrottledCopyRequester(deps),
    hurry: (withinMs = deps.timings.spreadMs) =>
      deps.transactions.step((transaction) => makeOwnCopiesDueWithin(deps, transaction, withinMs)),
    edit: async (key: string, text: string) =>
      shownMessageOf(deps, await editOwnMessage(deps, key, text)),
    deleteForAll: async (key: string) => messageFromRow(await deleteForAll(deps, key)),
    deleteForMe: (keys: readonly string[]) => deleteForMe(deps, keys),
    react: async (key: string, emoji: string) =>
      shownMessageOf(deps, await setOwnReaction(deps, key, expectSingleEmojiOrEmpty(emoji))),
    checkDeliveries: (conversation: string) => queryUnconfirmedDeliveries(deps, conversation),
  }
}

/**
 * Returns history rows, newest first, and skips expired messages.
 * @param before Only rows before this position are returned.
 */
async function readVisibleRows(
  deps: MessengerDeps,
  conversation: string,
  before: number,
  limit: number,
): Promise<HistoryRow[]> {
  const shown: HistoryRow[] = []
  const { nowMs } = currentTimeForExpiry(deps)
  for (let from = before, isMore = true; isMore && shown.length < limit;) {
    const wanted = limit - shown.length
    const page = await deps.transactions.page(conversation, from, wanted)
    shown.push(...page.filter((row) => !hasExpired(row, nowMs)))
    from = page.at(-1)?.place ?? 0
    isMore = page.length === wanted
  }
  return shown
}

/**
 * Creates the `attend` method. It asks our other devices for their messages at most once in `attendMs`, however often
 * it is called.
 */
function createThrottledCopyRequester(deps: MessengerDeps): () => Promise<void> {
  let askedAtMs = Number.NEGATIVE_INFINITY
  return async () => {
    const { clock, timings, transactions } = deps
    if (clock.elapsedMs() - askedAtMs < timings.attendMs) return
    askedAtMs = clock.elapsedMs()
    await transactions.step((transaction) => requestCopiesFromOwnDevices(deps, transaction))
  }
}

export function createReadMethods(deps: MessengerDeps) {
  const { transactions, name } = deps
  return {
    async history(conversation: string, { before, limit = 50 }: HistoryOptions = {}) {
      const from = before ?? Number.MAX_SAFE_INTEGER
      const count = Math.min(limit, historyPageMax)
      const keys = [
        conversation,
        ...predecessorsOf(transactions, conversation).map(({ key }) => key),
      ]
      const pages = await Promise.all(keys.map((key) => readVisibleRows(deps, key, from, count)))
      const rows = pages
        .flat()
        .sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
        .slice(0, count)
      return rows.map((row) => shownMessageOf(deps, row)).reverse()
    },
    async texts(conversation: string, { before = Number.MAX_SAFE_INTEGER }: TextsOptions = {}) {
      const { texts, from } = await transactions.texts(conversation, before)
      const { nowMs } = currentTimeForExpiry(deps)
      return { texts: texts.filter((text) => !hasExpired(text, nowMs)), from }
    },
    async message(key: string) {
      const row = await transactions.step((transaction) => transaction.get('history', key))
      const isShown =
        row?.amends === undefined && row && !hasExpired(row, currentTimeForExpiry(deps).nowMs)
      return isShown ? shownMessageOf(deps, row) : undefined
    },
    conversations: () =>
      transactions
        .list('conversations')
        .filter(({ isDeleted }) => !isDeleted)
        .map((row) => conversationOf(transactions, row, name)),
    conversation(key: string) {
      const row = transactions.find('conversations', key)
      return row?.isDeleted ? undefined : row && conversationOf(transactions, row, name)
    },
    contacts: () => listVisibleContacts(transactions).filter((contact) => contact.name !== name),
  }
}

export function createContactMethods(deps: MessengerDeps) {
  return {
    accept: (name: string) =>
      deps.transactions.step(async (transaction) => {
        if (acceptContactKeyChange(deps, transaction, name))
          await resumeAfterKeyChange(deps, transaction, name)
      }),
    safetyNumber: (name: string) => safetyNumberWith(deps, name),
    async checkContact(typed: string, timeoutMs = 0) {
      const name = normalizeTypedName(typed)
      const { clock, timings, signal } = deps
      const deadline = backgroundDeadline(clock, Math.max(timeoutMs, timings.callTimeoutMs), signal)
      await deps.nameCache.lookUpAndNotify(name, deadline, { isFresh: true })
      const row = deps.transactions.find('contacts', name)
      return row && contactFromRow(row)
    },
    acceptRequest: (conversation: string) => acceptMessageRequest(deps, conversation),
    dismissRequest: (conversation: string) => dismissMessageRequest(deps, conversation),
    archive: (conversation: string, archived: 'until-text' | 'always' | undefined) =>
      setArchived(deps, conversation, archived),
    mark: (conversation: string, marks: ConversationMarks) =>
      setConversationMarks(deps, conversation, marks),
    deleteConversation: (conversation: string) =>
      deleteConversationOnOwnDevices(deps, conversation),
    setLifetime: async (conversation: string, lifetimeMs: number) =>
      setLifetime(deps, conversation, validateLifetimeToSeconds(lifetimeMs)),
    noteShown: (keys: readonly string[]) => recordRead(deps, keys),
    block: async (name: string) => blockName(deps, normalizeTypedName(name)),
    unblock: async (name: string) => unblockName(deps, normalizeTypedName(name)),
    profiles: () => listVisibleProfiles(deps.transactions, deps.name),
    async profilePicture(typed: string) {
      const name = normalizeTypedName(typed)
      return deps.transactions.step((transaction) => readVisiblePicture(deps, transaction, name))
    },
    async ownProfile() {
      const { readOwnProfile } = await import('./account/own-profile.js')
      return deps.transactions.step((transaction) => readOwnProfile(deps, transaction))
    },
    setProfile: async (change: ProfileChange) =>
      (await import('./account/own-profile.js')).saveAndSyncOwnProfile(deps, change),
    deviceLabels: () => deviceLabelsOf(deps, deps.transactions),
    renameDevice: (device: Uint8Array, name: string) => renameDevice(deps, device, name),
    async syncDevices() {
      await deps.nameCache.lookUpAndNotify(deps.name, newRequestDeadline(deps), { isFresh: true })
      await stepWithLookups(deps, async (transaction) => syncOwnDevices(deps, transaction))
    },
  }
}

export function createGroupMethods(deps: MessengerDeps) {
  return {
    createGroup: async (
      title: string,
      members: readonly string[],
      options?: grouping.GroupOptions,
    ) =>
      grouping.createGroupConversation(
        deps,
        validateGroupTitle(title),
        members.map(normalizeTypedName),
        options,
      ),
    changeRoles: async (conversation: string, change: RoleChange) =>
      queueRoleChange(deps, conversation, {
        ...change,
        promote: change.promote?.map(normalizeTypedName),
        demote: change.demote?.map(normalizeTypedName),
      }),
    invite: async (conversation: string, names: readonly string[]) =>
      grouping.inviteMembers(deps, conversation, names.map(normalizeTypedName)),
    remove: async (conversation: string, name: string) =>
      grouping.removeMember(deps, conversation, normalizeTypedName(name)),
    leave: (conversation: string) => grouping.leaveGroupByKey(deps, conversation),
    rename: async (conversation: string, title: string) =>
      grouping.setGroupTitle(deps, conversation, validateGroupTitle(title)),
    async setGroupPicture(conversation: string, picture: Uint8Array) {
      const { validateAndStripPicture } = await import('./account/own-profile.js')
      await setGroupPicture(deps, conversation, validateAndStripPicture(picture))
    },
    groupPicture: (conversation: string) =>
      shownPictureOf(deps.transactions, conversation)?.picture.slice(),
    openNotes: () => openNotesToSelf(deps),
    recreate: async (conversation: string, reason: string) =>
      continueInNewMlsGroup(deps, conversation, expectRecreationReason(reason)),
    currentGroup: (conversation: string) => latestSuccessorKeyOf(deps.transactions, conversation),
    changeLink: (conversation: string, change: LinkChange) =>
      changeLink(deps, conversation, change),
    link: (conversation: string) => readJoinLink(deps, conversation),
    async join(text: string) {
      const link = parseJoinLink(deps, text)
      return findConversationByLink(deps, link) ?? (await sendJoinRequest(deps, link))
    },
    joining: () => deps.transactions.list('joining').map(ownJoinRequestFromRow),
    forgetJoining: (key: string) =>
      deps.transactions.step(async (transaction) => dropOwnJoinRequest(transaction, key)),
    letIn: async (conversation: string, name: string) =>
      approveJoinRequest(deps, conversation, normalizeTypedName(name)),
    turnAway: async (conversation: string, name: string) =>
      declineJoinRequest(deps, conversation, normalizeTypedName(name)),
  }
}
