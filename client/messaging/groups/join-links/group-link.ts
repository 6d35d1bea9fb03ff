/**
 * Manages a group's join link, whose holders can ask members to add them. Admins manage the link, or any member if the
 * group has no admins. `door` is the stored name of the link's state.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { formatGroupLink, linkNamesMax, markOf } from '../../../../proto/invites/group-link.js'
import { linkSecretBytes, messageIdBytes } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import { reactingNames } from '../../contacts/reacting-devices.js'
import { formerNamesMax, type GroupEntry, type GroupLinkContent } from '../../content/group-door.js'
import { conversationOf } from '../../conversations/views.js'
import type { Member } from '../../mls/group.js'
import type { Scene } from '../../receive/scene.js'
import { formerLinksMax } from '../../runtime/limits.js'
import { isFromFuture, type MessengerParts } from '../../runtime/messenger-parts.js'
import { expectWriting, queueContent } from '../../send/outgoing-messages.js'
import type { ConversationRow, DoorPart, GroupRow, LinkPart } from '../../store/message-store.js'
import type { Transaction } from '../../store/transactions.js'
import { expectGroup, hasKey, namesOf } from '../group-states.js'
import { expectAllowed, may } from '../roles/permissions.js'

/** A change to the join link of a group. */
export interface LinkChange {
  /**
   * The rule for approving join requests, or `'nobody'` to revoke the link. If omitted, the current rule stays, or
   * `'known'` applies if the group has no link.
   */
  readonly entry?: GroupEntry | 'nobody'
  /** If true, a new link replaces the current one, which stops working. */
  readonly isNew?: boolean
}

export async function changeLink(
  parts: MessengerParts,
  key: string,
  { entry, isNew = false }: LinkChange,
): Promise<void> {
  const { transactions, random, timeMs } = parts
  await transactions.step(async (transaction) => {
    const row = expectGroup(transaction, key)
    const group = expectWriting(transaction, row)
    expectAllowed(group, parts.name, 'manage', 'change its link')
    const before = row.door?.link
    if (entry === 'nobody' && before === undefined) return
    const secret = before && !isNew ? before.secret : random(linkSecretBytes)
    const link =
      entry === 'nobody' ? undefined : { secret, entry: entry ?? before?.entry ?? 'known' }
    if (link && before && !isNew && link.entry === before.entry) return
    const seenAtMs = row.door?.setAtMs ?? 0
    const content: GroupLinkContent = {
      kind: 'group-link',
      id: random(messageIdBytes),
      link,
      // The change is dated after the one that it replaces, so that it wins even if the clocks disagree.
      setAtMs: Math.max(timeMs(), isFromFuture(parts, seenAtMs) ? 0 : seenAtMs + 1),
      former: row.formerMembers ?? [],
    }
    putDoor(parts, transaction, row, content)
    const names = await reactingNames(parts, transaction, group, namesOf(group))
    await queueContent(parts, transaction, group, content, { names })
  })
}

/** Returns the join link of a group as text, or undefined if the group has none. */
export function linkOf(parts: MessengerParts, key: string): Promise<string | undefined> {
  return parts.transactions.step(async (transaction) => {
    const row = expectGroup(transaction, key)
    if (row.door?.link === undefined) return undefined
    const { secret } = row.door.link
    const group = expectWriting(transaction, row)
    expectAllowed(group, parts.name, 'invite', 'share its link')
    const all = new Set([parts.name, row.creator, ...namesOf(group)])
    const members = [...all].filter(
      (name) => namesOf(group).includes(name) && may(group, name, 'invite'),
    )
    // The link names only members whose clients support join requests.
    const names = await reactingNames(parts, transaction, group, members)
    if (names.length === 0) {
      const sentence =
        'One of your other devices runs an older version of Rookery without group links.'
      throw new ClientError('refused', `${sentence} Update it first.`)
    }
    return formatGroupLink(parts.federationId, {
      secret,
      mark: markOf(secret, hexToBytes(group.key)),
      names: names.slice(0, linkNamesMax),
      title: row.title,
    })
  })
}

