/** An account at a nymCHAT server, online. */
import { p256Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import { ClientError } from '../../core/errors.js'
import { systemClock, systemRandom } from '../../core/ports.js'
import { showable } from '../../messaging/content/showable.js'
import type { Frame } from '../../mixnet/carrier.js'
import type { CarrierConfiguration } from '../../mixnet/open-carrier.js'
import { createNymchatClient, freshSecrets, type NymchatClient } from '../../nymchat/client.js'
import type { NymchatMessage, NymchatProblem } from '../../nymchat/ports.js'
import type { Home } from '../../store/home.js'
import type {
  NymchatAccount,
  NymchatAccounts,
  NymchatMemory,
  NymchatText,
} from '../../store/nymchat-memory.js'
import { waysInto } from '../homes/mixnet.js'

/** An account that is connected to its nymCHAT server. */
export interface OnlineAccount {
  readonly account: NymchatAccount
  readonly memory: NymchatMemory
  readonly client: NymchatClient
  /** Our own in the mixnet. */
  readonly address: string
  /** Of which one is the server's, as far as it was found out by now. */
  serverKeys(): readonly Uint8Array[] | undefined
  /** Reports an action of the user, for the traffic mode `balanced`. */
  noteActivity(): void
  /** Notes that the server knows the account. */
  registered(): void
  /** Called with every text that comes, once it is kept. @returns how to stop */
  onText(listener: (text: NymchatText) => void): () => void
}

/** What the home has of an account. */
export interface AccountAtHome {
  readonly home: Home
  readonly accounts: NymchatAccounts
  readonly account: NymchatAccount
  readonly memory: NymchatMemory
}

/** The nymCHAT server to connect to. */
export interface NymchatServer {
  /** In the mixnet. */
  readonly address: string
  /** Whoever answers is taken for the server, and remembered as such. */
  readonly isForgotten: boolean
  readonly timeoutMs: number
}

/** How an account reaches its nymCHAT server. */
export interface NymchatConnection {
  readonly mixnet: CarrierConfiguration
  /** Ends what the account waits for. */
  readonly signal: AbortSignal
  readonly warn: (sentence: string) => void
}

/** Connects for some work, and afterwards lets leave what is on its way. */
export async function withOnlineAccount<T>(
  server: NymchatServer,
  found: AccountAtHome,
  { mixnet, signal, warn }: NymchatConnection,
  work: (account: OnlineAccount) => Promise<T>,
): Promise<T> {
  let hear = (_frame: Frame) => {}
  const { openCarrier, trafficControl } = waysInto(mixnet, found.home, server.timeoutMs)
  const carrier = await openCarrier({ onFrame: (frame) => hear(frame) })
  try {
    const account = await openAccount(server, found, carrier, warn)
    hear = (frame) => account.client.hear(frame)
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

/** @param asker closed by whoever opened it */
export async function openAccount(
  server: NymchatServer,
  { home, accounts, account: opened, memory }: AccountAtHome,
  asker: Parameters<typeof createNymchatClient>[0]['asker'],
  warn: (sentence: string) => void,
): Promise<OnlineAccount> {
  let account = opened
  const { name, publicKey } = account
  const serverKeys = server.isForgotten ? undefined : account.serverKeys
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
    asker,
    name,
    signer,
    privateKey,
    serverKeys,
    contacts: memory.contacts,
    seen: memory.seen,
    signatures: portableSignatures,
    secrets: () => freshSecrets(systemRandom),
    clock: systemClock,
    timeoutMs: server.timeoutMs,
    firstContact: 'look-up',
    onServerKeys: (keys) => save({ serverKeys: keys }),
    onMessage: (message) => {
      const text = memory.add(memorisedText(message))
      for (const listener of listeners) listener(text)
    },
    onProblem: (problem) => tellProblem(problem, warn),
    onFault: (fault) => {
      throw fault
    },
  })
  return {
    account: opened,
    memory,
    client,
    address: asker.address,
    serverKeys: () => account.serverKeys,
    noteActivity: () => {},
    registered: () => save({ isRegistered: true }),
    onText(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

/** As it is kept. */
export function memorisedText({
  sender,
  text,
  isDirect,
  isVerified,
}: NymchatMessage): Omit<NymchatText, 'place'> {
  return {
    peer: sender,
    direction: 'in',
    text: showable(text, 'paragraphs'),
    atMs: Date.now(),
    isDirect,
    isVerified,
    isShown: false,
  }
}

/** What comes again is nothing to tell of: a server cannot know what has arrived. */
function tellProblem({ code, sender }: NymchatProblem, warn: (sentence: string) => void): void {
  if (code === 'repeated') return
  const who = sender === undefined ? 'somebody' : `'${showable(sender, 'line')}'`
  const sentences: Readonly<Record<Exclude<NymchatProblem['code'], 'repeated'>, string>> = {
    'unknown-sender': `a message from ${who} is hidden: the server does not know this name.`,
    'key-changed': `a message from ${who} is hidden: it is signed with a different key than before.`,
    'bad-message': `a message from ${who} is hidden: its signature is not valid.`,
    'foreign-reply': 'ignored an answer that was not requested or is not from the server.',
  }
  warn(sentences[code])
}
