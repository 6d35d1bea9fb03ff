/** Parses the ends of streams that a backup or a history transfer passes on. */

import { messageIdBytes } from '../../proto/limits.js'
import type { InheritedRow, InheritedStream } from '../messaging/streams/inherited-streams.js'
import type { JsonReader } from './json-reader.js'

const deviceKeyBytes = 33

/**
 * Reads the member `streams`, which older versions do not write.
 * @throws RangeError if a value could not be sent in an answer
 */
export function parseInheritedStreams(parent: JsonReader): InheritedStream[] {
  const streams = parent.has('streams') ? parent.list('streams', parseStream) : []
  return streams.filter(({ rows }) => rows.length > 0)
}

function parseStream(stream: JsonReader): InheritedStream {
  return {
    conversation: stream.text('conversation'),
    device: stream.bytes('device', deviceKeyBytes),
    readers: stream.list('readers', (reader) => ({
      device: reader.bytes('device', deviceKeyBytes),
      first: reader.requireInteger('first'),
    })),
    rows: stream.list('rows', parseRow),
  }
}

function parseRow(row: JsonReader): InheritedRow {
  const uint32Max = 2 ** 32 - 1
  return {
    number: row.requireInteger('number', 1, uint32Max),
    tag: row.requireInteger('tag', 0, uint32Max),
    previousTag: row.requireInteger('previousTag', 0, uint32Max),
    atMs: row.requireInteger('atMs', 0),
    ...(row.has('id') && { id: row.bytes('id', messageIdBytes) }),
    ...(row.has('target') && { target: parseTarget(row.nestedReader('target')) }),
  }
}

function parseTarget(target: JsonReader): NonNullable<InheritedRow['target']> {
  return {
    what: target.requireOneOf('what', ['version', 'reaction', 'deletion']),
    writer: target.text('writer'),
    id: target.bytes('id', messageIdBytes),
    ...(target.has('editedAtMs') && { editedAtMs: target.requireInteger('editedAtMs', 0) }),
  }
}
