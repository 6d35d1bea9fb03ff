import type { Account } from '../account/account.js'
import { isMissingWssReason } from '../account/connection-status.js'
import { translateStateReason, translations } from '../i18n/translations.js'
import { ConnectionCheckButton } from './connection-check-button.js'

/** Shows the connection status. While offline, it offers the reason and a button to retry at once. */
export function ConnectionStatusLine({ account }: { readonly account: Account }) {
  const { reach } = translations.value
  const { state, reason, isPausing } = account.reach.value
  const isOfflineWithoutName = state === 'offline' && account.name.value === undefined
  const text = isOfflineWithoutName ? reach.offlineFirst : reach[state]
  return (
    <p class={`reach ${state}`} role="status">
      <span class="dot" aria-hidden="true" />
      <span title={reason && translateStateReason(reason)}>
        {state === 'offline' && isMissingWssReason(reason) ? reach.noWss : text}
      </span>
      {state === 'offline' && isPausing && (
        <button type="button" class="link" onClick={() => account.hurry()}>
          {reach.retry}
        </button>
      )}
      {(state === 'offline' || state === 'connecting') && <ConnectionCheckButton isLink />}
    </p>
  )
}
