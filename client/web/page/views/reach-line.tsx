import type { Account } from '../account/account.js'
import { reasonText, words } from '../i18n/words.js'

/** Shows the connection status. While offline, it offers the reason and a button to retry at once. */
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
