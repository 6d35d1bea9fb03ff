/**
 * Lets a command make requests for a nymCHAT account, either in this process or through the process that has the home
 * open.
 */
import {
  type Home,
  type OnlineAccount,
  openHomeForCommand,
  parseStoredMixnet,
  type StoredNymchatAccount,
  withNymchatAccount,
} from '../../library/home.js'
import type { CarrierConfiguration } from '../../library/index.js'
import { exclusiveAccessError, runLocallyOrRemotely } from '../../rpc/connection/locked-home.js'
import type { RemoteCalls } from '../../rpc/connection/remote-calls.js'
import { selectAccount } from '../../rpc/nymchat/accounts.js'
import {
  type NymchatAnswer,
  type NymchatMessageData,
  type NymchatMethod,
  type NymchatParameters,
  type NymchatRequestContext,
  nymchatMessageData,
  nymchatRequests,
} from '../../rpc/nymchat/requests.js'
import { deviceNotListedError } from '../../rpc/server/own-names.js'
import type { CommandContext } from '../command-context.js'
import { mergeMixnetConfiguration } from '../mixnet.js'
import { withOfflineHome } from '../open-home.js'

export interface NymchatCommandContext extends CommandContext {
  /** The server's mixnet address. */
  readonly server: string
  /** The user's name at that server. If undefined, the only one. */
  readonly as: string | undefined
}

export interface NymchatCallsOptions {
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
  follow(listener: (text: NymchatMessageData) => void): Promise<void>
}

export function withNymchatCalls<T>(
  context: NymchatCommandContext,
  needs: NymchatCallsOptions,
  work: (calls: NymchatCalls) => Promise<T>,
): Promise<T> {
  return runLocallyOrRemotely(
    context,
    () => withLocalAccount(context, needs, work),
    async (remote) => work(await createRemoteNymchatCalls(context, needs, remote)),
  )
}

function withLocalAccount<T>(
  context: NymchatCommandContext,
  needs: NymchatCallsOptions,
  work: (calls: NymchatCalls) => Promise<T>,
): Promise<T> {
  const { newName, isOffline = false } = needs
  return withOfflineHome(context, { create: newName !== undefined }, async (home) => {
    // Validate the mixnet options before a key is created.
    if (newName !== undefined) resolveTransportConfiguration(context, home)
    const accounts = await home.nymchat(context.server)
    const account =
      newName === undefined
        ? selectAccount(accounts.list(), context.as)
        : (accounts.list().find(({ name }) => name === newName) ?? accounts.create(newName))
    const memory = accounts.memory(account.name)
    if (!isOffline)
      return withConnectedAccount(context, needs, { home, accounts, account, memory }, work)
    const online = () => {
      throw new TypeError('This command works offline.')
    }
    return work(createLocalNymchatCalls({ account, memory, online }, context.signal))
  })
}

async function withConnectedAccount<T>(
  context: NymchatCommandContext,
  needs: NymchatCallsOptions,
  found: StoredNymchatAccount,
  work: (calls: NymchatCalls) => Promise<T>,
): Promise<T> {
  const { home, account, memory } = found
  const configuration = resolveTransportConfiguration(context, home)
  if (home.setting('mixnet') === undefined) {
    home.saveSettings({ mixnet: JSON.stringify(configuration) })
  }
  const { forgetServerKeys = false, staysAs } = needs
  const warn = needs.onWarning ?? ((one: string) => context.feedback.show(`Warning: ${one}`))
  const { timeoutMs } = context.options
  const server = { address: context.server, ignoresStoredKeys: forgetServerKeys, timeoutMs }
  context.feedback.doing('Connecting to the mixnet')
  const connecting = { mixnet: configuration, signal: context.signal, warn }
  try {
    return await withNymchatAccount(server, found, connecting, (online) => {
      const calls = createLocalNymchatCalls(
        { account, memory, online: () => online },
        context.signal,
      )
      const working =
        staysAs === undefined
          ? work(calls)
          : whileSharingHome(context, staysAs, { home, online }, () => work(calls))
      return working.finally(context.feedback.done)
    })
  } finally {
    context.feedback.done()
  }
}

/** Creates the calls for an account that is open in this process. */
export function createLocalNymchatCalls(
  requestContext: NymchatRequestContext,
  signal: AbortSignal,
): NymchatCalls {
  const call = { signal, tell: () => {} }
  return {
    name: requestContext.account.name,
    signal,
    async ask(method, params) {
      return (await nymchatRequests[method].answer(params, requestContext, call)) as NymchatAnswer<
        typeof method
      >
    },
    async follow(listener) {
      requestContext.online().onText((text) => listener(nymchatMessageData(text)))
    },
  }
}

async function createRemoteNymchatCalls(
  { server, as }: NymchatCommandContext,
  { newName, forgetServerKeys }: NymchatCallsOptions,
  remote: RemoteCalls,
): Promise<NymchatCalls> {
  const { nymchat, signal, request } = remote
  const isOpen = nymchat?.server === server && nymchat.name === newName
  if (forgetServerKeys || (newName !== undefined && !isOpen)) {
    throw exclusiveAccessError('This command at a nymCHAT server', remote)
  }
  const account = { server, as: newName ?? as }
  const ask: NymchatCalls['ask'] = async (method, params) =>
    (await request(method, { ...params, ...account })) as NymchatAnswer<typeof method>
  return {
    name: (await ask('nymchat.server', {})).name,
    signal,
    ask,
    async follow(listener) {
      remote.hear('nymchat.text', (text) => listener(text as NymchatMessageData))
      await request('nymchat.subscribe', account)
    },
  }
}

async function whileSharingHome<T>(
  context: NymchatCommandContext,
  holder: string,
  { home, online }: { readonly home: Home; readonly online: OnlineAccount },
  work: () => Promise<T>,
): Promise<T> {
  const { server, passphrase, signal } = context
  // Imported lazily, because most commands do not share the home.
  const { serveHomeToOtherProcesses } = await import('../share-home.js')
  const opened = await openHomeForCommand({
    home,
    create: false,
    passphrase,
    options: {},
    command: { signal, isWriting: false, notListedError: deviceNotListedError },
  })
  const shared = await serveHomeToOtherProcesses(context, {
    holder,
    opened,
    nymchat: { server, online },
  })
  try {
    return await work()
  } finally {
    await shared.close()
    await opened.close()
  }
}

function resolveTransportConfiguration(
  { options }: NymchatCommandContext,
  home: Home,
): CarrierConfiguration {
  const stored = home.setting('mixnet')
  return mergeMixnetConfiguration(
    options,
    stored === undefined ? undefined : parseStoredMixnet(stored),
  )
}
