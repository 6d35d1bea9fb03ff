/** Sends a simulated user's message, and records in the ledger who must receive it. */
import type { ClientError } from '../../client/core/errors.js'
import type { Device } from './device.js'
import { deliveryDeadlineMs } from './released-promises.js'
import { sendToNameOrGroup } from './sent-files.js'
import { listOpenGroups, type SimulatedUser } from './simulated-user.js'
import type { SimulationState } from './simulation-state.js'

/** Like `Simulation.sendAndTrackMessage`, from a given device. */
export async function sendFromDevice(
  simulation: SimulationState,
  from: SimulatedUser,
  device: Device,
  to: string,
  length = 0,
  file?: Uint8Array,
): Promise<string | undefined> {
  if (simulation.retired.has(to) || simulation.decisions.isBlocked(from.name, to)) return undefined
  if (simulation.decisions.mayStillBlock(device, to)) return undefined
  simulation.texts += 1
  const head = `${from.name} ${simulation.texts}`
  const text = length > head.length ? `${head}\n`.padEnd(length, '.') : head
  const isGroup = /^[0-9a-f]{32,}$/.test(to)
  const group = isGroup ? (await listOpenGroups(device)).find(({ key }) => key === to) : undefined
  if (isGroup && group === undefined) return undefined
  if (group !== undefined) simulation.allowances.recordCreator(to, group.creator)
  const atMs = simulation.town.time.elapsedMs
  const conversation = isGroup ? to : `@${to}`
  const facts = { text: head, from: from.name, device: device.id, conversation, atMs }
  const revoked = new Set(
    simulation.ledger.rights.revocationsKnownTo(simulation.currentMomentOfDevice(device)),
  )
  if (group !== undefined && isBackButNotYetAnswered(simulation, from, device, group.members))
    revoked.delete(simulation.ledger.rights.membershipRightOf(to, from.name))
  const recipients = (group?.members ?? [to]).filter((name) => !simulation.retired.has(name))
  simulation.ledger.write({ ...facts, revoked }, recipients)
  try {
    await device.doAcceptingKeys(async (rookery) => {
      const message = await sendToNameOrGroup(rookery, to, text, file)
      // docs/messages.md, "Groups": "Members stop sending to a removed person as soon as they hear of the removal."
      for (const name of isGroup ? recipients : []) {
        const hasRecipientLeft =
          revoked.has(simulation.ledger.rights.membershipRightOf(to, name)) ||
          simulation.ledger.isMembershipInDoubt(to, name)
        if (hasRecipientLeft && message.deliveries?.[name] === undefined)
          simulation.ledger.skip(head, name)
      }
      const all = await rookery.conversations()
      const lifetimeMs = all.find(({ key }) => key === conversation)?.lifetimeMs ?? 0
      simulation.lifetimes.recordSend(device, message, lifetimeMs)
    })
    if (!isGroup) simulation.decisions.recordSend(from, conversation, device)
    const tracked = simulation.ledger.find(head)
    if (tracked !== undefined) simulation.judge?.recordWritten(tracked, device, text.length)
    return head
  } catch (error) {
    simulation.ledger.withdraw(head)
    if (device.disk !== 'works') return undefined
    const { code = '', message } = error as ClientError
    const sentence = `${device.id} could not write to ${to.slice(0, 8)}: ${code} ${message}`
    simulation.reportFault({ kind: 'not written', sentence, about: `${device.id} ${code} ${to}` })
    return undefined
  }
}

/**
 * Whether a device is back from a long absence, and no other member of a group has had time to answer it. The manual of 0.3.0,
 * "New keys": "If you have left the group or were removed meanwhile, the device may show the group until another member is online."
 */
function isBackButNotYetAnswered(
  simulation: SimulationState,
  { owned }: SimulatedUser,
  device: Device,
  members: readonly string[],
): boolean {
  const sinceMs = simulation.town.time.elapsedMs - deliveryDeadlineMs
  const isAnswering = ({
    name,
    onlineSinceMs: hereSinceMs = Number.POSITIVE_INFINITY,
  }: SimulatedUser) => members.includes(name) && hereSinceMs < sinceMs
  const isBack = owned.some((one) => one.device === device && Boolean(one.returnedAtMs))
  return isBack && !simulation.here.some(isAnswering)
}
