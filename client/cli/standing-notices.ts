/** Prints the notices about unconfirmed keys and about changes of own names, while a command runs. */
import type { RookeryEvent } from '../library/index.js'
import { type FreshnessData, freshnessToJson } from '../rpc/answers/notice-data.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { isUnknownMethod } from '../rpc/older-home.js'
import type { HomeEvent } from '../rpc/server/home-events.js'
import { createFreshnessReporter, withDismissHint } from '../tui/text/notices.js'
import type { CommandContext } from './command-context.js'
import { addHomeOption } from './suggested-commands.js'

export interface NoticePrinter {
  /** Handles an event of a home that is open in this process. */
  onEvent(event: RookeryEvent): void
  /** Handles an event of a home that another process has open. */
  onHomeEvent(event: HomeEvent): void
  /** Prints the notices that stand in another process. An older version has none. */
  printStanding(calls: Pick<HomeCalls, 'ask'>): Promise<void>
}

export function createNoticePrinter(
  { feedback, options }: Pick<CommandContext, 'feedback' | 'options'>,
  warn: (sentence: string) => void,
): NoticePrinter {
  const onFreshness: (freshness: FreshnessData | undefined) => void = createFreshnessReporter(
    (line) => feedback.show(line),
  )
  const onWarning = ({ sentence }: { readonly sentence: string }) =>
    warn(addHomeOption(withDismissHint(sentence), options.typedHome))
  return {
    onEvent(event) {
      if (event.kind === 'freshness-changed') onFreshness(freshnessToJson(event.freshness))
      if (event.kind === 'name-warning') onWarning(event.warning)
    },
    onHomeEvent({ kind, data }) {
      if (kind === 'freshness-changed') onFreshness(data)
      if (kind === 'warning' && data.code === 'name-warning') onWarning(data)
    },
    async printStanding({ ask }) {
      try {
        for (const warning of (await ask('nameWarnings.list', {})).warnings) onWarning(warning)
        onFreshness((await ask('freshness', {})).freshness)
      } catch (error) {
        if (!isUnknownMethod(error)) throw error
      }
    },
  }
}
