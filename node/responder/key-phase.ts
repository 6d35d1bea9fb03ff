/**
 * Decides for which mix keys a reply block was built, and when to replace it. Mixes accept the previous keys during the
 * first epoch of a rotation. The rotation is nym-api's and not the clock's, because an epoch can be late.
 */
import type { NymApiDocuments } from '../../client/mixnet/directory-download.js'

/** The share of the first epoch after which every running client has downloaded the new keys. */
const clientsUpdatedEpochs = 1 / 3
/** The share of the first epoch for which blocks of the previous keys are used. The rest allows for clock errors. */
export const oldKeysEpochs = 11 / 12

export interface KeyPhase {
  readonly rotation: number
  /** The epochs since the rotation began, with a fraction. */
  readonly epochs: number
  readonly epochMs: number
  readonly epochsPerRotation: number
}

export function keyPhaseAt(
  { rotation: info }: Pick<NymApiDocuments, 'rotation'>,
  epochMs: number,
  nowMs: number,
): KeyPhase {
  const { initial_epoch_id: initialEpoch, validity_epochs: length } = info.key_rotation_state
  const epoch = info.current_absolute_epoch_id - initialEpoch
  const fraction = (nowMs - Date.parse(info.current_epoch_start)) / epochMs
  return {
    rotation: Math.floor(epoch / length),
    epochs: (epoch % length) + fraction,
    epochMs,
    epochsPerRotation: length,
  }
}

/** Returns how a message states a rotation: 0 unknown, 1 odd, 2 even. */
export function parityOf(rotation: number): number {
  return rotation === 0 ? 0 : 2 - (rotation % 2)
}

/** Returns the rotation of blocks that arrive now. */
export function rotationOfBlocks(parity: number, phase: KeyPhase): number {
  const { rotation, epochs, epochsPerRotation } = phase
  if (parity === 0) return oldestRotationOfClients(phase)
  if (parity % 2 === rotation % 2) return rotation
  // A sender can have the next keys before we do only if our documents still show the last epoch.
  return epochs < Math.max(1, epochsPerRotation - 1) ? rotation - 1 : rotation + 1
}

export function oldestUsableRotation({ rotation, epochs }: KeyPhase): number {
  return epochs < oldKeysEpochs ? rotation - 1 : rotation
}

/** Returns the oldest rotation for which a running client may still build blocks. */
export function oldestRotationOfClients({ rotation, epochs }: KeyPhase): number {
  return epochs < clientsUpdatedEpochs ? rotation - 1 : rotation
}
