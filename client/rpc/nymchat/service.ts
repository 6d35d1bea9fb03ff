/** Answers JSON-RPC requests about nymCHAT accounts, in the process that has the home open. */

import type { Home, OnlineAccount } from '../../library/home.js'
import { needsHomeAlone } from '../connection/home-elsewhere.js'
import { isObject, type RpcConnection } from '../connection/rpc-connection.js'
import { answerAt } from '../server/answering.js'
import { nymchatParameters } from '../server/common-parameters.js'
import { parametersOf } from '../server/parameters.js'
import { accountOf } from './accounts.js'
import { type NymchatAsked, nymchatRequests, textData } from './requests.js'

/** The nymCHAT account that is connected in this process. */
export interface HeldAccount {
  /** The server's mixnet address. */
  readonly server: string
  readonly online: OnlineAccount
}

interface Held {
  readonly home: Home
  readonly holder: string
  /** The connected account. It is undefined if the home is open for the federation instead. */
  readonly nymchat: HeldAccount | undefined
}

export function answerNymchat(connection: RpcConnection, held: Held): void {
  for (const [method, { answer }] of Object.entries(nymchatRequests)) {
    answerAt(connection, method, async (params, call) => {
      const { asked, rest } = await accountIn(held, params)
      return answer(rest, asked, call)
    })
  }
  connection.method('nymchat.subscribe', async (params) => {
    const { asked } = await accountIn(held, params)
    const stop = asked.online().onText((one) => connection.notify('nymchat.text', textData(one)))
    connection.signal.addEventListener('abort', stop)
    return {}
  })
}

/** Selects the account of a request. The parameter `server` is required, and `as` is optional. */
async function accountIn({ home, holder, nymchat }: Held, params: unknown) {
  const { server, as, ...rest } = isObject(params) ? params : {}
  const said = parametersOf({ server, as }, nymchatParameters)
  const accounts = await home.nymchat(said.server)
  const account = accountOf(accounts.list(), said.as)
  const asked: NymchatAsked = {
    account,
    memory: accounts.memory(account.name),
    online() {
      const online = nymchat?.server === server ? nymchat?.online : undefined
      if (online?.account.name === account.name) return online
      const here = { holder, process: process.pid }
      throw needsHomeAlone('This command at a nymCHAT server', here)
    },
  }
  return { asked, rest }
}
