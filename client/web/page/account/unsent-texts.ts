/**
 * Texts that somebody has sent and the home has not saved yet. They are noted at once, shown in their chat, and saved one after
 * the other, in the order in which they were written. What a page leaves behind when it ends, the next one sends: each text has
 * its id from the start, by which the home knows whether it has it.
 */
import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import {
  newMessageId,
  type Rookery,
  type RookeryEvent,
  type SendOptions,
} from '../../../library/browser.js'
import type { SealedNotes } from './sealed-notes.js'

export interface UnsentText {
  /** By which it is sorted: rising. */
  readonly number: number
  readonly conversation: string
  readonly id: string
  readonly text: string
  readonly replyTo?: string
  readonly writtenAtMs: number
}

/** What it needs of an account. */
export interface SavingAccount {
  speaking(): Promise<Rookery>
  readonly onEvent: (listener: (event: RookeryEvent) => void) => () => void
}

export const unsentNote = 'unsent texts'
/** While a disk is full, a text is tried again after so long, then ever more rarely. */
const roomDelays = { firstMs: 1_000, longestMs: 15_000 }

export class UnsentTexts {
  /** In their order. */
  readonly all: Signal<readonly UnsentText[]> = signal([])
  /** Why texts of a conversation are not saved, by its key. Later ones wait behind the first. */
  readonly problems: Signal<ReadonlyMap<string, unknown>> = signal(new Map())
  readonly #account: SavingAccount
  readonly #notes: SealedNotes
  readonly #onSaved: (conversation: string) => void
  readonly #stopHearing: () => void
  #isSaving = false
  /** Of the text that is being saved, or was last. */
  #saved: Promise<void> = Promise.resolve()
  #isClosed = false
  /** How often there was no room, one time after the other. */
  #refusals = 0
  /** Whether a text that found no room is to be tried again. */
  #isRoomSought = false
  #nextSearch: ReturnType<typeof setTimeout> | undefined

