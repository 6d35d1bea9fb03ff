import { useEffect, useState } from 'preact/hooks'
import { translations } from '../i18n/translations.js'

/** Shows whether the browser has granted persistent storage, and offers a button to request it. */
export function PersistentStorageStatus() {
  const labels = translations.value.settings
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
