/** Replaces the MLS group of a conversation by a new one with the same members. */

import { hexToBytes } from '../../../proto/basics/bytes.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { assertKeysTrusted, hasKeyChanged } from '../contacts/contacts.js'
import { assertNotSuspended } from '../contacts/suspended-names.js'
import { formerNamesMax } from '../content/group-link-content.js'
import { addSystemMessage } from '../conversations/history.js'
import { sequencerGoneReason } from '../legacy/recreation-reasons.js'
import { latestSuccessorKeyOf } from '../legacy/successor-chain.js'
import { acceptSuccessor } from '../legacy/successors.js'
import {
  activeGroupOf,
  hasKey,
  memberDevicesOf,
  memberNamesOf,
} from '../membership/group-states.js'
import { recipientNamesWithOwn } from '../membership/membership.js'
import { isRemovalQueued } from '../membership/pending-changes.js'
import { assertPermission, isAdmin, mayRecreateGroup } from '../membership/permissions.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { isRetryable, newRequestDeadline } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import { groupPictures } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { notifyNameOfRemoval } from './announced-removals.js'
import { putNewGroupConversation } from './change-group.js'
import { keepAsMemberWithoutDevice } from './departures.js'
import { createDirectGroup } from './new-direct-conversation.js'
import type { AddableDevice } from './new-group.js'
import { createMlsGroup, fetchKeyPackagesOf, gatherKeyPackages } from './new-group.js'
import { initialRoleClaim } from './roles/role-changes.js'
import { sendSharedSettings } from './shared-settings.js'

/**
 * Continues a conversation in a new MLS group when the old one cannot continue, because its sequencer is gone for good
 * or one of its commits cannot be applied. The old group is notified, and is still read for as long as members write in
 * it.
 * @returns The key of the conversation that continues.
 */
export async function continueInNewMlsGroup(
  deps: MessengerDeps,
  key: string,
  reason: string,
): Promise<string> {
  const { transactions, name } = deps
  const row = transactions.find('conversations', key)
  const old = activeGroupOf(transactions, row)
  if (row === undefined || old === undefined) {
    throw new ClientError('unknown-name', 'Conversation not found.')
  }
  if (
    old.roles &&
    !(await stepWithLookups(deps, async (reading) => mayRecreateGroup(deps, reading, old, name)))
  ) {
    assertPermission(old, name, 'manage', 'recreate it')
  }
  const others = recipientNamesWithOwn(old).filter((one) => one !== name)
  const isAutomatic = reason === sequencerGoneReason
  if (!isAutomatic) assertKeysTrusted(transactions, others)
  // The members would decline the new group.
  assertNotSuspended(deps)
  const gathered =
    row.kind === 'pair'
      ? { members: await gatherKeyPackages(deps, others, newRequestDeadline(deps)), absent: [] }
      : await gatherSuccessorMembers(deps, old)
  return stepWithLookups(deps, async (transaction) => {
    const before = transaction.find('conversations', key)
    const current = transaction.find('groups', old.key)
    if (before === undefined || current === undefined) {
      throw new ClientError('refused', { code: 'conversation-changed' })
    }
    if (row.kind === 'pair') {
      // The peer's new group may have arrived while we fetched key packages.
      if (current.isSuperseded && activeGroupOf(transaction, before)) return key
      for (const former of before.groups.flatMap((one) => transaction.find('groups', one) ?? []))
        transaction.put('groups', { ...former, isSuperseded: true })
      await createDirectGroup(deps, transaction, others[0] ?? '', gathered.members)
      return key
    }
    // A successor or a removal may have arrived while we fetched key packages.
    const continued = latestSuccessorKeyOf(transaction, key)
    if (continued !== key) return continued
    const remaining = namesForSuccessorGroup(transaction, current)
    const members = gathered.members.filter((member) => remaining.includes(member.name))
    const { kind, title } = row
    const claim = current.roles && {
      ...initialRoleClaim(name),
      admins: isAdmin(current, name) ? current.roles.admins : [name],
      rights: current.roles.rights,
    }
    const group = await createMlsGroup(deps, transaction, { kind, title, members, claim })
    await putNewGroupConversation(deps, transaction, group, title)
    const next = transaction.find('conversations', group.key)
    const { lifetime } = before
    const gone = memberNamesOf(current).filter((one) => !remaining.includes(one))
    const former = [...(before.formerMembers ?? []), ...gone].slice(-formerNamesMax)
    const formerMembers = former.length > 0 ? former : undefined
    const picture = groupPictures.find(transaction, old.key)
    if (picture) groupPictures.put(transaction, group.key, picture)
    if (next && (lifetime || formerMembers || picture)) {
      const kept = { ...(lifetime && { lifetime }), ...(formerMembers && { formerMembers }) }
      transaction.put('conversations', { ...next, ...kept })
      await sendSharedSettings(deps, transaction, group.key, group.members)
    }
    const note = { kind: 'group-note', note: 'recreated', text: reason } as const
    await encryptAndQueueContent(
      deps,
      transaction,
      current,
      {
        ...note,
        groupId: hexToBytes(group.key),
      },
      { isLasting: true },
    )
    for (const absent of gathered.absent.filter((one) => remaining.includes(one)))
      keepAsMemberWithoutDevice(deps, transaction, group.key, absent)
    if (isAutomatic) {
      await acceptSuccessor(deps, transaction, key, { key: group.key, by: name })
      return group.key
    }
    for (const removal of current.removals ?? [])
      if (removal.by === name) await notifyNameOfRemoval(deps, transaction, key, removal.name)
    transaction.put('conversations', { ...before, successor: group.key })
    for (const conversation of [key, group.key]) {
      addSystemMessage(deps, transaction, {
        conversation,
        note: 'recreated',
        sender: name,
        text: reason,
      })
    }
    return group.key
  })
}

