/** The GroupInfo extensions of a Welcome to a direct conversation. */

import type { Extension } from 'ts-mls'
import { expectNormalName } from '../../../proto/names/names.js'
import { albumsAndSyncType, streamsType } from './key-packages.js'

const timeBytes = 8

/** Returns the extension that states when the MLS group was created. */
export function creationTimeExtension(atMs: number): Extension {
  const extensionData = new Uint8Array(timeBytes)
  new DataView(extensionData.buffer).setBigUint64(0, BigInt(atMs))
  return { extensionType: streamsType, extensionData }
}

/** Returns undefined if the extension is absent or malformed. */
export function creationTimeIn(extensions: readonly Extension[]): number | undefined {
  const data = extensions.find(({ extensionType }) => extensionType === streamsType)?.extensionData
  const atMs =
    data?.length === timeBytes ? data.reduce((value, byte) => value * 256 + byte, 0) : undefined
  return Number.isSafeInteger(atMs) ? atMs : undefined
}

/** Returns the extension that states the other name, which the members do not show once it has lost all its devices. */
export function absentPeerExtension(name: string): Extension {
  return { extensionType: albumsAndSyncType, extensionData: new TextEncoder().encode(name) }
}

/** @throws RefusedError if the name is invalid */
export function absentPeerIn(extensions: readonly Extension[]): string | undefined {
  const found = extensions.find(({ extensionType }) => extensionType === albumsAndSyncType)
  return found && expectNormalName(new TextDecoder().decode(found.extensionData))
}
