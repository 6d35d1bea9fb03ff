/** Writes texts to names and groups, and waits until they are as far as their writer wants. */
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { normalName } from '../../core/names/lookup.js'
import { systemClock } from '../../core/ports.js'
import { isOutOfReach } from '../../core/requests/failures.js'
import { turns } from '../../core/turns.js'
import { within } from '../../core/waiting.js'
import { expectSendable } from '../../messaging/content/sendable-text.js'
import type { Message } from '../../messaging/events.js'
import type { Messenger, WriteOptions } from '../../messaging/messenger.js'
import type { ActiveName } from '../messenger/active-name.js'
import type { SendOptions, SentMessage, WaitFor } from '../rookery.js'
import { followText, reasonOf } from './sending.js'

/** What is said first waits so long for what came before. */
const catchingUpMsMax = 10_000
/** Receipts and changes of groups that have come are taken at least once a day. */
const readMsMax = 86_400_000

export class TextSender {
  readonly #activeName: ActiveName
  readonly #client: Client | undefined
  readonly #turns = turns()
  #caughtUp: Promise<unknown> | undefined

  /** @param client undefined: nobody can be reached, and texts wait here */
  constructor(activeName: ActiveName, client: Client | undefined) {
    this.#activeName = activeName
    this.#client = client
  }

  /**
   * Texts to one conversation are written in the order of the calls, whatever each has to find out before.
   * @param attached a file that was prepared: then there need be no text
   */
  async send(
    to: string,
    text: string,
    call: SendOptions = {},
    attached?: WriteOptions,
  ): Promise<SentMessage> {
    const name = normalName(to)
    if (attached === undefined) expectSendable(text)
    const key = `@${name}`
    return this.#inTurn(key, call, name, async (messenger) => {
      const isNew = messenger.conversation(key) === undefined
      if (isNew && this.#client !== undefined && call.wait !== 'written') {
        await this.#expectRegistered(messenger, name, call)
      }
      return () => messenger.send(name, text, { ...writeOptions(call), ...attached })
    })
  }

  async sendGroup(
    group: string,
    text: string,
    call: SendOptions = {},
    attached?: WriteOptions,
  ): Promise<SentMessage> {
    if (attached === undefined) expectSendable(text)
    return this.#inTurn(group, call, undefined, async (messenger) => {
      // Whoever writes in it takes it up.
      await messenger.acceptRequest(group)
      // A file is already stored under the key of its group.
      const current = () => (attached?.file ? group : messenger.currentGroup(group))
      return () => messenger.sendGroup(current(), text, { ...writeOptions(call), ...attached })
    })
  }

  /**
   * @param name to whom, unless it is a group
   * @param prepare may take its time, beside others. It gives what writes the text
   */
  async #inTurn(
    conversation: string,
    call: SendOptions,
    name: string | undefined,
    prepare: (messenger: Messenger) => Promise<() => Promise<Message>>,
  ): Promise<SentMessage> {
    const preparing = this.#prepare(call, name, prepare)
    // Told when it is its turn.
    preparing.catch(() => {})
    const { sent } = await this.#turns(conversation, async () => {
      const { messenger, write } = await preparing
      // The messenger writes in the order in which it is asked, so that nobody has to wait for the end of this.
      return { sent: this.#follow(messenger, write, call) }
    })
    return sent
  }

  async #prepare(
    call: SendOptions,
    name: string | undefined,
    prepare: (messenger: Messenger) => Promise<() => Promise<Message>>,
  ) {
    const messenger = await this.#activeName.messenger()
    const write = await prepare(messenger)
    if (this.#isFollowed(call) && !(await this.#isUpToDate(messenger, name))) {
      await this.#catchUp(messenger)
    }
    return { messenger, write }
  }

  /**
   * Refuses a name that is not registered. If no node can tell in time, the message waits here. The messenger makes the lookup,
   * so that it need not repeat it before sending.
   */
  async #expectRegistered(messenger: Messenger, name: string, call: CallOptions): Promise<void> {
    const { timeoutMs } = this.#activeName.untilOf(call)
    const ending = { clock: systemClock, signal: call.signal }
    try {
      await within(messenger.checkContact(name), timeoutMs, ending)
    } catch (error) {
      const isPending = error instanceof ClientError && error.code === 'pending'
      if (!isPending && !isOutOfReach(error)) throw error
    }
  }

  #isFollowed({ wait }: SendOptions): boolean {
    return wait !== 'written' && this.#client !== undefined
  }

  async #follow(
    messenger: Messenger,
    write: () => Promise<Message>,
    call: SendOptions,
  ): Promise<SentMessage> {
    const { wait = 'stored' } = call
    const message =
      wait !== 'written' && this.#isFollowed(call)
        ? await followText(messenger, write, wait, this.#activeName.untilOf(call))
        : await write()
    const { state = 'waiting' } = message
    const reason = reasonOf(message) ?? (state === 'waiting' ? this.#reasonToWait(wait) : undefined)
    return { ...message, state, ...(reason && { reason }) }
  }

  /** Of a text that waits for nobody in particular. */
  #reasonToWait(wait: WaitFor): string {
    if (this.#client === undefined)
      return 'You are offline. It will be sent when you are online again.'
    if (wait === 'written') return 'It will be sent as soon as possible.'
    return 'No node has accepted it yet. Rookery keeps trying.'
  }

  /**
   * Who only writes fetches nothing before each text, only where somebody might miss it. Who is in a group, only its members
   * know.
   */
  async #isUpToDate(messenger: Messenger, name: string | undefined): Promise<boolean> {
    if (!this.#activeName.isWriting || name === undefined) return false
    const { readAtMs } = await this.#activeName.messaging()
    const times = messenger.homes.map((home) => home.readAtMs ?? 0)
    if (Date.now() - Math.max(readAtMs, ...times) > readMsMax) return false
    try {
      return await messenger.isCurrentWith(name)
    } catch (error) {
      // Writing says why.
      if (error instanceof ClientError) return true
      throw error
    }
  }

  /** Who came into a conversation while we were away could not read what is written before we know of it. */
  #catchUp(messenger: Messenger): Promise<unknown> {
    const { homes } = messenger
    // This run has emptied every mailbox already, and home nodes push what arrives later.
    if (homes.length > 0 && homes.every(({ readAtMs }) => readAtMs !== undefined))
      this.#caughtUp ??= Promise.resolve()
    const ending = { clock: systemClock, signal: this.#activeName.signal }
    // Homes of ours that do not answer keep nobody from writing.
    this.#caughtUp ??= within(messenger.fetch(), catchingUpMsMax, ending).catch(() => undefined)
    return this.#caughtUp
  }
}

function writeOptions({ replyTo, id }: SendOptions): WriteOptions {
  return { ...(replyTo !== undefined && { replyTo }), ...(id !== undefined && { id }) }
}
