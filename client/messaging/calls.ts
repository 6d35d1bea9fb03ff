/** Implements the methods of a `Messenger`, which `messenger.ts` documents. */

import { ClientError } from '../core/errors.js'
import {
  acceptContact,
  contactOf,
  contactsIn,
  followOwnDevices,
  safetyNumberWith,
} from './contacts/contacts.js'
import { ownProfile, type ProfileChange, setProfile } from './contacts/own-profile.js'
import { profilesIn, shownPicture } from './contacts/shown-profiles.js'
import type { AttachedFile } from './content/attached-file.js'
import { expectTitle } from './content/sendable-text.js'
import { archive, deleteConversation, mark } from './conversations/delete-conversation.js'
import { beginAfterFile, isOver, noteShown, timeOfEndings } from './conversations/endings.js'
import { messageOf, putUpload } from './conversations/history.js'
import { expectLifetime, setLifetime } from './conversations/set-lifetime.js'
import { conversationOf } from './conversations/views.js'
import type { ConversationMarks, Message } from './events.js'
import * as grouping from './groups/change-group.js'
import { isPairCurrent } from './groups/current-pair.js'
import { changeLink, type LinkChange, linkOf } from './groups/join-links/group-link.js'
import {
  conversationBy,
  forgetJoining,
  joiningOf,
  knock,
  readLink,
} from './groups/join-links/joining.js'
import { letIn, turnAway } from './groups/join-links/knocks.js'
import { currentGroupOf } from './groups/membership.js'
import { changeRoles, type RoleChange } from './groups/roles/role-changes.js'
import { block, dismiss, openRequest, unblock } from './receive/strangers.js'
import { historyPageMax } from './runtime/limits.js'
import { callDeadline, type MessengerParts, pairKey, textKey } from './runtime/messenger-parts.js'
import { stepAsking } from './runtime/step-asking.js'
import { deleteForAll, edit, react } from './send/amend-text.js'
import { checkDeliveries } from './send/outbox.js'
import { hurryReactions } from './send/outgoing-amendments.js'
import { hurryCopies } from './send/own-copies.js'
import { retryText, type Written, writeGroup, writePair } from './send/send-text.js'
import { askForCopies } from './send/wanted-copies.js'
import type { TextsOptions } from './store/bare-texts.js'
import type { HistoryRow, Upload } from './store/message-store.js'
import { expectEmoji, expectName, expectReason, expectText } from './user-input.js'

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
}

/** Selects the page of a conversation that `history` returns. The default is the newest messages. */
export interface HistoryOptions {
  /** Returns only messages before this position. Pass the `place` of a message. */
  readonly before?: number
  /** The maximum number of messages: 50 by default, and at most 200. */
  readonly limit?: number
}

export function writing(parts: MessengerParts, seekHomes: () => void) {
  const writtenBefore = async (conversation: string, { id }: Written) => {
    if (id === undefined) return undefined
    const key = textKey(conversation, parts.name, id)
    return parts.transactions.step((transaction) => transaction.get('history', key))
  }
  return {
    async send(to: string, text: string, options: WriteOptions = {}): Promise<Message> {
      const peer = expectName(to)
      if (peer === parts.name) {
        throw new ClientError('invalid-input', { code: 'message-to-self' })
      }
      const asked = expectText(text, options)
      const written =
        (await writtenBefore(pairKey(peer), asked)) ?? (await writePair(parts, peer, asked))
      seekHomes()
      return messageOf(written)
    },
    async sendGroup(conversation: string, text: string, options: WriteOptions = {}) {
      const asked = expectText(text, options)
      const written =
        (await writtenBefore(conversation, asked)) ?? (await writeGroup(parts, conversation, asked))
      seekHomes()
      return messageOf(written)
    },
    retry: (key: string) => retryText(parts, key),
    noteUpload: (key: string, upload: Upload | undefined) =>
      parts.transactions.step(async (transaction) => {
        await putUpload(transaction, key, upload)
        await beginAfterFile(parts, transaction, key)
      }),
    isCurrentWith: async (name: string) => isPairCurrent(parts, expectName(name)),
    attend: attending(parts),
    hurry: (withinMs = parts.timings.spreadMs) =>
      parts.transactions.step(async (transaction) => {
        await hurryReactions(parts, transaction)
        await hurryCopies(parts, transaction, withinMs)
      }),
    edit: async (key: string, text: string) => messageOf(await edit(parts, key, text)),
    deleteForAll: async (key: string) => messageOf(await deleteForAll(parts, key)),
    react: async (key: string, emoji: string) =>
      messageOf(await react(parts, key, expectEmoji(emoji))),
    checkDeliveries: (conversation: string) => checkDeliveries(parts, conversation),
  }
}

/**
 * Returns history rows, newest first, and skips expired messages.
 * @param before Only rows before this position are returned.
 */
async function shownRows(
  parts: MessengerParts,
  conversation: string,
  before: number,
  limit: number,
): Promise<HistoryRow[]> {
  const shown: HistoryRow[] = []
  const { nowMs } = timeOfEndings(parts)
  for (let from = before, isMore = true; isMore && shown.length < limit; ) {
    const wanted = limit - shown.length
    const page = await parts.transactions.page(conversation, from, wanted)
    shown.push(...page.filter((row) => !isOver(row, nowMs)))
    from = page.at(-1)?.place ?? 0
    isMore = page.length === wanted
  }
  return shown
}

