/** Serialises the keys of single past epochs, so that they can be stored apart from the state of their group. */

import { addHistoricalReceiverData } from 'ts-mls/clientState.js'
import { encode } from 'ts-mls/codec/tlsEncoder.js'
import { decodeEpochReceiverData, epochReceiverDataEncoder } from 'ts-mls/epochReceiverData.js'
import type { DeviceMlsEngine } from './engine.js'
import { type MlsGroupHandle, requireUnspentState } from './group.js'
import { decryptAndVerifyMessage, type ReceiveResult } from './messages.js'

const encodeEpoch = encode(epochReceiverDataEncoder)

/** Returns the secret keys of the epochs that `before` can decrypt and that are too old for `after`. */
export function epochsDroppedBetween(
  before: MlsGroupHandle,
  after: MlsGroupHandle,
): { readonly epoch: number; readonly keys: Uint8Array }[] {
  const kept = [...requireUnspentState(after).historicalReceiverData.keys()]
  return [...requireUnspentState(before).historicalReceiverData]
    .filter(([epoch]) => kept.every((other) => other > epoch))
    .map(([epoch, data]) => ({ epoch: Number(epoch), keys: encodeEpoch(data) }))
}

/**
 * Decrypts a message with the keys of an epoch that `group` has dropped.
 * @returns The result, and the keys without the one that the message has used. The caller saves both together.
 */
export async function decryptInPastEpoch(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
  keys: Uint8Array,
  message: Uint8Array,
): Promise<{ readonly received: ReceiveResult; readonly keys: Uint8Array }> {
  // The decoder returns views of its input, and used keys are overwritten.
  const [data] = decodeEpochReceiverData(Uint8Array.from(keys), 0) ?? []
  if (data === undefined) throw new Error('The saved keys of an epoch are damaged.')
  const { epoch } = data.groupContext
  const mls = { ...requireUnspentState(group), historicalReceiverData: new Map([[epoch, data]]) }
  const received = await decryptAndVerifyMessage(engine, { mls }, message)
  if (received.kind !== 'application') return { received, keys }
  const remaining = received.group.mls.historicalReceiverData.get(epoch)
  if (remaining === undefined) throw new Error('A message has dropped its own epoch.')
  return { received: { ...received, group }, keys: encodeEpoch(remaining) }
}

/** Returns `group` with the past epochs that it would inherit from `previous`, or with none. It shares their keys, so only encode it. */
export function withPastEpochsOf(
  group: MlsGroupHandle,
  previous: MlsGroupHandle | undefined,
): MlsGroupHandle {
  const [historicalReceiverData] = previous
    ? addHistoricalReceiverData(requireUnspentState(previous))
    : [new Map()]
  return { mls: { ...requireUnspentState(group), historicalReceiverData } }
}
