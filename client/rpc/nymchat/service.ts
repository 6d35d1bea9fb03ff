/** Answers JSON-RPC requests about nymCHAT accounts, in the process that has the home open. */

import type { Home, OnlineAccount } from '../../library/home.js'
import { exclusiveAccessError } from '../connection/locked-home.js'
import { isObject, type RpcConnection } from '../connection/rpc-connection.js'
import { nymchatParameters } from '../server/common-parameters.js'
import { parseParameters } from '../server/parameters.js'
import { registerMethod } from '../server/register-methods.js'
import { selectAccount } from './accounts.js'
import { type NymchatRequestContext, nymchatMessageData, nymchatRequests } from './requests.js'

/** The nymCHAT account that is connected in this process. */
export interface ConnectedNymchatAccount {
  /** The server's mixnet address. */
  readonly server: string
  readonly online: OnlineAccount
}

interface NymchatServiceState {
  readonly home: Home
  readonly holder: string
  /** The connected account. It is undefined if the home is open for the federation instead. */
  readonly nymchat: ConnectedNymchatAccount | undefined
}

export function registerNymchatMethods(
  connection: RpcConnection,
  state: NymchatServiceState,
): void {
  for (const [method, { answer }] of Object.entries(nymchatRequests)) {
    registerMethod(connection, method, async (params, call) => {
      const { asked, rest } = await resolveRequestAccount(state, params)
      return answer(rest, asked, call)
    })
  }
  connection.registerMethod('nymchat.subscribe', async (params) => {
    const { asked } = await resolveRequestAccount(state, params)
    const stop = asked
      .online()
      .onText((one) => connection.notify('nymchat.text', nymchatMessageData(one)))
    connection.signal.addEventListener('abort', stop)
    return {}
  })
}

/** Selects the account of a request. The parameter `server` is required, and `as` is optional. */
async function resolveRequestAccount(
  { home, holder, nymchat }: NymchatServiceState,
  params: unknown,
) {
  const { server, as, ...rest } = isObject(params) ? params : {}
  const selector = parseParameters({ server, as }, nymchatParameters)
  const accounts = await home.nymchat(selector.server)
  const account = selectAccount(accounts.list(), selector.as)
  const asked: NymchatRequestContext = {
    account,
    memory: accounts.memory(account.name),
    online() {
      const online = nymchat?.server === server ? nymchat?.online : undefined
      if (online?.account.name === account.name) return online
      const lockHolder = { holder, process: process.pid }
      throw exclusiveAccessError('This command at a nymCHAT server', lockHolder)
    },
  }
  return { asked, rest }
}
