/**
 * Messages that the user has sent and the home database has not saved yet. They are written to local storage at once,
 * shown in their chat, and saved one at a time in the order in which they were written. If the page closes first, the
 * next page sends them. Each message has its id from the start, so the home database can detect a duplicate.
 */
import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import {
  newMessageId,
  type Rookery,
  type RookeryEvent,
  type SendOptions,
} from '../../../library/browser.js'
import type { EncryptedLocalStorage } from './encrypted-local-storage.js'
import { SendOrder } from './send-order.js'

export interface UnsentMessage {
  /** An increasing sequence number that orders the messages. */
  readonly number: number
  readonly conversation: string
  readonly id: string
  readonly text: string
  readonly replyTo?: string
  readonly writtenAtMs: number
}

/** The part of `Account` that `UnsentMessages` uses. */
export interface SavingAccount {
  waitForSendableRookery(): Promise<Rookery>
  readonly onEvent: (listener: (event: RookeryEvent) => void) => () => void
}

export const unsentEntryName = 'unsent texts'
/** The backoff between attempts to save a message while the disk is full. */
const diskFullDelays = { firstMs: 1_000, longestMs: 15_000 }

export class UnsentMessages {
  /** The pending messages, in order. */
  readonly all: Signal<readonly UnsentMessage[]> = signal([])
  /**
   * The error that blocks a conversation's messages, by conversation key. Later messages wait behind the failed one.
   */
  readonly problems: Signal<ReadonlyMap<string, unknown>> = signal(new Map())
  readonly #account: SavingAccount
  readonly #localEntries: EncryptedLocalStorage
  readonly #onSaved: (conversation: string) => void
  readonly #order: SendOrder
  readonly #unsubscribe: () => void
  #isSaving = false
  /** The promise of the running or most recent save. */
  #saved: Promise<void> = Promise.resolve()
  #isClosed = false
  /** The number of consecutive attempts that failed because storage was full. */
  #diskFullFailures = 0
  /** Whether a retry is due for a message that failed because storage was full. */
  #isDiskRetryDue = false
  #retryTimer: ReturnType<typeof setTimeout> | undefined

  constructor(
    account: SavingAccount,
    localEntries: EncryptedLocalStorage,
    onSaved: (conversation: string) => void = () => {},
    order: SendOrder = new SendOrder(),
  ) {
    this.#account = account
    this.#localEntries = localEntries
    this.#onSaved = onSaved
    this.#order = order
    order.addQueue({ pending: () => this.all.peek(), resume: () => this.#startSubmittingIfIdle() })
    // A newly trusted key or a change of the group may have removed the obstacle, so blocked messages are retried.
    this.#unsubscribe = account.onEvent((event) => {
      if (event.kind === 'contact-changed') this.#retryAll()
      else if (event.kind === 'group-changed') this.#retryConversation(event.conversation.key)
    })
    addEventListener('storage', this.#loadStored)
    this.#loadStored()
  }

  /** Stops saving. Pending messages stay in local storage. */
  close(): void {
    this.#isClosed = true
    clearTimeout(this.#retryTimer)
    this.#unsubscribe()
    removeEventListener('storage', this.#loadStored)
  }

  queueForSending(conversation: string, text: string, replyTo: string | undefined): void {
    const unsent: UnsentMessage = {
      number: this.#order.nextNumber(this.#localEntries.listEntryNumbers(unsentEntryName)),
      conversation,
      id: newMessageId(),
      text,
      ...(replyTo !== undefined && { replyTo }),
      writtenAtMs: Date.now(),
    }
    // If local storage is full, the message exists only in memory until the home database has saved it.
    this.#localEntries.tryWrite(unsentEntryName, JSON.stringify(unsent), unsent.number)
    this.all.value = [...this.all.value, unsent]
    this.#startSubmittingIfIdle()
  }

  retry(conversation: string): void {
    if (isStorageError(this.problems.value.get(conversation))) this.#retryAll()
    else this.#retryConversation(conversation)
  }

  /**
   * Withdraws a pending message, which unblocks the ones behind it.
   * @returns False if the message was sent in the meantime.
   */
  async tryWithdraw(unsent: UnsentMessage): Promise<boolean> {
    await this.#saved
    if (!this.all.value.includes(unsent)) return false
    this.#remove(unsent)
    this.retry(unsent.conversation)
    return true
  }

  /** Removes all pending messages of a conversation that is being deleted, without sending them. */
  discardAllInConversation(conversation: string): void {
    const all = this.all.peek().filter((unsent) => unsent.conversation === conversation)
    for (const unsent of all) this.#remove(unsent)
    // The error that blocked the discarded messages must not hold back later ones.
    this.#retryConversation(conversation)
  }

  /**
   * Loads pending messages from local storage. It also runs on `storage` events, because the previous tab's last write
   * may become visible late.
   */
  readonly #loadStored = (): void => {
    const known = new Set(this.all.value.map(({ number }) => number))
    const found = this.#localEntries
      .listEntryNumbers(unsentEntryName)
      .filter((number) => !known.has(number))
      .flatMap((number) => {
        const note = this.#localEntries.read(unsentEntryName, number)
        return note === undefined ? [] : [JSON.parse(note) as UnsentMessage]
      })
    if (found.length === 0) return
    this.all.value = [...this.all.value, ...found].sort((a, b) => a.number - b.number)
    this.#startSubmittingIfIdle()
  }

  #retryAll(): void {
    this.problems.value = new Map()
    this.#startSubmittingIfIdle()
  }

  #retryConversation(conversation: string): void {
    const problems = new Map(this.problems.value)
    problems.delete(conversation)
    this.problems.value = problems
    this.#startSubmittingIfIdle()
  }

