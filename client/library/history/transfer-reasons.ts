/**
 * The reasons why a history transfer waits or has failed: an English message for each code. The chat page translates by
 * the code.
 */
import type { HistoryTrouble } from '../../messaging/events.js'

export const transferReasons: Readonly<Record<HistoryTrouble, string>> = {
  offline: 'Copying continues when this device is online.',
  'not-in-chats':
    'The other device is not in your chats yet. This takes a few minutes after it comes online.',
  'earlier-program': 'The other device runs an older version of Rookery. Update it.',
  'not-taken': 'The other device has not received the last messages yet. Open Rookery there.',
  'nothing-sent': 'The other device is not sending right now. Open Rookery there to continue.',
  'nodes-full': 'Your home nodes are full. Copying continues when they have space again.',
  'disk-full': 'This device has no free space. Free some space to continue.',
  'half-sent':
    'Older messages will follow within two weeks, to leave space for pictures on your home nodes.',
  removed: 'The other device was removed from your name.',
  expired:
    'The other device did not receive the messages within two weeks. Start again when Rookery is open there.',
}

/** Returns the code of a reason, or undefined for any other text, such as an error message from a node. */
export function transferReasonCode(reason: string): HistoryTrouble | undefined {
  const known = Object.keys(transferReasons) as HistoryTrouble[]
  return known.find((trouble) => transferReasons[trouble] === reason)
}
