/**
 * The catalog of reasons that clients can translate. Each has a stable code, named parameters and one English text.
 *
 * Older clients and nodes give only the English text, from which `legacy/english-reasons.ts` recovers the code. A released text must
 * therefore stay as it is here. To say something in other words, add a reason with a new code.
 */

/** The English text of each reason, by its code. A word in braces is a parameter. */
export const reasonTemplates = {
  // Invitations to a federation
  'invitation-used':
    'This invitation was already used. Each works for one name. Ask for another one.',
  'invitation-tried-too-often':
    'This invitation was tried with too many names. Ask for another one.',
  'invitation-in-use':
    'This invitation is being used right now. If that was you, continue on the device where you started, or try again tomorrow.',
  'invitation-invalid':
    'This invitation is not valid. Ask the person who gave it to you for another one.',
  'invitation-cancelled': 'This invitation was cancelled.',
  'invitation-node-unreachable':
    'Your invitation is only valid at node {node}, which cannot be reached right now. Try again later.',
  'invitation-of-other-federation':
    'This invitation is from a node that does not belong to this federation. Ask for another one.',
  'inviter-too-new': 'You can invite friends when your name is 30 days old.',
  'node-not-member': 'This node is not a member.',
  'registration-open': 'Nobody needs an invitation here. Registration is open.',
  'invitations-used-up': 'This name can create no more invitations this month.',
  'invitations-limited': 'This name can create {count} more of them this month.',

  // Names and devices
  'name-not-registered': "'{name}' is not registered.",
  'name-suspended': "The operators have suspended '{name}'. This name receives no messages.",
  'own-name-suspended':
    "The operators have suspended your name '{name}'. You cannot send or receive messages.",
  'suspension-claimed':
    'A node refuses this, and says that the name is suspended. Only a lookup can confirm that.',
  'device-code-invalid': 'This device code has a typo, or belongs to another federation.',
  'other-device-newer': 'The other device runs a newer version of Rookery. Update this one.',
  'display-name-like-contact': "This name looks like that of your contact '{name}'.",
  'too-many-devices': "'{name}' already has {limit} devices, which is the limit. Remove one first.",
  'only-device': "This is the only device of '{name}'. Add another one first.",
  'device-in-use':
    'You cannot remove the device that you are using. Remove it from another device.',
  'name-retired': "'{name}' was retired on {date}. It can be registered again in {wait}.",
  'name-being-registered': "'{name}' is being registered right now. Try again in a moment.",
  'name-unconfirmed': "No node can confirm the current keys of '{name}'. Try again later.",

  // Files and pictures
  'file-not-on-device': 'This file is no longer on this device. Send it in a new message.',
  'file-needs-newer-version':
    'This file was sent with a newer version of Rookery. Update Rookery to open it.',
  'file-gone': 'This file is no longer available.',
  'file-too-large': 'This file is too large: {megabytes} MB, the limit is {limit} MB.',
  'file-download-failed': 'The file could not be downloaded.',
  'file-not-available':
    'The file is not available: it has expired, or the sender is still uploading it.',
  'files-unsupported': "The home nodes of '{name}' do not support files yet.",
  'file-not-downloaded': 'You are offline, and this file is not downloaded yet.',
  'file-no-space': 'Not enough free space for this file: {detail}',
  'picture-too-large': 'This picture is too large, even when scaled down.',
  'picture-unreadable': 'This file is not a readable picture.',

  // Groups
  'still-group-member': "You are a member of the group '{title}'. Leave it first.",
  'group-too-large': 'A group can have at most {limit} devices.',
  'group-replaced': 'This group was replaced by another one.',
  'not-in-group': 'You are not in this group.',
  'too-many-group-changes': 'Too many changes of this group are waiting. Try again later.',
  'concurrent-group-change': 'Other members changed the group at the same time. Try again.',
  'no-join-request': "There is no request from '{name}' to join this group.",
  'group-invitation-expired':
    "'{name}' could not be added: the invitation expired. You can invite '{name}' again.",
  'group-invitation-expired-needs-admin':
    "'{name}' could not be added: the invitation expired. An admin can remove '{name}' and invite them again.",
  'admins-only': 'Only admins of this group can {action}.',
  'creator-only': "Only '{name}', who created this group, can turn admins on.",
  'last-admin': 'A group needs at least one admin. Appoint another one first.',
  'device-being-removed': "A device of '{name}' is being removed. Try again in a few minutes.",
  'change-needs-admin':
    "'{name}' tried a change of this group that only admins can make. It was ignored.",
  'name-not-in-group': "'{name}' is not in this group.",

  // The state of a delivery
  'recipient-not-accepted': "'{name}' has not accepted your message request yet.",
  'node-confirmed': "Confirmed by the home node of '{name}'.",
  'sending-device-lost': 'The device that was sending it is lost.',
  'recipient-accepts-now': "'{name}' accepts your messages now. Sending it again.",
  'node-confirmed-recipient-pending':
    "Confirmed by the home node of '{name}', not yet by '{name}'.",
  'node-confirmed-recipient-never':
    "Confirmed by the home node of '{name}', but never by '{name}'.",
  'received-after-own-leave':
    "'{name}' received it, but cannot confirm it: you are no longer in the group.",
  'recipient-away': "'{name}' was offline too long to receive it.",
  'recipient-unconfirmed': "'{name}' did not confirm it, although it was sent again.",
  'no-receipt': "No receipt from '{name}' has reached this device.",
  'received-never-confirmed':
    "A device of '{name}' received it, but never confirmed it, although it was sent again.",
  'received-not-yet-confirmed':
    "A device of '{name}' received it, but has not confirmed that it can read it.",
  'recipient-cannot-show': "The version of Rookery that '{name}' uses cannot show it.",
  'recipient-awaits-device': "'{name}' has a new device that has not been added to the group yet.",
  'recipient-left': "'{name}' is no longer in the group.",
  'recipient-left-unread': "'{name}' did not read it and is no longer in the group.",
  'own-leave': 'You are no longer in this group.',
  'unconfirmed-after-own-leave':
    "'{name}' may have it, but cannot confirm it: you are no longer in the group.",

  // Messages and conversations
  'message-too-long':
    'The message is too long: {characters} characters, the limit is {limit}. Send it in parts.',
  'message-too-long-with-emoji':
    'The message is too long: {characters} characters (emoji count twice: {units}), the limit is {limit}. Send it in parts.',
  'too-many-unsent': 'There are already {limit} unsent messages. Wait until some are sent.',
  'contact-blocked': "You have blocked '{name}'. Unblock this contact to send a message.",
  'message-to-self': 'You cannot send messages to yourself.',
  'conversation-changed': 'The conversation has changed in the meantime. Try again.',
  'conversation-deleted': 'The conversation was deleted.',
  'not-in-conversation': 'You are not in this conversation, or have not accepted it.',
  'recipients-left': 'The people who did not get it have left.',
  'envelope-too-large': "The message to '{name}' is too large.",
  'message-empty': 'The message is empty.',
  'edit-not-own': 'You can only edit your own messages.',
  'delete-not-own': 'You can only delete your own messages.',
  'forward-deleted': 'This message was deleted, and cannot be forwarded.',
  'forward-system-message': 'A system message cannot be forwarded.',
  'forward-poll': 'A poll cannot be forwarded. Start a new one instead.',
} as const

