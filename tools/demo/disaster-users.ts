/** The users of the disaster demo, who stay online, chat after each step, and check that the names keep their owners. */
import { openRookery, type Rookery } from '../../client/library/index.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { StoryOptions } from './run-story.js'
import { pollUntil, waitForMessage } from './waiting.js'

interface User {
  readonly rookery: Rookery
  /** The owner key that the user registered, in hex. */
  readonly ownerKey: string
}

interface SentText {
  readonly from: string
  readonly to: string
  readonly text: string
}

export class DisasterUsers {
  readonly #options: StoryOptions
  readonly #open: Rookery[] = []
  readonly #users = new Map<string, User>()
  readonly #sent: SentText[] = []

  constructor(options: StoryOptions) {
    this.#options = options
  }

  get names(): readonly string[] {
    return [...this.#users.keys()]
  }

  of(name: string): Rookery {
    const user = this.#users.get(name)
    if (user === undefined) throw new RangeError(`${name} has not registered.`)
    return user.rookery
  }

  async register(name: string, invite: string): Promise<void> {
    const { cluster, meanDelayMs, interrupted } = this.#options
    const rookery = await openRookery({
      memory: true,
      invite,
      mixnet: { kind: 'local', apiUrl: cluster.apiUrls, averageHopDelayMs: meanDelayMs },
      // Receipts are normally delayed to hide timing, which would keep the demo's viewer waiting.
      receiptDelayMs: 1_000,
      signal: interrupted,
    })
    this.#open.push(rookery)
    const { certificate } = await rookery.register(name)
    this.#users.set(name, { rookery, ownerKey: bytesToHex(certificate.registration.ownerKey) })
  }

  /** Sends a message, and waits until the recipient has it and the sender has the receipt. */
  async say(from: string, to: string, text: string): Promise<void> {
    const { key } = await this.of(from).send(to, text)
    this.#sent.push({ from, to, text })
    await waitForMessage(this.of(to), `@${from}`, text)
    await this.of(to).acceptRequest(`@${from}`)
    await pollUntil(
      `${from} has the receipt for '${text}'`,
      async () => (await this.of(from).message(key))?.state === 'delivered',
    )
    this.#options.narrator.tell(from, `"${text}": ${to} has it`)
  }

  /**
   * Looks up every name as `asker`.
   * @throws Error if one has another owner key than it was registered with
   */
  async checkOwners(asker: string): Promise<void> {
    for (const [name, { ownerKey }] of this.#users) {
      const found = await this.of(asker).lookup(name)
      if (found.status !== 'held' || bytesToHex(found.holder.ownerKey) !== ownerKey) {
        throw new Error(`The name ${name} has lost its owner.`)
      }
    }
    this.#options.narrator.tell(asker, `looks up ${this.names.join(', ')}: the same owners`)
  }

  /**
   * Returns the number of messages that were sent.
   * @throws Error unless each is in its recipient's history exactly once
   */
  async countMessagesReceivedOnce(): Promise<number> {
    for (const { from, to, text } of this.#sent) {
      const history = await this.of(to).history(`@${from}`, { limit: 200 })
      const count = history.filter((message) => message.text === text).length
      if (count !== 1) throw new Error(`${to} has '${text}' ${count} times.`)
    }
    return this.#sent.length
  }

  async close(): Promise<void> {
    await Promise.all(this.#open.map((rookery) => rookery.close()))
  }
}
