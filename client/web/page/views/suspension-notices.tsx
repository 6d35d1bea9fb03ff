/** Explains the suspension of the user's name or of another one. This module is loaded when there is one to explain. */
import { useEffect, useState } from 'preact/hooks'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { Operators, Suspension } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { suspensionTranslations } from '../i18n/suspension-translations.js'
import { formatLongDate } from './format-text.js'

function reasonText({ reason }: Suspension): string {
  const texts = suspensionTranslations.value
  return texts.reason(texts.reasons[reason])
}

/** Returns who has suspended another name, when and why. */
export function suspensionText(name: string, suspension: Suspension): string {
  const date = formatLongDate(suspension.sinceMs)
  return `${suspensionTranslations.value.other(name, date)} ${reasonText(suspension)}`
}

export interface OwnSuspensionProps {
  readonly account: Account
  readonly suspension: Suspension
}

/** The banner in the chat list, which says why the user's name is suspended, since when, and whom to ask. */
export function OwnSuspensionBanner({ account, suspension }: OwnSuspensionProps) {
  const texts = suspensionTranslations.value
  const [operators, setOperators] = useState<Operators | undefined>(undefined)
  useEffect(() => {
    void account
      .waitForOnlineRookery()
      .then((rookery) => rookery.operators())
      .then(setOperators, () => setOperators({ members: [] }))
  }, [account, account.turn.value])
  return (
    <section class="banner suspension">
      <p role="alert">
        <strong>{texts.ownTitle}</strong>
      </p>
      <p>
        {texts.own(formatLongDate(suspension.sinceMs))} {reasonText(suspension)}
      </p>
      <p>{texts.ownEffects}</p>
      {operators !== undefined && <OperatorList operators={operators} />}
    </section>
  )
}

function OperatorList({ operators: { members, reportsTo } }: { readonly operators: Operators }) {
  const texts = suspensionTranslations.value
  if (members.length === 0 && reportsTo === undefined) return <p>{texts.askInviter}</p>
  return (
    <>
      <p>{texts.ask}</p>
      <ul>
        {members.map(({ nodeKey, label, contact }) => {
          const prefix = bytesToHex(nodeKey.subarray(0, 4))
          // Two members can have the same label, so it always stands beside the key.
          return (
            <li key={prefix}>
              <bdi>{label}</bdi> ({prefix}){contact !== '' && ': '}
              <bdi>{contact}</bdi>
            </li>
          )
        })}
        {reportsTo !== undefined && <li>{texts.reportsTo(reportsTo)}</li>}
      </ul>
    </>
  )
}

/** The notice that replaces the composer while the user's name is suspended. */
export function OwnSuspensionNotice({ suspension }: Pick<OwnSuspensionProps, 'suspension'>) {
  const texts = suspensionTranslations.value
  return (
    <section class="notice warning">
      <p>
        {texts.own(formatLongDate(suspension.sinceMs))} {texts.ownEffects}
      </p>
    </section>
  )
}

/** The notice in a chat with a suspended name. It looks the name up, because the suspension may have been lifted. */
export function ContactSuspensionNotice({
  account,
  name,
  suspension,
}: OwnSuspensionProps & { readonly name: string }) {
  useEffect(() => {
    void account
      .waitForOnlineRookery()
      .then((rookery) => rookery.contacts.check(name))
      .catch(() => {})
  }, [account, name])
  return (
    <section class="notice" role="status">
      <p>
        {suspensionText(name, suspension)} {suspensionTranslations.value.otherEffects(name)}
      </p>
    </section>
  )
}

/** The suspension in the details of a name. */
export function SuspensionParagraph({
  name,
  suspension,
}: {
  readonly name: string
  readonly suspension: Suspension
}) {
  return <p class="bad">{suspensionText(name, suspension)}</p>
}