  #startSubmittingIfIdle(): void {
    if (this.#isSaving) return
    this.#isSaving = true
    void this.#submitAllToLibrary()
  }

  async #submitAllToLibrary(): Promise<void> {
    while (!this.#isClosed) {
      const next = this.#nextMessageToSubmit()
      if (next === undefined) break
      this.#saved = this.#submitMessageToLibrary(next)
      await this.#saved
    }
    this.#isSaving = false
    if (!this.#isClosed && [...this.problems.value.values()].some(isStorageError))
      this.#scheduleDiskRetry()
  }

  #nextMessageToSubmit(): UnsentMessage | undefined {
    const { value: problems } = this.problems
    const due = this.all.value.filter((unsent) => this.#order.isNext(unsent))
    const free = due.find(({ conversation }) => !problems.has(conversation))
    if (free !== undefined || !this.#isDiskRetryDue) return free
    this.#isDiskRetryDue = false
    return due.find(({ conversation }) => isStorageError(problems.get(conversation)))
  }

  /** Schedules a retry after a full disk. The error stays on screen until a save succeeds. */
  #scheduleDiskRetry(): void {
    clearTimeout(this.#retryTimer)
    const retry = () => {
      this.#isDiskRetryDue = true
      this.#startSubmittingIfIdle()
    }
    this.#retryTimer = setTimeout(retry, retryDelayMs(this.#diskFullFailures++, diskFullDelays))
  }

  #clearDiskFullErrors(): void {
    this.#diskFullFailures = 0
    const others = [...this.problems.value].filter(([, problem]) => !isStorageError(problem))
    if (others.length < this.problems.value.size) this.problems.value = new Map(others)
  }

  async #submitMessageToLibrary(unsent: UnsentMessage): Promise<void> {
    const { conversation } = unsent
    const instance = this.#account.waitForSendableRookery()
    try {
      const rookery = await instance
      // The message may have been discarded while no Rookery instance was available.
      if (!this.all.peek().includes(unsent)) return
      // At startup, the stored files are loaded after the stored texts.
      if (!this.#order.isNext(unsent)) return
      await sendDirectOrGroupMessage(rookery, unsent)
    } catch (problem) {
      // If the Rookery instance was replaced meanwhile, the error is ignored and the message is retried with the new
      // one.
      const isStale = this.#isClosed || instance !== this.#account.waitForSendableRookery()
      if (!isStale) this.problems.value = new Map(this.problems.value).set(conversation, problem)
      return
    }
    this.#remove(unsent)
    this.#clearDiskFullErrors()
    this.#onSaved(conversation)
  }

  #remove({ number }: UnsentMessage): void {
    this.#localEntries.remove(unsentEntryName, number)
    this.all.value = this.all.value.filter((one) => one.number !== number)
    this.#order.resume()
  }
}

async function sendDirectOrGroupMessage(
  rookery: Rookery,
  { conversation, text, id, replyTo }: UnsentMessage,
): Promise<void> {
  const options: SendOptions = { id, wait: 'written', ...(replyTo !== undefined && { replyTo }) }
  if (conversation.startsWith('@')) await rookery.send(conversation.slice(1), text, options)
  else await rookery.groups.send(conversation, text, options)
}

function isStorageError(problem: unknown): boolean {
  return errorCodeOf(problem) === 'memory'
}

export function errorCodeOf(problem: unknown): string | undefined {
  return problem instanceof Error && 'code' in problem ? String(problem.code) : undefined
}
