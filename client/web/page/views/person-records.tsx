/** Shows the records of a name as text. Nothing in them becomes a link, and only the trusted key's records appear. */
import { useEffect, useState } from 'preact/hooks'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { ClientError, type NameRecord } from '../../../library/browser.js'
import { recordTranslations } from '../i18n/record-translations.js'
import type { AccountSession } from '../page.js'

type Shown = readonly NameRecord[] | 'expired' | 'unverified' | undefined

/** The errors that need no text, because there are no records or the card already explains why. */
const quietCodes = [
  'no-records',
  'unsupported',
  'unknown-name',
  'retired',
  'suspended',
  'key-changed',
]

interface PersonRecordsProps {
  readonly session: AccountSession
  readonly name: string
}

export function PersonRecords({ session, name }: PersonRecordsProps) {
  const labels = recordTranslations.value
  const [shown, setShown] = useState<Shown>(undefined)
  const contact = session.chats.contacts.value.get(name)
  const owner = contact && bytesToHex(contact.trustedKey)
  useEffect(() => {
    const closing = new AbortController()
    const { signal } = closing
    setShown(undefined)
    void session.account
      .waitForOnlineRookery()
      .then((rookery) => rookery.resolve(name, { signal, ...(owner && { owner }) }))
      .then(({ records }) => records, shownForError)
      .then((result) => signal.aborted || setShown(result))
    return () => closing.abort()
  }, [session, name, owner])
  if (shown === undefined) return null
  if (typeof shown === 'string') return <p>{labels[shown]}</p>
  return (
    <section class="records">
      <h3>{labels.title}</h3>
      <p>{labels.about(name)}</p>
      <dl>
        {shown.map(({ type, value }) => (
          <div key={`${type} ${value}`}>
            <dt>{type}</dt>
            <dd dir="auto">{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

function shownForError(error: unknown): Shown {
  const code = error instanceof ClientError ? error.code : ''
  if (quietCodes.includes(code)) return undefined
  return code === 'expired' ? code : 'unverified'
}
