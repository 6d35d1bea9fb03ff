/** The root component, which renders the current screen. */
import { useEffect } from 'preact/hooks'
import { language, words } from '../i18n/words.js'
import type { Page } from '../page.js'
import { Elsewhere, Locked, Locking, Lost, Uninvited } from './before-chat.js'
import { Begin } from './begin.js'
import { Chat } from './chat.js'

export function App({ page }: { readonly page: Page }) {
  const screen = page.screen.value
  useEffect(() => {
    document.documentElement.lang = language.value
  }, [language.value])
  switch (screen.kind) {
    case 'opening':
      return <p class="loading">{words.value.opening}</p>
    case 'uninvited':
      return <Uninvited page={page} problem={screen.problem} />
    case 'elsewhere':
      return <Elsewhere page={page} />
    case 'locked':
      return <Locked page={page} isWrong={screen.isWrong} />
    case 'locking':
      return <Locking share={screen.share} />
    case 'lost':
      return <Lost page={page} name={screen.name} />
    case 'broken':
      return <Broken problem={screen.problem} />
    case 'open': {
      const { session } = screen
      if (session.account.name.value === undefined) return <Begin page={page} session={session} />
      return <Chat page={page} session={session} />
    }
  }
}

function Broken({ problem }: { readonly problem: string }) {
  const { broken } = words.value
  return (
    <main class="card">
      <h1>{broken.title}</h1>
      <p role="alert">{problem}</p>
      <button type="button" class="primary" onClick={() => location.reload()}>
        {broken.again}
      </button>
    </main>
  )
}
