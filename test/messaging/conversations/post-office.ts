/**
 * A fake that stands in for all nodes (mailboxes, key packages, the order of commits) and for a mixnet that loses,
 * delays, duplicates and reorders. It implements the interface in `mail.ts` as documented there.
 */
import { ClientError } from '../../../client/core/errors.js'
import type {
  EnvelopeHandler,
  HomeState,
  Mail,
  Mailbox,
  MailboxOptions,
  OutgoingEnvelope,
  ReceivedEnvelope,
  RecipientInfo,
} from '../../../client/messaging/mail/mail.js'
import { PublishedContactTokens } from '../../../client/messaging/mail/published-contact-tokens.js'
import { LookupCache } from '../../../client/messaging/mail/recipient-directory.js'
import { createSeededRandom } from '../../../client/mixnet/seeded-random.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import {
  type ContactToken,
  type ContactTokensAnswer,
  contactMessageId,
  selectValidTokens,
} from '../../../proto/requests/contact-tokens.js'
import { welcomeRetentionMs } from '../../../proto/requests/kept-welcomes.js'
import { FakeCommitSlots } from './fake-commit-slots.js'
import { FakeKeyPackages } from './fake-key-packages.js'
import { dayMs, OfficeSettings, retentionMs } from './office-settings.js'
import type { VirtualClock } from './virtual-clock.js'

interface Stored {
  letter: OutgoingEnvelope
  readonly storedAtMs: number
  /** The devices that have not fetched the envelope yet. */
  readonly waitingFor: Set<string>
  isFetched: boolean
  /** True if the name no longer lists the devices that the envelope was waiting for. */
  isDropped?: boolean
}

interface Line {
  readonly take: EnvelopeHandler
  isOpen: boolean
  /** Wakes the delivery loop when an envelope is waiting. */
  wake: () => void
  readonly onRead: MailboxOptions['onRead']
  readAtMs?: number
}

/** How long nodes remember that an envelope has expired. */
const expiredKnownMs = 7 * dayMs

