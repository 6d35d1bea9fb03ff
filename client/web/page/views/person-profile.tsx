/** Shows a contact's display name and picture. The contact chooses both, and neither is verified. */
import type { HiddenDisplayName } from '../../../library/browser.js'
import { profileTranslations } from '../i18n/profile-translations.js'
import type { AccountSession } from '../page.js'
import { PersonAvatar } from './avatar.js'

interface PersonProfileProps {
  readonly session: AccountSession
  readonly name: string
}

export function PersonProfile({ session, name }: PersonProfileProps) {
  const profile = session.profiles.byName.value.get(name)
  if (profile === undefined) return null
  const { displayName, hidden } = profile
  return (
    <section>
      <p class="person large">
        <PersonAvatar session={session} name={name} />
        <span>
          <strong>{displayName ?? name}</strong>
          {displayName !== undefined && <small>{name}</small>}
        </span>
      </p>
      {displayName !== undefined && <p class="hint">{profileTranslations.value.ownWord(name)}</p>}
      {hidden !== undefined && <p role="alert">{whyDisplayNameHiddenText(name, hidden)}</p>}
    </section>
  )
}

function whyDisplayNameHiddenText(name: string, hidden: HiddenDisplayName): string {
  const labels = profileTranslations.value
  return hidden.why === 'alike' ? labels.hiddenAlike(name, hidden.alike) : labels.hidden(name)
}
