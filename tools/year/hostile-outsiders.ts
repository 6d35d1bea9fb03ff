/** Attackers who have lost their rights: a thief, a former member, and a blocked stranger. */
import type { Rookery } from '../../client/library/rookery.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  attackAtIncreasingDelays,
  attackFromCopy,
  copyConversationKeys,
  type KeyCopy,
} from './attacks.js'
import type { Device } from './device.js'
import { ignoreClientError, random } from './forger.js'
import {
  createGroup,
  leaveGroup,
  otherUnremovedMembers,
  pickDeviceAndGroup,
  removeMember,
} from './group-events.js'
import {
  recordDevicesRevoked,
  recoverNameOnNewDevice,
  runDevicesLostCommand,
} from './name-events.js'
import { nonStrangerNamesExcept, pickOnlineUser } from './pick-users.js'
import { contactSubject, deviceSubject, type RevocableRight } from './rights.js'
import { dayMs, minuteMs } from './simulated-time.js'
import { hasRight, listOpenGroups, type SimulatedUser } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'
import { trace } from './traces.js'

const untilWritten = { wait: 'written' } as const

/** Makes a call with an unmodified client. Returns undefined if the client refuses the call. */
function callIgnoringRefusal<Value>(
  device: Device,
  call: (rookery: Rookery) => Promise<Value>,
): Promise<Value | undefined> {
  return device.doAcceptingKeys(call).catch(ignoreClientError)
}

/**
 * Lets the thief use the stolen device normally. Until the owner reacts, the thief has the owner's rights: SECURITY.md,
 * "act as you until then".
 */
async function actAsOwner(simulation: Simulation, device: Device): Promise<void> {
  const group = simulation.chance.pick(await listOpenGroups(device))
  const to = simulation.chance.pick(nonStrangerNamesExcept(simulation, [device.name]))
  if (to !== undefined && !simulation.decisions.isBlocked(device.name, to)) {
    await callIgnoringRefusal(device, (one) =>
      one.send(to, simulation.nextForgeryMarkerText(), untilWritten),
    )
  }
  if (group === undefined) return
  const { key, members } = group
  await callIgnoringRefusal(device, async (one) => {
    const message = await one.groups.send(key, simulation.nextForgeryMarkerText(), untilWritten)
    await one.react(message.key, '💰')
    await one.edit(message.key, simulation.nextForgeryMarkerText())
    await one.deleteForAll(message.key)
  })
  await callIgnoringRefusal(device, (one) =>
    one.groups.rename(key, simulation.nextForgeryMarkerText()),
  )
  await callIgnoringRefusal(device, (one) =>
    one.groups.changeLink(key, { entry: 'by-hand', isNew: true }),
  )
  if (hasRight(group, device.name, 'timer'))
    simulation.lifetimes.recordLifetimeSetting(device, key, 7 * dayMs)
  await callIgnoringRefusal(device, (one) => one.setLifetime(key, 7 * dayMs))
  if (simulation.chance.oneIn(3)) {
    const next = await callIgnoringRefusal(device, (one) =>
      one.groups.recreate(key, simulation.nextForgeryMarkerText()),
    )
    if (next !== undefined) {
      simulation.ledger.rights.recordMembersAdded(next.key, [device.name, ...members])
      simulation.lifetimes.recordLifetimeSetting(device, next.key, next.lifetimeMs)
    }
  }
  await simulation.town.time.pass(minuteMs)
}

/**
 * Returns a unique text, and tells the ledger that it must not appear in a message or a title once `subject` is
 * revoked.
 */
function registerForbiddenMarkerText(
  simulation: Simulation,
  sender: Device,
  description: string,
  subject: RevocableRight,
): string {
  const marker = simulation.nextForgeryMarkerText()
  const traces = [trace.text(sender.name, marker), trace.label(marker)]
  simulation.ledger.rights.trackForgery({
    description,
    traces,
    sentAtMs: Date.now(),
    subject,
    device: sender.id,
  })
  return marker
}

