/** Gives the assessment of checkpoint-status.ts the state of a running node. */
import type { CheckpointService } from '../../cluster/checkpoints/checkpoint-service.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Federation } from '../membership/federation.js'
import { membersWhoseOrdersAre, type OrderStatusDeps } from '../orders/order-status.js'
import type { DeferredOverlay } from '../peers/peering.js'
import { type CheckpointAssessment, CheckpointWatch } from './checkpoint-status.js'
import type { PeerStatus } from './peer-status.js'
import type { QuorumAssessment } from './quorum.js'

export interface WatchDeps {
  readonly federation: Federation
  readonly late: DeferredOverlay
  readonly checkpoints: Pick<CheckpointService, 'newest' | 'isClockBehind'>
}

interface WatchClocks {
  readonly clock: () => number
  readonly elapsedMs?: (() => number) | undefined
}

export function watchCheckpoints(
  { federation, late, checkpoints }: WatchDeps,
  { clock, elapsedMs = () => performance.now() }: WatchClocks,
): CheckpointWatch {
  const self = bytesToHex(federation.nodeKey.publicKey)
  const isUpgraded = (node: string) => {
    if (node === self) return true
    if (!late.peers().includes(node)) return undefined
    return late.opened?.understands?.(node, 'checkpoint') ?? true
  }
  return new CheckpointWatch(() => {
    const { epoch, quorum, members } = federation.current
    const nodes = members.map(({ nodeKey }) => bytesToHex(nodeKey))
    return {
      nowMs: clock(),
      elapsedMs: elapsedMs(),
      epoch,
      quorum,
      timeMs: checkpoints.newest?.checkpoint.timeMs,
      isClockBehind: checkpoints.isClockBehind,
      members: nodes.map((node) => ({ node, isUpgraded: isUpgraded(node) })),
    }
  })
}

export function assessCheckpoint(
  watch: Pick<CheckpointWatch, 'assess'>,
  orders: OrderStatusDeps,
  peers: readonly PeerStatus[],
  quorum: QuorumAssessment,
): CheckpointAssessment {
  const others = peers.filter(({ member }) => member !== null)
  return watch.assess({
    isCutOff: others.length > 0 && !others.some(({ connected }) => connected),
    quorum,
    hasDifferentOrders: membersWhoseOrdersAre(orders, 'more', 'differs').length > 0,
  })
}
