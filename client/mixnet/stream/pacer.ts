/** Sends one packet in each slot of a Poisson process: a real one if any waits, and otherwise a dummy. */

import { pacerBacklogMax, pacerBulkBacklogMax, pacerCatchUpMsMax } from '../settings.js'
import type { PoissonSendRate } from '../traffic-modes.js'

/** The id of the queue of reply dummies. When they come back to us, they look like the responses of nodes. */
export const replyDummies = -1
/**
 * The id of the queue of supply dummies, which carry the reply blocks for the reply dummies. A gateway can tell them
 * from replies.
 */
export const supplyDummies = -2

/**
 * The share of slots for supply dummies. Each carries three reply blocks, so a quarter would just suffice; the rest
 * makes up for loss.
 */
const supplyShare = 0.3

export interface PacerDeps {
  readonly send: (packet: Uint8Array) => void
  /** Called when a packet has left its queue. `bytes` is 0 if the packet was discarded. */
  readonly onLeft: (queue: number, bytes: number) => void
  readonly nowMs: () => number
  /** Returns a number from 0 to below 1. It must be unpredictable. */
  readonly random: () => number
  /** Starts a timer, and returns a function that cancels it. */
  readonly startTimer: (ms: number, call: () => void) => () => void
}

/**
 * The kind of a packet, which determines whether it can start a burst. `bulk` belongs to a file. `unasked` is a
 * retransmission, or carries reply blocks that a receiver requested, and never starts a burst.
 */
export type PacketKind = 'message' | 'bulk' | 'unasked'

interface QueuedPacket {
  readonly packet: Uint8Array
  readonly kind: PacketKind
}

export class Pacer {
  readonly #deps: PacerDeps
  /** The lanes that have waiting packets, in round-robin order, so that a message does not wait behind a file. */
  readonly #lanes = new Map<number, QueuedPacket[]>()
  readonly #dummies = new Map<number, Uint8Array[]>([
    [replyDummies, []],
    [supplyDummies, []],
  ])
  #pace: PoissonSendRate | undefined
  #isOpen = false
  #hasOpened = false
  #activeAtMs: number
  #burstSlots = 0
  #suppliesDue = 0
  #cancelTimer: (() => void) | undefined

  constructor(deps: PacerDeps) {
    this.#deps = deps
    this.#activeAtMs = deps.nowMs()
  }

  /** Sets the rate of the stream. Without a pace, packets leave at once. */
  setPace(pace: PoissonSendRate | undefined): void {
    this.#pace = pace
    this.#burstSlots = 0
    this.#rescheduleNextSlot()
  }

  /**
   * Sets whether the connection is logged in; packets wait while it is not. The first connection begins with a burst,
   * to speed up the program's start.
   */
  setLoggedIn(isOpen: boolean): void {
    this.#isOpen = isOpen
    if (isOpen && !this.#hasOpened) this.#burstSlots = this.#pace?.burst?.slots ?? 0
    this.#hasOpened ||= isOpen
    this.#rescheduleNextSlot()
  }

  recordUserActivity(): void {
    const slotMs = this.#currentMeanSlotMs()
    this.#activeAtMs = this.#deps.nowMs()
    if (this.#currentMeanSlotMs() !== slotMs) this.#rescheduleNextSlot()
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
    if (this.#pace === undefined || this.#startBurstIfBacklogged()) this.#rescheduleNextSlot()
  }

  /** Deletes the packets of a queue, without calling `onLeft`. */
  drop(queue: number): void {
    this.#lanes.delete(queue)
    this.#dummies.get(queue)?.splice(0)
  }

  /** Discards the packets of all lanes. Their senders will repeat them. */
  discard(): void {
    const lanes = [...this.#lanes]
    this.#lanes.clear()
    for (const [lane, waiting] of lanes) for (const _ of waiting) this.#deps.onLeft(lane, 0)
  }

  /**
   * Schedules the next slot again. An exponential wait is memoryless, so after a change of the rate it can simply be
   * sampled anew.
   */
  #rescheduleNextSlot(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    if (!this.#isOpen) return
    if (this.#pace !== undefined) this.#scheduleNextSlot(this.#deps.nowMs())
    else while (this.#trySendRealPacket());
  }

  #scheduleNextSlot(fromMs: number): void {
    const { nowMs, random, startTimer } = this.#deps
    const dueMs = fromMs - this.#currentMeanSlotMs() * Math.log(1 - random())
    this.#cancelTimer = startTimer(Math.max(0, dueMs - nowMs()), () => {
      this.#sendRealOrDummyPacket()
      this.#burstSlots = Math.max(0, this.#burstSlots - 1)
      this.#startBurstIfBacklogged()
      this.#cancelTimer?.()
      this.#scheduleNextSlot(Math.max(dueMs, nowMs() - pacerCatchUpMsMax))
    })
  }

  #currentMeanSlotMs(): number {
    const { slotMs = 0, idle, burst } = this.#pace ?? {}
    if (burst !== undefined && this.#burstSlots > 0) return burst.slotMs
    const isIdle = idle !== undefined && this.#deps.nowMs() - this.#activeAtMs >= idle.afterMs
    return isIdle ? idle.slotMs : slotMs
  }

  #startBurstIfBacklogged(): boolean {
    const burst = this.#pace?.burst
    if (burst === undefined || this.#burstSlots > 0) return false
    const waiting = [...this.#lanes.values()].flat().filter(({ kind }) => kind !== 'unasked')
    const limit = waiting.some(({ kind }) => kind === 'bulk')
      ? pacerBulkBacklogMax
      : pacerBacklogMax
    if (waiting.length <= limit) return false
    this.#burstSlots = burst.slots
    return true
  }

  /**
   * Sends a real packet, or else a dummy. A real packet only postpones a supply dummy: if it replaced one, a gateway
   * could count the real packets from the missing supply dummies.
   */
  #sendRealOrDummyPacket(): void {
    if (this.#deps.random() < supplyShare)
      this.#suppliesDue = Math.min(this.#suppliesDue + 1, pacerBacklogMax)
    if (this.#trySendRealPacket()) return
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

  #trySendRealPacket(): boolean {
    const [lane, waiting] = this.#lanes.entries().next().value ?? []
    const first = waiting?.shift()
    if (lane === undefined || waiting === undefined || first === undefined) return false
    this.#lanes.delete(lane)
    if (waiting.length > 0) this.#lanes.set(lane, waiting)
    this.#send(lane, first.packet)
    return true
  }

  #send(queue: number, packet: Uint8Array): void {
    this.#deps.send(packet)
    this.#deps.onLeft(queue, packet.length)
  }
}
