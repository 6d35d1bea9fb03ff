/** The root component, which renders the current screen. */
import { useEffect } from 'preact/hooks'
import { language, translations } from '../i18n/translations.js'
import type { PageController } from '../page.js'
import { ChatScreen } from './chat-screen.js'
import { isConnectionCheckOpen } from './connection-check-button.js'
import { lazyComponent } from './lazy-component.js'

const loadStartupScreens = () => import('./startup-screens.js')
const DataLostScreen = lazyComponent(async () => (await loadStartupScreens()).DataLostScreen)
const EnterInviteScreen = lazyComponent(async () => (await loadStartupScreens()).EnterInviteScreen)
const OtherTabScreen = lazyComponent(async () => (await loadStartupScreens()).OtherTabScreen)
const ReencryptionProgressScreen = lazyComponent(
  async () => (await loadStartupScreens()).ReencryptionProgressScreen,
)
const UnlockScreen = lazyComponent(async () => (await loadStartupScreens()).UnlockScreen)
const RegistrationScreen = lazyComponent(
  async () => (await import('./registration-screen.js')).RegistrationScreen,
)
const ConnectionCheckDialog = lazyComponent(
  async () => (await import('./connection-check.js')).ConnectionCheckDialog,
)

export function App({ page }: { readonly page: PageController }) {
  const screen = page.screen.value
  useEffect(() => {
    document.documentElement.lang = language.value
  }, [language.value])
  switch (screen.kind) {
    case 'opening':
      return <p class="loading">{translations.value.opening}</p>
    case 'uninvited':
      return <EnterInviteScreen page={page} problem={screen.problem} />
    case 'elsewhere':
      return <OtherTabScreen page={page} />
    case 'locked':
      return <UnlockScreen page={page} isWrong={screen.isWrong} />
    case 'locking':
      return <ReencryptionProgressScreen share={screen.share} />
    case 'lost':
      return <DataLostScreen page={page} name={screen.name} />
    case 'broken':
      return <ErrorScreen problem={screen.problem} />
    case 'open': {
      const { session } = screen
      const Screen = session.account.name.value === undefined ? RegistrationScreen : ChatScreen
      const closeCheck = (): void => {
        isConnectionCheckOpen.value = false
      }
      return (
        <>
          <Screen page={page} session={session} />
          {isConnectionCheckOpen.value && (
            <ConnectionCheckDialog account={session.account} onClose={closeCheck} />
          )}
        </>
      )
    }
  }
}

function ErrorScreen({ problem }: { readonly problem: string }) {
  const { broken } = translations.value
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
