/**
 * Counts the good and invalid frames of each peer, and temporarily bans a peer that keeps sending what no honest node
 * would send. Heavy traffic alone is not a fault.
 */
import type { NodeId } from '../ports.js'
import { toleratedFaultsMax, trackedPeersMax } from './limits.js'

/**
 * The number of good frames that cancel one fault. Honest peers cause occasional faults too, through version
 * differences or bad memory.
 */
const goodFramesPerFault = 256

interface PeerRecord {
  good: number
  faults: number
  /** The end of the peer's latest ban, or undefined if it was never banned. */
  bannedUntilMs: number | undefined
}

export interface PeerScores {
  good(node: NodeId): void
  /**
   * Records a fault.
   * @returns Whether this fault caused the node to be banned.
   */
  fault(node: NodeId): boolean
  cutOff(node: NodeId, ms: number): void
  isBanned(node: NodeId): boolean
  faults(node: NodeId): number
}

/**
 * Creates an empty table of peer scores.
 * @param banMs Returns how long a node is banned after one fault too many.
 */
export function createPeerScores(now: () => number, banMs: (node: NodeId) => number): PeerScores {
  const records = new Map<NodeId, PeerRecord>()

  function getOrCreatePeerRecord(node: NodeId): PeerRecord {
    const record = records.get(node) ?? { good: 0, faults: 0, bannedUntilMs: undefined }
    records.delete(node)
    records.set(node, record)
    if (records.size > trackedPeersMax) {
      const [oldest] = records.keys()
      if (oldest !== undefined) records.delete(oldest)
    }
    return record
  }

  function ban(node: NodeId, ms: number): void {
    const record = getOrCreatePeerRecord(node)
    record.bannedUntilMs = now() + ms
    record.good = 0
    record.faults = 0
  }

  return {
    cutOff: ban,
    good(node) {
      const record = getOrCreatePeerRecord(node)
      record.good += 1
      if (record.good < goodFramesPerFault || record.faults === 0) return
      record.good = 0
      record.faults -= 1
    },
    fault(node) {
      const record = getOrCreatePeerRecord(node)
      record.faults += 1
      if (record.faults <= toleratedFaultsMax) return false
      ban(node, banMs(node))
      return true
    },
    isBanned(node) {
      const until = records.get(node)?.bannedUntilMs
      return until !== undefined && now() < until
    },
    faults: (node) => records.get(node)?.faults ?? 0,
  }
}
