/** Events in groups, with and without admins. Each one updates the ledger's record of members. */
import { ClientError, reasonOf } from '../../client/core/errors.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { Conversation } from '../../client/messaging/events.js'
import { type MemberRight, memberRights } from '../../client/messaging/mls/roles.js'
import type { Device } from './device.js'
import type { RequestedChange } from './group-changes.js'
import { nonStrangerNamesExcept, pickOnlineUser } from './pick-users.js'
import { hasRight, listOpenGroups } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'
import { trace } from './traces.js'

/** A group as one member's device shows it. */
export interface DeviceAndGroup {
  readonly device: Device
  readonly group: Conversation
}

/** Picks an online user and one of their groups. If `right` is given, the user has that right in the group. */
export async function pickDeviceAndGroup(
  simulation: Simulation,
  right?: MemberRight | 'manage',
): Promise<DeviceAndGroup | undefined> {
  const { rights } = simulation.ledger
  const membership: DeviceAndGroup[] = []
  for (const { first: device, name, isStranger } of simulation.here) {
    if (isStranger || !device.isOpen) continue
    for (const group of await listOpenGroups(device)) {
      if (rights.isRevoked(rights.membershipRightOf(group.key, name))) continue
      if (right === undefined || hasRight(group, name, right)) membership.push({ device, group })
    }
  }
  return simulation.chance.pick(membership)
}

/**
 * Returns the other members of a group, except those that have been removed but are still listed because the removal is
 * not confirmed yet.
 */
export function otherUnremovedMembers(simulation: Simulation, group: Conversation): string[] {
  const { rights } = simulation.ledger
  return nonStrangerNamesExcept(simulation, []).filter(
    (name) =>
      group.members.includes(name) && !rights.isRevoked(rights.membershipRightOf(group.key, name)),
  )
}

/**
 * Makes a group change and returns its description. If the library reports that the change is not confirmed yet, the
 * ledger tracks it until it is.
 */
async function makeGroupChange(
  simulation: Simulation,
  { device, group }: DeviceAndGroup,
  requested: Pick<RequestedChange, 'description' | 'topic' | 'isMade'>,
  call: (rookery: Rookery) => Promise<unknown>,
): Promise<string> {
  const origin = simulation.ledger.rights.firstGroupInSuccessorChain(group.key)
  const atMs = simulation.town.time.elapsedMs
  simulation.ledger.changes.stopTrackingChange(origin, requested.topic)
  try {
    await device.doAcceptingKeys(call)
  } catch (error) {
    // A name cannot become an admin while a device that it has lost is still in the group.
    const isNodeOff = simulation.town.nodes.some(({ isOn }) => !isOn)
    if (isNodeOff && reasonOf(error)?.code === 'device-being-removed')
      return `${requested.description}, which is refused`
    const isTimeout = error instanceof ClientError && error.code === 'timeout'
    if (!isTimeout || !error.message.startsWith('The change is not confirmed yet.')) throw error
    simulation.ledger.changes.trackRequestedChange({
      ...requested,
      device: device.id,
      group: origin,
      atMs,
    })
    return `${requested.description}, which is not confirmed yet`
  }
  return requested.description
}

export async function createGroup(
  simulation: Simulation,
  device: Device,
  names: readonly string[],
  options: { readonly hasAdmins: boolean },
): Promise<Conversation> {
  const title = `Group ${simulation.today}`
  const group = await device.doAcceptingKeys(({ groups }) => groups.create(title, names, options))
  simulation.ledger.rights.recordMembersAdded(group.key, [device.name, ...names])
  return group
}

export async function removeMember(
  simulation: Simulation,
  membership: DeviceAndGroup,
  name: string,
): Promise<string> {
  const { device, group } = membership
  const { ledger } = simulation
  const description = `${device.name} removes ${name} from ${group.title}`
  const isMade = ({ members }: Conversation) => !members.includes(name)
  await device.acceptChangedContactKeys()
  ledger.rights.recordGenuine(
    trace.removal(group.key, device.name, name),
    ledger.rights.membershipRightOf(group.key, name),
  )
  ledger.remove(group.key, name, Date.now())
  return makeGroupChange(
    simulation,
    membership,
    { description, topic: name, isMade },
    ({ groups }) => groups.remove(group.key, name),
  )
}

