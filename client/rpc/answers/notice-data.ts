/** The freshness of lookups and the warnings about own names, in the JSON form that programs receive. */
import { showTime } from '../../../proto/basics/show-time.js'
import type { Freshness, NameWarning } from '../../library/index.js'

export type FreshnessData = ReturnType<typeof freshnessToJson>

export function freshnessToJson(freshness: Freshness) {
  if (freshness.state === 'confirmed') {
    return { state: freshness.state, by: freshness.by, at: showTime(freshness.atMs) }
  }
  const { state, cause, sinceMs, clockOffsetMs } = freshness
  return {
    state,
    cause,
    since: sinceMs === undefined ? undefined : showTime(sinceMs),
    clockOffsetMs,
  }
}

export function nameWarningToJson({ noticedAtMs, ...warning }: NameWarning) {
  return { ...warning, noticedAt: showTime(noticedAtMs) }
}
