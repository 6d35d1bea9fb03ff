/** A client that sends requests to only one node of the cluster, so that every answer comes from that node. */
import { setTimeout as pause } from 'node:timers/promises'
import { type Client, connect } from '../../client/core/connect.js'
import { ClientError } from '../../client/core/errors.js'
import type { LookupResult } from '../../client/core/names/lookup-result.js'
import type { Memory } from '../../client/core/ports.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { CarrierError, type ClientTransport } from '../../client/mixnet/transport.js'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import type { Registration } from '../../proto/names/registration.js'
import type { RunningMixnet } from '../cluster/cluster.js'
import type { SupervisedNode } from '../cluster/supervised-node.js'

export interface NodeClient {
  /** The node's name, such as `node-2`. */
  readonly node: string
  /** The node's mixnet address. */
  readonly address: string
  readonly client: Client
  readonly memory: Memory
  /** Called with the signed registration before it is sent. */
  beforeSending: (draft: Registration) => Promise<void>
}

export interface ClientEnvironment {
  readonly mixnet: Pick<RunningMixnet, 'gateways'>
  /** The base URLs of nym-api. */
  readonly apiUrls: readonly string[]
  readonly meanDelayMs: number
  readonly signal: AbortSignal
}

/**
 * Connects a client to one node.
 * @param gateway the index of the gateway that the client uses
 */
export async function openNodeClient(
  { name, ready }: SupervisedNode,
  gateway: number,
  { mixnet, apiUrls, meanDelayMs, signal }: ClientEnvironment,
): Promise<NodeClient> {
  if (ready === undefined) throw new Error(`${name} has not been ready yet.`)
  const { address, invite } = ready
  const { federationId } = parseInvite(invite)
  const memory = createInMemoryStore()
  const preferredGateway = mixnet.gateways[gateway % mixnet.gateways.length]
  const opened: Omit<NodeClient, 'client'> = {
    node: name,
    address,
    memory,
    beforeSending: async () => {},
  }
  const client = await connect({
    invite: formatInvite({ federationId, addresses: [address] }),
    memory: {
      ...memory,
      saveDraft: async (draft) => {
        await memory.saveDraft(draft)
        await opened.beforeSending(draft)
      },
    },
    openCarrier: async (events) => {
      const settings = {
        apiUrl: apiUrls,
        coverTraffic: false,
        averageHopDelayMs: meanDelayMs,
        ...(preferredGateway === undefined ? {} : { preferredGateway }),
      }
      return restrictToNode(address, await openNymWasmTransport(settings, events))
    },
    signal,
  })
  return Object.assign(opened, { client })
}

/** Restricts a transport to one node. If the client learns of other nodes, their addresses are rejected as invalid. */
function restrictToNode(node: string, carrier: ClientTransport): ClientTransport {
  return withSend(carrier, async (address, bytes, replySurbs) => {
    if (address === node) return carrier.send(address, bytes, replySurbs)
    throw new CarrierError('invalid-address', 'this client asks another node')
  })
}

/** Returns a transport that is like `carrier`, except for how it sends. */
export function withSend(carrier: ClientTransport, send: ClientTransport['send']): ClientTransport {
  return {
    get address() {
      return carrier.address
    },
    get state() {
      return carrier.state
    },
    send,
    close: () => carrier.close(),
  }
}

/** The timeout of each wait. It allows for a slow machine; anything that takes longer is not going to happen. */
const timeoutMs = 120_000
const retryIntervalMs = 50

type RegisteredLookup = Extract<LookupResult, { readonly certificate: unknown }>

/**
 * Looks a name up at one node until the node returns its certificate, which the client verifies.
 * @throws ClientError, or Error on timeout
 */
export async function waitUntilRegisteredAt(
  { client, address, node }: NodeClient,
  name: string,
  signal: AbortSignal,
  isWanted: (found: RegisteredLookup) => boolean = () => true,
): Promise<RegisteredLookup> {
  const deadline = performance.now() + timeoutMs
  while (performance.now() < deadline) {
    try {
      const found = await client.lookup(name, { signal })
      if (found.status === 'held' && found.node === address && isWanted(found)) return found
    } catch (error) {
      // A node that has just restarted may not be able to answer yet.
      if (!(error instanceof ClientError) || !transientErrorCodes.includes(error.code)) throw error
    }
    await pause(retryIntervalMs, undefined, { signal })
  }
  throw new Error(`${node} did not give '${name}' within ${timeoutMs / 1_000} s.`)
}

const transientErrorCodes: readonly ClientError['code'][] = ['refused', 'timeout', 'pending']
