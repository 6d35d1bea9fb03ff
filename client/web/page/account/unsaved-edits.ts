/**
 * Other words for texts of ours that the home has not saved yet. They are noted at once, and shown in their message. What a page
 * leaves behind when it ends, the next one saves.
 */
import { type Signal, signal } from '@preact/signals'
import type { Rookery } from '../../../library/browser.js'
import { SavingInTurn } from './saving-in-turn.js'
import type { SealedNotes } from './sealed-notes.js'
import { codeOf } from './unsent-texts.js'

export interface UnsavedEdit {
  /** By which it is sorted: rising. */
  readonly number: number
  readonly conversation: string
  /** Of the message. */
  readonly key: string
  readonly text: string
  /** Why it could not be saved the last time. */
  readonly problem?: unknown
}

const editsNote = 'unsaved edits'
/** As while a disk is full. */
const tryDelays = { firstMs: 1_000, longestMs: 60_000 }

export class UnsavedEdits {
  /** In their order, one of each message. */
  readonly all: Signal<readonly UnsavedEdit[]>
  readonly #account: { speaking(): Promise<Rookery> }
  readonly #notes: SealedNotes
  readonly #onGone: (conversation: string, text: string) => void
  readonly #saving = new SavingInTurn<UnsavedEdit>({
    left: () => this.all.peek(),
    save: (edit) => this.#saveOne(edit),
    tryDelays,
  })

  /** @param onGone takes the words for a message that was deleted meanwhile */
  constructor(
    account: { speaking(): Promise<Rookery> },
    notes: SealedNotes,
    onGone: (conversation: string, text: string) => void,
  ) {
    this.#account = account
    this.#notes = notes
    this.#onGone = onGone
    const found = notes.numbers(editsNote).flatMap((number) => {
      const note = notes.read(editsNote, number)
      return note === undefined ? [] : [JSON.parse(note) as UnsavedEdit]
    })
    this.all = signal(found)
    this.retry()
  }

  /** What is not saved then stays noted. */
  close(): void {
    this.#saving.close()
  }

  add(conversation: string, key: string, text: string): void {
    const former = this.of(key)
    const last = Math.max(0, ...this.#notes.numbers(editsNote), this.all.peek().at(-1)?.number ?? 0)
    const edit = { number: Math.max(Date.now(), last + 1), conversation, key, text }
    this.#notes.write(editsNote, JSON.stringify(edit), edit.number)
    this.all.value = [...this.all.peek(), edit]
    if (former !== undefined) this.#forget(former)
    this.retry()
  }

  /** @param key of the message */
  of(key: string): UnsavedEdit | undefined {
    return this.all.value.find((edit) => edit.key === key)
  }

  retry(): void {
    this.#saving.retry()
  }

  async #saveOne(edit: UnsavedEdit): Promise<void> {
    const { number, conversation, key, text } = edit
    const asked = this.#account.speaking()
    try {
      await (await asked).edit(key, text)
    } catch (problem) {
      // One that has ended meanwhile is followed by another.
      if (this.#saving.isClosed || asked !== this.#account.speaking()) return
      if (codeOf(problem) !== 'unknown-name') {
        this.all.value = this.all
          .peek()
          .map((one) => (one.number === number ? { ...one, problem } : one))
        return
      }
      this.#onGone(conversation, text)
    }
    this.#forget(edit)
  }

  #forget({ number }: UnsavedEdit): void {
    this.#notes.remove(editsNote, number)
    this.all.value = this.all.peek().filter((one) => one.number !== number)
  }
}
