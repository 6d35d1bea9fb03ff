import { useRef } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { Icon } from './icon.js'

/** The most commonly used emoji. Any other can be typed. */
const emoji = `
😀 😂 🤣 😊 😇 🙂 😉 😍 😘 😋 😎 🤩 🥳 🤔 🤨 😐
🙄 😏 😴 😷 🤒 🥺 😢 😭 😤 😡 🤯 😳 😱 🤗 🫡 🤝
👍 👎 👏 🙏 💪 👋 ✌️ 🤞 👌 🫶 ❤️ 🧡 💚 💙 💔 ✨
🔥 🎉 🎂 🎁 🌞 🌧️ ❄️ 🌱 🌸 🐦 🐱 🐶 ☕ 🍺 🍕 🍎
⚽ 🎵 📚 💡 📷 🔒 🔑 ✅ ❌ ❓ ❗ ⏰ 🚲 🚆 ✈️ 🏠
`
  .trim()
  .split(/\s/)

export function EmojiPicker({ onPick }: { readonly onPick: (emoji: string) => void }) {
  const popover = useRef<HTMLFieldSetElement>(null)
  const { talk } = translations.value
  return (
    <>
      <button
        type="button"
        class="icon"
        aria-label={talk.emoji}
        title={talk.emoji}
        popovertarget="emoji"
      >
        <Icon name="smile" />
      </button>
      <fieldset id="emoji" popover="auto" class="emoji all-emoji" ref={popover}>
        <legend class="spoken">{talk.emoji}</legend>
        <EmojiButtons
          onPick={(one) => {
            popover.current?.hidePopover()
            onPick(one)
          }}
        />
      </fieldset>
    </>
  )
}

export function EmojiButtons({ onPick }: { readonly onPick: (emoji: string) => void }) {
  return (
    <>
      {emoji.map((one) => (
        <button type="button" key={one} onClick={() => onPick(one)}>
          {one}
        </button>
      ))}
    </>
  )
}
