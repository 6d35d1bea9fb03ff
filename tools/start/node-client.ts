/** A client that sends requests to only one node of the cluster, so that every answer comes from that node. */
import { type Client, connect } from '../../client/core/connect.js'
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
  return {
    get address() {
      return carrier.address
    },
    get state() {
      return carrier.state
    },
    send: async (address, bytes, replySurbs) => {
      if (address === node) return carrier.send(address, bytes, replySurbs)
      throw new CarrierError('invalid-address', 'this client asks another node')
    },
    close: () => carrier.close(),
  }
}
