/**
 * A nymCHAT user who works like nymCHAT's original clients: a program that exchanges text frames with its own
 * nym-client (`rookery-cluster nym-client`), which connects to the mixnet. After being offline, both restart with a new
 * address.
 */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { join } from 'node:path'
import { WebSocket } from 'ws'
import { systemClock } from '../../client/core/ports.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import {
  createNymchatClient,
  generateMessageSecrets,
  type NymchatClient,
} from '../../client/nymchat/client.js'
import {
  createInMemoryContacts,
  createInMemorySeen,
} from '../../client/nymchat/in-memory-stores.js'
import type { NymchatMessage, NymchatProblem } from '../../client/nymchat/ports.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import { type ChildProgram, startProgramUntilReady } from '../cluster/child-program.js'

export interface NymchatUserOptions {
  readonly name: string
  /** The mixnet address of the node that acts as this user's server. */
  readonly server: string
  readonly apiUrl: string
  /** The identity key of the gateway. */
  readonly gateway: string | undefined
  /** The directory for the log of the nym-client. */
  readonly directory: string
  readonly signal: AbortSignal
}

const random = (length: number) => new Uint8Array(randomBytes(length))
/** The timeout of each wait. It allows for a slow machine; anything that takes longer is not going to happen. */
const timeoutMs = 120_000

export class NymchatUser {
  readonly name: string
  readonly publicKey: Uint8Array
  readonly messages: NymchatMessage[] = []
  readonly problems: NymchatProblem[] = []
  readonly #options: NymchatUserOptions
  readonly #privateKey = p256PrivateKey(random(48))
  readonly #contacts = createInMemoryContacts()
  readonly #seen = createInMemorySeen()
  #serverKeys: readonly Uint8Array[] | undefined
  #running: { client: NymchatClient; socket: WebSocket; nymClient: ChildProgram } | undefined
  #messageListeners = new Set<() => void>()

  constructor(options: NymchatUserOptions) {
    this.#options = options
    this.name = options.name
    this.publicKey = p256Signer(this.#privateKey).publicKey
  }

  get client(): NymchatClient {
    if (this.#running === undefined) throw new RangeError(`${this.name} is away`)
    return this.#running.client
  }

  /**
   * Starts the nym-client and the nymCHAT client.
   * @returns the user's new mixnet address
   */
  async connectAndGetAddress(): Promise<string> {
    const { apiUrl, gateway, directory, signal } = this.#options
    const nymClient = await startProgramUntilReady({
      program: 'rookery-cluster',
      args: [
        ...['nym-client', '--json', '--port', '0', '--api', apiUrl],
        ...(gateway === undefined ? [] : ['--gateway', gateway]),
      ],
      logFile: join(directory, `nym-client-${this.name}.log`),
      signal,
    })
    const { url, address } = nymClient.ready
    const socket = new WebSocket(String(url))
    await once(socket, 'open', { signal })
    const client = this.#createClient(socket, String(address))
    socket.on('message', (data) => {
      const frame = JSON.parse(String(data)) as Record<string, unknown>
      const { type, message, senderTag } = frame
      if (type !== 'received' || typeof message !== 'string') return
      const tag = typeof senderTag === 'string' && { senderTag: senderTag as SenderTag }
      client.hear({ bytes: Buffer.from(message), ...tag })
    })
    // nym-client answers in the format of the first request, so this one selects text frames.
    socket.send(JSON.stringify({ type: 'selfAddress' }))
    this.#running = { client, socket, nymClient }
    return String(address)
  }

  /** Goes offline without notifying the server, as nymCHAT's client does. */
  async goOfflineSilently(): Promise<void> {
    const running = this.#running
    if (running === undefined) return
    this.#running = undefined
    running.client.close()
    running.socket.terminate()
    await running.nymClient.stop()
  }

  #createClient(socket: WebSocket, address: string): NymchatClient {
    const { name, server } = this.#options
    return createNymchatClient({
      server,
      name,
      privateKey: this.#privateKey,
      contacts: this.#contacts,
      seen: this.#seen,
      signer: p256Signer(this.#privateKey),
      asker: {
        address,
        async send(recipient, bytes, replySurbs) {
          const message = Buffer.from(bytes).toString()
          const frame = { type: 'sendAnonymous', recipient, message, replySurbs }
          socket.send(JSON.stringify(frame))
        },
      },
      signatures: nodeSignatures,
      secrets: () => generateMessageSecrets(random),
      clock: systemClock,
      timeoutMs,
      firstContact: 'look-up',
      serverKeys: this.#serverKeys,
      onServerKeys: (keys) => {
        this.#serverKeys = keys
      },
      onMessage: (message) => {
        this.messages.push(message)
        for (const listener of this.#messageListeners) listener()
      },
      onProblem: (problem) => this.problems.push(problem),
      onFault: (fault) => {
        throw fault
      },
    })
  }

  /**
   * Waits until `count` messages have arrived in total.
   * @throws Error on timeout
   */
  async waitForMessageCount(count: number): Promise<void> {
    if (this.messages.length >= count) return
    let listener = () => {}
    let timer: NodeJS.Timeout | undefined
    try {
      await new Promise<void>((resolve, reject) => {
        listener = () => {
          if (this.messages.length >= count) resolve()
        }
        this.#messageListeners.add(listener)
        const text = `${this.name} has ${this.messages.length} messages instead of ${count}.`
        timer = setTimeout(() => reject(new Error(text)), timeoutMs)
        this.#options.signal.addEventListener('abort', () => reject(this.#options.signal.reason))
      })
    } finally {
      clearTimeout(timer)
      this.#messageListeners.delete(listener)
    }
  }
}
