/** The texts about unconfirmed keys and about changes of own names, for commands and the terminal chat. */
import { showDuration } from '../../../proto/basics/show-time.js'
import { needsFreshnessNotice } from '../../library/helpers.js'
import type { FreshnessData } from '../../rpc/answers/notice-data.js'

type Unconfirmed = Extract<FreshnessData, { state: 'unconfirmed' }>

function formatCause({ cause, clockOffsetMs }: Unconfirmed): string {
  if (cause === 'unsupported') return "this federation's nodes give no such proof yet"
  if (cause !== 'clock') return 'no node has a recent confirmation by the members'
  if (clockOffsetMs === undefined) return "this computer's clock is wrong"
  // Rounded to minutes, because the offset is an estimate.
  const duration = showDuration(Math.round(Math.abs(clockOffsetMs) / 60_000) * 60_000)
  return `this computer's clock is about ${duration} ${clockOffsetMs < 0 ? 'ahead' : 'behind'}`
}

const formatSince = ({ since }: Unconfirmed) => (since === undefined ? '' : ` since ${since}`)

/** Says how up to date the answer to a lookup is. */
export function formatFreshness(freshness: FreshnessData): string {
  if (freshness.state === 'unconfirmed')
    return `not confirmed${formatSince(freshness)}: ${formatCause(freshness)}`
  const source = freshness.by === 'quorum' ? 'a quorum of the members' : "the members' checkpoint"
  return `confirmed by ${source} at ${freshness.at}`
}

/** Returns the notice that keys could not be confirmed, or undefined if none is due. */
export function formatFreshnessNotice(freshness: FreshnessData | undefined): string | undefined {
  if (freshness?.state !== 'unconfirmed' || !needsFreshnessNotice(freshness)) return undefined
  const advice = freshness.cause === 'clock' ? ' Please set the clock.' : ''
  return `Keys could not be confirmed${formatSince(freshness)}: ${formatCause(freshness)}. Chats go on, but a recent change of a key may be missing.${advice}`
}

/** Returns a function that shows each new notice about unconfirmed keys as a line, and one more when it ends. */
export function createFreshnessReporter(
  show: (line: string) => void,
): (freshness: FreshnessData | undefined) => void {
  let shown: string | undefined
  return (freshness) => {
    const notice = formatFreshnessNotice(freshness)
    if (notice !== undefined && notice !== shown) show(notice)
    if (shown !== undefined && freshness?.state === 'confirmed') show('Keys are confirmed again.')
    shown = notice
  }
}

/** The command that ends the warnings about own names. The chat replaces it with its own. */
export const dismissCommand = 'rookery devices warnings --dismiss'

/** Adds to the sentence of a warning about an own name how to end the warning. */
export function withDismissHint(sentence: string): string {
  return `${sentence} (to end this warning: ${dismissCommand})`
}
