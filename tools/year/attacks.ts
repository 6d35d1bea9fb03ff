/** Sends forged content, and tells the ledger which of it must have no effect. */
import type { Conversation } from '../../client/messaging/events.js'
import type { Device } from './device.js'
import { type Forged, type ForgeryName, forgeAll, type Setting } from './forged-contents.js'
import { Forger, post, random } from './forger.js'
import type { Life } from './life.js'
import type { Subject } from './rights.js'
import { minuteMs } from './simulated-time.js'
import { others } from './somebody.js'
import { headOf } from './traces.js'

/** An attacker's copy of a device's keys and state for one conversation. */
export interface Copy {
  readonly forger: Forger
  readonly setting: Setting
  /** The id of the copied device. Its own store is not checked for forged content. */
  readonly device: string
  /** The names to attack, including the sender's own, whose other devices are victims too. */
  readonly names: readonly string[]
}

/**
 * The number of message keys that a copy skips. It exceeds the number that the original client uses for receipts
 * between the copying and its removal.
 */
const skippedKeys = 20

export async function settingOf(life: Life, device: Device, chat: Conversation): Promise<Setting> {
  const { chance } = life
  const history = await device.do((rookery) => rookery.history(chat.key, { limit: 20 }))
  const texts = history.filter(({ kind, text }) => kind === 'text' && text !== '')
  return {
    chance,
    conversation: chat.key,
    sender: device.name,
    deviceKey: device.signer?.publicKey ?? random(33),
    marker: () => life.marker(),
    own: chance.pick(texts.filter(({ sender }) => sender === device.name)),
    foreign: chance.pick(texts.filter(({ sender }) => sender !== device.name)),
    member: chance.pick(chat.members) ?? device.name,
    outsider: chance.pick(others(life, [device.name, ...chat.members])) ?? device.name,
  }
}

export async function copyChat(
  life: Life,
  device: Device,
  chat: Conversation,
): Promise<Copy | undefined> {
  const setting = await settingOf(life, device, chat)
  const forger = await Forger.copy(device, device.memory, chat.key)
  await forger?.skipKeys(skippedKeys)
  return forger && { forger, setting, device: device.id, names: [...chat.members, device.name] }
}

export async function encryptAll(forger: Forger, all: readonly Forged[]): Promise<Uint8Array[]> {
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
function followForgery(life: Life, setting: Setting, name: ForgeryName): void {
  const { conversation, sender, own, foreign, member } = setting
  if (name === 'timer' || name === 'text with a timer')
    life.lifetimes.unsettle(sender, conversation)
  if (name === 'announced removal') life.ledger.leave(conversation, member)
  const amended = { edit: own, deletion: own, reaction: foreign, 'deletion as an admin': foreign }
  const message = Object.entries(amended).find(([kind]) => kind === name)?.[1]
  if (message === undefined) return
  life.amendments.exclude(message)
  if (name.startsWith('deletion')) life.ledger.delete(headOf(message.text))
}

/** Sends every kind of content from a key copy whose right (`subject`) has been revoked. */
export async function attackFromCopy(
  life: Life,
  copy: Copy,
  who: string,
  subject: Subject,
): Promise<void> {
  const { rights } = life.ledger
  const courier = life.chance.pick(life.here.flatMap(({ open }) => open))
  // A name that was invited again is a member again, and may use its old keys.
  if (courier === undefined || !rights.isRevoked(subject)) return
  const all = forgeAll(copy.setting)
  for (const { name, traces, needs, isRelayed = false } of all) {
    const forgery = {
      description: `'${name}' from ${who}`,
      traces,
      sentAtMs: Date.now(),
      isRelayed,
      device: copy.device,
    }
    const onExcused = () => followForgery(life, copy.setting, name)
    rights.forbid({ ...forgery, onExcused, subject: needs === 'nobody' ? undefined : subject })
  }
  await post(courier, copy.names, await encryptAll(copy.forger, all))
  await life.town.time.pass(minuteMs)
}

/**
 * Runs an attack four times: within the 15 minutes in which messages are still shown with a mark, just after them, two
 * days later, and one to five weeks later.
 */
export async function attackRepeatedly(life: Life, attack: () => Promise<void>): Promise<void> {
  const { time } = life.town
  await time.pass(minuteMs)
  await attack()
  await time.leap(16 * minuteMs)
  await attack()
  for (const days of [2, 8 + life.chance.below(30)]) {
    life.later(days, () => life.attempt('a later attack', attack))
  }
}
