/** The HTTP API through which a nym-node describes itself. See docs/protocol/nym.md, "HTTP API of a nym-node". */
import { base58 } from '@scure/base'
import type { NymEpoch } from '../../../proto/nym-api/epochs.js'
import type { GuardLimits } from '../network/connection-guard.js'
import type { NodeCounts } from '../network/counters.js'
import { signBytes } from '../protocol/signing-keys.js'
import type { RunningNode } from '../running-node.js'
import { createDocumentServer, type DocumentServer, sendJson } from './document-server.js'

export interface NodeInformationDeps {
  /** Returns the node, or undefined while it is down and must not respond. */
  readonly node: () => RunningNode | undefined
  /** The address at which packets reach the node. */
  readonly host: string
  /** The host name of the TLS certificate, if there is one. */
  readonly hostname: string | undefined
  readonly epoch: () => NymEpoch
  readonly limits: GuardLimits
}

type Document = (node: RunningNode, deps: NodeInformationDeps) => unknown

const documents = new Map<string, Document>([
  ['/api/v1/health', () => ({ status: 'up', uptime: Math.floor(process.uptime()) })],
  ['/api/v1/host-information', signedHostInformation],
  ['/api/v1/roles', rolesDocumentOf],
  ['/api/v1/auxiliary-details', auxiliaryDetailsDocument],
  ['/api/v1/gateway/client-interfaces/mixnet-websockets', websocketPortsDocumentOf],
  ['/api/v1/metrics/packets-stats', ({ counters }) => packetStatsDocument(counters.snapshot())],
])

export function createNodeInformationServer(deps: NodeInformationDeps): DocumentServer {
  const { node, limits } = deps
  return createDocumentServer({
    limits,
    isAway: () => node() === undefined,
    answer(request, response, path) {
      request.resume()
      const document = documents.get(path)
      const running = node()
      const isFound = document !== undefined && running !== undefined
      if (isFound) sendJson(response, 200, document(running, deps))
      else sendJson(response, 404, { message: 'not here' })
    },
  })
}

/**
 * Builds the `host-information` document. The signature covers `data` exactly as it is serialized. A new key is
 * announced one epoch before its rotation begins.
 */
function signedHostInformation(
  { state: { signing }, keys }: RunningNode,
  { host, hostname, epoch }: NodeInformationDeps,
) {
  const { rotationId, isLast } = epoch()
  const keyOf = (rotation: number) => ({
    rotation_id: rotation,
    public_key: base58.encode(keys.publicKey({ rotationId: rotation })),
  })
  const current = keyOf(rotationId)
  const data = {
    ip_address: [host],
    hostname: hostname ?? null,
    keys: {
      ed25519_identity: base58.encode(signing.rawPublicKey),
      x25519_sphinx: current.public_key,
      primary_x25519_sphinx_key: current,
      pre_announced_x25519_sphinx_key: isLast ? keyOf(rotationId + 1) : null,
      x25519_versioned_noise: null,
    },
  }
  const signature = signBytes(signing.privateKey, Buffer.from(JSON.stringify(data)))
  return { data, signature: base58.encode(signature) }
}

function rolesDocumentOf({ state: { kind } }: RunningNode) {
  return {
    mixnode_enabled: kind === 'mix',
    gateway_enabled: kind === 'gateway',
    network_requester_enabled: false,
    ip_packet_router_enabled: false,
  }
}

function auxiliaryDetailsDocument({ state: { mixPort } }: RunningNode) {
  return {
    location: null,
    announce_ports: { verloc_port: null, mix_port: mixPort },
    accepted_operator_terms_and_conditions: false,
  }
}

function websocketPortsDocumentOf({ state }: RunningNode, { hostname }: NodeInformationDeps) {
  return {
    ws_port: state.gatewayPort,
    wss_port: hostname === undefined ? null : state.gatewayTlsPort,
  }
}

function packetStatsDocument({ receivedTotal, sentTotal, droppedTotal }: NodeCounts) {
  return {
    ingress_mixing: {
      forward_hop_packets_received: receivedTotal,
      final_hop_packets_received: 0,
      malformed_packets_received: 0,
      replayed_packets_received: 0,
      excessive_delay_packets: 0,
      forward_hop_packets_dropped: droppedTotal,
      final_hop_packets_dropped: 0,
    },
    egress_mixing: {
      forward_hop_packets_sent: sentTotal,
      forward_hop_packets_dropped: 0,
      ack_packets_sent: 0,
    },
  }
}
