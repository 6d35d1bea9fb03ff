/** Attackers who have lost their rights: a thief, a former member, and a blocked stranger. */
import type { Rookery } from '../../client/library/rookery.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { attackFromCopy, attackRepeatedly, type Copy, copyChat } from './attacks.js'
import type { Device } from './device.js'
import { ignoreRefusal, random } from './forger.js'
import {
  createGroup,
  leaveGroup,
  remainingMembers,
  removeMember,
  someGroup,
} from './group-occasions.js'
import type { Life, Occasion } from './life.js'
import { recover, reportLoss, revokeDevices } from './name-occasions.js'
import { groupsOf, may, type Resident } from './resident.js'
import { contactSubject, deviceSubject, type Subject } from './rights.js'
import { dayMs, minuteMs } from './simulated-time.js'
import { others, somebody } from './somebody.js'
import { trace } from './traces.js'

const written = { wait: 'written' } as const

/** Makes a call with an unmodified client. Returns undefined if the client refuses the call. */
function tryCall<Value>(
  device: Device,
  call: (rookery: Rookery) => Promise<Value>,
): Promise<Value | undefined> {
  return device.trusting(call).catch(ignoreRefusal)
}

/**
 * Lets the thief use the stolen device normally. Until the owner reacts, the thief has the owner's rights: SECURITY.md,
 * "act as you until then".
 */
async function actAsOwner(life: Life, device: Device): Promise<void> {
  const group = life.chance.pick(await groupsOf(device))
  const to = life.chance.pick(others(life, [device.name]))
  if (to !== undefined && !life.decisions.isBlocked(device.name, to)) {
    await tryCall(device, (one) => one.send(to, life.marker(), written))
  }
  if (group === undefined) return
  const { key, members } = group
  await tryCall(device, async (one) => {
    const message = await one.groups.send(key, life.marker(), written)
    await one.react(message.key, '💰')
    await one.edit(message.key, life.marker())
    await one.deleteForAll(message.key)
  })
  await tryCall(device, (one) => one.groups.rename(key, life.marker()))
  await tryCall(device, (one) => one.groups.changeLink(key, { entry: 'by-hand', isNew: true }))
  if (may(group, device.name, 'timer')) life.lifetimes.set(device, key, 7 * dayMs)
  await tryCall(device, (one) => one.setLifetime(key, 7 * dayMs))
  if (life.chance.oneIn(3)) {
    const next = await tryCall(device, (one) => one.groups.recreate(key, life.marker()))
    if (next !== undefined) life.ledger.rights.admit(next.key, [device.name, ...members])
  }
  await life.town.time.pass(minuteMs)
}

/**
 * Returns a unique text, and tells the ledger that it must not appear in a message or a title once `subject` is
 * revoked.
 */
