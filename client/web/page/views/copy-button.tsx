import { useState } from 'preact/hooks'
import { words } from '../i18n/words.js'

/** Copies a text, and says so. */
export function CopyButton({ text }: { readonly text: string }) {
  const { start } = words.value
  const [isCopied, setCopied] = useState(false)
  return (
    <button
      type="button"
      onClick={() => navigator.clipboard.writeText(text).then(() => setCopied(true))}
    >
      {isCopied ? start.copied : start.copy}
    </button>
  )
}
