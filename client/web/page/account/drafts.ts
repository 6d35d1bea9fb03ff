/**
 * Drafts by conversation: the unsent input, and the message that it replies to or edits. Drafts survive closing the
 * page at any moment.
 */

import type { Signal } from '@preact/signals'
import { base64 } from '@scure/base'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import type { Message, RookeryEvent } from '../../../library/browser.js'
import { type EncryptedLocalStorage, localStorageKeyOf } from './encrypted-local-storage.js'
import { deletePageValue, pageValuesWithPrefix } from './page-store.js'
import { createPersistedSignal, type ValueCodec } from './persisted-signal.js'

/** The fields of a message that the composer shows while the user replies to it. */
export type ReplyTarget = Pick<Message, 'id' | 'direction' | 'sender' | 'text'>

/** One of the user's own messages that is being edited. */
export interface EditTarget {
  /** The key of the message. */
  readonly key: string
  /** The message's text before the edit. */
  readonly text: string
  /** True if the user has left the edit unfinished, and may return to the changes later. */
  readonly isLeft: boolean
}

/** The number of characters stored of a message being replied to: enough to recognise it. */
const excerptLengthMax = 200

const textCodec: ValueCodec<string> = { none: '', parse: (note) => note, format: (text) => text }

const replyTargetCodec: ValueCodec<ReplyTarget | undefined> = {
  none: undefined,
  parse: (note) => JSON.parse(note),
  format: (answered) => {
    if (answered === undefined) return ''
    const { id, direction, sender, text } = answered
    return JSON.stringify({ id, direction, sender, text: truncateEnd(text, excerptLengthMax) })
  },
}

const editTargetCodec: ValueCodec<EditTarget | undefined> = {
  none: undefined,
  parse: (note) => JSON.parse(note),
  format: (edited) => JSON.stringify(edited),
}

/** The unsent input of one conversation. */
export class Draft {
  /** The text of the new message. */
  readonly text: Signal<string>
  readonly #localEntries: EncryptedLocalStorage
  readonly #conversation: string
  #replyTarget: Signal<ReplyTarget | undefined> | undefined
  #editTarget: Signal<EditTarget | undefined> | undefined
  #editText: Signal<string> | undefined

  constructor(localEntries: EncryptedLocalStorage, conversation: string) {
    this.#localEntries = localEntries
    this.#conversation = conversation
    this.text = createPersistedSignal(localEntries, conversation, textCodec)
  }

  /** The message that the new message replies to. */
  get answered(): Signal<ReplyTarget | undefined> {
    this.#replyTarget ??= createPersistedSignal(
      this.#localEntries,
      replyEntryName(this.#conversation),
      replyTargetCodec,
    )
    return this.#replyTarget
  }

  get edited(): Signal<EditTarget | undefined> {
    this.#editTarget ??= createPersistedSignal(
      this.#localEntries,
      `edit ${this.#conversation}`,
      editTargetCodec,
    )
    return this.#editTarget
  }

  /** The new text for the message being edited. */
  get words(): Signal<string> {
    this.#editText ??= createPersistedSignal(
      this.#localEntries,
      `edited words ${this.#conversation}`,
      textCodec,
    )
    return this.#editText
  }

  /** Appends text to the draft, on a new line. */
  appendLine(text: string): void {
    this.text.value = [this.text.peek(), text].filter(Boolean).join('\n')
  }

  /** Clears the whole draft, because its conversation was deleted. */
  clearWholeDraft(): void {
    this.text.value = ''
    this.answered.value = undefined
    this.edited.value = undefined
    this.words.value = ''
  }

  /** Drops references to a message that has expired, including any unsaved edit of it. */
  dropExpiredMessageRefs({ id, key }: Pick<Message, 'id' | 'key'>): void {
    if (this.answered.peek()?.id === id) this.answered.value = undefined
    if (this.edited.peek()?.key !== key) return
    this.edited.value = undefined
    this.words.value = ''
  }

  /**
   * Drops references to a deleted message, so that none of it is shown. An unsaved edit is appended to the draft, so
   * that the user's input is not lost.
   */
  dropDeletedMessageRefs({ id, key }: Message): void {
    if (this.answered.peek()?.id === id) this.answered.value = undefined
    const edited = this.edited.peek()
    if (edited?.key !== key) return
    if (this.words.peek() !== edited.text) this.appendLine(this.words.peek())
    this.edited.value = undefined
    this.words.value = ''
  }
}

export class DraftsByConversation {
  readonly #notes: EncryptedLocalStorage
  readonly #all = new Map<string, Draft>()

  constructor(localEntries: EncryptedLocalStorage) {
    this.#notes = localEntries
  }

  of(conversation: string): Draft {
    const known = this.#all.get(conversation)
    if (known !== undefined) return known
    const draft = new Draft(this.#notes, conversation)
    this.#all.set(conversation, draft)
    return draft
  }

  handleEvent(event: RookeryEvent): void {
    if (event.kind === 'conversation-deleted') this.of(event.conversation).clearWholeDraft()
    if (event.kind === 'message-removed') this.of(event.conversation).dropExpiredMessageRefs(event)
    if (event.kind !== 'message-changed' || event.message.note !== 'deleted') return
    this.of(event.conversation).dropDeletedMessageRefs(event.message)
  }
}

const replyEntryName = (conversation: string) => `answer ${conversation}`

/** Returns the names of the local storage entries that may hold a conversation's draft and reply target. */
export function draftEntryNames(conversation: string): readonly string[] {
  return [conversation, replyEntryName(conversation)]
}

const legacyDraftPrefix = 'draft '

/** Moves drafts from the page store, where older versions kept them, to local storage. The encryption is the same. */
export async function migrateDraftsToLocalStorage(): Promise<void> {
  for (const { name, content } of await pageValuesWithPrefix(legacyDraftPrefix)) {
    const key = localStorageKeyOf(name.slice(legacyDraftPrefix.length))
    if (localStorage.getItem(key) === null) {
      localStorage.setItem(key, base64.encode(content as Uint8Array))
    }
    await deletePageValue(name)
  }
}
