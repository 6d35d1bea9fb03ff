/** What members of a group tell each other about its link, and about who has it. Only programs that know reactions may get it. */
import { expectLength, expectTime } from '../../../proto/codec.js'
import { linkSecretBytes, ownerKeyBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type * as wire from '../../../proto/wire.js'
import { malformed, readId } from './read-fields.js'

/** by-hand: whom a member lets in; known: also whoever is a contact of a member; anybody: at once. */
export type GroupEntry = 'by-hand' | 'known' | 'anybody'

export interface GroupLinkContent {
  readonly kind: 'group-link'
  /** 16 random bytes. */
  readonly id: Uint8Array
  /** What the link has; undefined: there is none any more. */
  readonly link: { readonly secret: Uint8Array; readonly entry: GroupEntry } | undefined
  /** By the sender's clock. */
  readonly setAtMs: number
  /** Names that were in the group and are out, the last ones: no link lets them in by itself. */
  readonly former: readonly string[]
}

export const formerNamesMax = 200

/** Somebody asks a member to be let in, who tells the others. */
export interface KnockContent {
  readonly kind: 'knock'
  /** 16 random bytes. */
  readonly id: Uint8Array
  readonly name: string
  /** One of the name's, which has knocked. */
  readonly deviceKey: Uint8Array
  readonly sentAtMs: number
  /** Absent: the name waits. Else the sender has just added it, by this rule. */
  readonly admitted?: GroupEntry
  /** The signed `Knock`, not yet verified. */
  readonly request?: Uint8Array
}

/** All values of `GroupEntry`. */
export const groupEntries = ['by-hand', 'known', 'anybody'] as const
const numbered = [undefined, ...groupEntries] as const

export function writeGroupLink({
  id,
  link,
  setAtMs,
  former,
}: GroupLinkContent): wire.GroupLinkContent.$Properties {
  const said = link && { secret: link.secret, entry: numbered.indexOf(link.entry) }
  return { id, ...said, setAtMs, former: [...former] }
}

export function readGroupLink(message: wire.GroupLinkContent.$Properties): GroupLinkContent {
  const secret = message.secret ?? new Uint8Array()
  const entry = numbered[message.entry ?? 0]
  if (secret.length > 0 !== (entry !== undefined)) {
    throw malformed('Link of a group: nobody could say who comes in by it.')
  }
  const former = (message.former ?? []).map(expectNormalName)
  if (former.length > formerNamesMax) throw malformed('Link of a group: of too many names.')
  return {
    kind: 'group-link',
    id: readId(message.id, 'Link of a group'),
    link: entry && { secret: expectLength(secret, linkSecretBytes, 'Link of a group'), entry },
    setAtMs: expectTime(message.setAtMs, 'Link set at'),
    former,
  }
}

export function writeKnock(content: KnockContent): wire.KnockContent.$Properties {
  const { id, name, deviceKey: device, sentAtMs, admitted, request } = content
  const fields = { id, name, device, sentAtMs, admitted: numbered.indexOf(admitted) }
  return request === undefined ? fields : { ...fields, request }
}

export function readKnock(message: wire.KnockContent.$Properties): KnockContent {
  const admitted = numbered[message.admitted ?? 0]
  return {
    kind: 'knock',
    id: readId(message.id, 'Request to come in'),
    name: expectNormalName(message.name ?? ''),
    deviceKey: expectLength(message.device ?? new Uint8Array(), ownerKeyBytes, 'Device'),
    sentAtMs: expectTime(message.sentAtMs, 'Sent at'),
    ...(admitted && { admitted }),
    ...(message.request?.length && { request: message.request }),
  }
}
