/** Parses and validates a stored message, as a backup or a history transfer contains it. */

import { RefusedError } from '../../proto/errors.js'
import { parameterNamesOf, type Reason } from '../../proto/reasons.js'
import type { AttachedFile } from '../messaging/content/attached-file.js'
import type { MessageLifetime } from '../messaging/content/message-lifetime.js'
import { type AlbumPart, expectAlbumPart } from '../messaging/content/message-presentation.js'
import { deliveryStates } from '../messaging/conversations/delivery-states.js'
import type {
  Delivery,
  HistoryRow,
  MessageVersion,
  NoteKind,
  Reactions,
} from '../messaging/store/rows/history-rows.js'
import type { JsonReader } from './json-reader.js'

export function parseMessageLifetime(lifetime: JsonReader): MessageLifetime {
  return {
    seconds: lifetime.requireInteger('seconds'),
    setAtMs: lifetime.requireInteger('setAtMs'),
  }
}

const noteKinds: readonly NoteKind[] = [
  ...(['created', 'joined', 'joined-later', 'added', 'removed', 'left', 'renamed'] as const),
  ...(['recreated', 'messages-lost', 'key-changed', 'lifetime', 'unknown-members'] as const),
  ...(['promoted', 'demoted', 'rights', 'picture'] as const),
]

export function parseHistoryRow(row: JsonReader): HistoryRow {
  const note = row.readIfPresent('note', (one) => one.requireOneOf('note', noteKinds))
  const names = row.readIfPresent('names', (one) => one.requireStringList('names'))
  const replyTo = row.readIfPresent('replyTo', (one) => one.bytes('replyTo'))
  const isDoubtful = row.readIfPresent('isDoubtful', (one) => one.requireBoolean('isDoubtful'))
  const isAfterRemoval = row.readIfPresent('isAfterRemoval', (one) =>
    one.requireBoolean('isAfterRemoval'),
  )
  const deliveries = row.readIfPresent('deliveries', (one) =>
    parseDeliveries(one.nestedReader('deliveries')),
  )
  const file = row.readIfPresent('file', (one) => parseAttachedFile(one.nestedReader('file')))
  const isForwarded = row.readIfPresent('isForwarded', (one) => one.requireBoolean('isForwarded'))
  const album = row.readIfPresent('album', (one) =>
    parseAlbumPart(one.nestedReader('album'), file !== undefined),
  )
  const versions = row.readIfPresent('versions', (one) => one.list('versions', parseMessageVersion))
  const lostEditAtMs = row.readIfPresent('lostEditAtMs', (one) =>
    one.requireInteger('lostEditAtMs'),
  )
  const isDeleted = row.readIfPresent('isDeleted', (one) => one.requireBoolean('isDeleted'))
  const isBrought = row.readIfPresent('isBrought', (one) => one.requireBoolean('isBrought'))
  const lifetime = row.readIfPresent('lifetime', (one) =>
    parseMessageLifetime(one.nestedReader('lifetime')),
  )
  const endsAtMs = row.readIfPresent('endsAtMs', (one) => one.requireInteger('endsAtMs'))
  const reactions = row.readIfPresent('reactions', (one) =>
    parseReactions(one.nestedReader('reactions')),
  )
  return {
    key: row.text('key'),
    shelf: row.text('shelf'),
    place: row.requireInteger('place'),
    conversation: row.text('conversation'),
    kind: row.requireOneOf('kind', ['text', 'note']),
    direction: row.requireOneOf('direction', ['in', 'out']),
    sender: row.text('sender'),
    id: row.bytes('id'),
    text: row.text('text'),
    sentAtMs: row.requireInteger('sentAtMs'),
    arrivedAtMs: row.requireInteger('arrivedAtMs'),
    ...(note !== undefined && { note }),
    ...(names !== undefined && { names }),
    ...(replyTo !== undefined && { replyTo }),
    ...(isDoubtful !== undefined && { isDoubtful }),
    ...(isAfterRemoval !== undefined && { isAfterRemoval }),
    ...(deliveries !== undefined && { deliveries }),
    ...(reactions !== undefined && { reactions }),
    ...(file !== undefined && { file }),
    ...(isForwarded && { isForwarded }),
    ...(album !== undefined && { album }),
    ...(versions !== undefined && { versions }),
    ...(lostEditAtMs !== undefined && { lostEditAtMs }),
    ...(isDeleted !== undefined && { isDeleted }),
    ...(isBrought !== undefined && { isBrought }),
    ...(lifetime !== undefined && { lifetime }),
    ...(endsAtMs !== undefined && { endsAtMs }),
  }
}

function parseAttachedFile(file: JsonReader): AttachedFile {
  const preview = file.readIfPresent('preview', (one) => one.bytes('preview'))
  const width = file.readIfPresent('width', (one) => one.requireInteger('width'))
  const height = file.readIfPresent('height', (one) => one.requireInteger('height'))
  const durationMs = file.readIfPresent('durationMs', (one) => one.requireInteger('durationMs'))
  return {
    id: file.bytes('id'),
    key: file.bytes('key'),
    node: file.bytes('node'),
    size: file.requireInteger('size'),
    pieces: file.requireInteger('pieces'),
    type: file.text('type'),
    name: file.text('name'),
    ...(preview !== undefined && { preview }),
    ...(width !== undefined && { width }),
    ...(height !== undefined && { height }),
    ...(durationMs !== undefined && { durationMs }),
  }
}

function parseAlbumPart(album: JsonReader, hasFile: boolean): AlbumPart<Uint8Array> {
  const [index, count] = [album.requireInteger('index'), album.requireInteger('count')]
  try {
    return expectAlbumPart({ id: album.bytes('id'), index, count }, hasFile)
  } catch (cause) {
    throw cause instanceof RefusedError ? new RangeError(cause.message, { cause }) : cause
  }
}

function parseMessageVersion(version: JsonReader): MessageVersion {
  return {
    id: version.bytes('id'),
    text: version.text('text'),
    atMs: version.requireInteger('atMs'),
  }
}

function parseReactions(reactions: JsonReader): Reactions {
  const entries = reactions.memberNames().map((name) => {
    const reaction = reactions.nestedReader(name)
    return [name, { emoji: reaction.text('emoji'), atMs: reaction.requireInteger('atMs') }] as const
  })
  return Object.fromEntries(entries)
}

/** Returns undefined for a code that a later version has added. */
function parseReason(reason: JsonReader): Reason | undefined {
  const code = reason.text('code')
  const parameters = parameterNamesOf(code)?.map((name) => [name, reason.text(name)])
  return parameters && { code, ...Object.fromEntries(parameters) }
}

function parseDeliveries(deliveries: JsonReader): Record<string, Delivery> {
  const entries = deliveries.memberNames().map((name): [string, Delivery] => {
    const delivery = deliveries.nestedReader(name)
    const state = delivery.requireOneOf('state', deliveryStates)
    const reason = delivery.readIfPresent('reason', (one) => one.text('reason'))
    const translatable = delivery.readIfPresent('translatable', (one) =>
      parseReason(one.nestedReader('translatable')),
    )
    const isConfirmed = delivery.readIfPresent('isConfirmed', (one) =>
      one.requireBoolean('isConfirmed'),
    )
    return [
      name,
      {
        state,
        ...(reason !== undefined && { reason }),
        ...(translatable && { translatable }),
        ...(isConfirmed === false && { isConfirmed }),
      },
    ]
  })
  return Object.fromEntries(entries)
}
