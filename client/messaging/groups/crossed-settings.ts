/**
 * A member can change a setting while the commit that ends its right is on its way. The change then counts on its own device, and
 * wherever it arrives before that commit. So an admin who refuses it states the setting again, dated just after it.
 */

import { dayMs } from '../../../proto/basics/days.js'
import type { MessageContext } from '../account/message-context.js'
import type { Content } from '../content/content.js'
import { pictureDigestOf } from '../content/group-picture.js'
import { isBackAfterAbsence } from '../membership/own-absence.js'
import { isAdmin } from '../membership/permissions.js'
import { settingInForce, statementOf } from '../membership/relayed-settings.js'
import { senderRightsOf } from '../membership/sender-rights.js'
import { restatementsPerDayMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { commitClockSkewMsMax } from '../runtime/timings.js'
import { groupPictures, restatements } from '../store/group-records.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf } from '../streams/streams.js'
import { sendSharedSettings } from './shared-settings.js'

/** Overrides a change on all devices if we are an admin, and its sender has lost the right to it between its epoch and its arrival. */
export async function overrideCrossedSetting(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, sender, senderRights, arrivedAtMs }: Omit<MessageContext, 'conversation'>,
  epoch: number,
  content: Content,
): Promise<void> {
  const { key } = group
  const right = content.kind === 'lifetime' ? 'timer' : 'rename'
  if (!isAdmin(group, deps.name) || senderRights.includes(right)) return
  if (!senderRightsOf(transaction, group, sender.name, { epoch, arrivedAtMs: 0 }).includes(right))
    return
  const row = transaction.find('conversations', group.conversation)
  // An admin who has missed commits may have missed changes too.
  const isBehind = isBackAfterAbsence(deps, transaction) || transaction.find('resyncs', key)
  if (row?.standing !== 'open' || isBehind) return
  const { setting = 'rename', setAtMs: statedAtMs = arrivedAtMs } = statementOf(content) ?? {}
  const { setAtMs: knownMs, isUnverified } = settingInForce(transaction, group, setting)
  // The present time would also override the later changes of other admins that we have yet to read.
  const setAtMs = Math.floor(Math.min(statedAtMs, arrivedAtMs + commitClockSkewMsMax)) + 1
  if (isUnverified || knownMs >= setAtMs || !countRestatement(deps, transaction, key, sender.name))
    return
  if (setting === 'timer') {
    const { lifetimeBy: _, ...others } = row
    transaction.put('conversations', {
      ...others,
      lifetime: { seconds: row.lifetime?.seconds ?? 0, setAtMs },
    })
  } else if (setting === 'picture') {
    const { picture = new Uint8Array() } = groupPictures.find(transaction, key) ?? {}
    groupPictures.put(transaction, key, {
      atMs: setAtMs,
      digest: pictureDigestOf(picture),
      picture,
    })
  } else transaction.put('conversations', { ...row, titleSetAtMs: setAtMs })
  // An older client takes the title that arrives last, whatever its time.
  const devices = streamsRowOf(transaction, row.key)
    .readers.filter(({ isSupported }) => isSupported)
    .map(({ device }) => ({ deviceKey: device }))
  await sendSharedSettings(deps, transaction, key, devices, (one) => one === right)
}

/** Returns false if a member has caused too many today. It can keep the keys of its epoch, and each one goes to all members. */
function countRestatement(
  { timeMs }: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): boolean {
  const known = restatements.find(transaction, key, name)
  const { atMs, count } =
    known && Math.abs(timeMs() - known.atMs) < dayMs ? known : { atMs: timeMs(), count: 0 }
  if (count >= restatementsPerDayMax) return false
  restatements.put(transaction, key, { atMs, count: count + 1 }, name)
  return true
}