/** Says why something failed or waits, more exactly than the `code` of a ClientError. Later versions add codes. */
export type ReasonCode = keyof typeof reasonTemplates

type ParameterNames<Template> = Template extends `${string}{${infer Name}}${infer Rest}`
  ? Name | ParameterNames<Rest>
  : never

/** A code with its parameters, such as `{ code: 'contact-blocked', name: 'bob' }`. Parameters are written as in the English text. */
export type Reason<Code extends ReasonCode = ReasonCode> = {
  [One in Code]: { readonly code: One } & {
    readonly [Name in ParameterNames<(typeof reasonTemplates)[One]>]: string
  }
}[Code]

/** The texts of one language. The compiler reports a missing code or an unknown parameter. */
export type ReasonTranslations = {
  readonly [Code in ReasonCode]: (reason: Reason<Code>) => string
}

export const placeholder = /\{(\w+)\}/g

/** Returns the text of a reason from `translations`, or its English text if they have none. */
export function describeReason<Code extends ReasonCode>(
  reason: Reason<Code>,
  translations: Partial<ReasonTranslations> = {},
): string {
  const translate: ReasonTranslations[Code] | undefined = translations[reason.code]
  if (translate !== undefined) return translate(reason)
  const parameters: Readonly<Record<string, string>> = reason
  return reasonTemplates[reason.code].replace(placeholder, (_, name) => parameters[name] ?? '')
}

/** Returns the names of a reason's parameters in alphabetical order, or undefined for an unknown code. */
export function parameterNamesOf(code: string): string[] | undefined {
  if (!Object.hasOwn(reasonTemplates, code)) return undefined
  const matches = reasonTemplates[code as ReasonCode].matchAll(placeholder)
  return [...new Set([...matches].map(([, name = '']) => name))].sort()
}

/** The English text of a reason and, if the catalog has it, its code. Deliveries and uploads store both. */
export interface Explanation {
  readonly reason: string
  readonly translatable?: Reason
}

export function explain(reason: Reason): Explanation {
  return { reason: describeReason(reason), translatable: reason }
}