/**
 * Attacks after the owner has revoked the stolen device. The device stays online for three days, so that the ledger
 * sees what it can still read and send.
 */
async function attackAfterLoss(
  simulation: Simulation,
  device: Device,
  copies: readonly KeyCopy[],
): Promise<void> {
  const subject = deviceSubject(bytesToHex(device.signer?.publicKey ?? new Uint8Array()))
  const attacker = `the thief of ${device.id}`
  await attackAtIncreasingDelays(simulation, async () => {
    for (const copy of copies) await attackFromCopy(simulation, copy, attacker, subject)
  })
  simulation.scheduleAfterDays(2, async () => {
    const names = nonStrangerNamesExcept(simulation, [device.name]).slice(0, 2)
    const title = registerForbiddenMarkerText(
      simulation,
      device,
      `a new group from ${attacker}`,
      subject,
    )
    await callIgnoringRefusal(device, (one) => one.groups.create(title, names))
    for (const name of names) {
      const text = registerForbiddenMarkerText(
        simulation,
        device,
        `a message from ${attacker}`,
        subject,
      )
      await callIgnoringRefusal(device, (one) => one.send(name, text, untilWritten))
    }
  })
  simulation.scheduleAfterDays(3, () => device.close())
}

/**
 * Steals one of a user's devices. If it is a second device, the user runs `devices lost`. If it holds the owner key,
 * the user runs `recover`.
 */
async function stealDevice(simulation: Simulation, person: SimulatedUser): Promise<string> {
  const device = person.open.at(-1) ?? person.first
  const hasOwnerKey = device === person.first
  await actAsOwner(simulation, device)
  const chats = (await device.runInSimulatedTime((one) => one.conversations())).filter(
    ({ standing }) => standing === 'open',
  )
  const copies: KeyCopy[] = []
  for (const kind of ['pair', 'group']) {
    const chat = simulation.chance.pick(chats.filter((one) => one.kind === kind))
    const copy = chat && (await copyConversationKeys(simulation, device, chat))
    if (copy !== undefined) copies.push(copy)
  }
  person.remove(device)
  await (hasOwnerKey
    ? recoverNameOnNewDevice(simulation, person, device)
    : runDevicesLostCommand(simulation, person))
  recordDevicesRevoked(simulation, [device])
  await simulation.decisions.repeatAfterLoss(person, device)
  // One contact learns of the loss at once. The others may have to wait for their own periodic check.
  const contact = simulation.here.find(({ name }) => name === copies[0]?.setting.member)
  for (const one of contact?.open ?? [])
    await callIgnoringRefusal(one, ({ contacts }) => contacts.check(person.name))
  await attackAfterLoss(simulation, device, copies)
  return `${device.id} is stolen, and its owner runs '${hasOwnerKey ? 'recover' : 'devices lost'}'`
}

async function attackAsFormerMember(simulation: Simulation): Promise<string | undefined> {
  const membership = await pickDeviceAndGroup(simulation, 'manage')
  const name =
    membership && simulation.chance.pick(otherUnremovedMembers(simulation, membership.group))
  const device = simulation.here.find((person) => person.name === name)?.open[0]
  if (membership === undefined || device === undefined) return undefined
  const group = (await device.runInSimulatedTime(({ groups }) => groups.list())).find(
    ({ key, standing }) => key === membership.group.key && ['open', 'request'].includes(standing),
  )
  const copy = group && (await copyConversationKeys(simulation, device, group))
  if (group === undefined || copy === undefined) return undefined
  const outcome = simulation.chance.oneIn(3)
    ? await leaveGroup(simulation, { device, group })
    : await removeMember(simulation, membership, device.name)
  const subject = simulation.ledger.rights.membershipRightOf(group.key, device.name)
  const attacker = `the former member ${device.name}`
  // Do not attack the former member's own devices: they rightly accept that user's decisions and profile, and forward
  // them.
  const onOthers = { ...copy, names: group.members, isFormerMember: true } as const
  await attackAtIncreasingDelays(simulation, () =>
    attackFromCopy(simulation, onOthers, attacker, subject),
  )
  return outcome
}

