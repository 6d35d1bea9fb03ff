/**
 * A simulated user who runs the library. It sends its planned messages, accepts all incoming ones, and tracks the
 * progress of both.
 */

import { randomBytes } from 'node:crypto'
import { ClientError } from '../../client/core/errors.js'
import type { Message, MessengerEvent } from '../../client/messaging/events.js'
import type { FileTransfers } from '../../client/messaging/files/file-transfers.js'
import type { Messenger, WriteOptions } from '../../client/messaging/messenger.js'
import type { Timings } from '../../client/messaging/runtime/timings.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { openFiles } from '../people/files.js'
import { claimName, openConversing, openPerson, type Person } from '../people/person.js'
import type { Home } from './people-asks.js'
import type { PlannedGroup, PlannedText } from './plan.js'
import type { UserReport } from './verdict.js'

export interface ResidentOptions extends Home {
  readonly signal: AbortSignal
}

/**
 * Timings that are shorter than the defaults, so that a run ends, and a restarted node is found again, within minutes.
 */
const timings: Partial<Timings> = {
  callTimeoutMs: 60_000,
  receiptDelayMs: 1_000,
  spreadMs: 1_000,
  repeatMaxMs: 10_000,
  checkFromMs: 60_000,
  checkMaxMs: 120_000,
  contactCheckMs: 600_000,
  turnMs: 5_000,
}
/** The most messages that the user may have sent but not yet seen delivered. */
const underwayMax = 3
const pageMax = 200
/** With `isLively`, users react to each message whose number is a multiple of this. */
const reactionEach = 5
/** The size of a picture, which fits into one chunk. */
const pictureBytes = 20_000

export class Resident {
  readonly name: string
  readonly warnings: string[] = []
  readonly #texts: readonly PlannedText[]
  readonly #person: Person
  readonly #messenger: Messenger
  /** The bodies of received messages by message key. `#sent` holds the user's own messages with their states. */
  readonly #received = new Map<string, string>()
  readonly #sent = new Map<string, { text: string; state: string }>()
  /** Undefined if the user sends no pictures or reactions. */
  #files: FileTransfers | undefined
  #wake: () => void = () => {}
  #isClosing = false
  #sending: Promise<void> = Promise.resolve()

  /** Opens the user's data directory, and resumes where an earlier process stopped, however it ended. */
  static async open(options: ResidentOptions): Promise<Resident> {
    const { user, homeNodes } = options
    const person = await openPerson({ ...options, name: user.name })
    const early: MessengerEvent[] = []
    let take = (event: MessengerEvent): void => {
      early.push(event)
    }
    let messenger: Messenger
    try {
      await claimName(person, homeNodes.map(hexToBytes))
      messenger = await openConversing(person, { timings, onEvent: (event) => take(event) })
    } catch (error) {
      await person.close()
      throw error
    }
    const resident = new Resident(user.name, user.texts, person, messenger)
    await resident.#load()
    if (options.isLively) resident.#files = await openFiles(person, messenger)
    take = (event) => resident.#take(event)
    for (const event of early) resident.#take(event)
    for (const { key } of messenger.conversations()) resident.#welcome(key)
    return resident
  }

  private constructor(
    name: string,
    texts: readonly PlannedText[],
    person: Person,
    messenger: Messenger,
  ) {
    this.name = name
    this.#texts = texts
    this.#person = person
    this.#messenger = messenger
  }

  get isLive(): boolean {
    return this.#messenger.homes.every(({ state }) => state === 'live')
  }

  get sent(): number {
    return this.#sent.size
  }

  get received(): number {
    return this.#received.size
  }

  get delivered(): number {
    return [...this.#sent.values()].filter(({ state }) => state === 'delivered').length
  }

  async #load(): Promise<void> {
    for (const message of await this.#history()) this.#note(message)
  }

  async #history(): Promise<Message[]> {
    const all: Message[] = []
    for (const { key } of this.#messenger.conversations()) {
      let before = Number.MAX_SAFE_INTEGER
      for (;;) {
        const page = await this.#messenger.history(key, { before, limit: pageMax })
        all.push(...page)
        if (page.length < pageMax) break
        before = page[0]?.place ?? 0
      }
    }
    return all.filter(({ kind }) => kind === 'text')
  }

