/**
 * Tells the members that took no part in a recovery about it. A recovered node and an old one cannot complete a
 * handshake, because the id of the record is the prologue of noise. So the notice travels on a short connection of its
 * own, under a throwaway identity. See docs/protocol/recovery.md, "Other nodes".
 */
import { randomBytes } from 'node:crypto'
import type { Connection, Libp2p } from '@libp2p/interface'
import { noise } from '@libp2p/noise'
import { tcp } from '@libp2p/tcp'
import { yamux } from '@libp2p/yamux'
import { multiaddr } from '@multiformats/multiaddr'
import { createLibp2p } from 'libp2p'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { certifiedManifestBytesMax } from '../../proto/limits.js'
import {
  type CertifiedManifest,
  decodeCertifiedManifest,
  encodeCertifiedManifest,
} from '../../proto/members/manifest.js'
import { withLengthPrefix } from './framing.js'
import { deriveLibp2pPrivateKey, peerIdOf } from './identity.js'
import { dialTimeoutMs } from './limits.js'
import type { KnownNode, OverlayOptions, RecoveryNotice } from './options.js'
import { openStream, readFrames } from './protocol-streams.js'

/** The most manifests in a notice: the recovery, and those before it for a member that is some epochs behind. */
const noticeManifestsMax = 8

function recoveryProtocolId(federationId: Uint8Array): string {
  return `/rookery/${bytesToHex(federationId)}/recovery/1`
}

/** Returns noise for the nodes whose newest recovery has this id, or that have none. */
export function noiseOfHistory(recoveryId: Uint8Array | undefined): ReturnType<typeof noise> {
  return noise(recoveryId && { prologueBytes: recoveryId })
}

/** Accepts one notice on each connection, so that each costs its sender a handshake. */
export async function acceptRecoveryNotices(
  libp2p: Pick<Libp2p, 'handle'>,
  { federationId, onRecoveryNotice }: OverlayOptions,
): Promise<void> {
  if (onRecoveryNotice === undefined) return
  const used = new WeakSet<Connection>()
  await libp2p.handle(recoveryProtocolId(federationId), (stream, connection) => {
    const end = () => stream.abort(new Error('The notice has ended'))
    if (used.has(connection)) return end()
    used.add(connection)
    const manifests: CertifiedManifest[] = []
    const handleFrame = (frame: Uint8Array): boolean => {
      const one = decodeCertifiedManifest(frame)
      if (manifests.push(one) < noticeManifestsMax && one.recovery === undefined) return true
      onRecoveryNotice(manifests)
      end()
      return false
    }
    readFrames(stream, certifiedManifestBytesMax, handleFrame, () => undefined)
  })
}

/** Sends a notice to each node that can be reached. Failures are expected, since most of these nodes are gone. */
export async function sendRecoveryNotice(
  federationId: Uint8Array,
  { previousRecoveryId, manifests }: RecoveryNotice,
  to: readonly KnownNode[],
  signal: AbortSignal,
): Promise<void> {
  const libp2p = await createLibp2p({
    privateKey: await deriveLibp2pPrivateKey(randomBytes(32)),
    transports: [tcp()],
    connectionEncrypters: [noiseOfHistory(previousRecoveryId)],
    streamMuxers: [yamux()],
  })
  const frames = manifests
    .slice(-noticeManifestsMax)
    .map((one) => withLengthPrefix(encodeCertifiedManifest(one)))
  const deadline = AbortSignal.any([signal, AbortSignal.timeout(dialTimeoutMs)])
  async function notify({ nodeKey, multiaddrs }: KnownNode): Promise<void> {
    const suffix = `/p2p/${peerIdOf(bytesToHex(nodeKey))}`
    const addresses = multiaddrs.map((text) => multiaddr(text.replace(/\/p2p\/.*$/, '') + suffix))
    const connection = await libp2p.dial(addresses, { signal: deadline })
    const stream = await openStream(connection, recoveryProtocolId(federationId))
    // The receiver ends the stream once it has read the recovery.
    await new Promise((resolve) => {
      stream.addEventListener('close', resolve)
      deadline.addEventListener('abort', resolve)
      if (deadline.aborted) resolve(undefined)
      for (const frame of frames) stream.send(frame)
    })
  }
  await Promise.allSettled(to.map(notify))
  await libp2p.stop()
}
