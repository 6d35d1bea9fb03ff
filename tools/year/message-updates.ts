/**
 * Simulates message updates (reactions, edits and deletions), and checks that all devices show the same result in the
 * end.
 */

import { ClientError } from '../../client/core/errors.js'
import { messageFromRow } from '../../client/messaging/conversations/history.js'
import type { Message } from '../../client/messaging/events.js'
import type { ContactDecisions, SimulationContext } from './contact-decisions.js'
import type { Device } from './device.js'
import { describeDifferingDeviceViews, type TrackedMessage } from './ledger.js'
import { deliveryDeadlineMs, type ReleasedAllowances } from './released-promises.js'
import { trace } from './traces.js'

const emojis = ['👍', '❤️', '😂', '🎉', ''] as const
/** The number of most recent messages of a conversation from which a user picks one to update. */
const recentMessagesMax = 8
/** The maximum time for which an update counts as in flight. The envelopes of older updates have expired. */
const inFlightMs = 30 * 86_400_000

/** The parts of the simulation that `MessageUpdates` needs. */
interface MessageUpdatesContext extends SimulationContext {
  readonly decisions: ContactDecisions
  readonly allowances: ReleasedAllowances
}

type Update = TrackedMessage & { readonly writer: Device }

/** Whether a reader cannot be expected to have an update. */
type IsExcused = (update: Update, reader: Device) => boolean

/**
 * The updates of one message, which `head`, its first line, identifies. In each update, `from` is the user who made it.
 */
interface UpdatedMessage {
  readonly head: string
  readonly updates: Update[]
}

const keyOf = ({ sender, id }: Pick<Message, 'sender' | 'id'>) => `${sender}/${id}`

export class MessageUpdates {
  readonly #simulation: MessageUpdatesContext
  readonly #messages = new Map<string, UpdatedMessage>()
  readonly #excluded = new Set<string>()
  /** The key of each message that its author has edited or deleted, by its first line. */
  readonly #rewritten = new Map<string, string>()
  count = 0
  /** The number of updated messages that were compared across at least two devices at the end of the run. */
  compared = 0

  constructor(simulation: MessageUpdatesContext) {
    this.#simulation = simulation
  }

  /**
   * Lets a random user react to a recent message in one of their conversations. If it is the user's own message, they
   * may edit or delete it instead.
   */
  async updateRandomMessage(): Promise<void> {
    const { chance, here, decisions } = this.#simulation
    const person = chance.pick(here.filter(({ isStranger }) => !isStranger))
    const device = person && chance.pick(person.open)
    if (person === undefined || device === undefined) return
    const all = await device.runInSimulatedTime((one) => one.conversations())
    const open = all.filter(({ standing, successor }) => standing === 'open' && !successor)
    const conversation = chance.pick(open)?.key
    if (conversation === undefined || decisions.isBlocked(person.name, conversation.slice(1)))
      return
    const last = await device.runInSimulatedTime((one) =>
      one.history(conversation, { limit: recentMessagesMax }),
    )
    // The history of a successor includes the replaced group, in which nothing can be written.
    const message = chance.pick(
      last.filter((one) => one.kind === 'text' && one.conversation === conversation),
    )
    if (message === undefined) return
    const isEditOrDeletion = message.sender === person.name && chance.oneIn(2)
    const kind = isEditOrDeletion ? (chance.oneIn(3) ? 'deletion' : 'edit') : 'reaction'
    await this.updateMessage(device, message, kind)
  }

