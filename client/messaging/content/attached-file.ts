/** The description of an attachment inside a message. The file itself is stored at a node. */
import { expectLength, expectSafeInteger } from '../../../proto/codec.js'
import {
  fileIdBytes,
  fileKeyBytes,
  fileNameLengthMax,
  filePreviewBytesMax,
  fileTypeLengthMax,
  nodeKeyBytes,
} from '../../../proto/limits.js'
import type * as wire from '../../../proto/wire.js'
import { malformedError } from './read-fields.js'
import { expectShowableText } from './showable.js'

/**
 * A file attached to a message: where it is stored, the key that decrypts it, and the metadata that its sender states.
 */
export interface AttachedFile {
  /** The id under which the node stores the file: 32 bytes. */
  readonly id: Uint8Array
  /** The secret key that decrypts the file: 32 bytes. */
  readonly key: Uint8Array
  /** The key of the node that stores the file. */
  readonly node: Uint8Array
  /** The size in bytes, before encryption. */
  readonly size: number
  /** The number of encrypted chunks, at least 1. */
  readonly pieces: number
  /** The media type, such as `image/jpeg`. The sender states it, and it is not verified. */
  readonly type: string
  /** The file name. Empty if there is none, as for a voice recording. */
  readonly name: string
  /** A thumbnail or a waveform of up to 2,048 bytes. */
  readonly preview?: Uint8Array
  /** The width of a picture, in pixels. */
  readonly width?: number
  readonly height?: number
  /** The duration of a recording. */
  readonly durationMs?: number
}

const mediaType = /^[a-z0-9][a-z0-9!#$&^_.+-]*\/[a-z0-9][a-z0-9!#$&^_.+-]*$/

export function writeAttachedFile(file: AttachedFile): wire.FileContent.$Properties {
  const { id, key, node, size, pieces, type, name, preview, width, height, durationMs } = file
  return {
    id,
    key,
    node,
    pieces,
    type,
    ...(size > 0 && { size }),
    ...(name !== '' && { name }),
    ...(preview && preview.length > 0 && { preview }),
    ...(width && { width }),
    ...(height && { height }),
    ...(durationMs && { durationMs }),
  }
}

export function readAttachedFile(message: wire.FileContent.$Properties): AttachedFile {
  const {
    id,
    key,
    node,
    size,
    pieces = 0,
    type,
    name,
    preview,
    width,
    height,
    durationMs,
  } = message
  const none = new Uint8Array()
  if (!pieces) throw malformedError('File: of no pieces.')
  if ((preview?.length ?? 0) > filePreviewBytesMax)
    throw malformedError('File: too large a preview.')
  if (!type || type.length > fileTypeLengthMax || !mediaType.test(type)) {
    throw malformedError('File: of no media type.')
  }
  return {
    id: expectLength(id ?? none, fileIdBytes, 'File'),
    key: expectLength(key ?? none, fileKeyBytes, 'Key of a file'),
    node: expectLength(node ?? none, nodeKeyBytes, 'Node of a file'),
    size: expectSafeInteger(size, 'Size of a file'),
    pieces,
    type,
    name: expectShowableText(name ?? '', fileNameLengthMax, 'line', 'Name of a file'),
    ...(preview && preview.length > 0 && { preview }),
    ...(width && { width }),
    ...(height && { height }),
    ...(durationMs && { durationMs }),
  }
}
