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
import { openFileTransfers } from '../people/files.js'
import {
  type ConnectedUser,
  ensureNameRegistered,
  openConnectedUser,
  openPersonMessenger,
} from '../people/person.js'
import type { PlannedGroup, PlannedMessage } from './plan.js'
import type { UserConfig } from './user-process-requests.js'
import type { UserReport } from './verdict.js'

export interface LibraryUserOptions extends UserConfig {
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
const inFlightMax = 3
const pageMax = 200
/** With `isLively`, users react to each message whose number is a multiple of this. */
const messagesPerReaction = 5
/** The size of a picture, which fits into one chunk. */
const pictureBytes = 20_000

export class LibraryUser {
  readonly name: string
  readonly warnings: string[] = []
  readonly #texts: readonly PlannedMessage[]
  readonly #person: ConnectedUser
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
  static async open(options: LibraryUserOptions): Promise<LibraryUser> {
    const { user, homeNodes } = options
    const person = await openConnectedUser({ ...options, name: user.name })
    const early: MessengerEvent[] = []
    let handleEvent = (event: MessengerEvent): void => {
      early.push(event)
    }
    let messenger: Messenger
    try {
      await ensureNameRegistered(person, homeNodes.map(hexToBytes))
      messenger = await openPersonMessenger(person, {
        timings,
        onEvent: (event) => handleEvent(event),
      })
    } catch (error) {
      await person.close()
      throw error
    }
    const libraryUser = new LibraryUser(user.name, user.texts, person, messenger)
    await libraryUser.#restoreStateFromHistory()
    if (options.isLively) libraryUser.#files = await openFileTransfers(person, messenger)
    handleEvent = (event) => libraryUser.#handleEvent(event)
    for (const event of early) libraryUser.#handleEvent(event)
    for (const { key } of messenger.conversations()) libraryUser.#acceptIfRequest(key)
    return libraryUser
  }

  private constructor(
    name: string,
    texts: readonly PlannedMessage[],
    person: ConnectedUser,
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

  async #restoreStateFromHistory(): Promise<void> {
    for (const message of await this.#readAllChatHistories()) this.#recordMessage(message)
  }

  async #readAllChatHistories(): Promise<Message[]> {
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

  #handleEvent(event: MessengerEvent): void {
    switch (event.kind) {
      case 'message':
        this.#maybeReactToMessage(event.message)
        this.#recordMessage(event.message)
        this.#acceptIfRequest(event.message.conversation)
        return
      case 'state-change':
        this.#recordMessage(event.message)
        this.#acceptIfRequest(event.message.conversation)
        return
      case 'group-changed':
        this.#acceptIfRequest(event.conversation.key)
        return
      case 'warning':
        this.warnings.push(`${this.name}: ${event.code}: ${event.sentence}`)
    }
  }

  #recordMessage({ key, kind, direction, text, state = 'waiting' }: Message): void {
    if (kind !== 'text') return
    if (direction === 'in') this.#received.set(key, text)
    else this.#sent.set(key, { text, state })
    this.#wake()
  }

  #maybeReactToMessage({ key, conversation, kind, direction, text }: Message): void {
    const isSelected = Number.parseInt(text, 10) % messagesPerReaction === 0
    if (this.#files === undefined || kind !== 'text' || direction === 'out' || !isSelected) return
    const react = async () => {
      await this.#messenger.acceptRequest(conversation)
      await this.#messenger.react(key, '👍')
    }
    react().catch((error: unknown) => {
      if (!this.#isClosing) this.warnings.push(`${this.name}: reacting: ${String(error)}`)
    })
  }

  /** Accepts a conversation if it is a pending request. The user accepts every sender. */
  #acceptIfRequest(conversation: string): void {
    if (this.#isClosing) return
    if (this.#messenger.conversation(conversation)?.standing !== 'request') return
    this.#messenger.acceptRequest(conversation).catch((error: unknown) => {
      this.warnings.push(`${this.name}: accepting: ${String(error)}`)
    })
  }

  /** Creates a group, unless an earlier process already has. Resolves once all members have been added. */
  async makeGroup({ title, members }: PlannedGroup): Promise<void> {
    if (this.#findGroupByTitle(title) !== undefined) return
    await this.#messenger.createGroup(
      title,
      members.filter((member) => member !== this.name),
    )
  }

  seesAllGroupMembers({ title, members }: PlannedGroup): boolean {
    const group = this.#findGroupByTitle(title)
    return group?.standing === 'open' && group.members.length === members.length - 1
  }

  async remove({ title }: PlannedGroup, name: string): Promise<void> {
    await this.#messenger.remove(this.#findGroupByTitle(title)?.key ?? '', name)
  }

  seesGroupMember({ title }: PlannedGroup, name: string): boolean {
    return this.#findGroupByTitle(title)?.members.includes(name) ?? false
  }

  #findGroupByTitle(title: string) {
    return this.#messenger.conversations().find((one) => one.title === title)
  }

  /** Starts sending the planned messages that are not in the history yet, and returns at once. */
  startSending(): void {
    this.#sending = this.#sendRemainingMessages().catch((error: unknown) => {
      if (!this.#isClosing) this.warnings.push(`${this.name}: sending: ${String(error)}`)
    })
  }

  async #sendRemainingMessages(): Promise<void> {
    const alreadySent = new Set([...this.#sent.values()].map(({ text }) => text))
    for (const { to, kind, text, hasPicture = false } of this.#texts) {
      if (alreadySent.has(text)) continue
      while (!this.#isClosing && this.sent - this.delivered >= inFlightMax)
        await this.#waitForUpdate()
      if (this.#isClosing) return
      const group = this.#findGroupByTitle(to)?.key ?? ''
      const options = hasPicture
        ? await this.#preparePicture(kind === 'pair' ? `@${to}` : group)
        : {}
      if (kind === 'pair') await this.#messenger.send(to, text, options)
      else await this.#messenger.sendGroup(group, text, options)
    }
  }

  /** Prepares a picture attachment. If that fails, the message is sent without it. */
  async #preparePicture(conversation: string): Promise<WriteOptions> {
    const content = new Uint8Array(randomBytes(pictureBytes))
    // The JPEG magic bytes, by which clients recognize a picture.
    content.set([0xff, 0xd8, 0xff])
    try {
      const prepared = await this.#files?.encryptAndStageUpload(conversation, {
        content,
        name: 'picture.jpg',
      })
      return prepared?.options ?? {}
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      this.warnings.push(`${this.name}: no picture: ${error.message}`)
      return {}
    }
  }

  #waitForUpdate(): Promise<void> {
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
    const all = await this.#readAllChatHistories()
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
