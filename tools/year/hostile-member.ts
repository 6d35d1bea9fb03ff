/**
 * Simulates a group member whose client sends any content with any values. Content that its role forbids must have no
 * effect, and content that its role allows must not harm anything else.
 */
import type { Conversation } from '../../client/messaging/events.js'
import { encryptAll, settingOf } from './attacks.js'
import { type Forged, type ForgeryName, forgeAll } from './forged-contents.js'
import { Forger, post } from './forger.js'
import { type Membership, remainingMembers, someGroup } from './group-occasions.js'
import type { Life, Occasion } from './life.js'
import { groupsOf, may } from './resident.js'
import { minuteMs } from './simulated-time.js'
import { trace } from './traces.js'

/**
 * The kinds of content that are forged only if the member lacks the right. With the right they are ordinary actions.
 * Other events perform those through the member's real client, so that the ledger knows what every device must show.
 */
const ordinary: readonly ForgeryName[] = [
  'edit',
  'deletion',
  'deletion as an admin',
  'reaction',
  'recreate',
  'announced removal',
]

function isAllowed({ needs }: Forged, group: Conversation, name: string): boolean {
  if (needs === 'member' || needs === 'author') return true
  if (needs === 'own-device' || needs === 'pair' || needs === 'nobody') return false
  return needs === 'admin' ? (group.roles?.admins.includes(name) ?? false) : may(group, name, needs)
}

/**
 * Returns whether all online members see the same roles. If they do not, the sender's rights are in the middle of a
 * change.
 */
async function areRolesSettled(life: Life, { group }: Membership): Promise<boolean> {
  const { rights } = life.ledger
  const hasLeft = (name: string): boolean =>
    life.retired.has(name) || rights.isRevoked(rights.memberSubject(group.key, name))
  // docs/protocol/messages.md: if all admins have left, their successor may recreate the group even before taking over.
  if (group.roles?.admins.every(hasLeft)) return false
  const rolesOf = ({ roles }: Conversation) => JSON.stringify([roles?.admins, roles?.rights])
  for (const device of life.here.flatMap(({ open }) => open)) {
    const seen = (await groupsOf(device)).find(({ key }) => key === group.key)
    if (seen && (seen.changesWaiting > 0 || rolesOf(seen) !== rolesOf(group))) return false
  }
  return true
}

/**
 * Creates a commit in which a member who is not an admin appoints itself or removes another member. Returns an empty
 * list if the member is an admin or the group has none.
 */
async function forbiddenCommit(
  life: Life,
  forger: Forger,
  { device, group }: Membership,
): Promise<Uint8Array[]> {
  const { roles, key } = group
  if (roles === undefined || roles.admins.includes(device.name)) return []
  const claim = { admins: roles.admins, rights: roles.rights, isFirst: false, requests: [] }
  const forbid = (what: string, seen: string) => {
    const description = `a commit of the member ${device.name} that ${what}`
    life.ledger.rights.forbid({ description, traces: [seen], sentAtMs: Date.now() })
  }
  const removed = life.chance.pick(
    remainingMembers(life, group).filter((name) => !roles.admins.includes(name)),
  )
  if (removed !== undefined && life.chance.oneIn(2)) {
    forbid('removes a member', trace.removal(key, device.name, removed))
    return [await forger.commit(claim, removed)]
  }
  const admins = [...roles.admins, device.name].sort()
  forbid('changes roles', trace.roles(key, admins, roles.rights))
  return [await forger.commit({ ...claim, admins })]
}

async function misbehave(life: Life, found: Membership): Promise<string> {
  const { device, group } = found
  const { chance, ledger, lifetimes } = life
  const chosen = forgeAll(await settingOf(life, device, group)).filter((forged) =>
    isAllowed(forged, group, device.name)
      ? !ordinary.includes(forged.name) && chance.oneIn(2)
      : true,
  )
  const messages = await device.tamper(async (memory) => {
    const forger = await Forger.copy(device, memory, group.key)
    if (forger === undefined) return []
    const all = [
      ...(await encryptAll(forger, chosen)),
      ...(await forbiddenCommit(life, forger, found)),
    ]
    await forger.save(memory)
    return all
  })
  for (const forged of chosen) {
    const { name, traces, needs } = forged
    const description = `'${name}' from the member ${device.name}`
    if (!isAllowed(forged, group, device.name)) {
      ledger.rights.forbid({ description, traces, sentAtMs: Date.now() })
    } else if (needs === 'timer') lifetimes.unsettle(device.name, group.key)
  }
  await post(device, group.members, messages)
  await life.town.time.pass(minuteMs)
  return `${device.name} sends ${messages.length} messages in ${group.title}`
}

export const hostileMember: Occasion = {
  name: 'hostile-member',
  describe: 'a member sends any content with any values, and commits that its role forbids',
  everyDays: 12,
  async happen(life) {
    const found = await someGroup(life)
    return found && (await areRolesSettled(life, found)) ? misbehave(life, found) : undefined
  },
}
