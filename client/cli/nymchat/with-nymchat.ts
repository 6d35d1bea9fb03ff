/**
 * Lets a command make requests for a nymCHAT account, either in this process or through the process that has the home
 * open.
 */
import {
  type AccountAtHome,
  type Home,
  type OnlineAccount,
  openHomeForCommand,
  storedMixnet,
  withNymchatAccount,
} from '../../library/home.js'
import type { CarrierConfiguration } from '../../library/index.js'
import { hereOrThere, needsHomeAlone } from '../../rpc/connection/home-elsewhere.js'
import type { RemoteCalls } from '../../rpc/connection/remote-calls.js'
import { accountOf } from '../../rpc/nymchat/accounts.js'
import {
  type NymchatAnswer,
  type NymchatAsked,
  type NymchatMethod,
  type NymchatParameters,
  nymchatRequests,
  type TextData,
  textData,
} from '../../rpc/nymchat/requests.js'
import { unlistedError } from '../../rpc/server/own-names.js'
import { mixnetOf } from '../mixnet.js'
import { withHome } from '../open-home.js'
import type { Running } from '../running.js'

export interface NymchatRunning extends Running {
  /** The server's mixnet address. */
  readonly server: string
  /** The user's name at that server. If undefined, the only one. */
  readonly as: string | undefined
}

export interface NymchatWanted {
  /** The name to register. The home and the account's key are created if they do not exist. */
  readonly newName?: string | undefined
  /** Whether the command needs only stored data, and so does not connect. */
  readonly isOffline?: boolean
  /** Whether to discard the pinned server key, and pin the key of whichever server answers. */
  readonly forgetServerKeys?: boolean
  /**
   * The name of a long-running command, such as `rookery --nymchat chat`. If set, other processes can use the home
   * through this one.
   */
  readonly staysAs?: string | undefined
  /** Receives warnings, which would otherwise be printed on stderr. */
  readonly onWarning?: (sentence: string) => void
}

export interface NymchatCalls {
  /** The user's name at the server. */
  readonly name: string
  /** Aborts when the command must end, because the user stopped it or the process that has the home open exited. */
  readonly signal: AbortSignal
  ask<Method extends NymchatMethod>(
    method: Method,
    params: NymchatParameters<Method>,
  ): Promise<NymchatAnswer<Method>>
  /** Subscribes to all further incoming messages. */
  follow(listener: (text: TextData) => void): Promise<void>
}

export function withNymchat<T>(
  running: NymchatRunning,
  wanted: NymchatWanted,
  work: (calls: NymchatCalls) => Promise<T>,
): Promise<T> {
  return hereOrThere(
    running,
    () => withOwn(running, wanted, work),
    async (remote) => work(await callsThere(running, wanted, remote)),
  )
}

function withOwn<T>(
  running: NymchatRunning,
  wanted: NymchatWanted,
  work: (calls: NymchatCalls) => Promise<T>,
): Promise<T> {
  const { newName, isOffline = false } = wanted
  return withHome(running, { create: newName !== undefined }, async (home) => {
    // Validate the mixnet options before a key is created.
    if (newName !== undefined) configurationOf(running, home)
    const accounts = await home.nymchat(running.server)
    const account =
      newName === undefined
        ? accountOf(accounts.list(), running.as)
        : (accounts.list().find(({ name }) => name === newName) ?? accounts.create(newName))
    const memory = accounts.memory(account.name)
    if (!isOffline) return withClient(running, wanted, { home, accounts, account, memory }, work)
    const online = () => {
      throw new TypeError('This command works offline.')
    }
    return work(callsTo({ account, memory, online }, running.signal))
  })
}

async function withClient<T>(
  running: NymchatRunning,
  wanted: NymchatWanted,
  found: AccountAtHome,
  work: (calls: NymchatCalls) => Promise<T>,
): Promise<T> {
  const { home, account, memory } = found
  const configuration = configurationOf(running, home)
  if (home.setting('mixnet') === undefined) {
    home.saveSettings({ mixnet: JSON.stringify(configuration) })
  }
  const { forgetServerKeys = false, staysAs } = wanted
  const warn = wanted.onWarning ?? ((one: string) => running.feedback.show(`Warning: ${one}`))
  const { timeoutMs } = running.options
  const server = { address: running.server, isForgotten: forgetServerKeys, timeoutMs }
  running.feedback.doing('Connecting to the mixnet')
  const connecting = { mixnet: configuration, signal: running.signal, warn }
  try {
    return await withNymchatAccount(server, found, connecting, (online) => {
      const calls = callsTo({ account, memory, online: () => online }, running.signal)
      const working =
        staysAs === undefined
          ? work(calls)
          : sharing(running, staysAs, { home, online }, () => work(calls))
      return working.finally(running.feedback.done)
    })
  } finally {
    running.feedback.done()
  }
}

/** Creates the calls for an account that is open in this process. */
export function callsTo(asked: NymchatAsked, signal: AbortSignal): NymchatCalls {
  const call = { signal, tell: () => {} }
  return {
    name: asked.account.name,
    signal,
    async ask(method, params) {
      return (await nymchatRequests[method].answer(params, asked, call)) as NymchatAnswer<
        typeof method
      >
    },
    async follow(listener) {
      asked.online().onText((text) => listener(textData(text)))
    },
  }
}

async function callsThere(
  { server, as }: NymchatRunning,
  { newName, forgetServerKeys }: NymchatWanted,
  remote: RemoteCalls,
): Promise<NymchatCalls> {
  const { nymchat, signal, request } = remote
  const isOpen = nymchat?.server === server && nymchat.name === newName
  if (forgetServerKeys || (newName !== undefined && !isOpen)) {
    throw needsHomeAlone('This command at a nymCHAT server', remote)
  }
  const account = { server, as: newName ?? as }
  const ask: NymchatCalls['ask'] = async (method, params) =>
    (await request(method, { ...params, ...account })) as NymchatAnswer<typeof method>
  return {
    name: (await ask('nymchat.server', {})).name,
    signal,
    ask,
    async follow(listener) {
      remote.hear('nymchat.text', (text) => listener(text as TextData))
      await request('nymchat.subscribe', account)
    },
  }
}

async function sharing<T>(
  running: NymchatRunning,
  holder: string,
  { home, online }: { readonly home: Home; readonly online: OnlineAccount },
  work: () => Promise<T>,
): Promise<T> {
  const { server, passphrase, signal } = running
  // Imported lazily, because most commands do not share the home.
  const { shareHome } = await import('../share-home.js')
  const opened = await openHomeForCommand({
    home,
    create: false,
    passphrase,
    options: {},
    command: { signal, isWriting: false, unlisted: unlistedError },
  })
  const shared = await shareHome(running, { holder, opened, nymchat: { server, online } })
  try {
    return await work()
  } finally {
    await shared.close()
    await opened.close()
  }
}

function configurationOf({ options }: NymchatRunning, home: Home): CarrierConfiguration {
  const stored = home.setting('mixnet')
  return mixnetOf(options, stored === undefined ? undefined : storedMixnet(stored))
}
