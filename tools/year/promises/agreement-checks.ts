/** Checks that devices agree on the state of their chats, and a user's devices on that user's choices (promise 3). */

import type { Conversation } from '../../../client/messaging/events.js'
import type { Device } from '../device.js'
import { dayMs } from '../simulated-time.js'
import type { WrittenMessage } from './delivery-checks.js'
import { hasWriterLeft, showsLostEdit } from './excuse-conditions.js'
import { type Facts, isDirect } from './facts.js'
import { running } from './online-times.js'
import { type AdminSetting, unprovableValueOf } from './released-faults.js'
import { joinMs, type Postponement, turnMs } from './rules.js'
import { describeMessage, type Expectation, type Verdicts } from './verdicts.js'

/** One property that several devices must show alike. */
interface Comparison {
  readonly property: string
  readonly subject: string
  /** Differences of one property with the same scope are printed as one finding. The default is the subject. */
  readonly scope?: string
  readonly devices: readonly Device[]
  /** Returns undefined if the device does not have the chat or the message. Other checks report that. */
  readonly valueOn: (device: Device) => string | number | boolean | undefined
  /** The names that can vouch for the value, of which one must be online. By default any device can. */
  readonly sources?: readonly string[] | undefined
  /** True if the author has lost the value with a device or in a restore. Only the devices of one name must then agree. */
  readonly isLostAtSource?: boolean
  /** Further names that may have set the value. A device ignores them until it has accepted their changed key. */
  readonly authors?: readonly string[]
  /** Set if a device has to ask other users for the value, which it does only in an accepted chat. */
  readonly isRequestOn?: (device: Device) => boolean
  /** Set if the value may reach a device as part of a large gap. */
  readonly isInLargeGapOn?: (device: Device) => boolean
}

const settings = {
  timer: { field: 'lifetimeMs', note: 'lifetime', right: 'timer' },
  title: { field: 'title', note: 'renamed', right: 'rename' },
} as const

export class AgreementChecks {
  /** The differences between two devices in this round of checks, and in the one before. */
  #differences = new Map<string, Expectation>()
  #earlier = new Map<string, Expectation>()

  constructor(
    private readonly facts: Facts,
    private readonly verdicts: Verdicts,
    private readonly isInLargeGap: (message: WrittenMessage, reader: Device) => boolean,
  ) {}

  check(messages: readonly WrittenMessage[]): void {
    const { facts } = this
    this.#earlier = this.#differences
    this.#differences = new Map()
    const devices = facts.devices.filter(({ isReleased }) => !isReleased)
    this.#compareChats(devices)
    for (const message of messages) this.#compareText(message, devices)
    for (const { name } of facts.simulation.people) {
      const own = devices.filter((device) => device.name === name)
      if (own.length > 1) this.#compareOwnDevices(name, own, messages)
    }
  }

