/** Implements `rookery.homeNodes`: lists and changes the nodes that store messages for the active name. */

import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { UpdateOptions } from '../../core/names/change-name.js'
import type { HomeState } from '../../messaging/mail/mail.js'
import { asOwner } from '../devices/as-owner.js'
import { lookUpOwnedRegistration, lookUpRegistration } from '../devices/registrations.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { HomeNodeChoice, HomeNodes, LeavingOptions } from '../interface/home-nodes.js'
import type { ActiveName } from '../messenger/active-name.js'
import { withMessengerWithin } from '../messenger/call-limits.js'
import { fetchAllWaiting } from '../messenger/fetch-all.js'
import {
  assertCanAddHomeNodes,
  changeHomeNodes,
  includesNodeKey,
  type PingContext,
  pingNode,
  withHomeNodeRemoved,
  withHomeNodeReplaced,
  withHomeNodesAdded,
} from './change-home-nodes.js'
import { indexInNewestManifest, keyPrefixHex } from './node-info.js'
import { isTemporaryError, waitForHomeNodes } from './wait-for-home-nodes.js'

type NodeKeys = readonly Uint8Array[]
type ChooseHomeNodes = (pingContext: PingContext, before: NodeKeys) => NodeKeys | Promise<NodeKeys>

export function createHomeNodesApi(activeName: ActiveName, storage: HomeStorage): HomeNodes {
  const withDefaultTimeout = (call: CallOptions = {}) => ({
    timeoutMs: activeName.timeoutMs,
    ...call,
  })
  const pingContextOf = (
    client: Client,
    { timeoutMs, signal }: ReturnType<typeof withDefaultTimeout>,
  ) => ({
    client,
    deadline: () => deadlineIn(contextOf(client).clock, timeoutMs, signal),
  })

  async function applyHomeNodeChange(
    { leaveSilent, onRegistered, ...given }: LeavingOptions,
    choose: ChooseHomeNodes,
    { isRandom }: { readonly isRandom: boolean },
  ): Promise<readonly HomeState[]> {
    const client = activeName.requireClient()
    const name = activeName.requireName()
    const call = withDefaultTimeout(given)
    const home = { storage, client, name }
    const { homeNodes: before } = await asOwner(home, given, (owner) =>
      lookUpOwnedRegistration(owner, call),
    )
    const after = await choose(pingContextOf(client, call), before)
    const removed = before.find((node) => !includesNodeKey(after, node))
    let isRemovedSilent = false
    const isChanged = await changeHomeNodes({
      before,
      after,
      async update() {
        const homeNodeMode = isRandom
          ? modeAfterRandomChoice(client, removed, { isRemovedSilent })
          : 'manual'
        const update: UpdateOptions = { homeNodes: after, homeNodeMode }
        const { certificate, changed } = await asOwner(home, given, (owner) =>
          owner.client.update(name, { ...call, ...update }),
        )
        onRegistered?.(certificate.registration, changed)
        return changed
      },
      withMessenger: async (work) => work(await activeName.getOrOpenMessenger()),
      fetchAll(messenger) {
        const signal = call.signal ?? activeName.signal
        return fetchAllWaiting(messenger, { signal, onProgress: () => {} })
      },
      async confirmRemoval(silent, loss) {
        isRemovedSilent = true
        if (await leaveSilent?.(silent)) return
        throw new ClientError('timeout', `${loss}.`, { silentNode: silent.node })
      },
    })
    return isChanged ? connectToHomeNodes(after, call) : (activeName.openMessenger?.homes ?? [])
  }

  /**
   * Connects the messenger to the new home nodes, and returns their states. It ignores temporary failures, because the
   * registration has already changed.
   */
  async function connectToHomeNodes(
    nodes: NodeKeys,
    call: CallOptions,
  ): Promise<readonly HomeState[]> {
    try {
      const open = () => activeName.getOrOpenMessenger()
      return await withMessengerWithin(open, { signal: call.signal }, async (messenger) => {
        const isKnown = messenger.homes.every(({ node }) => includesNodeKey(nodes, node))
        if (!isKnown || messenger.homes.length !== nodes.length) await messenger.syncHomes()
        return waitForHomeNodes(messenger, activeName.waitLimitsFor(call))
      })
    } catch (error) {
      if (isTemporaryError(error)) return activeName.openMessenger?.homes ?? []
      throw error
    }
  }

  return {
    async list(given) {
      const client = activeName.requireClient()
      const call = withDefaultTimeout(given)
      const { homeNodes } = await lookUpRegistration(client, activeName.requireName(), call)
      const pingContext = pingContextOf(client, call)
      return Promise.all(
        homeNodes.map(async (node) => {
          const answer = await pingNode(pingContext, node)
          const mixnetAddress = contextOf(client).federation.addressOf(node)
          return {
            node,
            member: indexInNewestManifest(node, client.manifests),
            mixnetAddress,
            ...answer,
          }
        }),
      )
    },
    add: ({ nodes = [], ...call } = {}) =>
      applyHomeNodeChange(
        call,
        (pingContext, before) => {
          assertCanAddHomeNodes(before, nodes.length)
          assertFederationMembers(pingContext.client, nodes)
          return withHomeNodesAdded(pingContext, before, nodes)
        },
        { isRandom: nodes.length === 0 },
      ),
    remove: (choice, call = {}) =>
      applyHomeNodeChange(
        call,
        (_, before) => withHomeNodeRemoved(before, resolveHomeNode(before, choice)),
        { isRandom: false },
      ),
    move: (choice, { to, ...call } = {}) =>
      applyHomeNodeChange(
        call,
        (pingContext, before) => {
          const from = resolveHomeNode(before, choice)
          if (to !== undefined) assertFederationMembers(pingContext.client, [to])
          return withHomeNodeReplaced(pingContext, before, from, to)
        },
        { isRandom: to === undefined },
      ),
  }
}

/**
 * Returns the mode of a list whose new nodes were picked at random. A user who leaves a working member has chosen to
 * avoid it, and an automatic change could bring it back.
 */
function modeAfterRandomChoice(
  { manifests }: Client,
  removed: Uint8Array | undefined,
  { isRemovedSilent }: { readonly isRemovedSilent: boolean },
): UpdateOptions['homeNodeMode'] {
  if (removed === undefined) return 'automatic'
  const isGone = isRemovedSilent || indexInNewestManifest(removed, manifests) === undefined
  return isGone ? 'unchanged' : 'manual'
}

/**
 * Returns the home node that the caller has chosen.
 * @throws ClientError `invalid-input` if it is not one of the name's home nodes
 */
function resolveHomeNode(homes: NodeKeys, choice: HomeNodeChoice): Uint8Array {
  const node = typeof choice === 'function' ? choice(homes) : choice
  if (includesNodeKey(homes, node)) return node
  throw new ClientError('invalid-input', `${keyPrefixHex(node)} is not one of your home nodes.`)
}

/** @throws ClientError `invalid-input` unless all the nodes are members of the federation */
function assertFederationMembers({ manifests }: Client, nodes: NodeKeys): void {
  const nonMember = nodes.find((node) => indexInNewestManifest(node, manifests) === undefined)
  if (nonMember === undefined) return
  const errorMessage = `${keyPrefixHex(nonMember)} is not a member of the federation. Only members can be home nodes.`
  throw new ClientError('invalid-input', errorMessage)
}
