/** Serves all JSON-RPC methods to programs and commands, with the home that is open in this process. */
import { resolve } from 'node:path'
import { listNamesWithKeys, type OpenedHome } from '../../library/home.js'
import type { Rookery } from '../../library/index.js'
import { expandTilde } from '../../platform/files/folders.js'
import type { RpcConnection } from '../connection/rpc-connection.js'
import { inviteAndMixnetOf } from '../home-settings.js'
import { type ConnectedNymchatAccount, registerNymchatMethods } from '../nymchat/service.js'
import { processRequests } from './common-parameters.js'
import { type HomeEvent, subscribeToHome } from './home-events.js'
import { parseParameters } from './parameters.js'
import { createContextOpener, registerHomeMethods, registerMethod } from './register-methods.js'
import { createSubscriptions, type EventSubscriptions } from './subscriptions.js'
import { writeBackup } from './write-backup.js'

/** A home that this process keeps open and shares with other processes. */
export interface SharedHome {
  readonly opened: OpenedHome
  /** The command that has the home open, such as `rookery login --stay`. */
  readonly holder: string
  /** The name that requests act as by default. If undefined, the home's only name. */
  readonly activeName?: string | undefined
  /** The connected nymCHAT account, if any. The process is then not connected to the federation. */
  readonly nymchat?: ConnectedNymchatAccount | undefined
}

export interface RpcService {
  serve(connection: RpcConnection): void
}

export function createRpcService(shared: SharedHome): RpcService {
  const { opened, holder, activeName, nymchat } = shared
  const { home } = opened
  const open = createContextOpener(opened, activeName)
  const subscriptions = new WeakMap<Rookery, EventSubscriptions>()

  function getOrCreateSubscriptions(rookery: Rookery): EventSubscriptions {
    const known = subscriptions.get(rookery) ?? createSubscriptions(rookery)
    subscriptions.set(rookery, known)
    return known
  }

  return {
    serve(connection) {
      registerHomeMethods(connection, open)
      registerNymchatMethods(connection, { home, holder, nymchat })
      registerMethod(connection, 'settings', () => homeSettingsToJson(shared))
      registerMethod(connection, 'backup', async (params, call) => {
        const parsed = parseParameters(params, processRequests.backup)
        const { passphrase, isNew = false, replace = false } = parsed
        if (!isNew) await home.keys.verifyPassphrase(passphrase)
        const path = resolve(expandTilde(parsed.path))
        return writeBackup(home, { path, replace }, passphrase, call)
      })
      let subscribed: EventSubscriptions | undefined
      let stopFollowing = () => {}
      const unsubscribe = () => {
        stopFollowing()
        subscribed?.remove(connection)
        subscribed = undefined
      }
      connection.signal.addEventListener('abort', () => stopFollowing())
      connection.registerMethod('subscribe', async (params) => {
        const { as, markRead = true } = parseParameters(params, processRequests.subscribe)
        const { rookery } = await open(as)
        // This throws if there is no active name, in which case there would be no events.
        await rookery.messenger()
        const target = markRead ? getOrCreateSubscriptions(rookery) : undefined
        if (target !== undefined && target === subscribed) return {}
        unsubscribe()
        subscribed = target
        target?.add(connection)
        if (target === undefined) {
          const forward = ({ kind, data }: HomeEvent) => connection.notify(kind, data)
          stopFollowing = await subscribeToHome(rookery, forward)
        }
        return {}
      })
      connection.registerMethod('unsubscribe', () => {
        unsubscribe()
        return {}
      })
    },
  }
}

/** Returns the result of `settings`: the home's configuration, and the process that has it open. */
export async function homeSettingsToJson({ opened, holder, nymchat }: SharedHome) {
  return {
    ...(await inviteAndMixnetOf(opened.home, opened.client)),
    names: await listNamesWithKeys(opened.home),
    isOnline: opened.client !== undefined,
    holder,
    process: process.pid,
    nymchat: nymchat && { server: nymchat.server, name: nymchat.online.account.name },
  }
}
