/**
 * Drafts by conversation: the unsent input, and the message that it replies to or edits. Drafts survive closing the
 * page at any moment.
 */

import type { Signal } from '@preact/signals'
import { base64 } from '@scure/base'
import type { Message, RookeryEvent } from '../../../library/browser.js'
import { type NotedKind, notedSignal } from './noted-signal.js'
import { factsNamed, forgetFact } from './page-facts.js'
import { type SealedNotes, sealedKey } from './sealed-notes.js'

/** The fields of a message that the composer shows while the user replies to it. */
export type Answered = Pick<Message, 'id' | 'direction' | 'sender' | 'text'>

/** One of the user's own messages that is being edited. */
export interface Edited {
  /** The key of the message. */
  readonly key: string
  /** The message's text before the edit. */
  readonly text: string
  /** True if the user has left the edit unfinished, and may return to the changes later. */
  readonly isLeft: boolean
}

/** The number of characters stored of a message being replied to: enough to recognise it. */
const shownMax = 200

const typedText: NotedKind<string> = { none: '', parse: (note) => note, format: (text) => text }

const answeredMessage: NotedKind<Answered | undefined> = {
  none: undefined,
  parse: (note) => JSON.parse(note),
  format: (answered) => {
    if (answered === undefined) return ''
    const { id, direction, sender, text } = answered
    return JSON.stringify({ id, direction, sender, text: text.slice(0, shownMax) })
  },
}

const editedMessage: NotedKind<Edited | undefined> = {
  none: undefined,
  parse: (note) => JSON.parse(note),
  format: (edited) => JSON.stringify(edited),
}

/** The unsent input of one conversation. */
export class Draft {
  /** The text of the new message. */
  readonly text: Signal<string>
  readonly #notes: SealedNotes
  readonly #conversation: string
  #answered: Signal<Answered | undefined> | undefined
  #edited: Signal<Edited | undefined> | undefined
  #words: Signal<string> | undefined

  constructor(notes: SealedNotes, conversation: string) {
    this.#notes = notes
    this.#conversation = conversation
    this.text = notedSignal(notes, conversation, typedText)
  }

  /** The message that the new message replies to. */
  get answered(): Signal<Answered | undefined> {
    this.#answered ??= notedSignal(this.#notes, answerOf(this.#conversation), answeredMessage)
    return this.#answered
  }

  get edited(): Signal<Edited | undefined> {
    this.#edited ??= notedSignal(this.#notes, `edit ${this.#conversation}`, editedMessage)
    return this.#edited
  }

  /** The new text for the message being edited. */
  get words(): Signal<string> {
    this.#words ??= notedSignal(this.#notes, `edited words ${this.#conversation}`, typedText)
    return this.#words
  }

  /** Appends text to the draft, on a new line. */
  takeUp(text: string): void {
    this.text.value = [this.text.peek(), text].filter(Boolean).join('\n')
  }

  /** Clears the whole draft, because its conversation was deleted. */
  forgetAll(): void {
    this.text.value = ''
    this.answered.value = undefined
    this.edited.value = undefined
    this.words.value = ''
  }

  /** Drops references to a message that has expired, including any unsaved edit of it. */
  forgetRemoved({ id, key }: Pick<Message, 'id' | 'key'>): void {
    if (this.answered.peek()?.id === id) this.answered.value = undefined
    if (this.edited.peek()?.key !== key) return
    this.edited.value = undefined
    this.words.value = ''
  }

  /**
   * Drops references to a deleted message, so that none of it is shown. An unsaved edit is appended to the draft, so
   * that the user's input is not lost.
   */
  forget({ id, key }: Message): void {
    if (this.answered.peek()?.id === id) this.answered.value = undefined
    const edited = this.edited.peek()
    if (edited?.key !== key) return
    if (this.words.peek() !== edited.text) this.takeUp(this.words.peek())
    this.edited.value = undefined
    this.words.value = ''
  }
}

export class Drafts {
  readonly #notes: SealedNotes
  readonly #all = new Map<string, Draft>()

  constructor(notes: SealedNotes) {
    this.#notes = notes
  }

  of(conversation: string): Draft {
    const known = this.#all.get(conversation)
    if (known !== undefined) return known
    const draft = new Draft(this.#notes, conversation)
    this.#all.set(conversation, draft)
    return draft
  }

  heed(event: RookeryEvent): void {
    if (event.kind === 'conversation-deleted') this.of(event.conversation).forgetAll()
    if (event.kind === 'message-removed') this.of(event.conversation).forgetRemoved(event)
    if (event.kind !== 'message-changed' || event.message.note !== 'deleted') return
    this.of(event.conversation).forget(event.message)
  }
}

const answerOf = (conversation: string) => `answer ${conversation}`

/** Returns the names of the local storage entries that may hold a conversation's draft and reply target. */
export function draftNames(conversation: string): readonly string[] {
  return [conversation, answerOf(conversation)]
}

const formerDraft = 'draft '

/** Moves drafts from the page store, where older versions kept them, to local storage. The encryption is the same. */
export async function takeFormerDrafts(): Promise<void> {
  for (const { name, content } of await factsNamed(formerDraft)) {
    const key = sealedKey(name.slice(formerDraft.length))
    if (localStorage.getItem(key) === null) {
      localStorage.setItem(key, base64.encode(content as Uint8Array))
    }
    await forgetFact(name)
  }
}
