/** Connects a stored nymCHAT account to its server. */
import { p256Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import { ClientError } from '../../core/errors.js'
import { systemClock, systemRandom } from '../../core/ports.js'
import { toShowable } from '../../messaging/content/showable.js'
import type { CarrierConfiguration } from '../../mixnet/open-carrier.js'
import type { Frame } from '../../mixnet/transport.js'
import {
  createNymchatClient,
  generateMessageSecrets,
  type NymchatClient,
} from '../../nymchat/client.js'
import type { NymchatMessage, NymchatProblem } from '../../nymchat/ports.js'
import type { Home } from '../../store/home.js'
import type {
  NymchatAccount,
  NymchatAccounts,
  NymchatMemory,
  NymchatText,
} from '../../store/nymchat-store.js'
import { createTransportFactories } from '../homes/mixnet.js'

/** An account that is connected to its nymCHAT server. */
export interface OnlineAccount {
  readonly account: NymchatAccount
  readonly memory: NymchatMemory
  readonly client: NymchatClient
  /** This client's own mixnet address. */
  readonly address: string
  /** Returns the candidates for the server's signing key, as far as its answers have narrowed them down. */
  serverKeys(): readonly Uint8Array[] | undefined
  /** Reports an action of the user, for the traffic mode `balanced`. */
  noteActivity(): void
  /** Records that the account is registered at the server. */
  registered(): void
  /**
   * Adds a listener that is called with each incoming message after it has been stored.
   * @returns A function that removes the listener.
   */
  onText(listener: (text: NymchatText) => void): () => void
}

/** A nymCHAT account and its stores in a home. */
export interface StoredNymchatAccount {
  readonly home: Home
  readonly accounts: NymchatAccounts
  readonly account: NymchatAccount
  readonly memory: NymchatMemory
}

/** The nymCHAT server to connect to. */
export interface NymchatServer {
  /** The server's mixnet address. */
  readonly address: string
  /**
   * Whether to ignore the stored server keys. The key that signs the next answers is then trusted and stored as the
   * server's.
   */
  readonly ignoresStoredKeys: boolean
  readonly timeoutMs: number
}

/** How an account reaches its nymCHAT server. */
export interface NymchatConnection {
  readonly mixnet: CarrierConfiguration
  /** Aborts the account's pending requests. */
  readonly signal: AbortSignal
  readonly warn: (sentence: string) => void
}

/**
 * Connects, runs `work`, and disconnects after the received messages are processed and the outgoing frames are sent.
 */
export async function withOnlineAccount<T>(
  server: NymchatServer,
  stored: StoredNymchatAccount,
  { mixnet, signal, warn }: NymchatConnection,
  work: (account: OnlineAccount) => Promise<T>,
): Promise<T> {
  let handleFrame = (_frame: Frame) => {}
  const { openCarrier, trafficControl } = createTransportFactories(
    mixnet,
    stored.home,
    server.timeoutMs,
  )
  const carrier = await openCarrier({ onFrame: (frame) => handleFrame(frame) })
  try {
    const account = await createAccountClient(server, stored, carrier, warn)
    handleFrame = (frame) => account.client.hear(frame)
    const stop = () => account.client.close()
    signal.addEventListener('abort', stop)
    try {
      return await work({ ...account, noteActivity: () => trafficControl?.noteActivity() })
    } finally {
      signal.removeEventListener('abort', stop)
      await account.client.settled()
      stop()
    }
  } finally {
    await carrier.close()
  }
}

/**
 * Creates the client of an account on an open transport.
 * @param transport The caller remains responsible for closing it.
 */
export async function createAccountClient(
  server: NymchatServer,
  { home, accounts, account: opened, memory }: StoredNymchatAccount,
  transport: Parameters<typeof createNymchatClient>[0]['asker'],
  warn: (sentence: string) => void,
): Promise<OnlineAccount> {
  let account = opened
  const { name, publicKey } = account
  const serverKeys = server.ignoresStoredKeys ? undefined : account.serverKeys
  const privateKey = account.privateKey ?? (await home.keys.privateKey(publicKey))
  if (privateKey === undefined) {
    throw new ClientError(
      'not-owner',
      `This device does not have the key of '${name}' at this server.`,
    )
  }
  const signer = p256Signer(privateKey)
  const listeners = new Set<(text: NymchatText) => void>()
  const save = (changes: Partial<NymchatAccount>) => {
    account = { ...account, ...changes }
    accounts.save(account)
  }
  const client = createNymchatClient({
    server: server.address,
    asker: transport,
    name,
    signer,
    privateKey,
    serverKeys,
    contacts: memory.contacts,
    seen: memory.seen,
    signatures: portableSignatures,
    secrets: () => generateMessageSecrets(systemRandom),
    clock: systemClock,
    timeoutMs: server.timeoutMs,
    firstContact: 'look-up',
    onServerKeys: (keys) => save({ serverKeys: keys }),
    onMessage: (message) => {
      const text = memory.add(toStoredMessage(message))
      for (const listener of listeners) listener(text)
    },
    onProblem: (problem) => warnAboutProblem(problem, warn),
    onFault: (fault) => {
      throw fault
    },
  })
  return {
    account: opened,
    memory,
    client,
    address: transport.address,
    serverKeys: () => account.serverKeys,
    noteActivity: () => {},
    registered: () => save({ isRegistered: true }),
    onText(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

/** Converts an incoming message to the form in which it is stored. */
export function toStoredMessage({
  sender,
  text,
  isDirect,
  isVerified,
}: NymchatMessage): Omit<NymchatText, 'place'> {
  return {
    peer: sender,
    direction: 'in',
    text: toShowable(text, 'paragraphs'),
    atMs: Date.now(),
    isDirect,
    isVerified,
    isShown: false,
  }
}

/**
 * Warns the user about a problem. Duplicates are not reported: they are normal, because a server cannot know which
 * messages have arrived.
 */
function warnAboutProblem(
  { code, sender }: NymchatProblem,
  warn: (sentence: string) => void,
): void {
  if (code === 'repeated') return
  const senderLabel = sender === undefined ? 'somebody' : `'${toShowable(sender, 'line')}'`
  const warnings: Readonly<Record<Exclude<NymchatProblem['code'], 'repeated'>, string>> = {
    'unknown-sender': `a message from ${senderLabel} is hidden: the server does not know this name.`,
    'key-changed': `a message from ${senderLabel} is hidden: it is signed with a different key than before.`,
    'bad-message': `a message from ${senderLabel} is hidden: its signature is not valid.`,
    'foreign-reply': 'ignored an answer that was not requested or is not from the server.',
  }
  warn(warnings[code])
}
