/**
 * Builds the overlay network between nodes on libp2p: TCP, noise, yamux, gossipsub, and Rookery's own stream protocols.
 */
import { randomInt } from 'node:crypto'
import { identify } from '@libp2p/identify'
import { ping } from '@libp2p/ping'
import { tcp } from '@libp2p/tcp'
import { yamux } from '@libp2p/yamux'
import { createLibp2p } from 'libp2p'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { connectionsMax, createConnectionLimits } from './connection-limits.js'
import { configureGossipsub } from './gossip.js'
import { deriveLibp2pPrivateKey } from './identity.js'
import { type LibP2P, Libp2pOverlay } from './libp2p-overlay.js'
import { patchYamuxWindowUpdates, withNoisePatches } from './libp2p-patches.js'
import {
  memberBanMs,
  pendingHandshakesMax,
  readBufferBytesMax,
  strangerBanMs,
  streamWindowBytesMax,
} from './limits.js'
import type { OpenOverlay, OverlayOptions } from './options.js'
import { createPeerScores } from './peer-scores.js'
import { noiseOfHistory } from './recovery-notices.js'

export type {
  KnownNode,
  OpenOverlay,
  OverlayLog,
  OverlayOptions,
  OverlayStats,
  PeerStats,
} from './options.js'

patchYamuxWindowUpdates()

/**
 * Starts libp2p, listens on the given addresses, and begins to dial the known nodes.
 * @throws Error if an address cannot be listened on.
 */
export async function openOverlay(options: OverlayOptions): Promise<OpenOverlay> {
  const privateKey = await deriveLibp2pPrivateKey(options.nodeSeed)
  const self = bytesToHex(privateKey.publicKey.raw)
  const scores = createPeerScores(
    () => performance.now(),
    (node) => (options.isMember(node) ? memberBanMs : strangerBanMs),
  )
  const overlay = new Libp2pOverlay(options, self, scores)
  const libp2p: LibP2P = await createLibp2p({
    start: false,
    privateKey,
    addresses: { listen: [...options.listen], announce: [...(options.announce ?? [])] },
    transports: [tcp({ listenOpts: { noDelay: true }, dialOpts: { noDelay: true } })],
    connectionEncrypters: [withNoisePatches(noiseOfHistory(options.recoveryId))],
    streamMuxers: [
      yamux({
        maxInboundStreams: 64,
        maxOutboundStreams: 64,
        streamOptions: {
          maxStreamWindowSize: streamWindowBytesMax,
          maxReadBufferLength: readBufferBytesMax,
        },
      }),
    ],
    connectionGater: createConnectionLimits(overlay),
    connectionManager: {
      maxConnections: connectionsMax,
      maxIncomingPendingConnections: pendingHandshakesMax,
      // Allow many new connections from one host: nodes of a test cluster, or behind one address, start together.
      inboundConnectionThreshold: pendingHandshakesMax,
      inboundUpgradeTimeout: 5_000,
      // Our own dialer reconnects instead, and never gives up.
      reconnectRetries: 0,
    },
    // The timeout is long because a busy machine answers late. A dead peer is still detected.
    connectionMonitor: { pingInterval: 10_000, pingTimeout: { minTimeout: 15_000 } },
    services: {
      identify: identify(),
      ping: ping(),
      gossip: configureGossipsub(options.federationId, (peer) => overlay.gossipAppScoreOf(peer)),
    },
  })
  try {
    await overlay.start(libp2p, randomInt(2 ** 47))
  } catch (error) {
    await overlay.close()
    throw error
  }
  return overlay
}
