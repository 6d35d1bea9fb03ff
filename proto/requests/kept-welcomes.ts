/** The extension by which a Send asks a home node to keep a Welcome longer. See docs/protocol/requests.md, "Extensions". */
import { dayMs } from '../basics/days.js'

export const welcomeExtension = 5

/**
 * A Welcome is useful for as long as the sequencer keeps the commits that follow it. Nodes recognise a kept Welcome by this
 * duration, and the odd millisecond tells it from a federation's normal retention of 400 days.
 */
export const welcomeRetentionMs = 400 * dayMs + 1