  countIn(conversation: string): number {
    const all = [...this.#messages.values()].flatMap(({ updates }) => updates)
    return all.filter((update) => update.conversation === conversation).length
  }

  /** Makes an update on a device, and records it for the comparison. */
  async updateMessage(
    device: Device,
    message: Message,
    kind: 'reaction' | 'edit' | 'deletion',
  ): Promise<void> {
    const { chance, town } = this.#simulation
    const { conversation } = message
    const [head = ''] = message.text.split('\n', 1)
    const isDeletion = kind === 'deletion'
    const emoji = chance.pick(emojis) ?? ''
    this.count += 1
    if (isDeletion)
      this.#simulation.ledger.rights.recordGenuine(trace.deletion(message.sender, message.id))
    try {
      await device.runInSimulatedTime((one) => {
        if (isDeletion) return one.deleteForAll(message.key)
        if (kind === 'edit') return one.edit(message.key, `${head}\nedited ${this.count}`)
        return one.react(message.key, emoji)
      })
    } catch (error) {
      this.#reportUnexpectedFailure(device, error)
      return
    }
    if (isDeletion) {
      this.#simulation.ledger.delete(head)
      this.#simulation.ledger.deletedForAll.add(head)
    }
    if (kind !== 'reaction') this.#rewritten.set(head, keyOf(message))
    const atMs = town.time.elapsedMs
    const facts = { text: head, from: device.name, device: device.id, conversation, atMs }
    const known = this.#messages.get(keyOf(message)) ?? { head, updates: [] }
    this.#messages.set(keyOf(message), known)
    known.updates.push({ ...facts, writer: device, fates: new Map() })
  }

  /**
   * Excludes a message from the final comparison. Some devices have accepted a forged update of it, because they had
   * not learned of a removal yet.
   */
  excludeFromFinalComparison(message: Message): void {
    this.#excluded.add(keyOf(message))
  }

  /** Returns whether a message was edited or deleted by its author, and by no forger. */
  isComparable(head: string): boolean {
    const key = this.#rewritten.get(head)
    return key !== undefined && !this.#excluded.has(key)
  }

  #reportUnexpectedFailure(device: Device, error: unknown): void {
    const { code = '', message } = error as ClientError
    // These errors tell the user why the message was not updated, so they are not faults.
    if (error instanceof ClientError && ['key-changed', 'refused'].includes(code)) return
    if (device.disk !== 'works') return
    const sentence = `${device.id} could not amend a text: ${code} ${message}`
    this.#simulation.reportFault({
      kind: 'not amended',
      sentence,
      about: `amend ${device.id} ${code}`,
    })
  }

  /** Returns the number of updates made on a device that may still be in flight. */
  countInFlight(device: string): number {
    const sinceMs = this.#simulation.town.time.elapsedMs - inFlightMs
    const all = [...this.#messages.values()].flatMap(({ updates }) => updates)
    return all.filter((one) => one.device === device && one.atMs > sinceMs).length
  }

  /**
   * Reports updated messages that differ between devices. Call it after all users have been online for several days.
   */
  async reportDifferencesOnDevices(isExcused: IsExcused): Promise<void> {
    const seen = new Map<string, ReadonlyMap<string, string>>()
    /**
     * The messages with an edit that is shown to its sender as failed, with a reason. They may differ between devices.
     */
    const failed = new Set<string>()
    for (const device of this.#simulation.here.flatMap(({ open }) => open)) {
      const rows = (await device.memory?.all('history')) ?? []
      const messages = rows.filter(({ amends }) => amends === undefined).map(messageFromRow)
      seen.set(device.id, new Map(messages.map((one) => [keyOf(one), formatTextAndReactions(one)])))
      for (const one of messages) if (one.edited?.state === 'failed') failed.add(keyOf(one))
    }
    for (const [key, { head, updates }] of this.#messages) {
      const views = new Map<string, string>()
      for (const device of this.#devicesExpectingAllUpdates(head, updates, isExcused)) {
        const view = seen.get(device)?.get(key)
        if (view !== undefined) views.set(device, view)
      }
      if (failed.has(key) || this.#excluded.has(key)) continue
      if (views.size > 1) this.compared += 1
      const difference = describeDifferingDeviceViews(views)
      if (difference === undefined) continue
      const sentence = `'${head}' is not the same everywhere: ${difference}`
      this.#simulation.reportFault({
        promise: 3,
        kind: 'differs',
        sentence,
        about: `differs ${head}`,
      })
    }
  }

  /** Returns the ids of the devices that should have received both the message and all of its updates. */
  #devicesExpectingAllUpdates(
    head: string,
    updates: readonly Update[],
    isExcused: IsExcused,
  ): readonly string[] {
    const { ledger, people, town } = this.#simulation
    const nowMs = town.time.elapsedMs
    const written = ledger.find(head)
    if (written === undefined) return []
    const names = [written.from, ...written.fates.keys()]
    return names.flatMap((name) => {
      const person = people.find((one) => one.name === name)
      if (person === undefined || ledger.isGone(written.conversation, name)) return []
      const excused = person.open.filter((device) => updates.some((one) => isExcused(one, device)))
      return updates.reduce<readonly string[]>(
        (devices, update) => {
          const conditions = this.#simulation.allowances.deliveryConditionsOf(update, name, nowMs)
          const isWanted = update.from === name || conditions.wantedMs > deliveryDeadlineMs
          const hasHadTime = conditions.togetherMs > deliveryDeadlineMs && isWanted
          return hasHadTime ? devices.filter((device) => conditions.devices.includes(device)) : []
        },
        this.#simulation.allowances
          .devicesDueToShow(person, written, nowMs)
          .filter((id) => !excused.some((one) => one.id === id)),
      )
    })
  }
}

function formatTextAndReactions({ note, text, reactions = [] }: Message): string {
  if (note === 'deleted') return 'deleted'
  const shown = reactions.map(({ name, emoji }) => `${name} ${emoji}`)
  return [text.replaceAll('\n', ' '), ...shown].join(', ')
}
