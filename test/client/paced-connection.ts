/**
 * A user's connection to the in-memory mixnet that behaves like one to the public network. Each message is cut into
 * packets, which wait in the real pacer, take 235 ms each way, and may get lost. The node's stock of reply blocks is
 * modelled too, because the blocks that it requests also wait for slots. Dummies are not sent.
 */
import type { TransportFactories } from '../../client/library/homes/mixnet.js'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { replySurbsKeptMinDefault } from '../../client/mixnet/settings.js'
import { Pacer } from '../../client/mixnet/stream/pacer.js'
import { TrafficControl, type TrafficMode } from '../../client/mixnet/traffic-modes.js'
import type { ClientTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import { decodeRequest, type RequestBody } from '../../proto/requests/requests.js'

const oneWayMs = 235
/** The time after which the SDK retransmits a packet whose ack has not arrived. */
const ackTimeoutMs = 1_635
const replyBlockBytes = 460
const headerBytes = 23

export interface Usage {
  /** The number of requests of each kind, including retransmissions. */
  readonly requests: Partial<Record<RequestBody['kind'], number>>
  packetsUp: number
  packetsDown: number
  bursts: number
}

export interface PacedConnection {
  readonly ways: TransportFactories
  /** The share of packets, and of acks, that get lost. */
  loss: number
  /** Speeds up the stream for a minute, as user activity does. */
  touch(): void
  /** Returns the usage since the last call. */
  takeUsage(): Usage
}

const noUsage = (): Usage => ({ requests: {}, packetsUp: 0, packetsDown: 0, bursts: 0 })

export function openPacedConnection(network: MemoryNetwork, mode: TrafficMode): PacedConnection {
  let usage = noUsage()
  let lanes = 0
  const departures = new Map<Uint8Array, () => void>()
  const pacer = new Pacer({
    send(packet) {
      usage.packetsUp += 1
      departures.get(packet)?.()
      departures.delete(packet)
    },
    onLeft: () => {},
    nowMs: () => performance.now(),
    random: Math.random,
    startTimer(ms, call) {
      const timer = setTimeout(call, ms)
      return () => clearTimeout(timer)
    },
  })
  const { pace } = new TrafficControl(mode)
  const burst = pace?.burst && {
    slotMs: pace.burst.slotMs,
    // The pacer reads this once for each burst.
    get slots() {
      usage.bursts += 1
      return pace.burst?.slots ?? 0
    },
  }
  pacer.setPace(pace && { ...pace, ...(burst && { burst }) })

  /** Carries packets across the mixnet, and retransmits those without an ack. Resolves when each has left once. */
  async function carry(
    packets: number,
    enqueue: (leave: () => void) => void,
    onArrived: () => void,
  ): Promise<void> {
    const missing = new Set(Array.from({ length: packets }, (_, i) => i))
    const leave = (i: number): void => {
      const isLost = Math.random() < connection.loss
      const arrive = () => missing.delete(i) && missing.size === 0 && onArrived()
      if (!isLost) setTimeout(arrive, oneWayMs)
      if (isLost || Math.random() < connection.loss) {
        setTimeout(() => enqueue(() => leave(i)), ackTimeoutMs)
      }
    }
    const leaveFirst = (i: number) => new Promise<void>((left) => enqueue(() => left(leave(i))))
    await Promise.all([...missing].map(leaveFirst))
  }

  /** Returns a function that sends to one node under one sender tag. */
  async function openRoute(lane: number, address: string, events: TransportEvents) {
    const node = { blocks: 0, requested: 0, waiting: [] as (() => void)[] }
    const sendUp = (bytes: number, blocks: number, isBulk: boolean, onArrived: () => void) =>
      carry(
        countReplyPackets(headerBytes + bytes + blocks * replyBlockBytes),
        (leave) => {
          const packet = new Uint8Array()
          departures.set(packet, leave)
          pacer.enqueue(lane, packet, isBulk ? 'bulk' : 'message')
        },
        () => {
          node.blocks += blocks
          onArrived()
          useBlocks()
        },
      )
    function useBlocks(): void {
      while (node.blocks > replySurbsKeptMinDefault && node.waiting.length > 0) {
        node.blocks -= 1
        usage.packetsDown += 1
        node.waiting.shift()?.()
      }
      const needed = node.waiting.length + replySurbsKeptMinDefault
      if (node.blocks === 0 || node.blocks + node.requested >= needed) return
      const blocks = Math.min(50, Math.max(10, node.waiting.length))
      node.blocks -= 1
      node.requested += blocks
      usage.packetsDown += 1
      const onArrived = () => {
        node.requested -= blocks
      }
      setTimeout(() => sendUp(0, blocks, false, onArrived), oneWayMs)
    }
    const sendDown = (leave: () => void): void => {
      node.waiting.push(leave)
      useBlocks()
    }
    const carrier = await network.open({
      onFrame: (frame) =>
        void carry(countReplyPackets(frame.bytes.length), sendDown, () => events.onFrame(frame)),
    })
    return (bytes: Uint8Array, blocks: number, isBulk: boolean) =>
      sendUp(bytes.length, blocks, isBulk, () => void carrier.send(address, bytes, blocks))
  }

  async function openLane(events: TransportEvents): Promise<ClientTransport> {
    const lane = lanes++
    const routes = new Map<string, ReturnType<typeof openRoute>>()
    if (lane === 0) pacer.setLoggedIn(true)
    return {
      address: 'the address of all lanes',
      state: 'connected',
      async send(address, bytes, blocks, { isBulk = false } = {}) {
        const { kind } = decodeRequest(bytes).body
        usage.requests[kind] = (usage.requests[kind] ?? 0) + 1
        const route = routes.get(address) ?? openRoute(lane, address, events)
        routes.set(address, route)
        const left = (await route)(bytes, blocks, isBulk)
        if (pace !== undefined) await left
      },
      close: async () => (lane === 0 ? pacer.setLoggedIn(false) : pacer.drop(lane)),
    }
  }

  const connection: PacedConnection = {
    ways: { openCarrier: openLane, openSeparateCarrier: openLane },
    loss: 0,
    touch: () => pacer.recordUserActivity(),
    takeUsage() {
      const taken = usage
      usage = noUsage()
      return taken
    },
  }
  return connection
}
