/** Implements `rookery.homeNodes`: lists and changes the nodes that store messages for the active name. */

import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import type { Keys } from '../../core/ports.js'
import { deadlineIn } from '../../core/waiting.js'
import type { HomeState } from '../../messaging/mail/mail.js'
import { heldNow, ownedNow } from '../devices/registrations.js'
import type { ActiveName } from '../messenger/active-name.js'
import { fetchWaiting } from '../messenger/fetching.js'
import type { HomeNodeChoice, HomeNodes, LeavingOptions } from '../rookery.js'
import {
  type Asking,
  answerOf,
  changeHomes,
  expectRoom,
  hasNode,
  homesMoved,
  homesWith,
  homesWithout,
} from './home-changes.js'
import { homesSettled, isPassing } from './homes.js'
import { memberIndex, shortKey } from './nodes.js'

type NodeKeys = readonly Uint8Array[]
type Choose = (asking: Asking, before: NodeKeys) => NodeKeys | Promise<NodeKeys>

export function homeNodesOf(activeName: ActiveName, keys: Keys): HomeNodes {
  const timed = (call: CallOptions = {}) => ({ timeoutMs: activeName.timeoutMs, ...call })
  const askingOf = (client: Client, { timeoutMs, signal }: ReturnType<typeof timed>) => ({
    client,
    deadline: () => deadlineIn(contextOf(client).clock, timeoutMs, signal),
  })

  async function change(
    { leaveSilent, onRegistered, ...given }: LeavingOptions,
    choose: Choose,
  ): Promise<readonly HomeState[]> {
    const client = activeName.expectClient()
    const name = activeName.expectName()
    const call = timed(given)
    const { homeNodes: before } = await ownedNow(client, keys, name, call)
    const after = await choose(askingOf(client, call), before)
    const isChanged = await changeHomes({
      before,
      after,
      async update() {
        const { certificate, changed } = await client.update(name, { ...call, homeNodes: after })
        onRegistered?.(certificate.registration, changed)
        return changed
      },
      withMessenger: async (work) => work(await activeName.messenger()),
      fetchAll(messenger) {
        const signal = call.signal ?? activeName.signal
        return fetchWaiting(messenger, { signal, onProgress: () => {} })
      },
      async expectLeavable(silent, loss) {
        if (await leaveSilent?.(silent)) return
        throw new ClientError('timeout', `${loss}.`, { silentNode: silent.node })
      },
    })
    return isChanged ? follow(after, call) : (activeName.openMessenger?.homes ?? [])
  }

  /**
   * Connects the messenger to the new home nodes, and returns their states. It ignores temporary failures, because the
   * registration has already changed.
   */
  async function follow(nodes: NodeKeys, call: CallOptions): Promise<readonly HomeState[]> {
    try {
      const messenger = await activeName.messenger()
      const isKnown = messenger.homes.every(({ node }) => hasNode(nodes, node))
      if (!isKnown || messenger.homes.length !== nodes.length) await messenger.syncHomes()
      return await homesSettled(messenger, activeName.untilOf(call))
    } catch (error) {
      if (isPassing(error)) return activeName.openMessenger?.homes ?? []
      throw error
    }
  }

  return {
    async list(given) {
      const client = activeName.expectClient()
      const call = timed(given)
      const { homeNodes } = await heldNow(client, activeName.expectName(), call)
      const asking = askingOf(client, call)
      return Promise.all(
        homeNodes.map(async (node) => {
          const answer = await answerOf(asking, node)
          const mixnetAddress = contextOf(client).federation.addressOf(node)
          return { node, member: memberIndex(node, client.manifests), mixnetAddress, ...answer }
        }),
      )
    },
    add: ({ nodes = [], ...call } = {}) =>
      change(call, (asking, before) => {
        expectRoom(before, nodes.length)
        expectMembers(asking.client, nodes)
        return homesWith(asking, before, nodes)
      }),
    remove: (asked, call = {}) =>
      change(call, (_, before) => homesWithout(before, homeMeant(before, asked))),
    move: (asked, { to, ...call } = {}) =>
      change(call, (asking, before) => {
        const from = homeMeant(before, asked)
        if (to !== undefined) expectMembers(asking.client, [to])
        return homesMoved(asking, before, from, to)
      }),
  }
}

/**
 * Returns the home node that the caller has chosen.
 * @throws ClientError `invalid-input` if it is not one of the name's home nodes
 */
function homeMeant(homes: NodeKeys, asked: HomeNodeChoice): Uint8Array {
  const node = typeof asked === 'function' ? asked(homes) : asked
  if (hasNode(homes, node)) return node
  throw new ClientError('invalid-input', `${shortKey(node)} is not one of your home nodes.`)
}

/** @throws ClientError `invalid-input` unless all the nodes are members of the federation */
function expectMembers({ manifests }: Client, nodes: NodeKeys): void {
  const other = nodes.find((node) => memberIndex(node, manifests) === undefined)
  if (other === undefined) return
  const sentence = `${shortKey(other)} is not a member of the federation. Only members can be home nodes.`
  throw new ClientError('invalid-input', sentence)
}
