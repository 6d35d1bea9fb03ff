/** Sends one packet in each slot of a Poisson process: a real one if any waits, and otherwise a dummy. */

import { pacerBacklogMax, pacerBulkBacklogMax, pacerCatchUpMsMax } from '../settings.js'
import type { PoissonSendRate } from '../traffic-modes.js'
import type { CongestionWindow } from './congestion-window.js'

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

/** How long the stream is fast after a reconnection, and how rarely, so that an unstable line costs little data. */
const afterReconnection = { fastMs: 8_000, intervalMsMin: 600_000 }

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
 * The kind of a packet, which determines whether it can start a burst. `bulk` starts one early. `background` does
 * so too, but belongs to a file and waits for the other lanes. `unasked` is a
 * retransmission, or carries reply blocks that a receiver requested, and never starts a burst.
 */
export type PacketKind = 'message' | 'bulk' | 'background' | 'unasked'

interface QueuedPacket {
  readonly packet: Uint8Array
  readonly kind: PacketKind
}

export class Pacer {
  readonly #deps: PacerDeps
  /** The lanes that have waiting packets, in round-robin order. */
  readonly #lanes = new Map<number, QueuedPacket[]>()
  readonly #dummies = new Map<number, Uint8Array[]>([
    [replyDummies, []],
    [supplyDummies, []],
  ])
  #pace: PoissonSendRate | undefined
  #isOpen = false
  #hasOpened = false
  #activeAtMs: number
  /** When the stream last sped up because the connection had come back. */
  #reconnectedAtMs = Number.NEGATIVE_INFINITY
  /** True while packets still wait that were queued at a faster pace than the idle one. */
  #isDraining = false
  #window: CongestionWindow | undefined
  #burstSlots = 0
  #suppliesDue = 0
  #cancelTimer: (() => void) | undefined

  constructor(deps: PacerDeps) {
    this.#deps = deps
    this.#activeAtMs = deps.nowMs()
  }

  /** Sets the rate of the stream. Without a pace, packets leave as soon as the line has room. */
  setPace(pace: PoissonSendRate | undefined): void {
    this.#pace = pace
    this.#burstSlots = 0
    this.#rescheduleNextSlot()
  }

  /**
   * Sets whether the connection is logged in; packets wait while it is not. The first connection begins with a burst,
   * to speed up the program's start. A later one leaves the idle pace briefly, so that sessions are renewed quickly.
   * @param window Limits the packets in flight on this connection.
   */
  setLoggedIn(isOpen: boolean, window?: CongestionWindow): void {
    const nowMs = this.#deps.nowMs()
    if (
      isOpen &&
      this.#hasOpened &&
      nowMs - this.#reconnectedAtMs >= afterReconnection.intervalMsMin
    )
      this.#reconnectedAtMs = nowMs
    this.#window = window
    this.#isOpen = isOpen
    if (isOpen && !this.#hasOpened) this.#burstSlots = this.#pace?.burst?.slots ?? 0
    this.#hasOpened ||= isOpen
    this.#rescheduleNextSlot()
  }

  /** Records the gateway's answer to a packet, which makes room for another. */
  recordAnswered(): void {
    this.#window?.recordAnswered()
    if (this.#pace === undefined) this.#rescheduleNextSlot()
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
    else while (!this.#window?.isFull && this.#trySendRealPacket());
  }

  #scheduleNextSlot(fromMs: number): void {
    const { nowMs, random, startTimer } = this.#deps
    const dueMs = fromMs - this.#currentMeanSlotMs() * Math.log(1 - random())
    this.#cancelTimer = startTimer(Math.max(0, dueMs - nowMs()), () => {
      // Whether a slot is skipped does not depend on what it would have carried.
      if (!this.#window?.isFull) this.#useSlot()
      this.#cancelTimer?.()
      this.#scheduleNextSlot(Math.max(dueMs, nowMs() - pacerCatchUpMsMax))
    })
  }

  #useSlot(): void {
    this.#sendRealOrDummyPacket()
    this.#isDraining = !this.#isIdle() && this.#ownWaitingPackets().length > 0
    this.#burstSlots = Math.max(0, this.#burstSlots - 1)
    this.#startBurstIfBacklogged()
  }

  #currentMeanSlotMs(): number {
    const pace = this.#pace
    const fast = this.#burstSlots > 0 ? pace?.burst : pace
    return Math.max((this.#isIdle() ? pace?.idle : fast)?.slotMs ?? 0, this.#window?.slotMsMin ?? 0)
  }

  #isIdle(): boolean {
    const idle = this.#pace?.idle
    if (idle === undefined || this.#burstSlots > 0 || this.#isDraining) return false
    const fastUntilMs = Math.max(
      this.#activeAtMs + idle.afterMs,
      this.#reconnectedAtMs + afterReconnection.fastMs,
    )
    return this.#deps.nowMs() >= fastUntilMs
  }

  #ownWaitingPackets(): QueuedPacket[] {
    return [...this.#lanes.values()].flat().filter(({ kind }) => kind !== 'unasked')
  }

  #startBurstIfBacklogged(): boolean {
    const burst = this.#pace?.burst
    if (burst === undefined || this.#burstSlots > 0) return false
    const waiting = this.#ownWaitingPackets()
    const limit = waiting.some(({ kind }) => kind !== 'message')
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
    const lanes = [...this.#lanes]
    const [lane, waiting] =
      lanes.find(([, [next]]) => next?.kind !== 'background') ?? lanes[0] ?? []
    const first = waiting?.shift()
    if (lane === undefined || waiting === undefined || first === undefined) return false
    this.#lanes.delete(lane)
    if (waiting.length > 0) this.#lanes.set(lane, waiting)
    this.#send(lane, first.packet)
    return true
  }

  #send(queue: number, packet: Uint8Array): void {
    this.#window?.recordSent()
    this.#deps.send(packet)
    this.#deps.onLeft(queue, packet.length)
  }
}
