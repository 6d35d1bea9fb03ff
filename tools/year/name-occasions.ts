/** Events that change the keys or devices of a name: `devices lost`, `recover` and `retire`. */

import type { Conversation } from '../../client/messaging/events.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Device } from './device.js'
import type { Life, Occasion } from './life.js'
import { groupsOf, type Resident } from './resident.js'
import { deviceSubject, lossNoticeMs } from './rights.js'
import { dayMs } from './simulated-time.js'
import { somebody } from './somebody.js'

export async function addDevice(life: Life, person: Resident): Promise<Device> {
  const device = life.newDevice(person.name)
  await device.open()
  const code = await device.do((rookery) => rookery.devices.request(person.name))
  await person.first.do((rookery) => rookery.devices.add(code))
  life.ledger.rights.changeName(person.name, Date.now())
  await device.do(async (rookery) => {
    await rookery.devices.joined(person.name)
    await rookery.login()
  })
  // Conversations add the new device one after another, so it is expected to receive every message only from a day
  // later.
  person.add(device, life.town.time.elapsedMs + dayMs)
  return device
}

/**
 * Schedules the online contacts of a name to accept its new key on the next day. The other contacts accept it when they
 * next send a message.
 */
export function acceptKeyLater(life: Life, name: string): void {
  life.later(1, async () => {
    for (const device of life.here.flatMap(({ open }) => open)) {
      if (device.name === name) continue
      const contacts = await device.do((rookery) => rookery.contacts.list())
      if (!contacts.some((contact) => contact.name === name)) continue
      await life.attempt(`${device.id} accepts the key of ${name}`, () =>
        device.do((rookery) => rookery.contacts.accept(name)),
      )
    }
  })
}

/** Records that the name no longer lists these devices. */
export function revokeDevices(life: Life, devices: readonly Device[]): void {
  for (const { signer, name } of devices) {
    if (signer === undefined) continue
    life.ledger.rights.changeName(name, Date.now())
    life.ledger.rights.revoke(
      deviceSubject(bytesToHex(signer.publicKey)),
      Date.now(),
      lossNoticeMs,
      name,
    )
  }
}

async function dropDevices(life: Life, person: Resident, kept?: Device): Promise<void> {
  const dropped = person.owned.map(({ device }) => device).filter((device) => device !== kept)
  for (const device of dropped) {
    person.remove(device)
    await device.close()
  }
  revokeDevices(life, dropped)
}

/** Runs `devices lost` on the device that has the owner key. */
export async function reportLoss(life: Life, person: Resident): Promise<void> {
  await person.first.do((rookery) => rookery.devices.lost())
  await dropDevices(life, person, person.first)
  acceptKeyLater(life, person.name)
}

/** Replaces all devices of a name with a new device that has only the recovery phrase of the `old` one. */
export async function recover(life: Life, person: Resident, old: Device): Promise<void> {
  const { name } = person
  const words = await old.do((rookery) => rookery.words())
  const groups = await groupsOf(old)
  const device = life.newDevice(name)
  await device.open()
  await device.do((rookery) => rookery.recover(words, { name }))
  await dropDevices(life, person)
  // Groups invite the name again only after a member has accepted its new key, so allow a day.
  person.add(device, life.town.time.elapsedMs + dayMs)
  life.decisions.forget(name)
  life.ledger.loseDevices(name)
  acceptKeyLater(life, name)
  life.later(1, () => expectReturn(life, name, groups))
}

/**
 * Tells the ledger to expect that a recovered name rejoins its groups. docs/messages.md, "24 words": "Each of your
 * groups invites you again when a member accepts the new key."
 */
async function expectReturn(
  life: Life,
  name: string,
  groups: readonly Conversation[],
): Promise<void> {
  const { rights, changes } = life.ledger
  for (const { key, title, members } of groups) {
    const device = life.here.find((person) => members.includes(person.name))?.open[0]
    if (
      device === undefined ||
      life.retired.has(name) ||
      rights.isRevoked(rights.memberSubject(key, name))
    )
      continue
    changes.request({
      description: `${name} returns to ${title}`,
      device: device.id,
      group: rights.originOf(key),
      topic: name,
      atMs: life.town.time.elapsedMs,
      isMade: (group) => group.members.includes(name),
    })
  }
}

export const nameOccasions: readonly Occasion[] = [
  {
    name: 'devices-lost',
    describe: "somebody loses a second device, and runs 'devices lost'",
    everyDays: 120,
    async happen(life) {
      const { chance, here } = life
      const person = chance.pick(
        here.filter(({ owned, first }) => owned.length > 1 && first.isOpen),
      )
      if (person !== undefined) await reportLoss(life, person)
      return person?.name
    },
  },
  {
    name: 'recover',
    describe: 'somebody loses all devices, and recovers the name with its 24 words',
    everyDays: 120,
    async happen(life) {
      const person = somebody(life)
      if (person === undefined) return undefined
      await recover(life, person, person.first)
      return person.name
    },
  },
  {
    name: 'retire',
    describe: 'somebody retires a name, and its groups continue',
    everyDays: 150,
    async happen(life) {
      const person = somebody(life)
      const remaining = life.people.filter(({ isStranger }) => !isStranger).length - 1
      if (person === undefined || remaining < 3) return undefined
      await person.first.do(async (rookery) => rookery.client?.retire(person.name))
      life.people.splice(life.people.indexOf(person), 1)
      life.retired.add(person.name)
      await dropDevices(life, person)
      life.ledger.loseDevices(person.name)
      return person.name
    },
  },
]