/**
 * Creates the `attend` method. It asks our other devices for their messages at most once in `attendMs`, however often
 * it is called.
 */
function attending(parts: MessengerParts): () => Promise<void> {
  let askedAtMs = Number.NEGATIVE_INFINITY
  return async () => {
    const { clock, timings, transactions } = parts
    if (clock.elapsedMs() - askedAtMs < timings.attendMs) return
    askedAtMs = clock.elapsedMs()
    await transactions.step((transaction) => askForCopies(parts, transaction))
  }
}

export function reading(parts: MessengerParts) {
  const { transactions, name } = parts
  return {
    async history(conversation: string, { before, limit = 50 }: HistoryOptions = {}) {
      const from = before ?? Number.MAX_SAFE_INTEGER
      const rows = await shownRows(parts, conversation, from, Math.min(limit, historyPageMax))
      return rows.map(messageOf).reverse()
    },
    async texts(conversation: string, { before = Number.MAX_SAFE_INTEGER }: TextsOptions = {}) {
      const { texts, from } = await transactions.texts(conversation, before)
      const { nowMs } = timeOfEndings(parts)
      return { texts: texts.filter((text) => !isOver(text, nowMs)), from }
    },
    async message(key: string) {
      const row = await transactions.step((transaction) => transaction.get('history', key))
      const isShown = row?.amends === undefined && row && !isOver(row, timeOfEndings(parts).nowMs)
      return isShown ? messageOf(row) : undefined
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
    contacts: () => contactsIn(transactions).filter((contact) => contact.name !== name),
  }
}

export function people(parts: MessengerParts) {
  return {
    accept: (name: string) => acceptContact(parts, name),
    safetyNumber: (name: string) => safetyNumberWith(parts, name),
    async checkContact(typed: string) {
      const name = expectName(typed)
      await parts.nameCache.ask(name, callDeadline(parts), { isFresh: true })
      const row = parts.transactions.find('contacts', name)
      return row && contactOf(row)
    },
    acceptRequest: (conversation: string) => openRequest(parts, conversation),
    dismissRequest: (conversation: string) => dismiss(parts, conversation),
    archive: (conversation: string, archived: 'until-text' | 'always' | undefined) =>
      archive(parts, conversation, archived),
    mark: (conversation: string, marks: ConversationMarks) => mark(parts, conversation, marks),
    deleteConversation: (conversation: string) => deleteConversation(parts, conversation),
    setLifetime: async (conversation: string, lifetimeMs: number) =>
      setLifetime(parts, conversation, expectLifetime(lifetimeMs)),
    noteShown: (keys: readonly string[]) => noteShown(parts, keys),
    block: async (name: string) => block(parts, expectName(name)),
    unblock: async (name: string) => unblock(parts, expectName(name)),
    profiles: () => profilesIn(parts.transactions, parts.name),
    async profilePicture(typed: string) {
      const name = expectName(typed)
      return parts.transactions.step((transaction) => shownPicture(parts, transaction, name))
    },
    ownProfile: () => parts.transactions.step((transaction) => ownProfile(parts, transaction)),
    setProfile: (change: ProfileChange) => setProfile(parts, change),
    async syncDevices() {
      await parts.nameCache.ask(parts.name, callDeadline(parts), { isFresh: true })
      await stepAsking(parts, async (transaction) => followOwnDevices(parts, transaction))
    },
  }
}

export function groups(parts: MessengerParts) {
  return {
    createGroup: async (
      title: string,
      members: readonly string[],
      options?: grouping.GroupOptions,
    ) => grouping.makeGroup(parts, expectTitle(title), members.map(expectName), options),
    changeRoles: async (conversation: string, change: RoleChange) =>
      changeRoles(parts, conversation, {
        ...change,
        promote: change.promote?.map(expectName),
        demote: change.demote?.map(expectName),
      }),
    invite: async (conversation: string, names: readonly string[]) =>
      grouping.invite(parts, conversation, names.map(expectName)),
    remove: async (conversation: string, name: string) =>
      grouping.removeMember(parts, conversation, expectName(name)),
    leave: (conversation: string) => grouping.leave(parts, conversation),
    rename: async (conversation: string, title: string) =>
      grouping.rename(parts, conversation, expectTitle(title)),
    recreate: async (conversation: string, reason: string) =>
      grouping.recreate(parts, conversation, expectReason(reason)),
    currentGroup: (conversation: string) => currentGroupOf(parts.transactions, conversation),
    changeLink: (conversation: string, change: LinkChange) =>
      changeLink(parts, conversation, change),
    link: (conversation: string) => linkOf(parts, conversation),
    async join(text: string) {
      const link = readLink(parts, text)
      return conversationBy(parts, link) ?? (await knock(parts, link))
    },
    joining: () => parts.transactions.list('joining').map(joiningOf),
    forgetJoining: (key: string) =>
      parts.transactions.step(async (transaction) => forgetJoining(transaction, key)),
    letIn: async (conversation: string, name: string) =>
      letIn(parts, conversation, expectName(name)),
    turnAway: async (conversation: string, name: string) =>
      turnAway(parts, conversation, expectName(name)),
  }
}
