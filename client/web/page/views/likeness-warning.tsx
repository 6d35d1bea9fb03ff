import { words } from '../i18n/words.js'
import type { Likenesses } from './use-likenesses.js'

/** Warns about look-alike names. It appears above the button, which proceeds when the user presses it again. */
export function LikenessWarning({ likenesses: { shown } }: { readonly likenesses: Likenesses }) {
  if (shown.length === 0) return null
  return (
    <div role="alert">
      {shown.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <p>{words.value.group.alikeAgain}</p>
    </div>
  )
}
