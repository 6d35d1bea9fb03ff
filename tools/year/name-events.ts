/** Events that change the keys or devices of a name: `devices lost`, `recover` and `retire`. */

import type { Conversation } from '../../client/messaging/events.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Device } from './device.js'
import { pickOnlineUser } from './pick-users.js'
import { deviceSubject, lossNoticeMs } from './rights.js'
import { dayMs } from './simulated-time.js'
import { listOpenGroups, type SimulatedUser } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'

export async function addDevice(simulation: Simulation, person: SimulatedUser): Promise<Device> {
  const device = simulation.newDevice(person.name)
  await device.open()
  const code = await device.runInSimulatedTime((rookery) => rookery.devices.request(person.name))
  await person.first.runInSimulatedTime((rookery) => rookery.devices.add(code))
  simulation.ledger.rights.recordNameChange(person.name, Date.now())
  await device.runInSimulatedTime(async (rookery) => {
    await rookery.devices.joined(person.name)
    await rookery.login()
  })
  // Conversations add the new device one after another, so it is expected to receive every message only from a day
  // later.
  person.add(device, simulation.town.time.elapsedMs + dayMs)
  return device
}

/**
 * Schedules the online contacts of a name to accept its new key on the next day. The other contacts accept it when they
 * next send a message.
 */
export function acceptKeyLater(simulation: Simulation, name: string): void {
  simulation.scheduleAfterDays(1, async () => {
    for (const device of simulation.here.flatMap(({ open }) => open)) {
      if (device.name === name) continue
      const contacts = await device.runInSimulatedTime((rookery) => rookery.contacts.list())
      if (!contacts.some((contact) => contact.name === name)) continue
      await simulation.runAndReportErrorAsFault(`${device.id} accepts the key of ${name}`, () =>
        device.acceptKeyOf(name),
      )
    }
  })
}

/** Records that the name no longer lists these devices. */
export function recordDevicesRevoked(simulation: Simulation, devices: readonly Device[]): void {
  for (const { signer, name } of devices) {
    if (signer === undefined) continue
    simulation.ledger.rights.recordNameChange(name, Date.now())
    simulation.ledger.rights.revoke(
      deviceSubject(bytesToHex(signer.publicKey)),
      Date.now(),
      lossNoticeMs,
      name,
    )
  }
}

async function closeAndRevokeOtherDevices(
  simulation: Simulation,
  person: SimulatedUser,
  kept?: Device,
): Promise<void> {
  const dropped = person.owned.map(({ device }) => device).filter((device) => device !== kept)
  for (const device of dropped) {
    person.remove(device)
    await device.close()
  }
  recordDevicesRevoked(simulation, dropped)
  for (const device of dropped) await simulation.decisions.repeatAfterLoss(person, device)
}

/** Runs `devices lost` on the device that has the owner key. */
export async function runDevicesLostCommand(
  simulation: Simulation,
  person: SimulatedUser,
): Promise<void> {
  await person.first.runInSimulatedTime((rookery) => rookery.devices.lost())
  await closeAndRevokeOtherDevices(simulation, person, person.first)
  acceptKeyLater(simulation, person.name)
}

/** A client of 0.3.0 declines a stranger's further invitations, and after a recovery every member is a stranger. */
const releasedInvitationsMax = 8

/** Replaces all devices of a name with a new device that has only the recovery phrase of the `old` one. */
export async function recoverNameOnNewDevice(
  simulation: Simulation,
  person: SimulatedUser,
  old: Device,
): Promise<void> {
  const { name } = person
  const recoveryPhrase = await old.runInSimulatedTime((rookery) => rookery.words())
  const groups = await listOpenGroups(old)
  const device = simulation.newDevice(name)
  await device.open()
  await device.runInSimulatedTime((rookery) => rookery.recover(recoveryPhrase, { name }))
  await closeAndRevokeOtherDevices(simulation, person)
  // Groups invite the name again only after a member has accepted its new key, so allow a day.
  person.add(device, simulation.town.time.elapsedMs + dayMs)
  simulation.decisions.forgetAllDecisionsOf(name)
  simulation.ledger.rights.recordBlocksLost(name)
  simulation.ledger.recordAllDevicesLost(name)
  acceptKeyLater(simulation, name)
  if (device.isReleased && groups.length > releasedInvitationsMax) return
  simulation.scheduleAfterDays(1, () => expectRejoin(simulation, name, groups))
}

/**
 * Tells the ledger to expect that a recovered name rejoins its groups. docs/devices.md, "24 words": "Each of your
 * groups invites you again when a member accepts the new key."
 */
async function expectRejoin(
  simulation: Simulation,
  name: string,
  groups: readonly Conversation[],
): Promise<void> {
  const { rights, changes } = simulation.ledger
  for (const { key, title, members } of groups) {
    const device = simulation.here.find((person) => members.includes(person.name))?.open[0]
    if (
      device === undefined ||
      simulation.retired.has(name) ||
      rights.isRevoked(rights.membershipRightOf(key, name))
    )
      continue
    changes.trackRequestedChange({
      description: `${name} returns to ${title}`,
      device: device.id,
      group: rights.firstGroupInSuccessorChain(key),
      topic: name,
      atMs: simulation.town.time.elapsedMs,
      isMade: (group) => group.members.includes(name),
    })
  }
}

export const nameEvents: readonly SimulationEvent[] = [
  {
    name: 'devices-lost',
    describe: "somebody loses a second device, and runs 'devices lost'",
    everyDays: 120,
    async perform(simulation) {
      const { chance, here } = simulation
      const person = chance.pick(
        here.filter(({ owned, first }) => owned.length > 1 && first.isOpen),
      )
      if (person !== undefined) await runDevicesLostCommand(simulation, person)
      return person?.name
    },
  },
  {
    name: 'recover',
    describe: 'somebody loses all devices, and recovers the name with its 24 words',
    everyDays: 120,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      if (person === undefined) return undefined
      await recoverNameOnNewDevice(simulation, person, person.first)
      return person.name
    },
  },
  {
    name: 'retire',
    describe: 'somebody retires a name, and its groups continue',
    everyDays: 150,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      const remaining = simulation.people.filter(({ isStranger }) => !isStranger).length - 1
      if (person === undefined || remaining < 3) return undefined
      await person.first.runInSimulatedTime(async (rookery) => rookery.client?.retire(person.name))
      simulation.people.splice(simulation.people.indexOf(person), 1)
      simulation.retired.add(person.name)
      simulation.ledger.rights.allowRemovalsOf(person.name)
      const { changes } = simulation.ledger
      for (const { group, description } of changes.pending)
        if (description.startsWith(`${person.name} returns`))
          changes.stopTrackingChange(group, person.name)
      await closeAndRevokeOtherDevices(simulation, person)
      simulation.ledger.recordAllDevicesLost(person.name)
      return person.name
    },
  },
]
