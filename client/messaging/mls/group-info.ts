/** The GroupInfo extensions by which an inviter states facts that the group's state does not show. */

import type { Extension } from 'ts-mls'
import { expectNormalName } from '../../../proto/names/names.js'
import { albumsAndSyncType, streamsType, upkeepType } from './key-packages.js'
import { hasMoved } from './sequencer-move.js'

export interface InviterStatements {
  /** When the MLS group of a direct conversation was created. */
  readonly createdAtMs?: number | undefined
  /** The other name of a direct conversation, which the members do not show once it has lost all its devices. */
  readonly absentPeer?: string | undefined
  /** The name that has created a group. A Welcome states it only after a move, when the metadata no longer names it. */
  readonly founder?: string | undefined
}

const timeBytes = 8

export function statementExtensionsOf(
  { createdAtMs, absentPeer, founder }: InviterStatements,
  epoch: number,
): Extension[] {
  return [
    ...(createdAtMs ? [timeExtension(streamsType, createdAtMs)] : []),
    ...(absentPeer ? [nameExtension(albumsAndSyncType, absentPeer)] : []),
    ...(founder && hasMoved(epoch) ? [nameExtension(upkeepType, founder)] : []),
  ]
}

/**
 * Returns the statements of a Welcome. A malformed time counts as absent.
 * @throws RefusedError if a name is invalid
 */
export function statementsIn(extensions: readonly Extension[], epoch: number): InviterStatements {
  const dataOf = (type: number): Uint8Array | undefined =>
    extensions.find(({ extensionType }) => extensionType === type)?.extensionData
  return {
    createdAtMs: timeIn(dataOf(streamsType)),
    absentPeer: nameIn(dataOf(albumsAndSyncType)),
    founder: hasMoved(epoch) ? nameIn(dataOf(upkeepType)) : undefined,
  }
}

function timeExtension(extensionType: number, atMs: number): Extension {
  const extensionData = new Uint8Array(timeBytes)
  new DataView(extensionData.buffer).setBigUint64(0, BigInt(atMs))
  return { extensionType, extensionData }
}

function timeIn(data: Uint8Array | undefined): number | undefined {
  const atMs =
    data?.length === timeBytes ? data.reduce((value, byte) => value * 256 + byte, 0) : undefined
  return Number.isSafeInteger(atMs) ? atMs : undefined
}

function nameExtension(extensionType: number, name: string): Extension {
  return { extensionType, extensionData: new TextEncoder().encode(name) }
}

function nameIn(data: Uint8Array | undefined): string | undefined {
  return data && expectNormalName(new TextDecoder().decode(data))
}