  #compareChats(all: readonly Device[]): void {
    const { facts } = this
    const chats = new Map<string, Map<Device, Conversation>>()
    for (const device of all) {
      for (const chat of facts.chatsOn(device)) {
        const key = isDirect(chat.key)
          ? [device.name, chat.key.slice(1)].sort().join(' and ')
          : facts.originOf(chat.key).slice(0, 8)
        if (this.#takesPart(device, chat))
          chats.set(key, (chats.get(key) ?? new Map()).set(device, chat))
      }
    }
    for (const [subject, views] of chats) {
      const devices = [...views.keys()]
      const admins = [...views.values()].flatMap(({ roles }) => roles?.admins ?? [])
      const [{ key } = { key: '' }] = views.values()
      // A closed device may still list admins who have lost that role, and so can no longer state a setting.
      const presentAdmins = [...views].flatMap(([one, { roles }]) =>
        one.isOpen ? (roles?.admins ?? []) : [],
      )
      const sources =
        admins.length > 0
          ? presentAdmins.filter((name) => !facts.simulation.ledger.isForgingMember(key, name))
          : undefined
      const authors = [...views.values()].flatMap(({ members }) => members)
      const chatOn = (device: Device): Conversation => views.get(device) as Conversation
      const honest = devices.filter(
        (one) => !facts.simulation.ledger.isForgingMember(chatOn(one).key, one.name),
      )
      if (honest.length < devices.length) this.verdicts.excuse('forger', subject)
      const isRequestOn = (device: Device): boolean => chatOn(device).standing === 'request'
      const compareSetting = (property: keyof typeof settings): void => {
        const valueOn = (one: Device): string | number => chatOn(one)[settings[property].field]
        // The devices that have missed such a value must still agree with each other.
        const unprovable = unprovableValueOf(this.#adminSettingsOf(key, admins, property))
        const others = honest.filter((one) => valueOn(one) !== unprovable)
        if (others.length > 0 && others.length < honest.length)
          this.verdicts.excuse('0.3.0', `${property} ${subject}`)
        this.#compare({
          subject,
          devices: others,
          sources,
          authors,
          isRequestOn,
          property,
          valueOn,
        })
      }
      compareSetting('timer')
      if (devices.some((one) => chatOn(one).kind === 'pair')) continue
      compareSetting('title')
      const membersOn = (one: Device): string => [one.name, ...chatOn(one).members].sort().join()
      const adminsOn = (one: Device): string => [...(chatOn(one).roles?.admins ?? [])].sort().join()
      this.#compare({ subject, devices, property: 'members', valueOn: membersOn })
      this.#compare({ subject, devices, property: 'admins', valueOn: adminsOn })
    }
  }

  #adminSettingsOf(
    key: string,
    admins: readonly string[],
    property: keyof typeof settings,
  ): AdminSetting[] {
    const { facts } = this
    const { field, note, right } = settings[property]
    return [...new Set(admins)]
      .flatMap((name) => facts.devicesOf(name))
      .flatMap((device) => {
        const chat = facts.chatOn(device, facts.originOf(key))
        if (chat === undefined) return []
        const setAtMs = facts.viewOf(device).ownSettings.get(`${note} ${chat.key}`) ?? 0
        const isOpenToMembers = chat.roles?.rights.includes(right) === true
        return { isReleased: device.isReleased, isOpenToMembers, value: chat[field], setAtMs }
      })
  }

  #takesPart({ name }: Device, { key, standing }: Conversation): boolean {
    const { decisions, ledger } = this.facts.simulation
    if (!isDirect(key)) return ledger.rights.isMember(key, name)
    return standing === 'open' && !decisions.isBlocked(name, key.slice(1))
  }

  #compareText(message: WrittenMessage, devices: readonly Device[]): void {
    const { facts } = this
    const { ledger, updates } = facts.simulation
    const { text, from, conversation } = message
    if (!updates.isComparable(text)) return
    const isWriterGone = hasWriterLeft(facts, message)
    this.#compare({
      property: 'edits and deletions',
      subject: describeMessage(message),
      scope: conversation,
      devices: devices.filter(({ name }) =>
        isDirect(conversation)
          ? !facts.isEitherBlocked(name, from)
          : !ledger.hasLeftSince(message, name) && ledger.rights.isMember(conversation, name),
      ),
      sources: isWriterGone ? [] : [from],
      isLostAtSource:
        facts.lostUpdates.has(text) ||
        !message.readers.some((one) => one.name === from && facts.isOwned(one)),
      isRequestOn: (device) => facts.isRequestOn(device, facts.chatKeyFor(device, message)),
      isInLargeGapOn: (device) => this.isInLargeGap(message, device),
      valueOn: (device) => {
        const copy = facts.viewOf(device).copies.get(text)
        if (copy === undefined || copy.isRemoved) return undefined
        if (showsLostEdit(facts, device, message)) {
          this.verdicts.excuse('lost edit', `${text} ${device.id}`)
          return undefined
        }
        const mark = copy.message.isEditMissing ? ' (edit missing)' : ''
        return copy.message.note ?? copy.message.text.slice(0, 60).replace('\n', ' ') + mark
      },
    })
  }

  #compareOwnDevices(
    name: string,
    devices: readonly Device[],
    messages: readonly WrittenMessage[],
  ): void {
    const { facts } = this
    const compare = (property: string, subject: string, valueOn: Comparison['valueOn']): void =>
      this.#compare({ property, subject, scope: name, devices, valueOn })
    compare('blocks', name, (device) => {
      const blocked = facts.viewOf(device).contacts.filter(({ isBlocked }) => isBlocked)
      return blocked
        .map((contact) => contact.name)
        .sort()
        .join()
    })
    const chats = devices.flatMap((device) => facts.chatsOn(device))
    const marks = [
      ['mute', 'isMuted'],
      ['pin', 'isPinned'],
      ['archive', 'isArchived'],
    ] as const
    for (const key of new Set(chats.map((chat) => facts.originOf(chat.key)))) {
      for (const [property, field] of marks) {
        compare(property, key.slice(0, 12), (device) => {
          const chat = facts.chatOn(device, key)
          return chat && chat[field] === true
        })
      }
    }
    for (const message of messages) {
      if (!message.names.includes(name)) continue
      const subject = describeMessage(message)
      compare('read state', subject, (device) => {
        const view = facts.viewOf(device)
        const shown = view.shown(message.text)
        return shown && (view.unread.has(shown.key) ? 'unread' : 'read')
      })
      if (!facts.simulation.ledger.isDeletedBy(message, name)) continue
      compare('own deletions', subject, (device) =>
        facts.viewOf(device).shown(message.text) ? 'shown' : 'gone',
      )
    }
  }

  #compare(comparison: Comparison): void {
    const values = comparison.devices
      .map((device) => ({ device, value: comparison.valueOn(device) }))
      .filter(({ value }) => value !== undefined)
    if (values.every(({ value }) => value === values[0]?.value)) return
    const { property, subject, scope = subject } = comparison
    for (const [index, a] of values.entries()) {
      for (const b of values.slice(index + 1)) {
        if (a.value === b.value) continue
        const details = `${subject} is '${a.value}' on ${a.device.id} and '${b.value}' on ${b.device.id}`
        const key = `${property} ${details}`
        const difference = this.#earlier.get(key) ?? { sinceMs: this.facts.nowMs }
        this.#differences.set(key, difference)
        if (this.#isOverdue(comparison, [a.device, b.device], difference))
          this.verdicts.report(3, `different ${property}`, scope, details)
      }
    }
  }

  /** Two devices must agree once they have been online for four turns, together with a source of the value. */
  #isOverdue(comparison: Comparison, pair: readonly Device[], difference: Expectation): boolean {
    const { facts, verdicts } = this
    const { property, subject, sources, isLostAtSource } = comparison
    const key = `${property} ${subject}`
    if (pair.some(({ isOpen }) => !isOpen)) return false
    if (isLostAtSource && pair[0]?.name !== pair[1]?.name) {
      verdicts.excuse('no copy', key)
      return false
    }
    // The new device of a recovered admin has yet to learn the value itself.
    const isNewAndAlone = (one: Device): boolean =>
      pair.includes(one) &&
      facts
        .devicesOf(one.name)
        .every((own) => facts.viewOf(own).sinceMs > Math.max(dayMs, difference.sinceMs - joinMs))
    const all =
      sources?.flatMap((name) => facts.devicesOf(name)).filter((one) => !isNewAndAlone(one)) ?? pair
    const current = all.filter(({ isReleased }) => !isReleased)
    if (current.length === 0) verdicts.excuse(all.length > 0 ? '0.3.0' : 'writer left', key)
    const excuse = this.#postponementOf(comparison, pair, current)
    if (verdicts.postpone(difference, excuse, key)) return false
    const parties = [running, ...pair.map(({ id }) => id)]
    const deadlines = current.map(({ id }) =>
      facts.online.afterTogether([id, ...parties], difference.sinceMs, 4 * turnMs),
    )
    return verdicts.isOverdue(Math.min(...deadlines))
  }

  #postponementOf(
    { authors = [], isRequestOn, isInLargeGapOn }: Comparison,
    pair: readonly Device[],
    sources: readonly Device[],
  ): Postponement | undefined {
    const { facts } = this
    if (isRequestOn && pair.some(isRequestOn)) return 'not accepted'
    if (isInLargeGapOn && pair.some(isInLargeGapOn)) return 'large gap'
    const devices = [...pair, ...sources]
    const names = devices.map(({ name }) => name)
    if (devices.some((device) => facts.awaitsKeyDecision(device, names))) return 'key changed'
    if (pair.some((device) => facts.awaitsKeyDecision(device, authors))) return 'key changed'
    return facts.isNodeOffSince(0) ? 'node off' : undefined
  }
}
