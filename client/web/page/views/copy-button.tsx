import { useState } from 'preact/hooks'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'

/** A button that copies text to the clipboard, and then confirms it in its label. */
export function CopyButton({ text }: { readonly text: string }) {
  const { start } = chatToolTranslations.value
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
