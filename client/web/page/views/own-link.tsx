import { type FederationInvite, formatInvite } from '../../../library/browser.js'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { conversationHrefOf, parseRoute } from '../links.js'
import type { AccountSession } from '../page.js'
import { CopyButton } from './copy-button.js'
import { QrImage } from './qr-image.js'
import { useCurrentInvite } from './use-current-invite.js'

/** Shows the link that opens a chat with the user, as text and as a QR code. */
export function OwnChatLinkSection({ session }: { readonly session: AccountSession }) {
  const path = conversationHrefOf(`@${session.account.name.value}`)
  return (
    <ShareableLink session={session} title={chatToolTranslations.value.start.link} path={path} />
  )
}

interface ShareableLinkProps {
  readonly session: AccountSession
  readonly title: string
  /** An explanation of what the link is for. */
  readonly text?: string
  /** The URL fragment that is appended to the page's address. */
  readonly path: string
}

export function ShareableLink({ session, title, text, path }: ShareableLinkProps) {
  const invite = useCurrentInvite(session)
  const suffix = session.isInviteNeeded ? inviteSuffixFor(invite, path) : ''
  const link = `${location.origin}${location.pathname}${path}${suffix}`
  return (
    <section>
      <h3>{title}</h3>
      {text !== undefined && <p>{text}</p>}
      <p class="link-line">
        <a href={link} onClick={(event) => event.preventDefault()}>
          {link}
        </a>
        <CopyButton text={link} />
      </p>
      <QrImage text={link} label={title} />
    </section>
  )
}

/**
 * Returns the invite to append to a link that has none. It names two nodes: one might be down, and more would make the
 * QR code hard to scan.
 */
function inviteSuffixFor(invite: FederationInvite, path: string): string {
  return parseRoute(path).invite === undefined
    ? `${path.includes('?') ? '&' : '?'}${formatInvite({ ...invite, addresses: invite.addresses.slice(0, 2) })}`
    : ''
}
