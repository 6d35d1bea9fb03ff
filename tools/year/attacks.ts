/** Sends forged content, and tells the ledger which of it must have no effect. */
import type { Conversation } from '../../client/messaging/events.js'
import type { Device } from './device.js'
import {
  type ForgedContent,
  type ForgeryContext,
  type ForgeryName,
  forgeOneOfEachKind,
} from './forged-contents.js'
import { Forger, postToMailboxes, random } from './forger.js'
import { nonStrangerNamesExcept } from './pick-users.js'
import type { RevocableRight } from './rights.js'
import { minuteMs } from './simulated-time.js'
import type { Simulation } from './simulation.js'
import { firstLineOf, trace } from './traces.js'

/** An attacker's copy of a device's keys and state for one conversation. */
export interface KeyCopy {
  readonly forger: Forger
  readonly setting: ForgeryContext
  /** The id of the copied device. Its own store is not checked for forged content. */
  readonly device: string
  /** The names to attack, including the sender's own, whose other devices are victims too. */
  readonly names: readonly string[]
  /** Its name is out of the group already, so that a `LEFT` note changes nothing that the ledger would have to follow. */
  readonly isFormerMember?: true
}

/**
 * The number of message keys that a copy skips. It exceeds the number that the original client uses for receipts
 * between the copying and its removal.
 */
const skippedKeys = 20

export async function createForgeryContext(
  simulation: Simulation,
  device: Device,
  chat: Conversation,
): Promise<ForgeryContext> {
  const { chance } = simulation
  const history = await device.runInSimulatedTime((rookery) =>
    rookery.history(chat.key, { limit: 20 }),
  )
  const texts = history.filter(({ kind, text }) => kind === 'text' && text !== '')
  return {
    chance,
    conversation: chat.key,
    sender: device.name,
    deviceKey: device.signer?.publicKey ?? random(33),
    marker: () => simulation.nextForgeryMarkerText(),
    own: chance.pick(texts.filter(({ sender }) => sender === device.name)),
    foreign: chance.pick(texts.filter(({ sender }) => sender !== device.name)),
    member: chance.pick(chat.members) ?? device.name,
    outsider:
      chance.pick(nonStrangerNamesExcept(simulation, [device.name, ...chat.members])) ??
      device.name,
  }
}

export async function copyConversationKeys(
  simulation: Simulation,
  device: Device,
  chat: Conversation,
): Promise<KeyCopy | undefined> {
  const setting = await createForgeryContext(simulation, device, chat)
  const forger = await Forger.fromDeviceMlsState(device, device.memory, chat.key)
  await forger?.skipMessageKeys(skippedKeys)
  return forger && { forger, setting, device: device.id, names: [...chat.members, device.name] }
}

export async function encryptAll(
  forger: Forger,
  all: readonly ForgedContent[],
): Promise<Uint8Array[]> {
  const messages: Uint8Array[] = []
  for (const content of all.flatMap(({ contents }) => contents)) {
    messages.push(await forger.encrypt(content))
  }
  return messages
}

/**
 * Tells the ledger to expect the effects of a forgery. A device that has not learned of the removal yet treats the
 * forgery as an action of the real owner.
 */
function expectForgeryEffects(
  simulation: Simulation,
  setting: ForgeryContext,
  name: ForgeryName,
): void {
  const { conversation, sender, own, foreign, member } = setting
  if (name === 'timer' || name === 'text with a timer')
    simulation.lifetimes.markLifetimeUncertain(sender, conversation)
  if (name === 'announced removal') {
    simulation.ledger.leave(conversation, member)
    simulation.ledger.doubtMembership(conversation, member)
  }
  const targets = { edit: own, deletion: own, reaction: foreign, 'deletion as an admin': foreign }
  const message = Object.entries(targets).find(([kind]) => kind === name)?.[1]
  if (message === undefined) return
  simulation.updates.excludeFromFinalComparison(message)
  if (name.startsWith('deletion')) simulation.ledger.delete(firstLineOf(message.text))
}

/** Sends every kind of content from a key copy whose right (`subject`) has been revoked. */
export async function attackFromCopy(
  simulation: Simulation,
  copy: KeyCopy,
  attacker: string,
  subject: RevocableRight,
): Promise<void> {
  const { rights } = simulation.ledger
  const courier = simulation.chance.pick(
    simulation.here.flatMap(({ open }) => open).filter(({ isReleased }) => !isReleased),
  )
  // A name that was invited again is a member again, and may use its old keys.
  if (courier === undefined || !rights.isRevoked(subject)) return
  const all = forgeOneOfEachKind(copy.setting)
  for (const { name, traces, needs, isRelayed = false, outlastsMembership } of all) {
    if (outlastsMembership && copy.isFormerMember) continue
    const forgery = {
      description: `'${name}' from ${attacker}`,
      traces,
      sentAtMs: Date.now(),
      isRelayed,
      device: copy.device,
    }
    const onExcused = () => expectForgeryEffects(simulation, copy.setting, name)
    rights.trackForgery({
      ...forgery,
      onExcused,
      subject: needs === 'nobody' ? undefined : subject,
    })
  }
  const messages = await encryptAll(copy.forger, all)
  if (copy.isFormerMember) {
    const text = simulation.nextForgeryMarkerText()
    const description = `the text of a 'LEFT' note from ${attacker}`
    rights.trackForgery({ description, traces: [trace.label(text)], sentAtMs: Date.now() })
    messages.push(await copy.forger.encrypt({ kind: 'group-note', note: 'left', text }))
  }
  await postToMailboxes(courier, copy.names, messages)
  await simulation.town.time.pass(minuteMs)
}

/**
 * Runs an attack four times: within the 15 minutes in which messages are still shown with a mark, just after them, two
 * days later, and one to five weeks later.
 */
export async function attackAtIncreasingDelays(
  simulation: Simulation,
  attack: () => Promise<void>,
): Promise<void> {
  const { time } = simulation.town
  await time.pass(minuteMs)
  await attack()
  await time.leap(16 * minuteMs)
  await attack()
  for (const days of [2, 8 + simulation.chance.below(30)]) {
    simulation.scheduleAfterDays(days, () =>
      simulation.runAndReportErrorAsFault('a later attack', attack),
    )
  }
}
