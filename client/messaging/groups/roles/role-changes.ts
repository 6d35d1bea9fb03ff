/**
 * Queues our own changes of roles, and filters our other changes by what our role allows. `../commits/own-commits.ts`
 * commits both.
 */
import { describeReason } from '../../../../proto/reasons.js'
import { ClientError } from '../../../core/errors.js'
import { assertKeysTrusted } from '../../contacts/contacts.js'
import { isOwnUpkeepJustified } from '../../membership/device-upkeep.js'
import {
  hasKey,
  memberDevicesOf,
  memberNamesOf,
  requireGroupConversation,
} from '../../membership/group-states.js'
import { founderOf } from '../../membership/membership.js'
import {
  type GroupChange,
  giveUpChange,
  joinedUnreplacedGroups,
  pendingChangeRowKey,
  pendingChangesOf,
  queueGroupChange,
} from '../../membership/pending-changes.js'
import {
  adminSuccessorOf,
  assertPermission,
  hasPermission,
  isAdmin,
  isCommitAllowed,
} from '../../membership/permissions.js'
import {
  areSameSettings,
  type Device,
  type MemberRight,
  memberRights,
  type RoleClaim,
  type RoleSettings,
} from '../../mls/roles.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import { successionDelayMs } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { requireWritableGroup } from '../../send/outgoing-messages.js'
import type { GroupChangeRow, GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/** A change to the roles of a group. Omitted fields leave the roles as they are. */
export interface RoleChange {
  /**
   * The members who become admins. In a group without admins, any change turns admins on, with the creator as the
   * first.
   */
  readonly promote?: readonly string[] | undefined
  /** The admins who become ordinary members. At least one admin must remain. */
  readonly demote?: readonly string[] | undefined
  /**
   * The rights to grant to members who are not admins. When admins are first turned on, those members have all three.
   */
  readonly allow?: readonly MemberRight[] | undefined
  /** The rights to reserve for admins. */
  readonly restrict?: readonly MemberRight[] | undefined
}

const opposites = {
  promote: 'demote',
  demote: 'promote',
  allow: 'restrict',
  restrict: 'allow',
} as const

export function isRoleChange({ want }: Pick<GroupChangeRow, 'want'>): boolean {
  return want === 'succeed' || isRoleChangeByUser({ want })
}

/** Excludes the succession to a last admin, which a client asks for by itself. */
export function isRoleChangeByUser({ want }: Pick<GroupChangeRow, 'want'>): boolean {
  return want in opposites
}

/** Returns the claim with which the creator turns admins on. */
export function initialRoleClaim(creator: string): RoleClaim {
  return { admins: [creator], rights: memberRights, isFirst: true, requests: [] }
}

/**
 * Validates a change of roles and queues it for the next commit.
 * @throws ClientError `refused`, `unknown-name`, `invalid-input`, `key-changed`, or an error of the lookups
 */
export async function queueRoleChange(
  deps: MessengerDeps,
  key: string,
  change: RoleChange,
): Promise<void> {
  const { promote = [], demote = [], allow = [], restrict = [] } = change
  await stepWithLookups(deps, async (transaction) => {
    const group = requireWritableGroup(transaction, requireGroupConversation(transaction, key))
    assertPermission(group, deps.name, 'manage', 'change roles')
    const founder = founderOf(transaction, group)
    if (group.roles === undefined && founder !== deps.name) {
      throw new ClientError('refused', { code: 'creator-only', name: founder })
    }
    assertValidRoleChange(group, { promote, demote, allow, restrict })
    assertKeysTrusted(transaction, promote)
    // Any member can invite a name with a device that it does not list. That device must not get an admin's powers.
    const newAdmins = group.roles === undefined ? [deps.name, ...promote] : promote
    for (const { name, deviceKey } of group.members) {
      if (!newAdmins.includes(name) || deps.nameCache.isDeviceListed(name, deviceKey)) continue
      throw new ClientError('refused', { code: 'device-being-removed', name })
    }
    const wanted = Object.entries({ promote: newAdmins, demote, allow, restrict }).flatMap(
      ([want, names]) => names.map((name) => ({ want: want as keyof typeof opposites, name })),
    )
    for (const one of wanted) {
      transaction.remove(
        'pendingChanges',
        pendingChangeRowKey(group.key, { ...one, want: opposites[one.want] }),
      )
      queueGroupChange(deps, transaction, group.key, one)
    }
    const waiting = pendingChangesOf(transaction, group.key)
    if (roleSettingsAfterChanges(group, deps.name, waiting).admins.length === 0) {
      throw new ClientError('refused', { code: 'last-admin' })
    }
  })
}

function assertValidRoleChange(
  group: GroupRow,
  change: Record<keyof RoleChange, readonly string[]>,
): void {
  const { promote, demote, allow, restrict } = change
  const stranger = [...promote, ...demote].find((name) => !memberNamesOf(group).includes(name))
  if (stranger !== undefined) {
    throw new ClientError('unknown-name', { code: 'name-not-in-group', name: stranger })
  }
  const unknown = [...allow, ...restrict].find(
    (one) => !memberRights.some((right) => right === one),
  )
  if (unknown !== undefined) {
    throw new ClientError(
      'invalid-input',
      `'${unknown}' is not a right. The rights are ${memberRights.join(', ')}.`,
    )
  }
  const twice =
    promote.find((one) => demote.includes(one)) ?? allow.find((one) => restrict.includes(one))
  if (twice !== undefined) {
    throw new ClientError('invalid-input', `'${twice}' is named in two opposite changes.`)
  }
}

function roleSettingsAfterChanges(
  group: GroupRow,
  ownName: string,
  changes: readonly GroupChange[],
): RoleSettings {
  const before = group.roles ?? initialRoleClaim(ownName)
  const has = (want: GroupChange['want'], name: string): boolean =>
    changes.some((change) => change.want === want && change.name === name)
  if (has('succeed', ownName)) return { admins: [ownName], rights: before.rights }
  return {
    admins: memberNamesOf(group).filter(
      (name) => has('promote', name) || (before.admins.includes(name) && !has('demote', name)),
    ),
    rights: memberRights.filter(
      (right) => has('allow', right) || (before.rights.includes(right) && !has('restrict', right)),
    ),
  }
}

/** Whether the roles already reflect a change. */
export function isRoleChangeDone(group: GroupRow, ownName: string, change: GroupChange): boolean {
  if (group.roles === undefined) return false
  return areSameSettings(roleSettingsAfterChanges(group, ownName, [change]), group.roles)
}

/** Returns the claim of our next commit. Every commit in a group with admins has one, which shows that we know the roles. */
export function roleClaimForNextCommit(
  group: GroupRow,
  ownName: string,
  changes: readonly GroupChangeRow[],
): RoleClaim | undefined {
  if (group.roles === undefined && !changes.some(isRoleChange)) return undefined
  const requests = isAdmin(group, ownName) ? [] : changes.flatMap(({ request }) => request ?? [])
  return {
    ...roleSettingsAfterChanges(group, ownName, changes),
    isFirst: group.roles === undefined,
    requests,
  }
}

/**
 * Gives up the changes that our role does not allow, and returns the others. Automatic ones are dropped without a
 * warning, because an admin's device makes them.
 * @throws LookupNeeded
 */
export function filterAllowedChanges(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  changes: readonly GroupChangeRow[],
): GroupChangeRow[] {
  const allowed = changes.filter(
    (change) =>
      isOwnChangePermitted(deps, transaction, group, change) ||
      isOwnUpkeepJustified(deps, transaction, group, change, changes),
  )
  for (const change of changes.filter((one) => !allowed.includes(one))) {
    if (promotesPlantedDevice(group, change)) {
      giveUpChange(
        deps,
        transaction,
        change,
        describeReason({ code: 'device-being-removed', name: change.name }),
      )
    } else if (isByUser(group, deps.name, change)) {
      giveUpChange(
        deps,
        transaction,
        change,
        describeReason({ code: 'admins-only', action: 'do that' }),
      )
    } else transaction.remove('pendingChanges', change.key)
  }
  // The commit by which a member takes over as admin may change nothing else.
  const succession = allowed.filter(({ want }) => want === 'succeed')
  return succession.length > 0 ? succession : allowed
}

/** Whether a member has planted a device under the name since the user asked for its promotion. */
function promotesPlantedDevice(group: GroupRow, { want, name }: GroupChange): boolean {
  return (
    want === 'promote' &&
    memberDevicesOf(group, name).some((key) => hasKey(group.planted ?? [], key))
  )
}

function isByUser(group: GroupRow, ownName: string, change: GroupChangeRow): boolean {
  const { want, name, deviceKey } = change
  if (want === 'add') return deviceKey === undefined
  if (want !== 'remove') return want in opposites
  return group.removals?.some((one) => one.name === name && one.by === ownName) ?? false
}

function isOwnChangePermitted(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  change: GroupChangeRow,
): boolean {
  const { name: sender } = deps
  const { want, name, request } = change
  if (want === 'succeed') {
    const commit = {
      sender,
      added: [],
      removed: [],
      claim: roleClaimForNextCommit(group, sender, [change]),
    }
    return !hasPermission(group, sender, 'manage') && isCommitAllowed(deps, reading, group, commit)
  }
  if (hasPermission(group, sender, 'manage')) return !promotesPlantedDevice(group, change)
  if (isRoleChange(change)) return false
  if (name === sender) return true
  if (want === 'renew') return request !== undefined
  return (
    want === 'add' && hasPermission(group, sender, 'invite') && !memberNamesOf(group).includes(name)
  )
}

/** Returns the groups in which we appear to be the successor of the admins. The commit looks their registrations up again. */
export function adminSuccessionDueTimes({
  transactions,
  mail,
  name: ownName,
}: MessengerDeps): WorkQueue[] {
  const isUnlisted = ({ name, deviceKey }: Device): boolean => {
    const answer = mail.remembered(name)
    return answer !== undefined && !hasKey(answer.addressee?.devices ?? [], deviceKey)
  }
  return joinedUnreplacedGroups(transactions)
    .filter((group) => !hasPermission(group, ownName, 'manage'))
    .filter(
      ({ key }) =>
        transactions.find(
          'pendingChanges',
          pendingChangeRowKey(key, { want: 'succeed', name: ownName }),
        ) === undefined,
    )
    .filter((group) => adminSuccessorOf(transactions, group, isUnlisted) === ownName)
    .map(({ key }) => ({ queue: key, dueAtMs: 0 }))
}

export function runAdminSuccession(deps: MessengerDeps, key: string): Promise<void> {
  const wanted = { want: 'succeed', name: deps.name, delayMs: successionDelayMs } as const
  return deps.transactions.step(async (transaction) =>
    queueGroupChange(deps, transaction, key, wanted),
  )
}
