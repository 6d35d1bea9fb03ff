import type { Account } from '../account/account.js'
import { reasonText, words } from '../i18n/words.js'

/** Whether nodes can be reached; if not, why, and a way to try now. */
export function ReachLine({ account }: { readonly account: Account }) {
  const { reach } = words.value
  const { state, reason, isPausing } = account.reach.value
  const isFirst = state === 'offline' && account.name.value === undefined
  return (
    <p class={`reach ${state}`} role="status">
      <span class="dot" aria-hidden="true" />
      <span title={reason && reasonText(reason)}>
        {isFirst ? reach.offlineFirst : reach[state]}
      </span>
      {state === 'offline' && isPausing && (
        <button type="button" class="link" onClick={() => account.hurry()}>
          {reach.retry}
        </button>
      )}
    </p>
  )
}
