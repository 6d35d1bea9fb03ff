/** Finds the groups in which an unread message mentions the user. It searches in the background, so the chat list does not wait. */
import { type ReadonlySignal, type Signal, signal } from '@preact/signals'
import { type Contact, type Message, mentionsName } from '../../../library/browser.js'
import type { Account } from './account.js'

type Contacts = ReadonlyMap<string, Contact>

/** A forwarded text was not written to this group, so its mentions do not count. Nor do those of a blocked sender. */
export function mentionsUser(
  {
    conversation,
    sender,
    text,
    isForwarded,
  }: Pick<Message, 'conversation' | 'sender' | 'text' | 'isForwarded'>,
  ownName: string,
  contacts: Contacts,
): boolean {
  if (conversation.startsWith('@') || isForwarded) return false
  return mentionsName(text, ownName) && !contacts.get(sender)?.isBlocked
}

export class UnreadMentions {
  /** The keys of the groups that have an unread mention. */
  readonly groups: Signal<readonly string[]> = signal([])
  readonly #account: Pick<Account, 'name' | 'rookery'>
  readonly #contacts: ReadonlySignal<Contacts>
  readonly #queued = new Set<string>()
  #running: string | undefined

  constructor(account: Pick<Account, 'name' | 'rookery'>, contacts: ReadonlySignal<Contacts>) {
    this.#account = account
    this.#contacts = contacts
  }

  /** Searches the unread messages of a group. Calls during a search cause one further search. */
  search(group: string): void {
    this.#queued.add(group)
    if (this.#running === undefined) void this.#searchQueued()
  }

  /** Handles a new or edited message, which may add a mention. */
  handleMessage(message: Message): void {
    const { conversation: group } = message
    const staysMarked = this.groups.peek().includes(group) && this.#running !== group
    if (!staysMarked && this.#isMention(message)) this.search(group)
  }

  /** Searches again if the group may have lost its mention, because messages were read, edited or deleted. */
  recheck(group: string): void {
    if (this.groups.peek().includes(group) || this.#running === group) this.search(group)
  }

  async #searchQueued(): Promise<void> {
    for (const group of this.#queued) {
      this.#queued.delete(group)
      this.#running = group
      // If the Rookery instance closes during the search, its successor triggers another one.
      const isFound = await this.#hasMention(group).catch(() => false)
      const marked = this.groups.peek()
      if (isFound === marked.includes(group)) continue
      this.groups.value = isFound ? [...marked, group] : marked.filter((key) => key !== group)
    }
    this.#running = undefined
  }

  async #hasMention(group: string): Promise<boolean> {
    const rookery = await this.#account.rookery()
    let page = await rookery.newMessages(group)
    while (!page.some((message) => this.#isMention(message))) {
      const last = page.at(-1)
      if (last === undefined) return false
      page = await rookery.newMessages(group, { after: last.place })
    }
    return true
  }

  #isMention(message: Message): boolean {
    return (
      message.kind === 'text' &&
      mentionsUser(message, this.#account.name.peek() ?? '', this.#contacts.peek())
    )
  }
}
