/** The details of a contact: the profile, the safety number, the name's certificate, blocking and reporting. */
import { useCallback, useEffect, useState } from 'preact/hooks'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { BlockToggleButton } from './blocked-people.js'
import { NameCertificateView } from './certificate.js'
import type { Dialog } from './dialogs.js'
import { IfReportsReceived } from './if-reports-received.js'
import { Modal } from './modal.js'
import { PersonProfile } from './person-profile.js'
import { PersonRecords } from './person-records.js'
import { QrImage } from './qr-image.js'
import { QrScanner } from './qr-scanner.js'

interface ContactDetailsProps {
  readonly session: AccountSession
  readonly name: string
  readonly onDialog: (dialog: Dialog) => void
  readonly onClose: () => void
}

export function ContactDetailsDialog({ session, name, onDialog, onClose }: ContactDetailsProps) {
  const { person } = dialogTranslations.value
  return (
    <Modal title={person.title(name)} onClose={onClose}>
      <PersonProfile session={session} name={name} />
      <SafetyNumberSection session={session} name={name} />
      <NameCertificateView session={session} name={name} />
      <BlockToggleButton session={session} name={name} />
      <IfReportsReceived session={session}>
        <p class="buttons">
          <button type="button" onClick={() => onDialog({ kind: 'abuse-report', name })}>
            {translations.value.request.report}
          </button>
        </p>
      </IfReportsReceived>
      <PersonRecords session={session} name={name} />
    </Modal>
  )
}

type PersonProps = Pick<ContactDetailsProps, 'session' | 'name'>

function SafetyNumberSection({ session, name }: PersonProps) {
  const { person } = dialogTranslations.value
  const [digits, setDigits] = useState<string | undefined>(undefined)
  const [shown, setShown] = useState<'digits' | 'code' | 'scanner'>('digits')
  const [scanned, setScanned] = useState<string | undefined>(undefined)
  const { contacts } = session.chats
  const contact = contacts.value.get(name)
  useEffect(() => {
    void session.account
      .rookery()
      .then((rookery) => rookery.contacts.safetyNumber(name))
      .then(setDigits, () => setDigits(undefined))
  }, [session, name, contact])
  const onRead = useCallback((text: string) => {
    setScanned(text)
    setShown('digits')
  }, [])
  if (digits === undefined) return null
  const isSame = scanned === digits
  const toggle = (view: 'code' | 'scanner') => setShown(shown === view ? 'digits' : view)
  return (
    <section>
      <h3>{person.safety}</h3>
      <p>{person.safetyText(name)}</p>
      <p class="digits">
        {digits.split(' ').map((group, i) => (
          <span key={`${i} ${group}`}>{group} </span>
        ))}
      </p>
      {shown === 'code' && <QrImage text={digits} label={person.safety} />}
      {shown === 'scanner' && <QrScanner onRead={onRead} instead="compare" />}
      {scanned !== undefined && (
        <p role="alert" class={isSame ? 'good' : 'bad'}>
          {isSame ? person.same : person.different}
        </p>
      )}
      <p class="buttons">
        <button type="button" aria-pressed={shown === 'code'} onClick={() => toggle('code')}>
          {person.show}
        </button>
        <button type="button" aria-pressed={shown === 'scanner'} onClick={() => toggle('scanner')}>
          {person.scan}
        </button>
      </p>
    </section>
  )
}
