/** Answers programs and commands, with what is open in this process. */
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

/** A home that this process keeps open, and lets others use. */
export interface SharedHome {
  readonly opened: OpenedHome
  /** What has it open, as it was typed: `rookery login --stay`. */
  readonly holder: string
  /** The name that speaks for programs; undefined: the only one there is. */
  readonly activeName?: string | undefined
  /** It is at a nymCHAT server instead, and reaches nobody else. */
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
        // Without a name there is nothing to hear.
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

/** What has the home open, and how it is set up. */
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
