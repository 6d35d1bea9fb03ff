/** What somebody has typed and not sent, by conversation, and what it is about. It stays, whenever the page ends. */

import type { Signal } from '@preact/signals'
import { base64 } from '@scure/base'
import type { Message, RookeryEvent } from '../../../library/browser.js'
import { type NotedKind, notedSignal } from './noted-signal.js'
import { factsNamed, forgetFact } from './page-facts.js'
import { type SealedNotes, sealedKey } from './sealed-notes.js'

/** As much of a message as is shown while somebody answers it. */
export type Answered = Pick<Message, 'id' | 'direction' | 'sender' | 'text'>

/** A text of ours that is given other words. */
export interface Edited {
  /** Of the message. */
  readonly key: string
  /** What it says until then. */
  readonly text: string
  /** Somebody has turned to something else, and may come back to his changes. */
  readonly isLeft: boolean
}

/** So much of a text is enough to know it again. */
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

/** What is being written in one conversation. */
export class Draft {
  /** Of a new text. */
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

  /** What the new text answers. */
  get answered(): Signal<Answered | undefined> {
    this.#answered ??= notedSignal(this.#notes, answerOf(this.#conversation), answeredMessage)
    return this.#answered
  }

  get edited(): Signal<Edited | undefined> {
    this.#edited ??= notedSignal(this.#notes, `edit ${this.#conversation}`, editedMessage)
    return this.#edited
  }

  /** Those that `edited` is to have. */
  get words(): Signal<string> {
    this.#words ??= notedSignal(this.#notes, `edited words ${this.#conversation}`, typedText)
    return this.#words
  }

  /** Puts a text below what is typed. */
  takeUp(text: string): void {
    this.text.value = [this.text.peek(), text].filter(Boolean).join('\n')
  }

  /** The whole chat is deleted. */
  forgetAll(): void {
    this.text.value = ''
    this.answered.value = undefined
    this.edited.value = undefined
    this.words.value = ''
  }

  /** A message has disappeared, and other words for it go, too. */
  forgetRemoved({ id, key }: Pick<Message, 'id' | 'key'>): void {
    if (this.answered.peek()?.id === id) this.answered.value = undefined
    if (this.edited.peek()?.key !== key) return
    this.edited.value = undefined
    this.words.value = ''
  }

  /** A message is gone: nothing of it is shown, and what somebody has written about it stays. */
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

/** Of the notes that there may be of a conversation. */
export function draftNames(conversation: string): readonly string[] {
  return [conversation, answerOf(conversation)]
}

const formerDraft = 'draft '

/** Earlier versions kept drafts in the database of the page: they are sealed alike. */
export async function takeFormerDrafts(): Promise<void> {
  for (const { name, content } of await factsNamed(formerDraft)) {
    const key = sealedKey(name.slice(formerDraft.length))
    if (localStorage.getItem(key) === null) {
      localStorage.setItem(key, base64.encode(content as Uint8Array))
    }
    await forgetFact(name)
  }
}
