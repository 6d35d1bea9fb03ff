/** The GroupInfo extension by which a Welcome states when the MLS group of a direct conversation was created. */

import type { Extension } from 'ts-mls'
import { streamsType } from './key-packages.js'

const timeBytes = 8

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