function forbiddenMarker(
  life: Life,
  sender: Device,
  description: string,
  subject: Subject,
): string {
  const marker = life.marker()
  const traces = [trace.text(sender.name, marker), trace.label(marker)]
  life.ledger.rights.forbid({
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
async function attackAfterLoss(life: Life, device: Device, copies: readonly Copy[]): Promise<void> {
  const subject = deviceSubject(bytesToHex(device.signer?.publicKey ?? new Uint8Array()))
  const who = `the thief of ${device.id}`
  await attackRepeatedly(life, async () => {
    for (const copy of copies) await attackFromCopy(life, copy, who, subject)
  })
  life.later(2, async () => {
    const names = others(life, [device.name]).slice(0, 2)
    const title = forbiddenMarker(life, device, `a new group from ${who}`, subject)
    await tryCall(device, (one) => one.groups.create(title, names))
    for (const name of names) {
      const text = forbiddenMarker(life, device, `a message from ${who}`, subject)
      await tryCall(device, (one) => one.send(name, text, written))
    }
  })
  life.later(3, () => device.close())
}

/**
 * Steals one of a user's devices. If it is a second device, the user runs `devices lost`. If it holds the owner key,
 * the user runs `recover`.
 */
async function steal(life: Life, person: Resident): Promise<string> {
  const device = person.open.at(-1) ?? person.first
  const hasOwnerKey = device === person.first
  await actAsOwner(life, device)
  const chats = (await device.do((one) => one.conversations())).filter(
    ({ standing }) => standing === 'open',
  )
  const copies: Copy[] = []
  for (const kind of ['pair', 'group']) {
    const chat = life.chance.pick(chats.filter((one) => one.kind === kind))
    const copy = chat && (await copyChat(life, device, chat))
    if (copy !== undefined) copies.push(copy)
  }
  person.remove(device)
  await (hasOwnerKey ? recover(life, person, device) : reportLoss(life, person))
  revokeDevices(life, [device])
  // One contact learns of the loss at once. The others may have to wait for their own periodic check.
  const contact = life.here.find(({ name }) => name === copies[0]?.setting.member)
  for (const one of contact?.open ?? [])
    await tryCall(one, ({ contacts }) => contacts.check(person.name))
  await attackAfterLoss(life, device, copies)
  return `${device.id} is stolen, and its owner runs '${hasOwnerKey ? 'recover' : 'devices lost'}'`
}

async function formerMember(life: Life): Promise<string | undefined> {
  const found = await someGroup(life, 'manage')
  const name = found && life.chance.pick(remainingMembers(life, found.group))
  const device = life.here.find((person) => person.name === name)?.open[0]
  if (found === undefined || device === undefined) return undefined
  const group = (await device.do(({ groups }) => groups.list())).find(
    ({ key, standing }) => key === found.group.key && ['open', 'request'].includes(standing),
  )
  const copy = group && (await copyChat(life, device, group))
  if (group === undefined || copy === undefined) return undefined
  const outcome = life.chance.oneIn(3)
    ? await leaveGroup(life, { device, group })
    : await removeMember(life, found, device.name)
  const subject = life.ledger.rights.memberSubject(group.key, device.name)
  const who = `the former member ${device.name}`
  // Do not attack the former member's own devices: they rightly accept that user's decisions and profile, and forward
  // them.
  const onOthers = { ...copy, names: group.members }
  await attackRepeatedly(life, () => attackFromCopy(life, onOthers, who, subject))
  return outcome
}

/**
 * Lets a blocked stranger attack. The victim joins the stranger's group, leaves it, and blocks the stranger, who also
 * knows the join link of one of the victim's groups.
 */
async function blockedStranger(life: Life, victim: Resident): Promise<string> {
  const { rights } = life.ledger
  const { time } = life.town
  const name = `pest-${life.today}`
  const device = life.newDevice(name)
  await device.open()
  await device.do((one) => one.register(name))
  life.later(6, () => device.close())
  const known = await createGroup(life, device, [victim.name], { hasAdmins: false })
  await time.pass(minuteMs)
  await victim.first.do(({ groups }) => groups.accept(known.key))
  await leaveGroup(life, { device: victim.first, group: known })
  const own = (await groupsOf(victim.first)).find((group) => may(group, victim.name, 'manage'))
  const link =
    own &&
    (await tryCall(victim.first, ({ groups }) => groups.changeLink(own.key, { entry: 'by-hand' })))
  await time.pass(minuteMs)
  const subject = contactSubject(victim.name, name)
  rights.revoke(subject, Date.now())
  await life.decisions.answer(victim, `@${name}`, 'block', victim.first)
  const marker = (what: string) =>
    forbiddenMarker(life, device, `${what} from the blocked ${name}`, subject)
  const attack = async () => {
    const traces = [trace.joined(victim.name, known.key), trace.joinRequest(victim.name, name)]
    const description = `an invitation or a join request from the blocked ${name}`
    rights.forbid({ description, traces, sentAtMs: Date.now(), subject })
    await tryCall(device, (one) => one.send(victim.name, marker('a message'), written))
    await tryCall(device, (one) =>
      one.sendFile(victim.name, random(60_000), { ...written, text: marker('a file') }),
    )
    await tryCall(device, ({ groups }) => groups.invite(known.key, [victim.name]))
    await tryCall(device, ({ groups }) =>
      groups.send(known.key, marker('a group message'), written),
    )
    await tryCall(device, ({ groups }) => groups.create(marker('a new group'), [victim.name]))
    if (link !== undefined) await tryCall(device, ({ groups }) => groups.join(link))
    await time.pass(minuteMs)
  }
  await attack()
  life.later(4, () => life.attempt(`${name} tries again`, attack))
  return `${victim.name} blocks ${name}`
}

export const hostileOutsiders: readonly Occasion[] = [
  {
    name: 'former-member',
    describe: 'a member leaves or is removed, and uses an old copy of its home for weeks',
    everyDays: 30,
    happen: formerMember,
  },
  {
    name: 'thief',
    describe: "a thief uses a device before and after 'devices lost' or 'recover'",
    everyDays: 60,
    async happen(life) {
      const withTwo = life.here.filter(({ open }) => open.length > 1)
      const person = life.chance.pick(withTwo) ?? somebody(life)
      return person && steal(life, person)
    },
  },
  {
    name: 'blocked-stranger',
    describe: 'a blocked stranger sends messages, files, invitations and join requests',
    everyDays: 45,
    async happen(life) {
      const victim = somebody(life)
      return victim && blockedStranger(life, victim)
    },
  },
]
