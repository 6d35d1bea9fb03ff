/**
 * The end of an invite can name a recent manifest, as `:<epoch>.<prefix of its id>`. A thief of old voting keys then cannot
 * keep a newcomer in their epoch. Older clients stop reading at the colon. See docs/protocol/requests.md, "Invites".
 */
import { bytesToHex, equalBytes, hexToBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import type { CertifiedManifest, Manifest } from '../members/manifest.js'

const idPrefixBytes = 16

/** Identifies a manifest that the giver of an invite has verified. */
export interface ManifestPin {
  readonly epoch: number
  /** The first 16 bytes of the manifest's id. */
  readonly idPrefix: Uint8Array
}

/** Returns the pin of a manifest, or undefined for the genesis, which the federation id names already. */
export function manifestPinOf({
  epoch,
  id,
}: Pick<Manifest, 'epoch' | 'id'>): ManifestPin | undefined {
  return epoch > 0 ? { epoch, idPrefix: id.slice(0, idPrefixBytes) } : undefined
}

export function hasPinnedManifest(
  chain: readonly CertifiedManifest[],
  { epoch, idPrefix }: ManifestPin,
): boolean {
  const id = chain[epoch]?.manifest.id
  return id !== undefined && equalBytes(id.subarray(0, idPrefixBytes), idPrefix)
}

export function formatManifestPin({ epoch, idPrefix }: ManifestPin): string {
  return `:${epoch}.${bytesToHex(idPrefix)}`
}

/**
 * Returns the pin in the text after an invite's scheme, if there is one. The pin may contain line breaks.
 * @throws RefusedError if the pin is incomplete, because the invite would silently lose its protection
 */
export function findManifestPin(tail: string): ManifestPin | undefined {
  const [, epoch, id] =
    /^(?:(?!rookery:).)*?:(\d{1,9})\.([0-9a-f]{32})/i.exec(tail.replace(/\s/g, '')) ?? []
  if (id !== undefined) return { epoch: Number(epoch), idPrefix: hexToBytes(id.toLowerCase()) }
  // Ordinary text after an invite can contain a colon too, but not in these places.
  if (/^([^:]*,:|[\w-]+:\d)/.test(tail))
    throw new RefusedError('malformed', 'This invite is cut off at its end. Copy all of it.')
  return undefined
}

/** Matches the pin at the end of a formatted invite, with its separator. */
export const trailingManifestPin = /,?:\d+\.[0-9a-f]{32}$/i