export class PostOffice extends OfficeSettings {
  /** The envelopes that home nodes have stored, in order. */
  readonly accepted: OutgoingEnvelope[] = []
  /** How often clients have fetched their mailboxes. */
  fetches = 0
  readonly direct = new Map<string, EnvelopeHandler>()
  /** How often clients have read a commit slot. */
  slotReads = 0
  /** How often clients have asked for the state of an envelope. */
  statusChecks = 0
  /** The contact tokens of each name. */
  readonly words = new Map<string, readonly ContactToken[]>()
  readonly #names = new Map<string, RecipientInfo>()
  readonly #retired = new Map<string, { sequence: number; sinceMs: number }>()
  readonly #lookups = new Map<string, number>()
  readonly #packages = new FakeKeyPackages(this)
  readonly #stored = new Map<string, Stored>()
  readonly #queues = new Map<string, string[]>()
  readonly #slots = new FakeCommitSlots(this, {
    keyOf: letterKey,
    find: (key) => this.#stored.get(key),
    isKnown: (key) => this.#known(key) !== undefined,
    // A node keeps a commit for a full mailbox only in its log.
    store: (letter) => this.#store(letter, this.full.has(letter.recipient)),
  })
  readonly #relays = new Map<string, OutgoingEnvelope>()
  readonly #lines = new Map<string, Line>()
  readonly #random: () => number
  readonly #homesWatched = new Set<() => void>()
  #isDown = false

  constructor(
    readonly clock: VirtualClock,
    seed: number,
  ) {
    super()
    const source = createSeededRandom(seed)
    this.#random = () => {
      const [a = 0, b = 0] = source.bytes(2)
      return (a * 256 + b) / 65_536
    }
  }

  get isDown(): boolean {
    return this.#isDown
  }

  /** Switches all traffic off or on. Every mailbox notices the change immediately. */
  set isDown(isDown: boolean) {
    this.#isDown = isDown
    for (const listener of this.#homesWatched) listener()
  }

  register(addressee: RecipientInfo): void {
    this.#names.set(addressee.name, addressee)
    for (const [queue, keys] of this.#queues) {
      const [name, device = ''] = queue.split('/')
      const isListed = addressee.devices.some((key) => bytesToHex(key) === device)
      if (name !== addressee.name || isListed) continue
      this.#queues.delete(queue)
      for (const stored of keys.flatMap((key) => this.#stored.get(key) ?? [])) {
        stored.waitingFor.delete(device)
        stored.isDropped = stored.waitingFor.size === 0
      }
    }
  }

  setHomeNodes(name: string, homeNodes: readonly Uint8Array[]): void {
    const { sequence, ...before } = this.registered(name)
    this.register({ ...before, sequence: sequence + 1, homeNodes })
  }

  /** Forgets a name, and tells those who look it up that it is retired. */
  retire(name: string): void {
    this.#retired.set(name, { sequence: this.registered(name).sequence + 1, sinceMs: this.nowMs })
    this.forget(name)
  }

  forget(name: string): void {
    this.#names.delete(name)
  }

  registered(name: string): RecipientInfo {
    const addressee = this.#names.get(name)
    if (addressee === undefined)
      throw new ClientError('unknown-name', `'${name}' is not registered.`)
    return addressee
  }

  /** Returns how often `name` has been looked up. */
  lookups(name: string): number {
    return this.#lookups.get(name) ?? 0
  }

  waiting(name: string, device: Uint8Array): number {
    return this.#queues.get(queueOf(name, device))?.length ?? 0
  }

  /**
   * Returns the `Mail` of one device.
   * @param isAlive Returns false once the device has crashed, after which it gets no more responses.
   */
  mail(address: string, isAlive: () => boolean): Mail {
    const asked = async <Result>(work: () => Result): Promise<Result> => {
      await this.#travel(isAlive)
      const result = work()
      await this.#travel(isAlive)
      return result
    }
    const remembered = new LookupCache(this.clock)
    return {
      address,
      addressee: (name) => {
        this.#lookups.set(name, this.lookups(name) + 1)
        return asked(() => this.#names.get(name)).then((addressee) => {
          const outdated = this.unconfirmed.get(address.split('-')[0] ?? '')
          if (outdated?.name === name)
            return remembered.cacheAndGetNewest(outdated, { isUnconfirmed: true })
          if (addressee !== undefined) return remembered.cacheAndGetNewest(addressee)
          remembered.cacheAsUnregistered(name)
          const holder = this.#retired.get(name)
          if (holder)
            throw new ClientError('unknown-name', `'${name}' is retired.`, {
              holder,
            } as ClientError['details'])
          return this.registered(name)
        })
      },
      remembered: (name) => remembered.get(name),
      post: (letter) => asked(() => this.#post(letter)),
      postInOrder: (letter, order, sequencer) =>
        asked(() => this.#slots.claim(letter, order, sequencer)),
      readCommit: (creator, order, node) => asked(() => this.#slots.read(creator, order, node)),
      stateOf: ({ recipient, messageId }) =>
        asked(() => {
          if (this.silent.has(recipient))
            throw new ClientError('timeout', 'No answer came.', { node: 'silent' })
          this.statusChecks++
          const key = letterKey({ recipient, messageId })
          const stored = this.#known(key)
          if (stored === undefined) return this.#relays.has(key) ? 'queued' : 'unknown'
          if (stored.isFetched) return 'fetched'
          if (stored.isDropped) return 'expired'
          return this.nowMs > stored.storedAtMs + this.#retentionOf(stored.letter)
            ? 'expired'
            : 'stored'
        }),
      takeKeyPackages: (name, _deadline, wanted) =>
        asked(() =>
          this.registered(name).devices.flatMap((device) => {
            if (wanted !== undefined && !equalBytes(wanted, device)) return []
            const taken = this.#packages.take(queueOf(name, device))
            return taken ? [{ device, ...taken }] : []
          }),
        ),
      sendDirect: async (to, letter) => {
        if (this.#random() < this.faults.loss) return
        const { messageId, envelope } = letter
        void this.direct.get(to)?.({ messageId, envelope, storedAtMs: undefined })
      },
    }
  }

  async openMailbox(options: MailboxOptions): Promise<Mailbox> {
    const { name, device, take, keyPackages } = options
    const key = queueOf(name, device.publicKey)
    await this.#packages.supply(key, keyPackages)
    const left = new PublishedContactTokens(options.words, new Uint8Array(32), 0)
    await left.syncWithNode(0, (given) => this.#storeContactTokens(name, given))
    const line: Line = { take, isOpen: true, wake: () => undefined, onRead: options.onRead }
    this.#lines.set(key, line)
    const supplyDaily = () =>
      this.clock.startTimer(dayMs, () => {
        if (!line.isOpen) return
        line.wake()
        const supplied = this.#packages.supply(key, keyPackages)
        void supplied
          .then(() => left.syncWithNode(0, (given) => this.#storeContactTokens(name, given)))
          .then(supplyDaily, () => undefined)
      })
    supplyDaily()
    void this.#serve(key, line)
    const homes = (): HomeState[] => {
      const state = this.isDown ? 'unreachable' : 'live'
      const { readAtMs } = line
      const read = readAtMs !== undefined && { readAtMs }
      return [{ node: new Uint8Array(32), state, reason: undefined, ...read }]
    }
    return {
      get homes() {
        return homes()
      },
      fetch: async () => {
        this.fetches++
        await this.clock.sleep(0)
        this.#expectUp()
        return 0
      },
      follow: async () => this.#expectUp(),
      ringAt: () => undefined,
      onChange: (listener) => {
        this.#homesWatched.add(listener)
        return () => this.#homesWatched.delete(listener)
      },
      close: async () => {
        line.isOpen = false
      },
    }
  }

  async #storeContactTokens(
    name: string,
    given: readonly ContactToken[],
  ): Promise<ContactTokensAnswer> {
    const words = selectValidTokens([...(this.words.get(name) ?? []), ...given])
    this.words.set(name, words)
    return { kind: 'contact-words', words, isFlooded: this.flooded.has(name) }
  }

  /** Returns whether the recipient's home node recognises the envelope as coming from a contact. */
  isByContact({ recipient, messageId, receiptHash }: OutgoingEnvelope): boolean {
    return (this.words.get(recipient) ?? []).some(({ word }) =>
      equalBytes(contactMessageId(word, recipient, receiptHash), messageId),
    )
  }

  /** The nodes' time, which a client's wrong clock does not affect. */
  get nowMs(): number {
    return this.clock.elapsedMs()
  }

  /** Returns the record of an envelope, or undefined once nodes have forgotten it. */
  #known(key: string): Stored | undefined {
    const stored = this.#stored.get(key)
    if (stored === undefined) return undefined
    const isTaken = stored.waitingFor.size === 0
    const knownMs = this.#retentionOf(stored.letter) + (isTaken ? 0 : expiredKnownMs)
    return this.nowMs > stored.storedAtMs + knownMs ? undefined : stored
  }

  /** Reverses the order of the envelopes that wait for a device. */
  reverseQueue(name: string, device: Uint8Array): void {
    this.#queues.get(queueOf(name, device))?.reverse()
  }

  /** Closes the mailbox connection of a device whose process has ended. */
  hangUp(name: string, device: Uint8Array): void {
    const line = this.#lines.get(queueOf(name, device))
    if (line) line.isOpen = false
  }

  /** Moves the envelopes that wait at relays into their mailboxes. */
  relay(): void {
    for (const [key, letter] of this.#relays) {
      this.#relays.delete(key)
      this.#store(letter)
    }
  }

  /** Discards the one-time key packages of a name, so that a device which has lost its store publishes new ones. */
  loseKeyPackages(name: string): void {
    this.#packages.lose(name)
  }

  /** Copies the commit slots, and returns a function that puts the copy back. */
  backUpSlots(): () => void {
    return this.#slots.backUp()
  }

  loseRelays(): void {
    this.#relays.clear()
  }

  #retentionOf({ isLasting }: OutgoingEnvelope): number {
    return (
      (isLasting && this.keepsWelcomes ? welcomeRetentionMs : retentionMs) - this.storingBehindMs
    )
  }

  #expectUp(): void {
    if (this.isDown) throw new ClientError('unreachable', 'The mixnet cannot be reached.')
  }

  async #travel(isAlive: () => boolean): Promise<void> {
    const { delayMsMax, loss } = this.faults
    if (delayMsMax > 0) await this.clock.sleep(this.#random() * delayMsMax)
    if (!isAlive()) return new Promise(() => {})
    this.#expectUp()
    if (this.#random() >= loss) return
    await this.clock.sleep(20_000)
    if (!isAlive()) return new Promise(() => {})
    throw new ClientError('timeout', 'No answer came in time.', { node: 'silent' })
  }

  #post(letter: OutgoingEnvelope) {
    const addressee = this.registered(letter.recipient)
    const [node] = addressee.homeNodes
    if (node === undefined) throw new ClientError('no-mailbox', 'The name lists no home node.')
    if (this.full.has(letter.recipient)) {
      const sentence = 'The mailbox is full.'
      const refusal = { code: 'mailbox-full', sentence, retry: true, retryAfterMs: 0 } as const
      throw new ClientError('refused', sentence, { refusal })
    }
    const untilMs = this.nowMs + this.#retentionOf(letter)
    if (this.relayed.has(letter.recipient)) {
      this.#relays.set(letterKey(letter), { ...letter, isLasting: false })
      return { outcome: 'queued', node, untilMs } as const
    }
    this.#store(letter)
    return { outcome: 'stored', node, untilMs } as const
  }

  #store(letter: OutgoingEnvelope, isUndelivered = false): void {
    const key = letterKey(letter)
    const known = this.#known(key)
    if (known && letter.isLasting) known.letter = letter
    if (known) return
    const isFetched = this.dropped.has(letter.recipient)
    const isLost = isFetched || isUndelivered || this.swallowed.has(letter.recipient)
    const devices = isLost ? [] : this.registered(letter.recipient).devices.map(bytesToHex)
    const storedAtMs = this.nowMs
    const waitingFor = new Set(isLost && !isFetched ? ['a device that never comes'] : devices)
    this.#stored.set(key, { letter, storedAtMs, waitingFor, isFetched })
    this.accepted.push(letter)
    for (const device of devices) {
      const queue = `${letter.recipient}/${device}`
      const keys = this.#queues.get(queue) ?? []
      this.#queues.set(queue, keys)
      const at =
        this.#random() < this.faults.reorder
          ? Math.floor(this.#random() * keys.length)
          : keys.length
      keys.splice(at, 0, key)
      this.#lines.get(queue)?.wake()
    }
  }

  /**
   * Delivers envelopes one by one while the connection is open. An envelope that is not acknowledged is delivered
   * again.
   */
  async #serve(key: string, line: Line): Promise<void> {
    while (line.isOpen) {
      const letterId = this.isDown ? undefined : this.#queues.get(key)?.[0]
      const stored = letterId === undefined ? undefined : this.#stored.get(letterId)
      if (letterId === undefined || stored === undefined) {
        if (!this.isDown && this.nowMs - (line.readAtMs ?? 0) >= 3_600_000) {
          line.readAtMs = this.nowMs
          await line.onRead?.(new Uint8Array(32), this.nowMs + this.aheadMs).catch(() => undefined)
          continue
        }
        if (this.isDown) await this.clock.sleep(10_000)
        else await new Promise<void>((resolve) => (line.wake = resolve))
        continue
      }
      if (this.nowMs > stored.storedAtMs + this.#retentionOf(stored.letter)) {
        this.#queues.get(key)?.shift()
        continue
      }
      const { messageId, envelope } = stored.letter
      const received: ReceivedEnvelope = { messageId, envelope, storedAtMs: stored.storedAtMs }
      try {
        if (this.#random() < this.faults.repeat) await line.take(received)
        await line.take(received)
      } catch {
        await this.clock.sleep(1_000)
        continue
      }
      // If the acknowledgement is lost, the envelope is delivered again.
      if (!line.isOpen || this.#random() < this.faults.loss) continue
      stored.isFetched = true
      stored.waitingFor.delete(key.slice(key.indexOf('/') + 1))
      const queue = this.#queues.get(key)
      queue?.splice(queue.indexOf(letterId), 1)
    }
  }
}

function queueOf(name: string, device: Uint8Array): string {
  return `${name}/${bytesToHex(device)}`
}

function letterKey({
  recipient,
  messageId,
}: Pick<OutgoingEnvelope, 'recipient' | 'messageId'>): string {
  return `${recipient}/${bytesToHex(messageId)}`
}
