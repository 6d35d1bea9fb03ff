/**
 * The faults that can be planted in a world of checkpoints. Three are patches of the service. Those about locks, dates
 * and epochs falsify what the driver tells the service, and the rest are in the simulated client and overlay.
 */
import type { CheckpointServiceDeps } from '../../../cluster/checkpoints/context.js'
import type { Driver, SigningState } from '../../../cluster/ports.js'
import type { Hex } from '../../../cluster/rules/slot.js'
import type { SimulatedDisk } from '../disk.js'
import { nameOfNode } from '../node-identity.js'
import { votingSigner } from '../voting-keys.js'

export type CheckpointPromise =
  'complete' | 'provable' | 'fresh' | 'resume' | 'compatible' | 'no fault'

/** The promise that each fault must break. */
export const promiseBrokenBy = {
  'ignores-locks': 'complete',
  'redates-on-relock': 'complete',
  'redates-on-restart': 'complete',
  'redates-on-settling': 'complete',
  'signs-early': 'complete',
  'signs-closed': 'complete',
  'signs-unsettled': 'complete',
  'skips-adjacency': 'complete',
  'signs-invented-slots': 'provable',
  'trusts-node-clock': 'fresh',
  'trusts-node-version': 'fresh',
  'keeps-future-checkpoint': 'resume',
  'one-proposer': 'resume',
  'sends-to-older-members': 'compatible',
} as const satisfies Record<string, CheckpointPromise>

export type CheckpointFault = keyof typeof promiseBrokenBy

export const checkpointFaults = Object.keys(promiseBrokenBy).filter(isCheckpointFault)

export function isCheckpointFault(fault: string | undefined): fault is CheckpointFault {
  return fault !== undefined && Object.hasOwn(promiseBrokenBy, fault)
}

/** What the planted faults read from a node. */
export interface NodeWithFault {
  readonly index: number
  readonly disk: SimulatedDisk
  /** The clock's time at the latest precommit in each slot. */
  readonly lockedAtMs: ReadonlyMap<Hex, number>
  readonly settledAtMs: number | undefined
  clockMs(): number
  memberIndexIn(epoch: number): number | undefined
}

/** Returns the driver as the service of a node that has just started sees it. */
export function driverWithFault(
  driver: Driver,
  node: NodeWithFault,
  fault: CheckpointFault | undefined,
): CheckpointServiceDeps['driver'] {
  if (fault === undefined) return driver
  const startedAtMs = node.clockMs()
  const stateIn = (epoch: number): SigningState | undefined => {
    const member = node.memberIndexIn(epoch)
    const signer = votingSigner(nameOfNode(node.index), epoch)
    const unstoredSlots = () =>
      node.disk
        .undecidedSlots()
        .flatMap(({ slot, locked, claims }) =>
          locked && claims.get(locked.value)?.kind === 'registration' ? [slot] : [],
        )
    return member === undefined ? undefined : { epoch, member, signer, unstoredSlots }
  }
  return {
    get chain() {
      return fault === 'signs-closed' ? ([driver.chain[0]] as const) : driver.chain
    },
    get mayDiscard() {
      return driver.mayDiscard
    },
    receive: (from, message) => driver.receive(from, message),
    onOwnCheckpoint: (checkpoint) => driver.onOwnCheckpoint(checkpoint),
    signingState() {
      const state = driver.signingState()
      const epoch = driver.chain.length - 1
      if (fault === 'ignores-locks') return state && { ...state, unstoredSlots: () => [] }
      if (fault === 'signs-closed' && epoch > 0) return stateIn(0)
      return fault === 'signs-unsettled' && !driver.status.settled ? stateIn(epoch) : state
    },
    dateOfSlot(key) {
      const dateMs = driver.dateOfSlot(key)
      if (fault === 'redates-on-relock') return Math.max(dateMs, node.lockedAtMs.get(key) ?? dateMs)
      if (Number.isFinite(dateMs)) return dateMs
      if (fault === 'redates-on-restart') return startedAtMs
      return (fault === 'redates-on-settling' && node.settledAtMs) || dateMs
    },
  }
}
