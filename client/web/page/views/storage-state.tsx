import { useEffect, useState } from 'preact/hooks'
import { dialogTranslations } from '../i18n/dialog-translations.js'

/** Shows whether the browser has granted persistent storage, and offers a button to request it. */
export function PersistentStorageStatus() {
  const labels = dialogTranslations.value.settings
  const [isPersistent, setPersistent] = useState<boolean | undefined>(undefined)
  useEffect(() => {
    void navigator.storage?.persisted().then(setPersistent)
  }, [])
  if (isPersistent === undefined) return null
  return (
    <p>
      {isPersistent ? labels.kept : labels.notKept}{' '}
      {!isPersistent && (
        <button
          type="button"
          class="link"
          onClick={() => navigator.storage.persist().then(setPersistent)}
        >
          {labels.askToKeep}
        </button>
      )}
    </p>
  )
}
