/** Sends one packet in each slot of a Poisson process: a real one if any waits, and otherwise a dummy. */
import type { Pace } from '../traffic-modes.js'

/** The queue of the dummies that are replies. They look like the answers of nodes when they come back. */
export const replyDummies = -1
/** The queue of the dummies that bring us the reply blocks for the others. A gateway can tell them from replies. */
export const supplyDummies = -2

/** A supply dummy carries three reply blocks, so a quarter would just suffice. The rest makes up for loss. */
const supplyShare = 0.3
/** A burst begins when more packets wait than this. A text to a few people stays below it. */
const backlogMax = 24
/** The same while a part of a file waits. */
const bulkBacklogMax = 4
/** After a longer delay, as when the machine has slept, the missed slots are skipped. */
const catchUpMsMax = 100

export interface PacerParts {
  readonly send: (packet: Uint8Array) => void
  /** A packet has left its queue. `bytes` is 0 if it was discarded. */
  readonly onLeft: (queue: number, bytes: number) => void
  readonly nowMs: () => number
  /** Returns a number from 0 to below 1. Nobody may be able to predict it. */
  readonly random: () => number
  /** Returns a function that cancels the timer. */
  readonly startTimer: (ms: number, call: () => void) => () => void
}

/** `bulk` belongs to a file. `unasked` is a repeat, or has reply blocks that a receiver requested: it never starts a burst. */
export type PacketKind = 'message' | 'bulk' | 'unasked'

interface Waiting {
  readonly packet: Uint8Array
  readonly kind: PacketKind
}

export class Pacer {
  readonly #parts: PacerParts
  /** The lanes that have packets, in the order of their turns, so that a text does not wait behind a file. */
  readonly #lanes = new Map<number, Waiting[]>()
  readonly #dummies = new Map<number, Uint8Array[]>([
    [replyDummies, []],
    [supplyDummies, []],
  ])
  #pace: Pace | undefined
  #isOpen = false
  #hasOpened = false
  #activeAtMs: number
  #burstSlots = 0
  #suppliesDue = 0
  #cancelTimer: (() => void) | undefined

  constructor(parts: PacerParts) {
    this.#parts = parts
    this.#activeAtMs = parts.nowMs()
  }

  /** Without a pace, packets leave at once. */
  setPace(pace: Pace | undefined): void {
    this.#pace = pace
    this.#burstSlots = 0
    this.#restart()
  }

  /** Packets wait while the connection is not logged in. The first connection begins with a burst, for the program's start. */
  setOpen(isOpen: boolean): void {
    this.#isOpen = isOpen
    if (isOpen && !this.#hasOpened) this.#burstSlots = this.#pace?.burst?.slots ?? 0
    this.#hasOpened ||= isOpen
    this.#restart()
  }

  noteActivity(): void {
    const slotMs = this.#slotMs()
    this.#activeAtMs = this.#parts.nowMs()
    if (this.#slotMs() !== slotMs) this.#restart()
  }

  enqueue(queue: number, packet: Uint8Array, kind: PacketKind = 'message'): void {
    const dummies = this.#dummies.get(queue)
    if (dummies !== undefined) {
      dummies.push(packet)
      return
    }
    const waiting = this.#lanes.get(queue) ?? []
    waiting.push({ packet, kind })
    this.#lanes.set(queue, waiting)
    if (this.#pace === undefined || this.#startBurst()) this.#restart()
  }

  /** Forgets the packets of a queue, without telling `onLeft`. */
  drop(queue: number): void {
    this.#lanes.delete(queue)
    this.#dummies.get(queue)?.splice(0)
  }

  /** Discards the packets of all lanes. Their senders will repeat them. */
  discard(): void {
    const lanes = [...this.#lanes]
    this.#lanes.clear()
    for (const [lane, waiting] of lanes) for (const _ of waiting) this.#parts.onLeft(lane, 0)
  }

  /** An exponential wait has no memory, so a change of the rate can simply draw it again. */
  #restart(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    if (!this.#isOpen) return
    if (this.#pace !== undefined) this.#schedule(this.#parts.nowMs())
    else while (this.#sendReal());
  }

  #schedule(fromMs: number): void {
    const { nowMs, random, startTimer } = this.#parts
    const dueMs = fromMs - this.#slotMs() * Math.log(1 - random())
    this.#cancelTimer = startTimer(Math.max(0, dueMs - nowMs()), () => {
      this.#fillSlot()
      this.#burstSlots = Math.max(0, this.#burstSlots - 1)
      this.#startBurst()
      this.#cancelTimer?.()
      this.#schedule(Math.max(dueMs, nowMs() - catchUpMsMax))
    })
  }

  #slotMs(): number {
    const { slotMs = 0, idle, burst } = this.#pace ?? {}
    if (burst !== undefined && this.#burstSlots > 0) return burst.slotMs
    const isIdle = idle !== undefined && this.#parts.nowMs() - this.#activeAtMs >= idle.afterMs
    return isIdle ? idle.slotMs : slotMs
  }

  #startBurst(): boolean {
    const burst = this.#pace?.burst
    if (burst === undefined || this.#burstSlots > 0) return false
    const waiting = [...this.#lanes.values()].flat().filter(({ kind }) => kind !== 'unasked')
    const limit = waiting.some(({ kind }) => kind === 'bulk') ? bulkBacklogMax : backlogMax
    if (waiting.length <= limit) return false
    this.#burstSlots = burst.slots
    return true
  }

  /** A real packet only postpones a supply dummy. If it replaced one, a gateway could count the real packets by the missing ones. */
  #fillSlot(): void {
    if (this.#parts.random() < supplyShare)
      this.#suppliesDue = Math.min(this.#suppliesDue + 1, backlogMax)
    if (this.#sendReal()) return
    const order =
      this.#suppliesDue > 0 ? [supplyDummies, replyDummies] : [replyDummies, supplyDummies]
    for (const queue of order) {
      const packet = this.#dummies.get(queue)?.shift()
      if (packet === undefined) continue
      if (queue === supplyDummies) this.#suppliesDue = Math.max(0, this.#suppliesDue - 1)
      this.#send(queue, packet)
      return
    }
  }

  #sendReal(): boolean {
    const [lane, waiting] = this.#lanes.entries().next().value ?? []
    const first = waiting?.shift()
    if (lane === undefined || waiting === undefined || first === undefined) return false
    this.#lanes.delete(lane)
    if (waiting.length > 0) this.#lanes.set(lane, waiting)
    this.#send(lane, first.packet)
    return true
  }

  #send(queue: number, packet: Uint8Array): void {
    this.#parts.send(packet)
    this.#parts.onLeft(queue, packet.length)
  }
}
