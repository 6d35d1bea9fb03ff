/**
 * The contents by which members share the join link of a group and forward join requests. They must be sent only to
 * clients that support message updates.
 */
import { expectLength, expectTimestampMs } from '../../../proto/codec.js'
import { linkSecretBytes, ownerKeyBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type * as wire from '../../../proto/wire.js'
import { expectMessageId, malformedError } from './read-fields.js'

/**
 * The rule for admitting people who have a group's join link.
 * - `by-hand`: a member must approve each request.
 * - `known`: contacts of a member are admitted automatically, and others need approval.
 * - `anybody`: everyone with the link is admitted at once.
 */
export type GroupEntry = 'by-hand' | 'known' | 'anybody'

export interface GroupLinkContent {
  readonly kind: 'group-link'
  /** The id of this change of the link: 16 random bytes. */
  readonly id: Uint8Array
  /** The secret and the admission rule of the current link. Undefined if the link was turned off. */
  readonly link: { readonly secret: Uint8Array; readonly entry: GroupEntry } | undefined
  /** When the link was changed, by the sender's clock. */
  readonly setAtMs: number
  /** The most recent former members of the group. No link admits them without approval. */
  readonly former: readonly string[]
}

export const formerNamesMax = 200

/**
 * A join request that a member has received and forwards to the other members. `knock` is the wire name of a join
 * request.
 */
export interface JoinRequestContent {
  readonly kind: 'knock'
  /** The id of the join request: 16 random bytes. */
  readonly id: Uint8Array
  readonly name: string
  /** The key of the requester's device that made the request. */
  readonly deviceKey: Uint8Array
  readonly sentAtMs: number
  /** The rule by which the sender has just added the requester. Absent while the request is pending. */
  readonly admitted?: GroupEntry
  /** The signed join request (`Knock` on the wire), not yet verified. */
  readonly request?: Uint8Array
}

/** All values of `GroupEntry`. */
export const groupEntries = ['by-hand', 'known', 'anybody'] as const
const entriesByWireNumber = [undefined, ...groupEntries] as const

export function writeGroupLink({
  id,
  link,
  setAtMs,
  former,
}: GroupLinkContent): wire.GroupLinkContent.$Properties {
  const linkFields = link && { secret: link.secret, entry: entriesByWireNumber.indexOf(link.entry) }
  return { id, ...linkFields, setAtMs, former: [...former] }
}

export function readGroupLink(message: wire.GroupLinkContent.$Properties): GroupLinkContent {
  const secret = message.secret ?? new Uint8Array()
  const entry = entriesByWireNumber[message.entry ?? 0]
  if (secret.length > 0 !== (entry !== undefined)) {
    throw malformedError('Link of a group: nobody could say who comes in by it.')
  }
  const former = (message.former ?? []).map(expectNormalName)
  if (former.length > formerNamesMax) throw malformedError('Link of a group: of too many names.')
  return {
    kind: 'group-link',
    id: expectMessageId(message.id, 'Link of a group'),
    link: entry && { secret: expectLength(secret, linkSecretBytes, 'Link of a group'), entry },
    setAtMs: expectTimestampMs(message.setAtMs, 'Link set at'),
    former,
  }
}

export function writeJoinRequestContent(
  content: JoinRequestContent,
): wire.KnockContent.$Properties {
  const { id, name, deviceKey: device, sentAtMs, admitted, request } = content
  const fields = { id, name, device, sentAtMs, admitted: entriesByWireNumber.indexOf(admitted) }
  return request === undefined ? fields : { ...fields, request }
}

export function readJoinRequestContent(message: wire.KnockContent.$Properties): JoinRequestContent {
  const admitted = entriesByWireNumber[message.admitted ?? 0]
  return {
    kind: 'knock',
    id: expectMessageId(message.id, 'Request to come in'),
    name: expectNormalName(message.name ?? ''),
    deviceKey: expectLength(message.device ?? new Uint8Array(), ownerKeyBytes, 'Device'),
    sentAtMs: expectTimestampMs(message.sentAtMs, 'Sent at'),
    ...(admitted && { admitted }),
    ...(message.request?.length && { request: message.request }),
  }
}
