import { useEffect, useState } from 'preact/hooks'
import { words } from '../i18n/words.js'

/** Shows whether the browser has granted persistent storage, and offers a button to request it. */
export function StorageState() {
  const said = words.value.settings
  const [isKept, setKept] = useState<boolean | undefined>(undefined)
  useEffect(() => {
    void navigator.storage?.persisted().then(setKept)
  }, [])
  if (isKept === undefined) return null
  return (
    <p>
      {isKept ? said.kept : said.notKept}{' '}
      {!isKept && (
        <button
          type="button"
          class="link"
          onClick={() => navigator.storage.persist().then(setKept)}
        >
          {said.askToKeep}
        </button>
      )}
    </p>
  )
}
