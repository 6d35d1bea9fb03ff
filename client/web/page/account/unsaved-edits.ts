/**
 * Edits of the user's messages that the home database has not saved yet. They are written to local storage at once, and
 * shown in their message. If the page closes first, the next page saves them.
 */
import { type Signal, signal } from '@preact/signals'
import type { Rookery } from '../../../library/browser.js'
import type { EncryptedLocalStorage } from './encrypted-local-storage.js'
import { SaveQueue } from './save-queue.js'
import { errorCodeOf } from './unsent-messages.js'

export interface UnsavedEdit {
  /** An increasing sequence number that orders the edits. */
  readonly number: number
  readonly conversation: string
  /** The key of the edited message. */
  readonly key: string
  readonly text: string
  /** The error of the last attempt to save the edit. */
  readonly problem?: unknown
}

const editsEntryName = 'unsaved edits'
/** The backoff between attempts to save, for example while the disk is full. */
const tryDelays = { firstMs: 1_000, longestMs: 60_000 }

export class UnsavedEdits {
  /** The pending edits in order, at most one per message. */
  readonly all: Signal<readonly UnsavedEdit[]>
  readonly #account: { waitForSendableRookery(): Promise<Rookery> }
  readonly #localEntries: EncryptedLocalStorage
  readonly #onMessageDeleted: (conversation: string, text: string) => void
  readonly #queue = new SaveQueue<UnsavedEdit>({
    left: () => this.all.peek(),
    save: (edit) => this.#submitEditToLibrary(edit),
    tryDelays,
  })

  /** @param onMessageDeleted Receives the text of an edit whose message was deleted in the meantime. */
  constructor(
    account: { waitForSendableRookery(): Promise<Rookery> },
    localEntries: EncryptedLocalStorage,
    onMessageDeleted: (conversation: string, text: string) => void,
  ) {
    this.#account = account
    this.#localEntries = localEntries
    this.#onMessageDeleted = onMessageDeleted
    const found = localEntries.listEntryNumbers(editsEntryName).flatMap((number) => {
      const note = localEntries.read(editsEntryName, number)
      return note === undefined ? [] : [JSON.parse(note) as UnsavedEdit]
    })
    this.all = signal(found)
    this.retrySaving()
  }

  /** Stops saving. Pending edits stay in local storage. */
  close(): void {
    this.#queue.close()
  }

  queueEdit(conversation: string, key: string, text: string): void {
    const former = this.pendingEditOf(key)
    const last = Math.max(
      0,
      ...this.#localEntries.listEntryNumbers(editsEntryName),
      this.all.peek().at(-1)?.number ?? 0,
    )
    const edit = { number: Math.max(Date.now(), last + 1), conversation, key, text }
    this.#localEntries.tryWrite(editsEntryName, JSON.stringify(edit), edit.number)
    this.all.value = [...this.all.peek(), edit]
    if (former !== undefined) this.#remove(former)
    this.retrySaving()
  }

  /** Returns the pending edit of the message with this key, if any. */
  pendingEditOf(key: string): UnsavedEdit | undefined {
    return this.all.value.find((edit) => edit.key === key)
  }

  retrySaving(): void {
    this.#queue.startSavingIfIdle()
  }

  async #submitEditToLibrary(edit: UnsavedEdit): Promise<void> {
    const { number, conversation, key, text } = edit
    const instance = this.#account.waitForSendableRookery()
    try {
      await (await instance).edit(key, text)
    } catch (problem) {
      // If the Rookery instance was replaced meanwhile, the error is ignored and the edit is retried with the new one.
      if (this.#queue.isClosed || instance !== this.#account.waitForSendableRookery()) return
      if (errorCodeOf(problem) !== 'unknown-name') {
        this.all.value = this.all
          .peek()
          .map((one) => (one.number === number ? { ...one, problem } : one))
        return
      }
      this.#onMessageDeleted(conversation, text)
    }
    this.#remove(edit)
  }

  #remove({ number }: UnsavedEdit): void {
    this.#localEntries.remove(editsEntryName, number)
    this.all.value = this.all.peek().filter((one) => one.number !== number)
  }
}
