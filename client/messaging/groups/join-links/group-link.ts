/**
 * Manages a group's join link, whose holders can ask members to add them. Admins manage the link, or any member if the
 * group has no admins. `door` is the stored name of the link's state.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import {
  formatGroupLink,
  groupFingerprintOf,
  linkNamesMax,
} from '../../../../proto/invites/group-link.js'
import { linkSecretBytes, messageIdBytes } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import type { MessageContext } from '../../account/message-context.js'
import {
  formerNamesMax,
  type GroupEntry,
  type GroupLinkContent,
} from '../../content/group-link-content.js'
import { assertNotNotes, conversationOf } from '../../conversations/conversation-view.js'
import { namesSupportingUpdates } from '../../legacy/update-support.js'
import { hasKey, memberNamesOf, requireGroupConversation } from '../../membership/group-states.js'
import { dropPendingAdditions } from '../../membership/pending-changes.js'
import { assertPermission, hasPermission } from '../../membership/permissions.js'
import { formerLinksMax } from '../../runtime/limits.js'
import { isFromFuture, type MessengerDeps } from '../../runtime/messenger-deps.js'
import { encryptAndQueueSetting, requireWritableGroup } from '../../send/outgoing-messages.js'
import type {
  ConversationRow,
  JoinLinkState,
  StoredJoinLink,
} from '../../store/rows/conversation-rows.js'
import type { Transaction } from '../../store/transactions.js'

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
  deps: MessengerDeps,
  key: string,
  { entry, isNew = false }: LinkChange,
): Promise<void> {
  const { transactions, random, timeMs } = deps
  await transactions.step(async (transaction) => {
    const row = requireGroupConversation(transaction, key)
    const group = requireWritableGroup(transaction, row)
    assertPermission(group, deps.name, 'manage', 'change its link')
    assertNotNotes(transaction, key, deps.name)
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
      setAtMs: Math.max(timeMs(), isFromFuture(deps, seenAtMs) ? 0 : seenAtMs + 1),
      former: row.formerMembers ?? [],
    }
    applyLinkChange(deps, transaction, row, content)
    const names = await namesSupportingUpdates(deps, transaction, group, memberNamesOf(group))
    await encryptAndQueueSetting(deps, transaction, group, content, { names })
  })
}

/** Returns the join link of a group as text, or undefined if the group has none. */
export function readJoinLink(deps: MessengerDeps, key: string): Promise<string | undefined> {
  return deps.transactions.step(async (transaction) => {
    const row = requireGroupConversation(transaction, key)
    if (row.door?.link === undefined) return undefined
    const { secret } = row.door.link
    const group = requireWritableGroup(transaction, row)
    assertPermission(group, deps.name, 'invite', 'share its link')
    const all = new Set([deps.name, row.creator, ...memberNamesOf(group)])
    const members = [...all].filter(
      (name) => memberNamesOf(group).includes(name) && hasPermission(group, name, 'invite'),
    )
    // The link names only members whose clients support join requests.
    const names = await namesSupportingUpdates(deps, transaction, group, members)
    if (names.length === 0) {
      const sentence =
        'One of your other devices runs an older version of Rookery without group links.'
      throw new ClientError('refused', `${sentence} Update it first.`)
    }
    return formatGroupLink(deps.federationId, {
      secret,
      mark: groupFingerprintOf(secret, hexToBytes(group.key)),
      names: names.slice(0, linkNamesMax),
      title: row.title,
    })
  })
}

/** Handles another member's change of the link. The latest change wins, regardless of the order of arrival. */
export function handleLinkChange(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, group }: Pick<MessageContext, 'conversation' | 'group'>,
  content: GroupLinkContent,
): void {
  if (conversation.kind !== 'group') return
  // The names that were removed before we joined are recorded too. Otherwise this device would admit them again.
  const known = [...(conversation.formerMembers ?? []), ...memberNamesOf(group)]
  const others = content.former.filter((name) => !known.includes(name))
  const formerMembers = [...others, ...(conversation.formerMembers ?? [])].slice(-formerNamesMax)
  const row = others.length === 0 ? conversation : { ...conversation, formerMembers }
  applyLinkChange(deps, transaction, row, content)
}

function applyLinkChange(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationRow,
  { id, link, setAtMs }: GroupLinkContent,
): void {
  const before = row.door
  const replacesFutureSetting =
    before && isFromFuture(deps, before.setAtMs) && !isFromFuture(deps, setAtMs)
  const isLater =
    before === undefined || replacesFutureSetting || isNewerLinkState({ id, setAtMs }, before)
  const present = isLater ? link : before.link
  const isSame = before?.link && present && equalBytes(before.link.secret, present.secret)
  const knocks = (before?.knocks ?? []).map((knock) => {
    const { admitted = 'by-hand', ...undecided } = knock
    const isCovered = isSame && [admitted, 'anybody'].includes(present.entry)
    if (admitted === 'by-hand' || isCovered) return knock
    // The request may have overtaken this change, so an approval by the former rule is withdrawn.
    dropPendingAdditions(transaction, row.key, knock.name)
    return undecided
  })
  const door: JoinLinkState = {
    ...(isLater ? { id, setAtMs } : { id: before.id, setAtMs: before.setAtMs }),
    ...(present && { link: present }),
    former: revokedSecretsOf(before, isLater ? before?.link : link, present),
    // Unchecked requests that came with the previous link must not be approved by the rule of the new one.
    knocks: isSame ? knocks : knocks.filter(({ state }) => state !== 'unchecked'),
    ...(before?.knocksOfDay && { knocksOfDay: before.knocksOfDay }),
  }
  const changed = { ...row, door }
  transaction.put('conversations', changed)
  if (!isLater) return
  const conversation = conversationOf(transaction, changed, deps.name)
  transaction.emitAfterCommit({ kind: 'group-changed', conversation })
}

function isNewerLinkState(
  one: Pick<JoinLinkState, 'id' | 'setAtMs'>,
  other: Pick<JoinLinkState, 'id' | 'setAtMs'>,
): boolean {
  if (one.setAtMs !== other.setAtMs) return one.setAtMs > other.setAtMs
  return bytesToHex(one.id) > bytesToHex(other.id)
}

/** Returns the secrets of recently revoked links. A request with one of them is told that the link was withdrawn. */
function revokedSecretsOf(
  before: JoinLinkState | undefined,
  ended: StoredJoinLink | undefined,
  present: StoredJoinLink | undefined,
): readonly Uint8Array[] {
  const secrets = [...(before?.former ?? []), ...(ended ? [ended.secret] : [])]
  const isOther = (one: Uint8Array, i: number) =>
    !(present && equalBytes(one, present.secret)) && !hasKey(secrets.slice(i + 1), one)
  return secrets.filter(isOther).slice(-formerLinksMax)
}