  #take(event: MessengerEvent): void {
    switch (event.kind) {
      case 'message':
        this.#react(event.message)
        this.#note(event.message)
        this.#welcome(event.message.conversation)
        return
      case 'state-change':
        this.#note(event.message)
        this.#welcome(event.message.conversation)
        return
      case 'group-changed':
        this.#welcome(event.conversation.key)
        return
      case 'warning':
        this.warnings.push(`${this.name}: ${event.code}: ${event.sentence}`)
    }
  }

  #note({ key, kind, direction, text, state = 'waiting' }: Message): void {
    if (kind !== 'text') return
    if (direction === 'in') this.#received.set(key, text)
    else this.#sent.set(key, { text, state })
    this.#wake()
  }

  #react({ key, conversation, kind, direction, text }: Message): void {
    const isMeant = Number.parseInt(text, 10) % reactionEach === 0
    if (this.#files === undefined || kind !== 'text' || direction === 'out' || !isMeant) return
    const react = async () => {
      await this.#messenger.acceptRequest(conversation)
      await this.#messenger.react(key, '👍')
    }
    react().catch((error: unknown) => {
      if (!this.#isClosing) this.warnings.push(`${this.name}: reacting: ${String(error)}`)
    })
  }

  /** Accepts a conversation if it is a pending request. The user accepts every sender. */
  #welcome(conversation: string): void {
    if (this.#isClosing) return
    if (this.#messenger.conversation(conversation)?.standing !== 'request') return
    this.#messenger.acceptRequest(conversation).catch((error: unknown) => {
      this.warnings.push(`${this.name}: accepting: ${String(error)}`)
    })
  }

  /** Creates a group, unless an earlier process already has. Resolves once all members have been added. */
  async makeGroup({ title, members }: PlannedGroup): Promise<void> {
    if (this.#group(title) !== undefined) return
    await this.#messenger.createGroup(
      title,
      members.filter((member) => member !== this.name),
    )
  }

  isIn({ title, members }: PlannedGroup): boolean {
    const group = this.#group(title)
    return group?.standing === 'open' && group.members.length === members.length - 1
  }

  async remove({ title }: PlannedGroup, name: string): Promise<void> {
    await this.#messenger.remove(this.#group(title)?.key ?? '', name)
  }

  isWith({ title }: PlannedGroup, name: string): boolean {
    return this.#group(title)?.members.includes(name) ?? false
  }

  #group(title: string) {
    return this.#messenger.conversations().find((one) => one.title === title)
  }

  /** Starts sending the planned messages that are not in the history yet, and returns at once. */
  startSending(): void {
    this.#sending = this.#sendAll().catch((error: unknown) => {
      if (!this.#isClosing) this.warnings.push(`${this.name}: sending: ${String(error)}`)
    })
  }

  async #sendAll(): Promise<void> {
    const said = new Set([...this.#sent.values()].map(({ text }) => text))
    for (const { to, kind, text, hasPicture = false } of this.#texts) {
      if (said.has(text)) continue
      while (!this.#isClosing && this.sent - this.delivered >= underwayMax) await this.#news()
      if (this.#isClosing) return
      const group = this.#group(to)?.key ?? ''
      const options = hasPicture ? await this.#picture(kind === 'pair' ? `@${to}` : group) : {}
      if (kind === 'pair') await this.#messenger.send(to, text, options)
      else await this.#messenger.sendGroup(group, text, options)
    }
  }

  /** Prepares a picture attachment. If that fails, the message is sent without it. */
  async #picture(conversation: string): Promise<WriteOptions> {
    const content = new Uint8Array(randomBytes(pictureBytes))
    // The JPEG magic bytes, by which clients recognize a picture.
    content.set([0xff, 0xd8, 0xff])
    try {
      const prepared = await this.#files?.prepare(conversation, { content, name: 'picture.jpg' })
      return prepared?.options ?? {}
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      this.warnings.push(`${this.name}: no picture: ${error.message}`)
      return {}
    }
  }

  #news(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve
    })
  }

  /** Fetches the mailbox now, as a user who expects a message would. */
  async fetch(): Promise<void> {
    await this.#messenger.fetch().catch(() => 0)
  }

  /** Reports the sent and received messages, based only on the stored history. */
  async report(): Promise<UserReport> {
    const all = await this.#history()
    return {
      name: this.name,
      received: all.filter(({ direction }) => direction === 'in').map(({ text }) => text),
      sent: all
        .filter(({ direction }) => direction === 'out')
        .map(({ text, state = 'waiting' }) => ({ text, state })),
    }
  }

  async close(): Promise<void> {
    this.#isClosing = true
    this.#wake()
    await this.#sending
    await this.#files?.close()
    await this.#messenger.close()
    await this.#person.close()
  }
}
