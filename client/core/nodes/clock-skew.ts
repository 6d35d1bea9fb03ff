/**
 * Converts the local time to a node's time, so that timestamps which nodes check are right even if this computer's
 * clock is wrong.
 */

import { showTime } from '../../../proto/basics/show-time.js'
import { ClientError, shortAddress } from '../errors.js'
import { clockSkewMaxMs } from '../limits.js'
import type { Clock } from '../ports.js'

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
