/**
 * Handles Records, which reads a name's record set and may offer a later one. It needs no session, because a set is signed. See
 * docs/protocol/records.md.
 *
 * Refusals: `unknown-name`, `not-ready`, `not-home`, and `not-owner` for a suspended name. For an offered set also
 * `bad-signature`, `unknown-device`, `stale`, `mailbox-full` and `busy`.
 */
import { RefusedError } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  isAuthorisedBy,
  openRecordSet,
  type RecordSet,
  recordClockSkewMsMax,
} from '../../proto/records/record-set.js'
import { notHomeError } from '../mailboxes/home-node.js'
import { undecidedRetryMs } from '../mailboxes/settings.js'
import type { Handler } from './context.js'

export const answerRecords: Handler<'records'> = async (deps, { nowMs }, { name, offered }) => {
  const { home, mailboxes } = deps.messages
  deps.orders.assertNotSuspended(name)
  const registration = home.registration(name)
  const set = offered.length > 0 && openRecordSet(offered, registration, deps.signatures)
  if (set) assertAcceptable(set, registration, nowMs)
  // A former home node still hands out its set, which the name's devices take to the new ones.
  if (!home.isHomeOf(registration) && (set || mailboxes.recordSetOf(name).length === 0))
    throw notHomeError('The records of this name are at its home nodes.')
  if (set) await mailboxes.storeRecordSet(set, registration)
  return { kind: 'records', stored: mailboxes.recordSetOf(name) }
}

function assertAcceptable(set: RecordSet, registration: Registration, nowMs: number): void {
  if (set.sequence > registration.sequence)
    throw new RefusedError('not-ready', 'This node lacks that registration.', undecidedRetryMs)
  if (!isAuthorisedBy(set, registration))
    throw new RefusedError('unknown-device', 'The name does not list the signer of these records.')
  if (set.expiresAtMs <= nowMs || set.issuedAtMs > nowMs + recordClockSkewMsMax)
    throw new RefusedError('stale', 'These records are not valid now. Check your clock.')
}
