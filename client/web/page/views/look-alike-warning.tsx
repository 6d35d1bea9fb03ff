import { dialogTranslations } from '../i18n/dialog-translations.js'
import type { LookAlikeWarnings } from './use-look-alike-warnings.js'

/** Warns about look-alike names. It appears above the button, which proceeds when the user presses it again. */
export function LookAlikeWarning({
  likenesses: { shown },
}: {
  readonly likenesses: LookAlikeWarnings
}) {
  if (shown.length === 0) return null
  return (
    <div role="alert">
      {shown.map((warning) => (
        <p key={warning}>{warning}</p>
      ))}
      <p>{dialogTranslations.value.group.alikeAgain}</p>
    </div>
  )
}
