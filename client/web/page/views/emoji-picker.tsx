import { useSignal } from '@preact/signals'
import { useRef } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'

const EmojiButtons = lazyComponent(async () => (await import('./emoji-buttons.js')).EmojiButtons)

export function EmojiPicker({ onPick }: { readonly onPick: (emoji: string) => void }) {
  const popover = useRef<HTMLFieldSetElement>(null)
  const wasOpened = useSignal(false)
  const { talk } = translations.value
  return (
    <>
      <button
        type="button"
        class="icon"
        aria-label={talk.emoji}
        title={talk.emoji}
        popovertarget="emoji"
        onClick={() => {
          wasOpened.value = true
        }}
      >
        <Icon name="smile" />
      </button>
      <fieldset id="emoji" popover="auto" class="emoji all-emoji" ref={popover}>
        <legend class="spoken">{talk.emoji}</legend>
        {wasOpened.value && (
          <EmojiButtons
            onPick={(one) => {
              popover.current?.hidePopover()
              onPick(one)
            }}
          />
        )}
      </fieldset>
    </>
  )
}