/** Returns the names that belong in a successor, including our own. */
function namesForSuccessorGroup(reading: RowReader, group: GroupRow): string[] {
  const names = [...readerNamesOf(reading, group), ...(group.awaited ?? [])]
  return names.filter((name) => !isRemovalQueued(reading, group.key, name))
}

interface SuccessorMembers {
  readonly members: readonly AddableDevice[]
  /**
   * The names that cannot be added now, for example because their home node is the one that is gone or their key is not
   * accepted.
   */
  readonly absent: readonly string[]
}

/**
 * Fetches key packages for a successor. Retired names are left out.
 * @throws ClientError if no member can be reached, and as `gatherKeyPackages`
 */
async function gatherSuccessorMembers(
  deps: MessengerDeps,
  group: GroupRow,
): Promise<SuccessorMembers> {
  const { transactions } = deps
  const deadline = newRequestDeadline(deps)
  const absent = [...(group.awaited ?? [])]
  const failures: unknown[] = []
  const packagesOf = async (name: string) => {
    try {
      const packages = await fetchKeyPackagesOf(deps, name, deadline)
      const contact = transactions.find('contacts', name)
      if (contact === undefined || !hasKeyChanged(contact)) return packages
      // A device that is verified in the old group needs no trust in the new key.
      const known = packages.filter(
        ({ deviceKey }) =>
          hasKey(memberDevicesOf(group, name), deviceKey) &&
          !hasKey(group.unchecked ?? [], deviceKey),
      )
      if (known.length > 0) return known
    } catch (error) {
      if (error instanceof ClientError && error.code === 'unknown-name') return []
      if (isRetryable(error)) failures.push(error)
    }
    absent.push(name)
    return []
  }
  const others = namesForSuccessorGroup(transactions, group).filter(
    (name) => name !== deps.name && !absent.includes(name),
  )
  const members = (await Promise.all(others.map(packagesOf))).flat()
  if (members.length === 0 && failures.length > 0) throw failures[0]
  members.push(...(await gatherKeyPackages(deps, [], newRequestDeadline(deps))))
  if (members.length < groupDevicesMax) return { members, absent }
  throw new ClientError('invalid-input', {
    code: 'group-too-large',
    limit: String(groupDevicesMax),
  })
}