export async function leaveGroup(
  simulation: Simulation,
  { device, group }: DeviceAndGroup,
): Promise<string> {
  await device.acceptChangedContactKeys()
  simulation.ledger.remove(group.key, device.name, Date.now())
  simulation.ledger.rights.allowRemovalsOf(device.name, group.key)
  await device.runInSimulatedTime(({ groups }) => groups.leave(group.key))
  return `${device.name} leaves ${group.title}`
}

/**
 * Changes the roles of a random group. Either its creator turns admins on, or an admin appoints further admins and
 * toggles one right of the members.
 */
async function changeRolesOfRandomGroup(simulation: Simulation): Promise<string | undefined> {
  const membership = await pickDeviceAndGroup(simulation, 'manage')
  if (membership === undefined) return undefined
  const { device, group } = membership
  if (group.roles === undefined && group.creator !== device.name) return undefined
  const right = simulation.chance.pick(memberRights) ?? 'invite'
  const isAllowed = group.roles !== undefined && !group.roles.rights.includes(right)
  const promote = otherUnremovedMembers(simulation, group).filter(() => simulation.chance.oneIn(4))
  const roleChange = { promote, [isAllowed ? 'allow' : 'restrict']: [right] }
  const { admins = [], rights = [] } = group.roles ?? {}
  const rightsAfter = isAllowed ? [...rights, right] : rights.filter((one) => one !== right)
  simulation.ledger.rights.allow(
    trace.roles(group.key, [...new Set([...admins, ...promote])], rightsAfter),
  )
  const what = `${isAllowed ? 'allows' : 'restricts'} '${right}' in ${group.title}`
  const description = `${device.name} ${what}, and appoints ${promote.join(', ') || 'nobody'}`
  const isMade = ({ roles }: Conversation) => roles?.rights.includes(right) === isAllowed
  return makeGroupChange(
    simulation,
    membership,
    { description, topic: `right ${right}`, isMade },
    ({ groups }) => groups.changeRoles(group.key, roleChange),
  )
}

export const groupEvents: readonly SimulationEvent[] = [
  {
    name: 'group',
    describe: 'somebody creates a group, with or without admins',
    everyDays: 20,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      if (person === undefined) return undefined
      const names = nonStrangerNamesExcept(simulation, [person.name]).filter(
        () => !simulation.chance.oneIn(3),
      )
      if (names.length === 0) return undefined
      const hasAdmins = simulation.chance.oneIn(2)
      await createGroup(simulation, person.first, names, { hasAdmins })
      return `${person.name} with ${names.join(', ')}${hasAdmins ? ', with admins' : ''}`
    },
  },
  {
    name: 'invitation',
    describe: 'somebody is added to a group',
    everyDays: 15,
    async perform(simulation) {
      const membership = await pickDeviceAndGroup(simulation, 'invite')
      if (membership === undefined) return undefined
      const { device, group } = membership
      const name = simulation.chance.pick(
        nonStrangerNamesExcept(simulation, [device.name, ...group.members]),
      )
      if (name === undefined) return undefined
      simulation.ledger.invite(group.key, name)
      const description = `${device.name} adds ${name} to ${group.title}`
      const isMade = ({ members }: Conversation) => members.includes(name)
      return makeGroupChange(
        simulation,
        membership,
        { description, topic: name, isMade },
        ({ groups }) => groups.invite(group.key, [name]),
      )
    },
  },
  {
    name: 'removal',
    describe: 'somebody is removed from a group, and perhaps added later',
    everyDays: 45,
    async perform(simulation) {
      const membership = await pickDeviceAndGroup(simulation, 'manage')
      const name =
        membership && simulation.chance.pick(otherUnremovedMembers(simulation, membership.group))
      return membership && name && removeMember(simulation, membership, name)
    },
  },
  {
    name: 'leaving',
    describe: 'somebody leaves a group',
    everyDays: 45,
    async perform(simulation) {
      const membership = await pickDeviceAndGroup(simulation)
      return membership && leaveGroup(simulation, membership)
    },
  },
  {
    name: 'title',
    describe: 'a group gets another title',
    everyDays: 30,
    async perform(simulation) {
      const membership = await pickDeviceAndGroup(simulation, 'rename')
      if (membership === undefined) return undefined
      const { device, group } = membership
      await device.doAcceptingKeys(({ groups }) =>
        groups.rename(group.key, `Title ${simulation.today}`),
      )
      return `${device.name} renames ${group.title}`
    },
  },
  {
    name: 'roles',
    describe: 'a group gets admins, further admins, or other rights for its members',
    everyDays: 20,
    perform: changeRolesOfRandomGroup,
  },
]
