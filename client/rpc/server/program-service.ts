/** Serves all JSON-RPC methods to programs and commands, with the home that is open in this process. */
import { resolve } from 'node:path'
import { namesIn, type OpenedHome, settingsOf } from '../../library/home.js'
import type { Rookery } from '../../library/index.js'
import { expandedPath } from '../../platform/files/folders.js'
import type { RpcConnection } from '../connection/rpc-connection.js'
import { answerNymchat, type HeldAccount } from '../nymchat/service.js'
import { activeNamesOf, answerAt, answerRequests } from './answering.js'
import { backUp } from './back-up.js'
import { processRequests } from './common-parameters.js'
import { followHome, type HomeEvent } from './home-events.js'
import { parametersOf } from './parameters.js'
import { createSubscriptions, type Subscriptions } from './subscriptions.js'

/** A home that this process keeps open and shares with other processes. */
export interface SharedHome {
  readonly opened: OpenedHome
  /** The command that has the home open, such as `rookery login --stay`. */
  readonly holder: string
  /** The name that requests act as by default. If undefined, the home's only name. */
  readonly activeName?: string | undefined
  /** The connected nymCHAT account, if any. The process is then not connected to the federation. */
  readonly nymchat?: HeldAccount | undefined
}

export interface ProgramService {
  serve(connection: RpcConnection): void
}

export function createProgramService(shared: SharedHome): ProgramService {
  const { opened, holder, activeName, nymchat } = shared
  const { home } = opened
  const open = activeNamesOf(opened, activeName)
  const subscriptions = new WeakMap<Rookery, Subscriptions>()

  function subscriptionsOf(rookery: Rookery): Subscriptions {
    const known = subscriptions.get(rookery) ?? createSubscriptions(rookery)
    subscriptions.set(rookery, known)
    return known
  }

  return {
    serve(connection) {
      answerRequests(connection, open)
      answerNymchat(connection, { home, holder, nymchat })
      answerAt(connection, 'settings', () => settingsData(shared))
      answerAt(connection, 'backup', async (params, call) => {
        const said = parametersOf(params, processRequests.backup)
        const { passphrase, isNew = false, replace = false } = said
        if (!isNew) await home.keys.expectPassphrase(passphrase)
        const path = resolve(expandedPath(said.path))
        return backUp(home, { path, replace }, passphrase, call)
      })
      let subscribed: Subscriptions | undefined
      let stopFollowing = () => {}
      const unsubscribe = () => {
        stopFollowing()
        subscribed?.remove(connection)
        subscribed = undefined
      }
      connection.signal.addEventListener('abort', () => stopFollowing())
      connection.method('subscribe', async (params) => {
        const { as, markRead = true } = parametersOf(params, processRequests.subscribe)
        const { rookery } = await open(as)
        // This throws if there is no active name, in which case there would be no events.
        await rookery.messenger()
        const wanted = markRead ? subscriptionsOf(rookery) : undefined
        if (wanted !== undefined && wanted === subscribed) return {}
        unsubscribe()
        subscribed = wanted
        wanted?.add(connection)
        if (wanted === undefined) {
          const tell = ({ kind, data }: HomeEvent) => connection.notify(kind, data)
          stopFollowing = await followHome(rookery, tell)
        }
        return {}
      })
      connection.method('unsubscribe', () => {
        unsubscribe()
        return {}
      })
    },
  }
}

/** Returns the result of `settings`: the home's configuration, and the process that has it open. */
export async function settingsData({ opened, holder, nymchat }: SharedHome) {
  return {
    ...settingsOf(opened.home),
    names: await namesIn(opened.home),
    isOnline: opened.client !== undefined,
    holder,
    process: process.pid,
    nymchat: nymchat && { server: nymchat.server, name: nymchat.online.account.name },
  }
}
