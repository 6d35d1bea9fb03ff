/** Events in groups, with and without admins. Each one updates the ledger's record of members. */
import { ClientError } from '../../client/core/errors.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { Conversation } from '../../client/messaging/events.js'
import { type MemberRight, memberRights } from '../../client/messaging/mls/roles.js'
import type { Device } from './device.js'
import type { RequestedChange } from './group-changes.js'
import type { Life, Occasion } from './life.js'
import { groupsOf, may } from './resident.js'
import { others, somebody } from './somebody.js'
import { trace } from './traces.js'

/** A group as one member's device shows it. */
export interface Membership {
  readonly device: Device
  readonly group: Conversation
}

/** Picks an online user and one of their groups. If `right` is given, the user has that right in the group. */
export async function someGroup(
  life: Life,
  right?: MemberRight | 'manage',
): Promise<Membership | undefined> {
  const { rights } = life.ledger
  const found: Membership[] = []
  for (const { first: device, name, isStranger } of life.here) {
    if (isStranger || !device.isOpen) continue
    for (const group of await groupsOf(device)) {
      if (rights.isRevoked(rights.memberSubject(group.key, name))) continue
      if (right === undefined || may(group, name, right)) found.push({ device, group })
    }
  }
  return life.chance.pick(found)
}

/**
 * Returns the other members of a group, except those that have been removed but are still listed because the removal is
 * not confirmed yet.
 */
export function remainingMembers(life: Life, group: Conversation): string[] {
  const { rights } = life.ledger
  return others(life, []).filter(
    (name) =>
      group.members.includes(name) && !rights.isRevoked(rights.memberSubject(group.key, name)),
  )
}

/**
 * Makes a group change and returns its description. If the library reports that the change is not confirmed yet, the
 * ledger tracks it until it is.
 */
async function change(
  life: Life,
  { device, group }: Membership,
  wanted: Pick<RequestedChange, 'description' | 'topic' | 'isMade'>,
  call: (rookery: Rookery) => Promise<unknown>,
): Promise<string> {
  const origin = life.ledger.rights.originOf(group.key)
  const atMs = life.town.time.elapsedMs
  life.ledger.changes.withdraw(origin, wanted.topic)
  try {
    await device.trusting(call)
  } catch (error) {
    const isTimeout = error instanceof ClientError && error.code === 'timeout'
    if (!isTimeout || !error.message.startsWith('The change is not confirmed yet.')) throw error
    life.ledger.changes.request({ ...wanted, device: device.id, group: origin, atMs })
    return `${wanted.description}, which is not confirmed yet`
  }
  return wanted.description
}

export async function createGroup(
  life: Life,
  device: Device,
  names: readonly string[],
  options: { readonly hasAdmins: boolean },
): Promise<Conversation> {
  const title = `Group ${life.today}`
  const group = await device.trusting(({ groups }) => groups.create(title, names, options))
  life.ledger.rights.admit(group.key, [device.name, ...names])
  return group
}

export async function removeMember(life: Life, found: Membership, name: string): Promise<string> {
  const { device, group } = found
  const { ledger } = life
  const description = `${device.name} removes ${name} from ${group.title}`
  const isMade = ({ members }: Conversation) => !members.includes(name)
  await device.acceptKeys()
  ledger.rights.allow(trace.removal(group.key, device.name, name))
  ledger.remove(group.key, name, Date.now())
  return change(life, found, { description, topic: name, isMade }, ({ groups }) =>
    groups.remove(group.key, name),
  )
}

export async function leaveGroup(life: Life, { device, group }: Membership): Promise<string> {
  await device.acceptKeys()
  life.ledger.remove(group.key, device.name, Date.now())
  await device.do(({ groups }) => groups.leave(group.key))
  return `${device.name} leaves ${group.title}`
}

/**
 * Changes the roles of a random group. Either its creator turns admins on, or an admin appoints further admins and
 * toggles one right of the members.
 */
async function changeRoles(life: Life): Promise<string | undefined> {
  const found = await someGroup(life, 'manage')
  if (found === undefined) return undefined
  const { device, group } = found
  if (group.roles === undefined && group.creator !== device.name) return undefined
  const right = life.chance.pick(memberRights) ?? 'invite'
  const isAllowed = group.roles !== undefined && !group.roles.rights.includes(right)
  const promote = remainingMembers(life, group).filter(() => life.chance.oneIn(4))
  const roleChange = { promote, [isAllowed ? 'allow' : 'restrict']: [right] }
  const { admins = [], rights = [] } = group.roles ?? {}
  const rightsAfter = isAllowed ? [...rights, right] : rights.filter((one) => one !== right)
  life.ledger.rights.allow(
    trace.roles(group.key, [...new Set([...admins, ...promote])], rightsAfter),
  )
  const what = `${isAllowed ? 'allows' : 'restricts'} '${right}' in ${group.title}`
  const description = `${device.name} ${what}, and appoints ${promote.join(', ') || 'nobody'}`
  const isMade = ({ roles }: Conversation) => roles?.rights.includes(right) === isAllowed
  return change(life, found, { description, topic: `right ${right}`, isMade }, ({ groups }) =>
    groups.changeRoles(group.key, roleChange),
  )
}

export const groupOccasions: readonly Occasion[] = [
  {
    name: 'group',
    describe: 'somebody creates a group, with or without admins',
    everyDays: 20,
    async happen(life) {
      const person = somebody(life)
      if (person === undefined) return undefined
      const names = others(life, [person.name]).filter(() => !life.chance.oneIn(3))
      if (names.length === 0) return undefined
      const hasAdmins = life.chance.oneIn(2)
      await createGroup(life, person.first, names, { hasAdmins })
      return `${person.name} with ${names.join(', ')}${hasAdmins ? ', with admins' : ''}`
    },
  },
  {
    name: 'invitation',
    describe: 'somebody is added to a group',
    everyDays: 15,
    async happen(life) {
      const found = await someGroup(life, 'invite')
      if (found === undefined) return undefined
      const { device, group } = found
      const name = life.chance.pick(others(life, [device.name, ...group.members]))
      if (name === undefined) return undefined
      life.ledger.rights.admit(group.key, [name])
      const description = `${device.name} adds ${name} to ${group.title}`
      const isMade = ({ members }: Conversation) => members.includes(name)
      return change(life, found, { description, topic: name, isMade }, ({ groups }) =>
        groups.invite(group.key, [name]),
      )
    },
  },
  {
    name: 'removal',
    describe: 'somebody is removed from a group, and perhaps added later',
    everyDays: 45,
    async happen(life) {
      const found = await someGroup(life, 'manage')
      const name = found && life.chance.pick(remainingMembers(life, found.group))
      return found && name && removeMember(life, found, name)
    },
  },
  {
    name: 'leaving',
    describe: 'somebody leaves a group',
    everyDays: 45,
    async happen(life) {
      const found = await someGroup(life)
      return found && leaveGroup(life, found)
    },
  },
  {
    name: 'title',
    describe: 'a group gets another title',
    everyDays: 30,
    async happen(life) {
      const found = await someGroup(life, 'rename')
      if (found === undefined) return undefined
      const { device, group } = found
      await device.trusting(({ groups }) => groups.rename(group.key, `Title ${life.today}`))
      return `${device.name} renames ${group.title}`
    },
  },
  {
    name: 'roles',
    describe: 'a group gets admins, further admins, or other rights for its members',
    everyDays: 20,
    happen: changeRoles,
  },
]
