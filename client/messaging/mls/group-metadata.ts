/**
 * The metadata of a group (`GroupFacts` on the wire). It is a GroupContext extension of our own, which every
 * member must support and only a move (`sequencer-move.ts`) changes. Its bytes enter every epoch's key schedule, so two members cannot have
 * been given different metadata.
 */
import type { GroupContext } from 'ts-mls'
import { decodeCanonical, encode, expectLength } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import { readExtensions } from '../../../proto/extensions.js'
import { groupMetadataBytesMax, groupTitleLengthMax, nodeKeyBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import * as wire from '../../../proto/wire.js'
import { expectShowableText } from '../content/showable.js'

export interface GroupMetadata {
  /** A `pair` is a direct conversation of two names, however many devices they have. */
  readonly kind: 'pair' | 'group'
  /** The title, in one line. Empty for a direct conversation. */
  readonly title: string
  /** The name to which commits are addressed at the sequencer: the creator, or the member who has last moved the group. */
  readonly creatorName: string
  /** The key of the sequencer, the home node of the creator that orders commits: Ed25519, 32 bytes. */
  readonly sequencerNodeKey: Uint8Array
}

/** The type of the extension, from the range for private use (RFC 9420 section 17.3). */
export const groupMetadataType = 0xf52b

const kinds: readonly (GroupMetadata['kind'] | undefined)[] = [undefined, 'pair', 'group']

/**
 * Encodes a group's metadata.
 * @throws RefusedError if `decodeGroupMetadata` would refuse it
 */
export function encodeGroupMetadata(metadata: GroupMetadata): Uint8Array {
  const bytes = encode(wire.GroupFacts, {
    kind: kinds.indexOf(metadata.kind),
    title: metadata.title,
    creatorName: metadata.creatorName,
    sequencerNodeKey: metadata.sequencerNodeKey,
  })
  decodeGroupMetadata(bytes)
  return bytes
}

/**
 * Decodes and validates a group's metadata.
 * @throws RefusedError `malformed`, `oversized` or `invalid-name`
 */
export function decodeGroupMetadata(bytes: Uint8Array): GroupMetadata {
  const what = 'Group facts'
  const message = decodeCanonical(wire.GroupFacts, bytes, groupMetadataBytesMax, what)
  readExtensions(message.extensions, [], what)
  const kind = kinds[message.kind ?? 0]
  if (kind === undefined) throw new RefusedError('malformed', `${what}: an unknown kind.`)
  const title = expectShowableText(message.title ?? '', groupTitleLengthMax, 'line', 'Group title')
  if (kind === 'pair' && title !== '') {
    throw new RefusedError('malformed', `${what}: a pair has no title.`)
  }
  return {
    kind,
    title,
    creatorName: expectNormalName(message.creatorName ?? ''),
    sequencerNodeKey: expectLength(
      message.sequencerNodeKey ?? new Uint8Array(),
      nodeKeyBytes,
      'Sequencer',
    ),
  }
}

/**
 * Returns the metadata in a GroupContext.
 * @throws RefusedError unless it is the group's only extension
 */
export function groupMetadataOf(context: GroupContext): GroupMetadata {
  const [extension, ...others] = context.extensions
  if (extension?.extensionType !== groupMetadataType || others.length > 0) {
    throw new RefusedError('malformed', 'A group has other extensions than its facts.')
  }
  return decodeGroupMetadata(extension.extensionData)
}
