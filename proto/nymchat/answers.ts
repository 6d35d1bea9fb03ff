/**
 * The exact responses of a nymCHAT server. Clients compare them as strings. See docs/protocol/nymchat.md, "What servers
 * answer".
 */

export const success = 'success'
export const noUserFound = 'No user found'

/** The sentences with which a nymCHAT server refuses a registration. They are the `message` of a NymchatError `refused`. */
export const registrationErrors = {
  missing: 'error: missing username or public key',
  invalidName: 'error: invalid username format',
  taken: 'error: username already in use',
  nothingPending: 'error: no pending registration for sender',
  badSignature: 'error: signature verification failed',
  failed: 'error: database failure',
  // These are Rookery's additions. The original server needs no proof of work or invitation for a registration.
  busy: 'error: too many registrations at once, try again later',
  uninvited: 'error: new names need an invitation here, use Rookery with an invitation link',
} as const

export const loginErrors = {
  missing: 'error: missing username',
  unknown: 'error: user not found',
  nothingPending: 'error: no pending login for sender',
  badSignature: 'error: invalid signature',
  // This is Rookery's addition.
  suspended: 'error: user is suspended',
} as const

export const queryErrors = {
  missing: "error: missing 'username' field",
} as const

export const sendErrors = {
  missing: "error: missing 'content' or 'signature'",
  invalidContent: 'error: invalid JSON in content',
  missingNames: "error: missing 'sender' or 'recipient' field in message content",
  unknownSender: 'error: unrecognized sender username',
  badSignature: 'error: invalid signature',
  unknownRecipient: 'error: recipient not found',
  // These are Rookery's additions. The original server stores no messages, so it has no such errors.
  mailboxFull: 'error: mailbox of recipient is full',
  oversized: 'error: message too large',
  refused: 'error: message not accepted',
  suspendedSender: 'error: sender is suspended',
  suspendedRecipient: 'error: recipient is suspended',
} as const
