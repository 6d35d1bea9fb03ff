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
