import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import type { AccountSession } from '../page.js'
import { lazyComponent } from './lazy-component.js'
import { OwnChatLinkSection } from './own-link.js'

const NameCertificateView = lazyComponent(
  async () => (await import('./certificate.js')).NameCertificateView,
)

/**
 * The welcome panel for a new name. It shows the link by which others can reach the user, and the name's certificate.
 */
export function NewNameWelcomePanel({ session }: { readonly session: AccountSession }) {
  const { welcome } = chatToolTranslations.value
  const name = session.account.name.value ?? ''
  return (
    <section class="welcome">
      <h2>{welcome.title(name)}</h2>
      <p>{welcome.text}</p>
      <OwnChatLinkSection session={session} />
      <NameCertificateView session={session} name={name} />
    </section>
  )
}
