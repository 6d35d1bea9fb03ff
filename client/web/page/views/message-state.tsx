/** Derives and shows the delivery state of the user's own messages. */

import { type Delivery, type Message, reasonOf } from '../../../library/browser.js'
import type { UnsavedEdit } from '../account/unsaved-edits.js'
import { ownReason, reasonText, words } from '../i18n/words.js'

export type Progress = Pick<Message, 'state' | 'deliveries'>

export const stateMarks = {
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
export function progressOf(message: Message, edit: UnsavedEdit | undefined): Progress {
  const { edited, conversation, upload } = message
  if (edit === undefined) {
    const progress = edited?.state === undefined ? message : edited
    // The message may arrive long before its file, so the upload's state takes precedence.
    const isFileLast = upload !== undefined && !hasFailed(progress)
    return isFileLast ? { state: upload.state, deliveries: { [conversation]: upload } } : progress
  }
  if (edit.problem === undefined) return { state: 'waiting' }
  const reason = ownReason(edit.problem)
  return { state: 'failed', deliveries: { [conversation]: { state: 'failed', reason } } }
}

export function hasFailed({ state }: Progress): boolean {
  return state === 'failed' || state === 'expired'
}

/** Returns whether the message itself was sent but the upload of its file has failed. */
export function isFileStuck(message: Message): boolean {
  return message.upload?.state === 'failed' && !hasFailed(message)
}

/** Lists the delivery state for each recipient, with its reason. */
export function Deliveries({ progress: { deliveries = {} } }: { readonly progress: Progress }) {
  const all = Object.entries(deliveries)
  return (
    <ul class="deliveries">
      {all.map(([name, delivery]) => (
        <li key={name}>
          {all.length > 1 && `${name}: `}
          {deliveryText(name, delivery)}
        </li>
      ))}
    </ul>
  )
}

function deliveryText(name: string, { state, reason }: Delivery): string {
  const { states, heldLater, toldByNode, recipientNotRegistered } = words.value
  if (state === 'held') return heldLater(name)
  if (reason === undefined) return states[state]
  if (state === 'delivered') return toldByNode(name)
  const coded = reasonOf(reason)
  const isUnregistered = coded?.code === 'name-not-registered' && coded.name === name
  const why = isUnregistered ? recipientNotRegistered(name) : reasonText(reason)
  return why === undefined ? states[state] : `${states[state]}. ${why}`
}

export function stateText({ state, deliveries = {} }: Progress): string {
  const { states, deliveredTo, heldBy } = words.value
  const all = Object.values(deliveries)
  const [only = ''] = Object.keys(deliveries)
  const arrived = all.filter((one) => one.state === 'delivered').length
  if (state === undefined) return ''
  if (state === 'held' && all.length === 1) return heldBy(only)
  if (all.length < 2 || arrived === all.length) return states[state]
  return `${states[state]}. ${deliveredTo(arrived, all.length)}`
}
