/**
 * The reasons that a sender is shown for a message that has not arrived. Rows store the English sentence, and
 * `undeliveredReasonOf` maps it back to its code for translation.
 */

export const undeliveredReasons = {
  'not-registered': (name: string) => `'${name}' is not registered.`,
  away: (name: string) => `'${name}' was offline too long to receive it.`,
  unconfirmed: (name: string) => `'${name}' did not confirm it, although it was sent again.`,
  'received-unconfirmed': (name: string) =>
    `A device of '${name}' received it, but never confirmed it, although it was sent again.`,
  'not-confirmed-yet': (name: string) =>
    `A device of '${name}' received it, but has not confirmed that it can read it.`,
  'not-shown': (name: string) => `The version of Rookery that '${name}' uses cannot show it.`,
  left: (name: string) => `'${name}' is no longer in the group.`,
  'left-unread': (name: string) => `'${name}' did not read it and is no longer in the group.`,
  'own-leave': () => 'You are no longer in this group.',
  'own-leave-unconfirmed': (name: string) =>
    `'${name}' may have it, but cannot confirm it: you are no longer in the group.`,
} as const

export type UndeliveredReason = keyof typeof undeliveredReasons

/** Returns the code of a stored reason. Returns undefined for any other sentence, such as a node's error message. */
export function undeliveredReasonOf(sentence: string, name: string): UndeliveredReason | undefined {
  const codes = Object.keys(undeliveredReasons) as UndeliveredReason[]
  return codes.find((code) => undeliveredReasons[code](name) === sentence)
}