/** Handles another member's change of the link. The latest change wins, regardless of the order of arrival. */
export function takeGroupLink(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation, group }: Pick<Scene, 'conversation' | 'group'>,
  content: GroupLinkContent,
): void {
  if (conversation.kind !== 'group') return
  // The names that were removed before we joined are recorded too. Otherwise this device would admit them again.
  const known = [...(conversation.formerMembers ?? []), ...namesOf(group)]
  const others = content.former.filter((name) => !known.includes(name))
  const formerMembers = [...others, ...(conversation.formerMembers ?? [])].slice(-formerNamesMax)
  const row = others.length === 0 ? conversation : { ...conversation, formerMembers }
  putDoor(parts, transaction, row, content)
}

function putDoor(
  parts: MessengerParts,
  transaction: Transaction,
  row: ConversationRow,
  { id, link, setAtMs }: GroupLinkContent,
): void {
  const before = row.door
  const isNext = before && isFromFuture(parts, before.setAtMs) && !isFromFuture(parts, setAtMs)
  const isLater = before === undefined || isNext || isAfter({ id, setAtMs }, before)
  const present = isLater ? link : before.link
  const isSame = before?.link && present && equalBytes(before.link.secret, present.secret)
  const knocks = before?.knocks ?? []
  const door: DoorPart = {
    ...(isLater ? { id, setAtMs } : { id: before.id, setAtMs: before.setAtMs }),
    ...(present && { link: present }),
    former: formerOf(before, isLater ? before?.link : link, present),
    // Unchecked requests that came with the previous link must not be approved by the rule of the new one.
    knocks: isSame ? knocks : knocks.filter(({ state }) => state !== 'unchecked'),
    ...(before?.knocksOfDay && { knocksOfDay: before.knocksOfDay }),
  }
  const changed = { ...row, door }
  transaction.put('conversations', changed)
  if (!isLater) return
  const conversation = conversationOf(transaction, changed, parts.name)
  transaction.tell({ kind: 'group-changed', conversation })
}

function isAfter(
  one: Pick<DoorPart, 'id' | 'setAtMs'>,
  other: Pick<DoorPart, 'id' | 'setAtMs'>,
): boolean {
  if (one.setAtMs !== other.setAtMs) return one.setAtMs > other.setAtMs
  return bytesToHex(one.id) > bytesToHex(other.id)
}

/** Returns the secrets of recently revoked links. A request with one of them is told that the link was withdrawn. */
function formerOf(
  before: DoorPart | undefined,
  ended: LinkPart | undefined,
  present: LinkPart | undefined,
): readonly Uint8Array[] {
  const secrets = [...(before?.former ?? []), ...(ended ? [ended.secret] : [])]
  const isOther = (one: Uint8Array, i: number) =>
    !(present && equalBytes(one, present.secret)) && !hasKey(secrets.slice(i + 1), one)
  return secrets.filter(isOther).slice(-formerLinksMax)
}

/** Sends the join link and the list of former members to newly added devices, which know neither. */
export async function tellLink(
  parts: MessengerParts,
  transaction: Transaction,
  { key, conversation }: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  const { door, formerMembers: former = [] } = transaction.find('conversations', conversation) ?? {}
  const group = transaction.find('groups', key)
  if (group === undefined || added.length === 0) return
  if (door === undefined && former.length === 0) return
  // Without a link the time is 1, so that any real link is newer.
  const { id, link, setAtMs } = door ?? { id: parts.random(messageIdBytes), setAtMs: 1 }
  const names = [...new Set(added.map(({ name }) => name))]
  const knowing = await reactingNames(parts, transaction, group, names)
  if (knowing.length === 0) return
  const devices = added.map(({ deviceKey }) => deviceKey)
  await queueContent(
    parts,
    transaction,
    group,
    { kind: 'group-link', id, link, setAtMs, former },
    {
      names: knowing,
      devices,
    },
  )
}
