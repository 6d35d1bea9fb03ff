/** Describes nodes to users: by a short form of their key, by their member index, and by whether they respond. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { type ManifestChain, newestManifestOf } from '../../../proto/members/manifest.js'
import { ClientError } from '../../core/errors.js'

/** The result of pinging a node: the round-trip time in milliseconds, or the reason why it did not respond. */
export type Answer =
  | { readonly answers: true; readonly ms: number }
  | { readonly answers: false; readonly reason: string }

/**
 * Runs a ping, and converts its outcome to an `Answer`.
 * @param ping Returns the round-trip time in milliseconds.
 * @throws ClientError `aborted`, `closed`
 */
export async function toPingAnswer(ping: () => Promise<number>): Promise<Answer> {
  try {
    return { answers: true, ms: Math.round((await ping()) * 10) / 10 }
  } catch (error) {
    const isCancelled = error instanceof ClientError && ['aborted', 'closed'].includes(error.code)
    if (!(error instanceof ClientError) || isCancelled) throw error
    return { answers: false, reason: error.message }
  }
}

/** Returns the node's index in the newest manifest, or undefined if it is not a member. */
export function indexInNewestManifest(
  nodeKey: Uint8Array,
  chain: ManifestChain,
): number | undefined {
  const { members } = newestManifestOf(chain).manifest
  const index = members.findIndex((one) => equalBytes(one.nodeKey, nodeKey))
  return index === -1 ? undefined : index
}

/** Returns the beginning of a key in hex, which is enough for a person to tell nodes apart. */
export function keyPrefixHex(key: Uint8Array): string {
  return `${bytesToHex(key).slice(0, 16)}…`
}
