/** Checks the delivery states that a sender sees against what the readers' devices show (promise 4). */

import type { Device } from '../device.js'
import type { WrittenMessage } from './delivery-checks.js'
import { isRejoiningWithoutSequencer } from './excuse-conditions.js'
import { type Facts, isDirect } from './facts.js'
import { type Postponement, turnMs, type Waiver } from './rules.js'
import { describeMessage, type Expectation, type Verdicts } from './verdicts.js'

interface ExpectedReceipt extends Expectation {
  readonly message: WrittenMessage
  readonly name: string
}

export class ReceiptChecks {
  readonly #expected = new Set<ExpectedReceipt>()

  constructor(
    private readonly facts: Facts,
    private readonly verdicts: Verdicts,
  ) {}

  /** The receipts that are still expected, for messages that a device of the reader has shown. */
  get open(): Expectation[] {
    const { ledger } = this.facts.simulation
    return [...this.#expected].filter(({ message, name }) => ledger.wasShown(message.text, name))
  }

  recordWritten(message: WrittenMessage): void {
    if (message.writer.isReleased) return
    for (const name of message.names)
      if (name !== message.from) this.#expected.add({ message, name, sinceMs: message.atMs })
  }

  check(): void {
    for (const expected of this.#expected)
      if (this.#isDecided(expected)) this.#expected.delete(expected)
  }

  #isDecided(expected: ExpectedReceipt): boolean {
    const { facts, verdicts } = this
    const { message, name } = expected
    const { text, writer } = message
    const subject = `receipt ${text} ${name}`
    const details = `${describeMessage(message)} for ${name}`
    const delivery = facts.viewOf(writer).shown(text)?.deliveries?.[name]
    const wasShown = facts.simulation.ledger.wasShown(text, name)
    if (delivery?.isConfirmed && wasShown) return true
    const waiver = this.#waiverOf(expected)
    if (waiver !== undefined) verdicts.excuse(waiver, subject)
    // A sender that does not list a reader claims nothing about it.
    if (waiver !== undefined || delivery === undefined) return true
    if (delivery.isConfirmed) {
      verdicts.report(4, 'confirmed but never shown', writer.id, details)
      return true
    }
    const readers = facts.devicesOf(name).filter((one) => facts.viewOf(one).copies.has(text))
    if (readers.length === 0) return false
    if (readers.some(({ isReleased }) => isReleased)) return true
    if (verdicts.postpone(expected, this.#postponementOf(expected, readers), subject)) return false
    // The first receipt may expire. The writer then asks, and the reader answers again.
    const deadlines = readers.map((reader) => {
      const { shownAtMs = 0 } = facts.viewOf(reader).copies.get(text) ?? {}
      const sinceMs = Math.max(expected.sinceMs, shownAtMs, facts.viewOf(writer).sinceMs)
      return facts.online.afterTurns([reader.id, writer.id, reader.id, writer.id], sinceMs, turnMs)
    })
    if (!verdicts.isOverdue(Math.min(...deadlines))) return false
    const isGivenUp = delivery.state === 'expired' || delivery.state === 'failed'
    const kind = isGivenUp ? `shown but called ${delivery.state}` : 'shown but not confirmed'
    verdicts.report(4, kind, writer.id, details)
    return true
  }

  #waiverOf({ message, name }: ExpectedReceipt): Waiver | undefined {
    const { facts } = this
    const { ledger } = facts.simulation
    const hasReader = message.readers.some((one) => one.name === name && facts.isOwned(one))
    if (!hasReader || !facts.isOwned(message.writer)) return 'device gone'
    if (ledger.hasLeftSince(message, message.from)) return 'writer left'
    return ledger.waiverOf(message, name)
  }

  #postponementOf(
    { message, name }: ExpectedReceipt,
    readers: readonly Device[],
  ): Postponement | undefined {
    const { facts } = this
    const { from, conversation } = message
    if (isDirect(conversation) && facts.isEitherBlocked(name, from)) return 'held'
    if (readers.some((reader) => facts.awaitsKeyDecision(reader, [from]))) return 'key changed'
    if (facts.awaitsKeyDecision(message.writer, [name])) return 'key changed'
    if (
      [message.writer, ...readers].some((one) =>
        isRejoiningWithoutSequencer(facts, one, conversation),
      )
    )
      return 'rejoining'
    return facts.isNodeOffSince(message.atMs) ? 'node off' : undefined
  }
}
