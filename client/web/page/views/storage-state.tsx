import { useEffect, useState } from 'preact/hooks'
import { words } from '../i18n/words.js'

/** Whether the browser promises to keep what the page saves, and a way to ask for that. */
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
