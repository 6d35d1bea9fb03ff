/**
 * The step of `npm start` in which a cut-off node serves a replaced key, and the client refuses it. A node's last
 * checkpoint stays valid for ten minutes. The node is therefore restarted, which loses that checkpoint at once.
 */
import { connect } from '../../client/core/connect.js'
import { fingerprintOf } from '../../client/core/fingerprint.js'
import type { LookupResult } from '../../client/core/names/lookup-result.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import { decodeRequest, decodeResponse, type ResponseBody } from '../../proto/requests/requests.js'
import { type NodeClient, waitUntilRegisteredAt, withSend } from './node-client.js'
import type { StoryOptions } from './story-options.js'

export interface StaleAnswerResult {
  /** The node that was cut off. */
  readonly refused: string
  /** The node that gave the current key. */
  readonly answeredBy: string
  readonly confirmedBy: 'checkpoint' | 'quorum'
  readonly ms: number
}

/**
 * @param clients The first one has registered `name`. The node of the last one is cut off.
 * @throws Error if the node or a client does not behave as narrated
 */
export async function showStaleAnswerRefused(
  options: StoryOptions,
  name: string,
  clients: readonly NodeClient[],
): Promise<StaleAnswerResult> {
  const { cluster, narrator, interrupted: signal } = options
  const [owner, visitor] = [clients[0], clients.at(-1)]
  if (owner === undefined || visitor === undefined) throw new RangeError('Two clients')
  const { node } = visitor
  await cluster.partition([node])
  await cluster.node(node).kill()
  narrator.tell('cut', `${node} is cut off from the other nodes, but clients still reach it`)
  const [{ certificate }] = await Promise.all([
    owner.client.rotate(name, { signal }),
    cluster.startNode(node),
  ])
  const { ownerKey } = certificate.registration
  const hasNewKey = (found: LookupResult) =>
    found.status === 'held' && equalBytes(found.holder.ownerKey, ownerKey)
  narrator.tell('', 'a restart drops its last checkpoint, which would expire in ten minutes')
  narrator.tell('rotate', `the owner of '${name}' replaces its key at ${owner.node}`)

  // The federation may still be signing its first checkpoint, and a member may not have stored the new key yet.
  for (const other of clients.slice(0, -1))
    await waitUntilRegisteredAt(other, name, signal, (found) => hasNewKey(found) && !!found.proof)

  const { first, found, ms } = await lookUpBeginningAt(options, visitor, name)
  const stale = first?.address === visitor.address ? first.body : undefined
  const oldKey =
    stale?.outcome === 'found' && !stale.proof && stale.certificate.registration.ownerKey
  if (!oldKey || equalBytes(oldKey, ownerKey))
    throw new Error(`${node} did not give the old key of '${name}' without a proof.`)
  narrator.tell('stale', `${node} gives a new client the old key ${fingerprintOf(oldKey)}`)

  const { freshness } = found
  if (!hasNewKey(found) || freshness.state !== 'confirmed')
    throw new Error(`A client did not refuse the stale answer of ${node}.`)
  const answeredBy = cluster.nodes.find(({ ready }) => ready?.address === found.node)?.name ?? ''
  narrator.tell('refuse', 'the answer has no proof that it is fresh, so the client asks others')
  const how = `confirmed by a ${freshness.by}, after ${Math.round(ms)} ms`
  narrator.tell('', `${answeredBy} gives the new key ${fingerprintOf(ownerKey)}, ${how}`)

  await cluster.heal()
  await waitUntilRegisteredAt(visitor, name, signal, hasNewKey)
  narrator.tell('heal', `${node} is connected again, and serves the new key`)
  return { refused: node, answeredBy, confirmedBy: freshness.by, ms }
}

interface LookupAnswer {
  readonly address: string
  readonly body: Extract<ResponseBody, { readonly kind: 'lookup' }>
}

/**
 * Looks a name up with a new client that has its default settings and begins at a given node. `first` is the first answer
 * that it has received. A client turns to other nodes if one is slow, so its requests to those wait for that answer.
 */
async function lookUpBeginningAt(
  { cluster, narrator, meanDelayMs, interrupted: signal }: StoryOptions,
  beginning: NodeClient,
  name: string,
) {
  const { federationId, addresses } = parseInvite(cluster.invite ?? '')
  const ordered = [...new Set([beginning.address, ...addresses])]
  const settings = { apiUrl: cluster.apiUrls, coverTraffic: false, averageHopDelayMs: meanDelayMs }
  const recipients = new Map<string, string>()
  const answers: LookupAnswer[] = []
  const heldBack: (() => Promise<void>)[] = []
  const client = await connect({
    invite: formatInvite({ federationId, addresses: ordered }),
    inviteOrder: 'given',
    openCarrier: async (events) => {
      const onFrame: typeof events.onFrame = (frame) => {
        const { requestId, body } = decodeResponse(frame.bytes)
        const address = requestId && recipients.get(bytesToHex(requestId))
        if (address && body.kind === 'lookup') {
          answers.push({ address, body })
          // The client repeats a request that is lost here.
          for (const send of heldBack.splice(0)) send().catch(() => {})
        }
        events.onFrame(frame)
      }
      const carrier = await openNymWasmTransport(settings, { ...events, onFrame })
      return withSend(carrier, async (address, bytes, replySurbs) => {
        recipients.set(bytesToHex(decodeRequest(bytes).id), address)
        const send = () => carrier.send(address, bytes, replySurbs)
        if (address === beginning.address || answers.length > 0) return send()
        heldBack.push(send)
      })
    },
    signal,
  })
  try {
    const { value: found, ms } = await narrator.timed(() => client.lookup(name, { signal }))
    return { first: answers[0], found, ms }
  } finally {
    await client.close()
  }
}
