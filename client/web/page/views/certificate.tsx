import { useEffect, useState } from 'preact/hooks'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { FoundName, ManifestChain, Member } from '../../../library/browser.js'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { noticeTranslations } from '../i18n/notice-translations.js'
import { errorDisplayText, translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { formatLongDate } from './format-text.js'
import { freshnessText } from './key-notices.js'
import { SuspensionParagraph } from './lazy-suspension-notices.js'

interface CertifiedName {
  readonly found: FoundName
  readonly chain: ManifestChain
}

/** Shows which members of the federation have certified a name's key, and since when the name has had it. */
export function NameCertificateView({
  session,
  name,
}: {
  readonly session: AccountSession
  readonly name: string
}) {
  const { start } = chatToolTranslations.value
  const { person } = dialogTranslations.value
  const [certified, setCertified] = useState<CertifiedName | undefined>(undefined)
  const [problem, setProblem] = useState<string | undefined>(undefined)
  const contact = session.chats.contacts.value.get(name)
  const contactKey = contact && bytesToHex(contact.ownerKey)
  useEffect(() => {
    const lookUp = async () => {
      const rookery = await session.account.waitForOnlineRookery()
      const found = await rookery.lookup(name)
      const { client } = rookery
      // The nodes no longer vouch for a registration that is pinned from before a federation recovery.
      if (found.status === 'held' && found.pinned) {
        setProblem(translations.value.problems['federation-recovery'])
      } else if (found.status === 'held' && client !== undefined) {
        // The safety number and the warning must be about the key that is described here.
        if (contactKey && contactKey !== bytesToHex(found.certificate.registration.ownerKey))
          await rookery.contacts.check(name)
        setCertified({ found, chain: client.manifests })
        setProblem(undefined)
      } else if (found.status === 'pending') setProblem(translations.value.problems.pending)
      else setProblem(start.nobody(name))
    }
    lookUp().catch((error: unknown) => setProblem(errorDisplayText(error)))
  }, [session, name, contactKey, start, session.account.recoveryEvents.value])
  if (problem !== undefined) return <p role="alert">{problem}</p>
  if (certified === undefined) return <p role="status">{person.asking}</p>
  const { certificate, suspension, freshness } = certified.found
  const { epoch, precommits, registration } = certificate
  const members = certified.chain[epoch]?.manifest.members ?? []
  return (
    <section>
      <h3>{person.certificate}</h3>
      {suspension && <SuspensionParagraph name={name} suspension={suspension} />}
      <p>{person.certified(precommits.length, members.length)}</p>
      <ul class="members">
        {precommits.map(({ member }) => (
          <li key={member}>{federationMemberLabel(members[member])}</li>
        ))}
      </ul>
      <p>{keyAgeText(registration)}</p>
      <p>{freshnessText(freshness)}</p>
      {contact !== undefined && (
        <p class={contact.state === 'changed' ? 'bad' : ''}>
          {contact.state === 'changed'
            ? person.keyChanged
            : noticeTranslations.value.nameKnown(formatLongDate(contact.firstSeenMs))}
        </p>
      )}
    </section>
  )
}

/** Says since when a name has had its key. An update, such as a new device, keeps a key whose age it does not record. */
export function keyAgeText({
  action,
  issuedAtMs,
}: Pick<FoundName['certificate']['registration'], 'action' | 'issuedAtMs'>): string {
  const { keySince, keySinceAtLeast } = noticeTranslations.value
  return (action === 'update' ? keySinceAtLeast : keySince)(formatLongDate(issuedAtMs))
}

/**
 * Returns a label for a member. Members have no names, so it is the host, plus a key prefix that distinguishes members
 * on one host.
 */
function federationMemberLabel(member: Member | undefined): string {
  if (member === undefined) return '?'
  const [address = ''] = member.multiaddrs
  const host = /^\/(?:dns[46]?|ip[46])\/([^/]+)/.exec(address)?.[1]
  const key = [...member.nodeKey.subarray(0, 4)].map((byte) => byte.toString(16).padStart(2, '0'))
  return [host, key.join('')].filter(Boolean).join(' · ')
}
