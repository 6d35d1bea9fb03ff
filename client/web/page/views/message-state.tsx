/** Derives and shows the delivery state of the user's own messages. */

import { type Delivery, type Message, reasonOf } from '../../../library/browser.js'
import type { UnsavedEdit } from '../account/unsaved-edits.js'
import {
  errorToMarkedDeliveryReason,
  translateStateReason,
  translations,
} from '../i18n/translations.js'

export type DeliveryProgress = Pick<Message, 'state' | 'deliveries'>

export const stateIcons = {
  waiting: 'clock',
  sent: 'sent',
  queued: 'sent',
  stored: 'stored',
  held: 'held',
  delivered: 'read',
  expired: 'failed',
  failed: 'failed',
} as const

/**
 * Returns the delivery state of the text that is shown. For an edited message that is the edit's state, since the
 * original may have arrived long ago.
 */
export function shownTextDeliveryProgress(
  message: Message,
  edit: UnsavedEdit | undefined,
): DeliveryProgress {
  const { edited, conversation, upload } = message
  if (edit === undefined) {
    const progress = edited?.state === undefined ? message : edited
    // The message may arrive long before its file, so the upload's state takes precedence.
    const isUploadPending = upload !== undefined && !hasFailedOrExpired(progress)
    return isUploadPending
      ? { state: upload.state, deliveries: { [conversation]: upload } }
      : progress
  }
  if (edit.problem === undefined) return { state: 'waiting' }
  const reason = errorToMarkedDeliveryReason(edit.problem)
  return { state: 'failed', deliveries: { [conversation]: { state: 'failed', reason } } }
}

const statesByProgress: readonly Message['state'][] = [
  'failed',
  'expired',
  'waiting',
  'held',
  'sent',
  'queued',
  'stored',
  'delivered',
]

/** Returns the delivery state of an album: for each recipient, that of the picture which is furthest behind. */
export function leastProgressOf(parts: readonly DeliveryProgress[]): DeliveryProgress {
  const rankOf = ({
    state,
    isConfirmed,
  }: DeliveryProgress & Pick<Delivery, 'isConfirmed'>): number =>
    // A part without a state says nothing about the delivery.
    state === undefined
      ? Number.POSITIVE_INFINITY
      : 2 * statesByProgress.indexOf(state) + (isConfirmed ? 1 : 0)
  const lesser = <One extends DeliveryProgress>(a: One, b: One): One =>
    rankOf(b) < rankOf(a) ? b : a
  const { state, deliveries = {} } = parts.reduce(lesser)
  const least = Object.entries(deliveries).map(([name, delivery]) => [
    name,
    parts.flatMap((part) => part.deliveries?.[name] ?? []).reduce(lesser, delivery),
  ])
  return { ...(state && { state }), deliveries: Object.fromEntries(least) }
}

/** Returns the state whose icon is shown. That of `delivered` needs a receipt from every recipient. */
export function iconStateOf({ state, deliveries = {} }: DeliveryProgress): Message['state'] {
  const all = Object.values(deliveries)
  const lacksReceipt = all.length === 0 || all.some(({ isConfirmed }) => !isConfirmed)
  return state === 'delivered' && lacksReceipt ? 'stored' : state
}

export function hasFailedOrExpired({ state }: DeliveryProgress): boolean {
  return state === 'failed' || state === 'expired'
}

/** Returns whether the message itself was sent but the upload of its file has failed. */
export function hasUploadFailed(message: Message): boolean {
  return message.upload?.state === 'failed' && !hasFailedOrExpired(message)
}

/** Lists the delivery state for each recipient, with its reason. */
export function RecipientDeliveryList({
  progress: { deliveries = {} },
}: {
  readonly progress: DeliveryProgress
}) {
  const all = Object.entries(deliveries)
  return (
    <ul class="deliveries">
      {all.map(([name, delivery]) => (
        <li key={name}>
          {all.length > 1 && `${name}: `}
          {recipientDeliveryText(name, delivery)}
        </li>
      ))}
    </ul>
  )
}

function recipientDeliveryText(name: string, delivery: Delivery): string {
  const { state, reason, isConfirmed } = delivery
  const { states, heldLater, toldByNode, recipientNotRegistered } = translations.value
  if (state === 'held') return heldLater(name)
  // The reason describes only the last envelope, and an earlier one may have arrived.
  if (reason === undefined || (state === 'expired' && isConfirmed === false)) return states[state]
  if (state === 'delivered') return toldByNode(name)
  const coded = reasonOf(delivery)
  const isUnregistered = coded?.code === 'name-not-registered' && coded.name === name
  const why = isUnregistered ? recipientNotRegistered(name) : translateStateReason(reason, coded)
  return why === undefined ? states[state] : `${states[state]}. ${why}`
}

export function overallDeliveryText({ state, deliveries = {} }: DeliveryProgress): string {
  const { states, deliveredTo, heldBy, fetched, noRecipients } = translations.value
  const all = Object.values(deliveries)
  const [only = ''] = Object.keys(deliveries)
  const arrived = all.filter(({ isConfirmed }) => isConfirmed).length
  if (state === undefined) return ''
  if (state === 'delivered' && all.length === 0) return noRecipients
  if (state === 'held' && all.length === 1) return heldBy(only)
  const text = state === 'delivered' && arrived < all.length ? fetched : states[state]
  if (all.length < 2 || arrived === all.length) return text
  return `${text}. ${deliveredTo(arrived, all.length)}`
}
