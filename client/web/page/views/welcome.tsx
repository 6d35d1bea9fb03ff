import { translations } from '../i18n/translations.js'
import type { Session } from '../page.js'
import { Certificate } from './certificate.js'
import { OwnLink } from './own-link.js'

/**
 * The welcome panel for a new name. It shows the link by which others can reach the user, and the name's certificate.
 */
export function Welcome({ session }: { readonly session: Session }) {
  const { welcome } = translations.value
  const name = session.account.name.value ?? ''
  return (
    <section class="welcome">
      <h2>{welcome.title(name)}</h2>
      <p>{welcome.text}</p>
      <OwnLink session={session} />
      <Certificate session={session} name={name} />
    </section>
  )
}