  constructor(
    account: SavingAccount,
    notes: SealedNotes,
    onSaved: (conversation: string) => void = () => {},
  ) {
    this.#account = account
    this.#notes = notes
    this.#onSaved = onSaved
    // A key that is trusted now, or a group that goes on, may have been all that was missing.
    this.#stopHearing = account.onEvent((event) => {
      if (event.kind === 'contact-changed') this.#tryAll()
      else if (event.kind === 'group-changed') this.#tryAgain(event.conversation.key)
    })
    addEventListener('storage', this.#take)
    this.#take()
  }

  /** What is not saved then stays noted. */
  close(): void {
    this.#isClosed = true
    clearTimeout(this.#nextSearch)
    this.#stopHearing()
    removeEventListener('storage', this.#take)
  }

  add(conversation: string, text: string, replyTo: string | undefined): void {
    const last = Math.max(0, ...this.#notes.numbers(unsentNote), this.all.value.at(-1)?.number ?? 0)
    const unsent: UnsentText = {
      // No number comes twice, whoever still removes what he has saved.
      number: Math.max(Date.now(), last + 1),
      conversation,
      id: newMessageId(),
      text,
      ...(replyTo !== undefined && { replyTo }),
      writtenAtMs: Date.now(),
    }
    // Without room for it only this page has it, until the home does.
    this.#notes.write(unsentNote, JSON.stringify(unsent), unsent.number)
    this.all.value = [...this.all.value, unsent]
    this.#save()
  }

  retry(conversation: string): void {
    if (isForRoom(this.problems.value.get(conversation))) this.#tryAll()
    else this.#tryAgain(conversation)
  }

  /** It is not sent; those behind it are. @returns false when it was sent a moment ago */
  async takeBack(unsent: UnsentText): Promise<boolean> {
    await this.#saved
    if (!this.all.value.includes(unsent)) return false
    this.#forget(unsent)
    this.retry(unsent.conversation)
    return true
  }

  /** Their chat is being deleted: none of them is sent. */
  discardAll(conversation: string): void {
    const all = this.all.peek().filter((unsent) => unsent.conversation === conversation)
    for (const unsent of all) this.#forget(unsent)
    // Whatever was in their way is no reason to keep later ones back.
    this.#tryAgain(conversation)
  }

  /** Also what the page before has noted last, if that comes to light only now. */
  readonly #take = (): void => {
    const known = new Set(this.all.value.map(({ number }) => number))
    const found = this.#notes
      .numbers(unsentNote)
      .filter((number) => !known.has(number))
      .flatMap((number) => {
        const note = this.#notes.read(unsentNote, number)
        return note === undefined ? [] : [JSON.parse(note) as UnsentText]
      })
    if (found.length === 0) return
    this.all.value = [...this.all.value, ...found].sort((a, b) => a.number - b.number)
    this.#save()
  }

  #tryAll(): void {
    this.problems.value = new Map()
    this.#save()
  }

  #tryAgain(conversation: string): void {
    const problems = new Map(this.problems.value)
    problems.delete(conversation)
    this.problems.value = problems
    this.#save()
  }

  #save(): void {
    if (this.#isSaving) return
    this.#isSaving = true
    void this.#saveAll()
  }

  async #saveAll(): Promise<void> {
    while (!this.#isClosed) {
      const next = this.#next()
      if (next === undefined) break
      this.#saved = this.#saveOne(next)
      await this.#saved
    }
    this.#isSaving = false
    if (!this.#isClosed && [...this.problems.value.values()].some(isForRoom)) this.#seekRoom()
  }

  #next(): UnsentText | undefined {
    const { value: problems } = this.problems
    const free = this.all.value.find(({ conversation }) => !problems.has(conversation))
    if (free !== undefined || !this.#isRoomSought) return free
    this.#isRoomSought = false
    return this.all.value.find(({ conversation }) => isForRoom(problems.get(conversation)))
  }

  /** Its problem stays on the screen until there is room again. */
  #seekRoom(): void {
    clearTimeout(this.#nextSearch)
    const search = () => {
      this.#isRoomSought = true
      this.#save()
    }
    this.#nextSearch = setTimeout(search, retryDelayMs(this.#refusals++, roomDelays))
  }

  #roomFound(): void {
    this.#refusals = 0
    const others = [...this.problems.value].filter(([, problem]) => !isForRoom(problem))
    if (others.length < this.problems.value.size) this.problems.value = new Map(others)
  }

  async #saveOne(unsent: UnsentText): Promise<void> {
    const { conversation } = unsent
    const asked = this.#account.speaking()
    try {
      const rookery = await asked
      // It may have been discarded while nobody could take it.
      if (!this.all.peek().includes(unsent)) return
      await write(rookery, unsent)
    } catch (problem) {
      // One that has ended meanwhile is followed by another.
      const isOver = this.#isClosed || asked !== this.#account.speaking()
      if (!isOver) this.problems.value = new Map(this.problems.value).set(conversation, problem)
      return
    }
    this.#forget(unsent)
    this.#roomFound()
    this.#onSaved(conversation)
  }

  #forget({ number }: UnsentText): void {
    this.#notes.remove(unsentNote, number)
    this.all.value = this.all.value.filter((one) => one.number !== number)
  }
}

async function write(
  rookery: Rookery,
  { conversation, text, id, replyTo }: UnsentText,
): Promise<void> {
  const options: SendOptions = { id, wait: 'written', ...(replyTo !== undefined && { replyTo }) }
  if (conversation.startsWith('@')) await rookery.send(conversation.slice(1), text, options)
  else await rookery.groups.send(conversation, text, options)
}

function isForRoom(problem: unknown): boolean {
  return codeOf(problem) === 'memory'
}

export function codeOf(problem: unknown): string | undefined {
  return problem instanceof Error && 'code' in problem ? String(problem.code) : undefined
}