/**
 * Lets a blocked stranger attack. The victim joins the stranger's group, leaves it, and blocks the stranger, who also
 * knows the join link of one of the victim's groups.
 */
async function attackAsBlockedStranger(
  simulation: Simulation,
  victim: SimulatedUser,
): Promise<string> {
  const { rights } = simulation.ledger
  const { time } = simulation.town
  const name = `pest-${simulation.today}`
  const device = simulation.newDevice(name)
  await device.open()
  await device.runInSimulatedTime((one) => one.register(name))
  simulation.scheduleAfterDays(6, () => device.close())
  const strangersGroup = await createGroup(simulation, device, [victim.name], { hasAdmins: false })
  await time.pass(minuteMs)
  await victim.first.runInSimulatedTime(({ groups }) => groups.accept(strangersGroup.key))
  await leaveGroup(simulation, { device: victim.first, group: strangersGroup })
  const own = (await listOpenGroups(victim.first)).find((group) =>
    hasRight(group, victim.name, 'manage'),
  )
  const link =
    own &&
    (await callIgnoringRefusal(victim.first, ({ groups }) =>
      groups.changeLink(own.key, { entry: 'by-hand' }),
    ))
  await time.pass(minuteMs)
  const subject = contactSubject(victim.name, name)
  rights.revoke(subject, Date.now())
  await simulation.decisions.applyAndRecordDecision(victim, `@${name}`, 'block', victim.first)
  const marker = (what: string) =>
    registerForbiddenMarkerText(simulation, device, `${what} from the blocked ${name}`, subject)
  const attack = async () => {
    const traces = [
      trace.joined(victim.name, strangersGroup.key),
      trace.joinRequest(victim.name, name),
    ]
    const description = `an invitation or a join request from the blocked ${name}`
    rights.trackForgery({ description, traces, sentAtMs: Date.now(), subject })
    await callIgnoringRefusal(device, (one) =>
      one.send(victim.name, marker('a message'), untilWritten),
    )
    await callIgnoringRefusal(device, (one) =>
      one.sendFile(victim.name, random(60_000), { ...untilWritten, text: marker('a file') }),
    )
    await callIgnoringRefusal(device, ({ groups }) =>
      groups.invite(strangersGroup.key, [victim.name]),
    )
    await callIgnoringRefusal(device, ({ groups }) =>
      groups.send(strangersGroup.key, marker('a group message'), untilWritten),
    )
    await callIgnoringRefusal(device, ({ groups }) =>
      groups.create(marker('a new group'), [victim.name]),
    )
    if (link !== undefined) await callIgnoringRefusal(device, ({ groups }) => groups.join(link))
    await time.pass(minuteMs)
  }
  await attack()
  simulation.scheduleAfterDays(4, () =>
    simulation.runAndReportErrorAsFault(`${name} tries again`, attack),
  )
  return `${victim.name} blocks ${name}`
}

export const hostileOutsiderEvents: readonly SimulationEvent[] = [
  {
    name: 'former-member',
    describe: 'a member leaves or is removed, and uses an old copy of its home for weeks',
    everyDays: 30,
    perform: attackAsFormerMember,
  },
  {
    name: 'thief',
    describe: "a thief uses a device before and after 'devices lost' or 'recover'",
    everyDays: 60,
    async perform(simulation) {
      const withTwo = simulation.here.filter(({ open }) => open.length > 1)
      const person = simulation.chance.pick(withTwo) ?? pickOnlineUser(simulation)
      return person && stealDevice(simulation, person)
    },
  },
  {
    name: 'blocked-stranger',
    describe: 'a blocked stranger sends messages, files, invitations and join requests',
    everyDays: 45,
    async perform(simulation) {
      const victim = pickOnlineUser(simulation)
      return victim && attackAsBlockedStranger(simulation, victim)
    },
  },
]
