/**
 * Converts the local time to a node's time, so that timestamps which nodes check are right even if this computer's
 * clock is wrong.
 */
import { ClientError, shortAddress } from '../errors.js'
import type { Clock } from '../ports.js'
import { showTime } from '../show-time.js'

/**
 * The clock difference above which the client uses a node's time instead of its own. A registration's time must be
 * close to the nodes' clocks, and users' clocks are commonly off by up to a minute.
 */
export const clockSkewMs = 60_000
/**
 * The clock difference above which the client signs nothing, because a wrong time would stay in a certificate for good.
 */
export const clockSkewMaxMs = 86_400_000

/** A node's address, and the offset that converts the local time to that node's time. */
interface NodeClock {
  readonly address: string
  readonly clockOffsetMs: number
}

/** Returns the current time by a node's clock, against which that node checks timestamps. */
export function timeAtNodeMs(clock: Clock, { clockOffsetMs }: NodeClock): number {
  return Math.round(clock.nowMs() + clockOffsetMs)
}

/**
 * Returns the timestamp to sign in data for this node.
 * @throws ClientError `clock` if the two clocks are more than a day apart
 */
export function signingTimeMs(clock: Clock, node: NodeClock): number {
  const theirsMs = timeAtNodeMs(clock, node)
  if (Math.abs(node.clockOffsetMs) <= clockSkewMaxMs) return theirsMs
  const ours = showTime(clock.nowMs())
  const message = `The clocks differ too much: this computer says ${ours}, node ${shortAddress(node.address)} says ${showTime(theirsMs)}. Correct this computer's clock, or use another node.`
  throw new ClientError('clock', message, { node: node.address })
}
