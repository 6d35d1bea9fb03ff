/** Shows notices in the chat about join requests, a suspended peer, unconfirmed keys and messages in other conversations, and counts mentions. */

import { displayTitleOf, isAllowedTo } from '../library/helpers.js'
import { isMentionOf } from '../rpc/answers/message-data.js'
import type { FreshnessData } from '../rpc/answers/notice-data.js'
import type { ResultOf } from '../rpc/server/methods.js'
import type { ChatItem } from './terminal/chat-port.js'
import { formatFreshnessNotice } from './text/notices.js'
import { formatSuspension, type SuspensionData } from './text/suspension-lines.js'

type Message = ResultOf<'message'>
type Conversation = ResultOf<'groups.list'>['groups'][number]

/** The chat view that shows the notices. */
export interface AnnouncerHost {
  conversationOf(key: string): Conversation | undefined
  showNotice(noticeText: string): ChatItem
  showWarning(noticeText: string): void
  removeNotice(notice: ChatItem): void
}

export interface Announcer {
  /** Notes whether a contact is blocked, and announces that the peer of a direct conversation was suspended or reinstated. */
  handleContact(contact: { name: string; isBlocked: boolean; suspension?: SuspensionData }): void
  /** Shows a notice while keys cannot be confirmed, and removes it afterwards. */
  handleFreshness(freshness: FreshnessData | undefined): void
  /** Announces each join request once, if the user may answer it. */
  announceJoinRequests(): void
  /** Handles a new message. One in another conversation gets a notice; in a muted one, only if it mentions the user. */
  announceMessage(message: Message): void
  /** Returns the number of new messages that have mentioned the user. */
  mentionCount(): number
}

/** @param shownKey The key of the conversation that the chat shows. */
export function createAnnouncer(ownName: string, shownKey: string, host: AnnouncerHost): Announcer {
  let isPeerSuspended = false
  let announcedJoinRequests: readonly string[] = []
  let mentionCount = 0
  let freshnessNotice: ChatItem | undefined
  const blocked = new Set<string>()
  /** The notices about other conversations. Each has one for its new messages, and one for its latest mention. */
  const messageNotices = new Map<string, { readonly notice: ChatItem; readonly count: number }>()
  const replaceNotice = (subject: string, textOf: (count: number) => string) => {
    const before = messageNotices.get(subject)
    if (before !== undefined) host.removeNotice(before.notice)
    const count = (before?.count ?? 0) + 1
    messageNotices.set(subject, { notice: host.showNotice(textOf(count)), count })
  }
  return {
    handleContact({ name, isBlocked, suspension }) {
      if (isBlocked) blocked.add(name)
      else blocked.delete(name)
      if (`@${name}` !== shownKey || isPeerSuspended === (suspension !== undefined)) return
      isPeerSuspended = suspension !== undefined
      if (suspension === undefined) host.showNotice(`The suspension of ${name} was lifted.`)
      else
        host.showWarning(
          `${name} is suspended by the operators ${formatSuspension(suspension)}, and can neither send nor receive messages.`,
        )
    },
    handleFreshness(freshness) {
      if (freshnessNotice !== undefined) host.removeNotice(freshnessNotice)
      const noticeText = formatFreshnessNotice(freshness)
      freshnessNotice = noticeText === undefined ? undefined : host.showNotice(noticeText)
    },
    announceJoinRequests() {
      const group = host.conversationOf(shownKey)
      const knocks = isAllowedTo(group, ownName, 'invite') ? (group?.knocks ?? []) : []
      const names = knocks.filter(({ isComing }) => !isComing).map(({ name }) => name)
      for (const name of names.filter((one) => !announcedJoinRequests.includes(one))) {
        host.showNotice(
          `${name} wants to join with the group link. Type /let-in ${name} or /turn-away ${name}`,
        )
      }
      announcedJoinRequests = names
    },
    announceMessage(message) {
      const { kind, direction, conversation, sender } = message
      if (kind !== 'text' || direction !== 'in') return
      const group = host.conversationOf(conversation)
      // Neither a blocked member nor a stranger, from a group that the user has not accepted, can ring the bell.
      const isMention =
        group?.standing === 'open' && !blocked.has(sender) && isMentionOf(message, ownName)
      if (isMention) mentionCount += 1
      if (conversation === shownKey) return
      if (isMention) {
        replaceNotice(
          `mention ${conversation}`,
          () => `${sender} mentioned you in ${displayTitleOf(group)}.`,
        )
      } else if (!group?.isMuted) {
        replaceNotice(conversation, (count) => describeNewMessages(count, sender, group))
      }
    },
    mentionCount: () => mentionCount,
  }
}

function describeNewMessages(
  count: number,
  sender: string,
  group: Conversation | undefined,
): string {
  if (group === undefined || group.kind === 'pair') {
    return count === 1 ? `${sender} sent you a message.` : `${sender} sent you ${count} messages.`
  }
  const title = displayTitleOf(group)
  return count === 1 ? `${sender} wrote in ${title}.` : `${count} new messages in ${title}.`
}
