/** Translations for views around a chat that are loaded on demand, such as its menu, the search and the file dialog. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  blocking: {
    title: 'Blocked people',
    none: 'You have not blocked anyone. To block someone, open the chat and select the name at the top.',
    cardText: (name: string) =>
      `You will no longer see messages from ${name}, and ${name} cannot add you to groups. Nothing changes in groups that you share. ${name} will not be notified.`,
    block: (name: string) => `Block ${name}`,
    unblockOne: (name: string) => `Unblock ${name}`,
  },
  menu: {
    pin: 'Pin',
    unpin: 'Unpin',
    mute: 'Mute',
    unmute: 'Unmute',
    archive: 'Archive',
    unarchive: 'Unarchive',
    marksText:
      'Muted chats notify you only when someone mentions you in a group. Archived chats come back when a new message arrives, unless they are muted. Your other devices follow some minutes later.',
  },
  welcome: {
    title: (name: string) => `${name} is yours`,
    text: 'Share your link: anyone who opens it can message you.',
  },
  lifetime: {
    title: 'Disappearing messages',
    text: 'New messages in this chat will disappear for everyone this long after they are read.',
    off: 'Off',
    kept: 'People can copy a message before it disappears. Older versions of Rookery keep all messages.',
  },
  search: {
    title: (count: number) => (count === 1 ? '1 message found' : `${count} messages found`),
    none: 'No messages found.',
    running: 'Searching …',
    more: 'There may be more. Try adding a word.',
  },
  start: {
    title: 'New chat',
    name: 'Name or link',
    open: 'Start chat',
    group: 'New group',
    nobody: (name: string) => `No one has the name ${name}.`,
    noGroup: 'You are not in this group. Ask a member to add you.',
    elsewhere: 'This link belongs to another community. Open it in a new tab.',
    link: 'Your link',
    copy: 'Copy',
    copied: 'Copied',
  },
  sending: {
    sendPicture: 'Send a picture',
    sendFile: 'Send a file',
    words: 'Add a message',
    original: (size: string) => `Send the original, ${size}`,
    originalText: 'Full quality. Location, time and camera details are removed.',
    mayTell:
      'This picture may reveal where it was taken, and that could not be removed. Save a copy as JPEG and send that.',
    tooLarge: (size: string, most: string) => `Too large: ${size}, the limit is ${most}.`,
    unreadable: 'Could not read this file. To send a folder, put it into a ZIP file.',
    noRoom: 'Not enough space on this device. Free up some space first.',
  },
}

const german: typeof english = {
  blocking: {
    title: 'Blockierte Personen',
    none: 'Du hast niemanden blockiert. Um jemanden zu blockieren, öffne den Chat und wähle oben den Namen.',
    cardText: (name) =>
      `Du siehst keine Nachrichten von ${name} mehr, und ${name} kann dich zu keiner Gruppe hinzufügen. In gemeinsamen Gruppen ändert sich nichts. ${name} erfährt nichts davon.`,
    block: (name) => `${name} blockieren`,
    unblockOne: (name) => `Blockierung von ${name} aufheben`,
  },
  menu: {
    pin: 'Anheften',
    unpin: 'Nicht mehr anheften',
    mute: 'Stummschalten',
    unmute: 'Stummschaltung aufheben',
    archive: 'Archivieren',
    unarchive: 'Aus dem Archiv holen',
    marksText:
      'Stumme Chats benachrichtigen dich nur, wenn dich jemand in einer Gruppe erwähnt. Archivierte Chats kommen mit der nächsten Nachricht zurück, außer wenn sie stumm sind. Deine anderen Geräte folgen einige Minuten später.',
  },
  welcome: {
    title: (name) => `${name} gehört dir`,
    text: 'Teile deinen Link: Wer ihn öffnet, kann dir schreiben.',
  },
  lifetime: {
    title: 'Verschwindende Nachrichten',
    text: 'Neue Nachrichten in diesem Chat verschwinden für alle. Die Zeit läuft, sobald sie gelesen wurden.',
    off: 'Aus',
    kept: 'Andere können eine Nachricht kopieren, bevor sie verschwindet. Ältere Versionen von Rookery behalten alle Nachrichten.',
  },
  search: {
    title: (count) => (count === 1 ? '1 Nachricht gefunden' : `${count} Nachrichten gefunden`),
    none: 'Keine Nachrichten gefunden.',
    running: 'Suche läuft …',
    more: 'Vielleicht gibt es mehr. Gib noch ein Wort ein.',
  },
  start: {
    title: 'Neuer Chat',
    name: 'Name oder Link',
    open: 'Chat beginnen',
    group: 'Neue Gruppe',
    nobody: (name) => `Niemand hat den Namen ${name}.`,
    noGroup: 'Du bist nicht in dieser Gruppe. Bitte ein Mitglied, dich hinzuzufügen.',
    elsewhere: 'Dieser Link gehört zu einer anderen Community. Öffne ihn in einem neuen Tab.',
    link: 'Dein Link',
    copy: 'Kopieren',
    copied: 'Kopiert',
  },
  sending: {
    sendPicture: 'Bild senden',
    sendFile: 'Datei senden',
    words: 'Nachricht hinzufügen',
    original: (size) => `Original senden, ${size}`,
    originalText: 'Volle Qualität. Ort, Zeit und Kameradaten werden entfernt.',
    mayTell:
      'Dieses Bild verrät vielleicht, wo es aufgenommen wurde, und das ließ sich nicht entfernen. Speichere eine Kopie als JPEG, und sende diese.',
    tooLarge: (size, most) => `Zu groß: ${size}, erlaubt sind ${most}.`,
    unreadable: 'Diese Datei lässt sich nicht lesen. Einen Ordner kannst du als ZIP-Datei senden.',
    noRoom: 'Zu wenig Speicherplatz auf diesem Gerät. Gib zuerst Speicherplatz frei.',
  },
}

export const chatToolTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
