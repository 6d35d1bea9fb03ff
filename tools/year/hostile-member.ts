/**
 * Simulates a group member whose client sends any content with any values. Content that its role forbids must have no
 * effect, and content that its role allows must not harm anything else.
 */
import type { Conversation } from '../../client/messaging/events.js'
import { createForgeryContext, encryptAll } from './attacks.js'
import { type ForgedContent, type ForgeryName, forgeOneOfEachKind } from './forged-contents.js'
import { Forger, postToMailboxes } from './forger.js'
import { type DeviceAndGroup, otherUnremovedMembers, pickDeviceAndGroup } from './group-events.js'
import { minuteMs } from './simulated-time.js'
import { hasRight, listOpenGroups } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'
import { trace } from './traces.js'

/**
 * The kinds of content that are forged only if the member lacks the right. With the right they are ordinary actions.
 * Other events perform those through the member's real client, so that the ledger knows what every device must show.
 */
const ordinaryActions: readonly ForgeryName[] = [
  'edit',
  'deletion',
  'deletion as an admin',
  'reaction',
  'recreate',
  'announced removal',
]

function hasRightToSendContent(
  { needs }: ForgedContent,
  group: Conversation,
  name: string,
): boolean {
  if (needs === 'member' || needs === 'author') return true
  if (needs === 'own-device' || needs === 'pair' || needs === 'nobody') return false
  return needs === 'admin'
    ? (group.roles?.admins.includes(name) ?? false)
    : hasRight(group, name, needs)
}

/**
 * Returns whether all online members see the same roles. If they do not, the sender's rights are in the middle of a
 * change.
 */
async function areRolesSettled(
  simulation: Simulation,
  { group }: DeviceAndGroup,
): Promise<boolean> {
  const { rights } = simulation.ledger
  const hasLeft = (name: string): boolean =>
    simulation.retired.has(name) || rights.isRevoked(rights.membershipRightOf(group.key, name))
  // docs/protocol/messages.md: if all admins have left, their successor may recreate the group even before taking over.
  if (group.roles?.admins.every(hasLeft)) return false
  const rolesOf = ({ roles }: Conversation) => JSON.stringify([roles?.admins, roles?.rights])
  for (const device of simulation.here.flatMap(({ open }) => open)) {
    const seen = (await listOpenGroups(device)).find(({ key }) => key === group.key)
    if (seen && (seen.changesWaiting > 0 || rolesOf(seen) !== rolesOf(group))) return false
  }
  return true
}

/**
 * Creates a commit in which a member who is not an admin appoints itself or removes another member. Returns an empty
 * list if the member is an admin or the group has none.
 */
async function createForbiddenCommit(
  simulation: Simulation,
  forger: Forger,
  { device, group }: DeviceAndGroup,
): Promise<Uint8Array[]> {
  const { roles, key } = group
  if (roles === undefined || roles.admins.includes(device.name)) return []
  const claim = { admins: roles.admins, rights: roles.rights, isFirst: false, requests: [] }
  const forbid = (what: string, seen: string) => {
    const description = `a commit of the member ${device.name} that ${what}`
    simulation.ledger.rights.trackForgery({ description, traces: [seen], sentAtMs: Date.now() })
  }
  const removed = simulation.chance.pick(
    otherUnremovedMembers(simulation, group).filter((name) => !roles.admins.includes(name)),
  )
  if (removed !== undefined && simulation.chance.oneIn(2)) {
    forbid('removes a member', trace.removal(key, device.name, removed))
    return [await forger.createUnappliedCommit(claim, removed)]
  }
  const admins = [...roles.admins, device.name].sort()
  forbid('changes roles', trace.roles(key, admins, roles.rights))
  return [await forger.createUnappliedCommit({ ...claim, admins })]
}

async function sendForgeriesAsMember(
  simulation: Simulation,
  membership: DeviceAndGroup,
): Promise<string> {
  const { device, group } = membership
  const { chance, ledger, lifetimes } = simulation
  const chosen = forgeOneOfEachKind(await createForgeryContext(simulation, device, group)).filter(
    (forged) =>
      hasRightToSendContent(forged, group, device.name)
        ? !ordinaryActions.includes(forged.name) && chance.oneIn(2)
        : true,
  )
  const messages = await device.editStoreWhileStopped(async (memory) => {
    const forger = await Forger.fromDeviceMlsState(device, memory, group.key)
    if (forger === undefined) return []
    const all = [
      ...(await encryptAll(forger, chosen)),
      ...(await createForbiddenCommit(simulation, forger, membership)),
    ]
    await forger.saveMlsState(memory)
    return all
  })
  for (const forged of chosen) {
    const { name, traces, needs } = forged
    const description = `'${name}' from the member ${device.name}`
    if (!hasRightToSendContent(forged, group, device.name)) {
      ledger.rights.trackForgery({ description, traces, sentAtMs: Date.now() })
    } else if (needs === 'timer') lifetimes.markLifetimeUncertain(device.name, group.key)
  }
  ledger.recordForgingMember(group.key, device.name)
  await postToMailboxes(device, group.members, messages)
  await simulation.town.time.pass(minuteMs)
  return `${device.name} sends ${messages.length} messages in ${group.title}`
}

export const hostileMemberEvent: SimulationEvent = {
  name: 'hostile-member',
  describe: 'a member sends any content with any values, and commits that its role forbids',
  everyDays: 12,
  async perform(simulation) {
    const membership = await pickDeviceAndGroup(simulation)
    // Forgeries are posted through the internals of the current client.
    return membership &&
      !membership.device.isReleased &&
      (await areRolesSettled(simulation, membership))
      ? sendForgeriesAsMember(simulation, membership)
      : undefined
  },
}
