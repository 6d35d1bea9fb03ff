import {
  describeReason,
  type KeyChange,
  type Reason,
  type ReasonTranslations,
} from '../../../library/browser.js'

/** The name of the person who acted, or undefined for the user. */
export type Actor = string | undefined

/** The library's reasons for non-delivery, without the quotes around names, which this page does not use. */
const withoutQuotes = (reason: Reason & { readonly name: string }) =>
  describeReason(reason).replace(`'${reason.name}'`, reason.name)

const invitationUsed = () => 'This invitation was already used. Ask for a new one.'
const invitationInvalid = () => 'This invitation is not valid, or was cancelled. Ask for a new one.'
const cannotInvite = () =>
  'You cannot invite anyone right now. Ask the people who run your community.'

/**
 * The page's English texts. `german.ts` has the same in German. To add a language, add such a file and a line in
 * `translations.ts`. Rarely opened parts of the page have their texts, in all languages, in the other files of this
 * folder.
 */
export const english = {
  about: 'Private, end-to-end encrypted chats. A mixnet also hides who talks to whom.',
  close: 'Close',
  opening: 'Loading …',
  incompleteInvite: 'This is not a complete invite. Copy all of it, and paste it again.',
  foreignBackup: 'This backup belongs to another community. Restore it on that community’s page.',
  broken: {
    title: 'Something went wrong',
    again: 'Try again',
    server: 'The server is not responding. Check your connection.',
    status: (status: number) => `The server answered with error ${status}. Try again later.`,
    insecure: 'Rookery needs a secure connection. Open this page with https:// in its address.',
  },

  reach: {
    connecting: 'Connecting …',
    online: 'Online',
    suspended: 'Suspended',
    offline: 'Offline. Your messages will be sent later.',
    /** Shown instead of `offline` before the user has a name. */
    offlineFirst: 'Offline. Check your connection.',
    noWss: 'Offline. This page uses https, but no gateway offers wss. Tell the operators.',
    check: 'Check connection',
    retry: 'Try now',
  },

  chats: {
    title: 'Chats',
    none: 'No chats yet. Start a new chat, or share your link.',
    requests: 'Message requests',
    begin: 'New chat',
    search: 'Search',
    you: 'You',
    unread: (count: number) => (count === 1 ? '1 new message' : `${count} new messages`),
    back: 'Back to chats',
    pick: 'Choose a chat, or start a new one.',
    draft: 'Draft:',
    secretVote: 'Secret vote',
    knocks: (name: string) => `${name} wants to join`,
    menu: (title: string) => `Options for ${title}`,
    pinned: 'Pinned',
    muted: 'Muted',
    archived: 'Archived',
    delete: 'Delete chat',
  },

  talk: {
    log: (title: string) => `Messages with ${title}`,
    write: (title: string) => `Message to ${title}`,
    send: 'Send',
    emoji: 'Emoji',
    earlier: 'Earlier messages',
    newest: 'Newest messages',
    news: (count: number) => (count === 1 ? '1 new message' : `${count} new messages`),
    begun: (name: string) => `This is the beginning of your chat with ${name}.`,
    begunGroup: 'You cannot see messages from before you joined.',
    more: 'Show more',
    less: 'Show less',
    reply: 'Reply',
    replying: (who: Actor) => (who === undefined ? 'Replying to yourself' : `Replying to ${who}`),
    noReply: 'Cancel reply',
    copy: 'Copy',
    react: 'React',
    reactions: 'Reactions',
    otherEmoji: 'More emoji',
    /** The label of the toolbar and menu of a message. */
    tools: 'Message options',
    moreTools: 'More',
    saving: 'Saving …',
    again: 'Send again',
    edit: 'Edit',
    editing: 'Edit message',
    stopEditing: 'Cancel editing',
    save: 'Save',
    unsavedEdit: 'You have unsaved changes to a message.',
    goOnEditing: 'Continue',
    discardEdit: 'Discard',
    edited: 'edited',
    earlierTexts: 'Edit history',
    noEarlierTexts: 'Earlier versions are not on this device.',
    delete: 'Delete',
    forwarded: 'Forwarded',
    mention: 'Mention a member',
    cancel: 'Cancel',
    left: 'You left this group.',
    removed: 'You are no longer in this group.',
    awaited:
      'This device is not in this group yet. It joins as soon as a member’s device has added it.',
    successor: 'This group was replaced by a new one.',
    toSuccessor: 'Open the new group',
    tooLong: (length: number, most: number) =>
      `Too long: ${length} characters, the limit is ${most}. Send it in parts.`,
    doubtful: 'This may be from someone else: the sender’s key had changed.',
    afterRemoval: 'This came from a device that was removed, possibly before it wrote this.',
    editMissing: 'This message was edited later, but the new text did not arrive.',
  },
  files: {
    attach: 'Attach',
    drop: 'Drop here to send',
    picture: 'Picture',
    /** The label of a file that has no name. */
    other: 'File',
    open: 'Open the picture',
    load: (size: string) => `Download the picture, ${size}`,
    waiting: 'Waiting',
    stopLoading: 'Stop downloading',
    stopSending: 'Stop sending',
    save: 'Save',
    record: 'Record a voice message',
    voice: 'Voice message',
    stop: 'Stop',
    play: 'Play',
    pause: 'Pause',
    position: 'Position',
    sendVoice: 'Send the voice message',
    deleteVoice: 'Delete the recording',
    noMicrophone: 'Could not use the microphone. Allow it in your browser.',
    discard: 'Discard',
  },
  states: {
    waiting: 'Not sent yet',
    sent: 'On its way',
    queued: 'On its way: a node is delivering it',
    stored: 'In the mailbox',
    held: 'Not accepted yet',
    delivered: 'Delivered',
    expired: 'Delivery not confirmed',
    failed: 'Failed',
  },
  /** Follows the state of a delivery. The other explanations are in `reasons`. */
  recipientNotRegistered: (name: string) => withoutQuotes({ code: 'name-not-registered', name }),
  deliveredTo: (arrived: number, all: number) => `Delivered to ${arrived} of ${all}`,
  /** The delivery states that name the recipient. */
  heldBy: (name: string) => `${name} has not accepted your message request yet`,
  heldLater: (name: string) =>
    `${name} has not accepted your message request yet. Your message will be delivered once ${name} accepts.`,
  fetched: 'Fetched, not confirmed yet',
  noRecipients: 'No recipients',
  toldByNode: (name: string) =>
    `Fetched, according to ${name}’s home node. A receipt can take some minutes.`,

  request: {
    text: (name: string) => `${name} wants to message you. ${name} is not in your contacts.`,
    group: (name: string) => `${name} added you to this group. ${name} is not in your contacts.`,
    lookAlike: (name: string, known: string) =>
      `${name} is not your contact ${known}. The names look alike.`,
    toKnown: (known: string) => `Message ${known}`,
    accept: 'Accept',
    dismiss: 'Delete',
    dismissText: (name: string) =>
      `This deletes the chat. If ${name} messages you again, you will get a new request.`,
    declineText: 'You leave the group, and its messages are deleted.',
    report: 'Report',
    block: 'Block',
    blockText: (name: string) => `You will no longer see messages from ${name}.`,
    blockInviterText: (name: string) =>
      `You leave the group, ${name} cannot add you to others, and you will not see messages from ${name}.`,
  },
  blocked: {
    text: (name: string) => `You blocked ${name}. Unblock ${name} to see new messages.`,
    unblock: 'Unblock',
    mark: 'Blocked',
  },
  changed: {
    text: (name: string) =>
      `${name}’s key has changed. Either ${name} has a new one, or someone else has taken the name. Compare safety numbers before you send a message.`,
    /** Appended to the reason for the key change. */
    before: 'Compare safety numbers before you send a message.',
    compare: 'Compare',
    accept: 'Trust the new key',
  },
  /** The reasons for a key change, as far as they can be known. */
  keyChanges: {
    rotated: 'The old key confirmed the new one. This is usually harmless.',
    'devices-dropped':
      'The old key confirmed the new one, and devices were removed. People do this after losing a device, but a thief could do it too.',
    'claimed-again': 'The name was given up and claimed again, perhaps by someone else.',
  } as Readonly<Record<KeyChange, string>>,

  notes: {
    /** The pronoun for the user as the object of an action, and after "with". Some languages use different cases. */
    you: 'you',
    youAfterWith: 'you',
    created: (who: Actor) => `${who ?? 'You'} started this chat.`,
    createdGroup: (who: Actor, title: string, whom: string) =>
      `${who ?? 'You'} created the group “${title}”${whom && ` with ${whom}`}.`,
    brought: (who: Actor, whom: string) => `${who ?? 'You'} added ${whom}.`,
    byLink: {
      anybody: (who: Actor, whom: string) =>
        `${whom} joined with the group link, through ${who ?? 'you'}.`,
      known: (who: Actor, whom: string) =>
        `${whom} joined with the group link, as a contact of ${who ?? 'yours'}.`,
      'by-hand': (who: Actor, whom: string) => `${who ?? 'You'} approved the request from ${whom}.`,
    },
    unknownMembers: 'You have no other chat with anyone in this group.',
    joinedLater:
      'Earlier messages are not on this device. To get them, open the settings on your other device and transfer your chats.',
    otherJoinedLater: (name: string) => `A device of ${name} does not have the earlier messages.`,
    removed: (who: Actor, whom: string) => `${who ?? 'You'} removed ${whom}.`,
    removalEnded: (who: Actor) =>
      `${who ? `The removal of ${who}` : 'Your removal'} did not take effect.`,
    noDevice: (who: Actor) =>
      `${who ? `${who} no longer has` : 'You no longer have'} a device in this group.`,
    left: (who: Actor) => `${who ?? 'You'} left.`,
    titleIs: (title: string, reporter: string) =>
      `The group is called “${title}”, according to ${reporter}.`,
    renamed: (who: Actor, title: string) => `${who ?? 'You'} renamed the group to “${title}”.`,
    picture: (who: Actor) => `${who ?? 'You'} changed the group’s picture.`,
    pictureReported: (reporter: string) =>
      `The group’s picture was changed, according to ${reporter}.`,
    recreated: (who: Actor) => `${who ?? 'You'} created this chat again.`,
    recreatedReported: (reporter: string) =>
      `This chat was created again, according to ${reporter}.`,
    deleted: (who: Actor) => `${who ?? 'You'} deleted this message.`,
    deletedByAdmin: (admin: Actor, author: Actor) =>
      `${admin ?? 'You'} deleted a message from ${author ?? 'you'}.`,
    becameAdmin: (who: Actor) => `${who ?? 'You'} became an admin.`,
    steppedDown: (who: Actor) => `${who ?? 'You'} stepped down as admin.`,
    promoted: (who: Actor, whom: string, count: number) =>
      `${who ?? 'You'} made ${whom} ${count === 1 ? 'an admin' : 'admins'}.`,
    demoted: (who: Actor, whom: string) => `${who ?? 'You'} dismissed ${whom} as admin.`,
    /** The rights of members. Each completes a sentence such as "Only admins can …". */
    actions: {
      invite: 'add people',
      rename: 'rename the group',
      timer: 'set disappearing messages',
    },
    allowed: (who: Actor, actions: string) =>
      `${who ?? 'You'} changed the permissions: all members can ${actions}.`,
    restricted: (who: Actor, actions: string) =>
      `${who ?? 'You'} changed the permissions: only admins can ${actions}.`,
    /** @param time The lifetime of new messages, or undefined if they do not disappear. */
    lifetime: (who: Actor, time: string | undefined) =>
      time === undefined
        ? `${who ?? 'You'} turned off disappearing messages.`
        : `${who ?? 'You'} set new messages to disappear after ${time}.`,
    lifetimeIs: (time: string | undefined, reporter?: Actor) => {
      const source = reporter === undefined ? '' : `, according to ${reporter}`
      return time === undefined
        ? `Disappearing messages are off${source}.`
        : `New messages disappear after ${time}${source}.`
    },
    restored:
      'Some messages that you sent may be missing: a device of yours seems to have been restored from an older copy.',
    lost: (who: Actor) =>
      who === undefined
        ? 'Some messages may be missing on this device.'
        : `Some messages from ${who} may be missing.`,
    keyChanged: (who: Actor) =>
      who === undefined ? 'Your key has changed.' : `${who}’s key has changed.`,
  },

  /** The other texts of the settings are in `dialog-translations.ts`. */
  settings: {
    title: 'Settings',
    version: 'A new version is available.',
    reload: 'Update now',
  },

  homes: {
    advice:
      'Check your home nodes in Settings > Advanced. A change needs the device with your key, or your 24 words.',
  },
  diskFull: {
    backup: 'Save a backup',
    problem: 'Could not save: the disk is full.',
    text: 'Your disk is full. First save a backup, on another disk if possible. Then free up space. Keep this page open until you are done.',
  },
  notification: { title: 'Rookery', text: 'You have a new message.' },

  problems: {
    timeout: 'This took too long. Try again.',
    unreachable: 'Could not reach the mixnet. Check your connection.',
    taken: 'This name is taken.',
    'not-invited':
      'You need a valid invitation to claim a name here. Open your invitation link, or try again later.',
    'lost-file': 'This file is no longer in your browser. Discard it, and attach it again.',
    'no-mailbox': 'This person cannot receive messages yet.',
    'no-device': 'This person has not been online yet, and cannot be added to a group.',
    memory: 'Could not save. The disk may be full.',
    'key-changed': 'This person’s key has changed. Compare safety numbers, then trust the new key.',
    passphrase: 'Wrong passphrase.',
    backup: 'This file could not be opened as a backup.',
    pending: 'This is taking longer than usual. Try again in a moment.',
    'no-quorum': 'Too few nodes answered. Try again later.',
    'federation-recovery':
      'The nodes were restored. Review the notice above your chats, or open a new invite link from your community.',
    clock: 'Check the date and time of this device. They may be wrong.',
  } as Readonly<Record<string, string>>,
  /** For a reason that neither `problems` nor `reasons` has. */
  otherProblem: (_code: string, reason: string) => reason,
  /** The page's wording of the library's reasons. An entry here takes precedence over `problems`. */
  reasons: {
    'invitation-used': invitationUsed,
    'invitation-tried-too-often': invitationUsed,
    'invitation-in-use': describeReason,
    'invitation-invalid': invitationInvalid,
    'invitation-cancelled': invitationInvalid,
    'invitation-node-unreachable': () =>
      'The node that made this invitation is not responding. Try again later.',
    'invitation-of-other-federation': () => 'This invitation is for another community.',
    'inviter-too-new': describeReason,
    'node-not-member': cannotInvite,
    'registration-open': cannotInvite,
    'invitations-used-up': cannotInvite,
    'invitations-limited': cannotInvite,
    'name-not-registered': ({ name }) => `No one has the name ${name}.`,
    'name-suspended': withoutQuotes,
    'own-name-suspended': withoutQuotes,
    'recipient-away': withoutQuotes,
    'recipient-unconfirmed': withoutQuotes,
    'no-receipt': withoutQuotes,
    'received-never-confirmed': withoutQuotes,
    'received-not-yet-confirmed': withoutQuotes,
    'recipient-cannot-show': withoutQuotes,
    'recipient-awaits-device': withoutQuotes,
    'recipient-left': withoutQuotes,
    'recipient-left-unread': withoutQuotes,
    'unconfirmed-after-own-leave': withoutQuotes,
  } as Partial<ReasonTranslations>,
}

export type Translations = typeof english
