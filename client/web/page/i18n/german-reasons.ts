/** German translations of the error messages of the library and the nodes. */
import type { ReasonTranslations } from '../../../library/browser.js'

export const germanReasons: ReasonTranslations = {
  // Invitations to a federation
  'invitation-used': () => 'Diese Einladung wurde schon benutzt. Bitte um eine neue.',
  'invitation-tried-too-often': () => 'Diese Einladung wurde schon benutzt. Bitte um eine neue.',
  'invitation-in-use': () =>
    'Diese Einladung wird gerade benutzt. Wenn du das warst, mach auf dem Gerät weiter, auf dem du angefangen hast, oder versuche es morgen noch einmal.',
  'invitation-invalid': () =>
    'Diese Einladung ist ungültig oder wurde zurückgezogen. Bitte um eine neue.',
  'invitation-cancelled': () =>
    'Diese Einladung ist ungültig oder wurde zurückgezogen. Bitte um eine neue.',
  'invitation-node-unreachable': () =>
    'Der Knoten, von dem diese Einladung stammt, antwortet nicht. Versuche es später noch einmal.',
  'invitation-of-other-federation': () => 'Diese Einladung gehört zu einer anderen Community.',
  'inviter-too-new': () => 'Du kannst andere einladen, sobald dein Name 30 Tage alt ist.',
  'node-not-member': () =>
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',
  'registration-open': () =>
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',
  'invitations-used-up': () =>
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',
  'invitations-limited': () =>
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',

  // Names and devices
  'name-not-registered': ({ name }) => `Niemand hat den Namen ${name}.`,
  'name-suspended': ({ name }) =>
    `Die Betreiber haben ${name} gesperrt. Dieser Name erhält keine Nachrichten.`,
  'own-name-suspended': ({ name }) =>
    `Die Betreiber haben deinen Namen ${name} gesperrt. Du kannst keine Nachrichten senden oder empfangen.`,
  'suspension-claimed': () =>
    'Ein Knoten lehnt das ab und gibt an, der Name sei gesperrt. Das ist nicht bestätigt.',
  'device-code-invalid': () =>
    'Dieser Gerätecode enthält einen Tippfehler oder gehört zu einer anderen Community.',
  'other-device-newer': () =>
    'Das andere Gerät hat eine neuere Version von Rookery. Aktualisiere dieses.',
  'display-name-like-contact': ({ name }) =>
    `Dieser Name sieht aus wie der deines Kontakts ${name}.`,
  'too-many-devices': ({ name, limit }) =>
    `${name} hat schon ${limit} Geräte, mehr geht nicht. Entferne zuerst eines.`,
  'only-device': ({ name }) =>
    `Das ist das einzige Gerät von ${name}. Füge zuerst ein anderes hinzu.`,
  'device-in-use': () =>
    'Das Gerät, das du gerade benutzt, kannst du nur von einem anderen aus entfernen.',
  'name-retired': ({ name }) => `Der Name ${name} wurde aufgegeben und ist noch gesperrt.`,
  'name-unconfirmed': ({ name }) =>
    `Kein Knoten kann die aktuellen Schlüssel von ${name} bestätigen. Versuche es später noch einmal.`,
  'name-being-registered': ({ name }) =>
    `Der Name ${name} wird gerade registriert. Versuche es gleich noch einmal.`,

  // Files and pictures
  'file-not-on-device': () =>
    'Diese Datei ist nicht mehr auf diesem Gerät. Sende sie in einer neuen Nachricht.',
  'file-needs-newer-version': () =>
    'Diese Datei wurde mit einer neueren Version von Rookery gesendet. Aktualisiere Rookery, um sie zu öffnen.',
  'file-gone': () => 'Diese Datei ist nicht mehr verfügbar.',
  'file-too-large': ({ megabytes, limit }) =>
    `Diese Datei ist zu groß: ${megabytes} MB, erlaubt sind ${limit} MB.`,
  'file-download-failed': () => 'Die Datei konnte nicht geladen werden.',
  'file-not-available': () =>
    'Die Datei ist nicht verfügbar: Sie ist abgelaufen oder wird noch hochgeladen.',
  'files-unsupported': ({ name }) =>
    `Die Heimatknoten von ${name} unterstützen noch keine Dateien.`,
  'file-not-downloaded': () => 'Du bist offline, und diese Datei ist noch nicht geladen.',
  'file-no-space': () => 'Für diese Datei ist nicht genug Speicher frei.',
  'picture-too-large': () => 'Dieses Bild ist auch verkleinert zu groß.',
  'picture-unreadable': () => 'Diese Datei ist kein lesbares Bild.',

  // Groups
  'still-group-member': ({ title }) =>
    `Du bist Mitglied der Gruppe „${title}“. Verlasse sie zuerst.`,
  'group-too-large': ({ limit }) => `Eine Gruppe kann höchstens ${limit} Geräte haben.`,
  'group-replaced': () => 'Diese Gruppe wurde durch eine andere ersetzt.',
  'not-in-group': () => 'Du bist nicht in dieser Gruppe.',
  'too-many-group-changes': () =>
    'Zu viele Änderungen dieser Gruppe warten. Versuche es später noch einmal.',
  'concurrent-group-change': () =>
    'Andere Mitglieder haben die Gruppe gleichzeitig geändert. Versuche es noch einmal.',
  'no-join-request': ({ name }) => `Von ${name} liegt keine Beitrittsanfrage vor.`,
  'group-invitation-expired': ({ name }) =>
    `${name} wurde nicht hinzugefügt: Die Einladung ist abgelaufen. Du kannst ${name} erneut einladen.`,
  'group-invitation-expired-needs-admin': ({ name }) =>
    `${name} wurde nicht hinzugefügt: Die Einladung ist abgelaufen. Ein Admin kann ${name} entfernen und erneut einladen.`,
  'admins-only': () => 'Das können in dieser Gruppe nur Admins.',
  'creator-only': ({ name }) =>
    `Nur ${name} kann Admins einschalten, denn ${name} hat diese Gruppe erstellt.`,
  'last-admin': () => 'Eine Gruppe braucht mindestens einen Admin. Ernenne zuerst einen anderen.',
  'device-being-removed': ({ name }) =>
    `Ein Gerät von ${name} wird gerade entfernt. Versuche es in ein paar Minuten noch einmal.`,
  'change-needs-admin': ({ name }) =>
    `${name} hat eine Änderung versucht, die in dieser Gruppe nur Admins machen können. Sie wurde ignoriert.`,
  'name-not-in-group': ({ name }) => `${name} ist nicht in dieser Gruppe.`,

  // The state of a delivery
  'recipient-not-accepted': ({ name }) =>
    `${name} hat deine Nachrichtenanfrage noch nicht angenommen.`,
  'node-confirmed': ({ name }) => `Vom Heimatknoten von ${name} bestätigt.`,
  'sending-device-lost': () => 'Das Gerät, das sie senden sollte, ist verloren.',
  'recipient-accepts-now': ({ name }) =>
    `${name} nimmt deine Nachrichten jetzt an. Sie wird erneut gesendet.`,
  'node-confirmed-recipient-pending': ({ name }) =>
    `Vom Heimatknoten bestätigt, von ${name} noch nicht.`,
  'node-confirmed-recipient-never': ({ name }) =>
    `Vom Heimatknoten bestätigt, von ${name} aber nie.`,
  'received-after-own-leave': ({ name }) =>
    `${name} hat sie erhalten, kann das aber nicht bestätigen: Du bist nicht mehr in der Gruppe.`,
  'recipient-away': ({ name }) => `${name} war zu lange offline, um sie zu empfangen.`,
  'recipient-unconfirmed': ({ name }) =>
    `${name} hat sie nicht bestätigt, obwohl sie erneut gesendet wurde.`,
  'no-receipt': ({ name }) => `Dieses Gerät hat keine Bestätigung von ${name} erhalten.`,
  'received-never-confirmed': ({ name }) =>
    `Ein Gerät von ${name} hat sie empfangen, aber nie bestätigt, obwohl sie erneut gesendet wurde.`,
  'received-not-yet-confirmed': ({ name }) =>
    `Ein Gerät von ${name} hat sie empfangen, aber noch nicht bestätigt, dass es sie lesen kann.`,
  'recipient-cannot-show': ({ name }) =>
    `Die Version von Rookery, die ${name} nutzt, kann sie nicht anzeigen.`,
  'recipient-awaits-device': ({ name }) =>
    `${name} hat ein neues Gerät, das noch nicht zur Gruppe hinzugefügt wurde.`,
  'recipient-left': ({ name }) => `${name} ist nicht mehr in der Gruppe.`,
  'recipient-left-unread': ({ name }) =>
    `${name} hat sie nicht gelesen und ist nicht mehr in der Gruppe.`,
  'own-leave': () => 'Du bist nicht mehr in dieser Gruppe.',
  'unconfirmed-after-own-leave': ({ name }) =>
    `${name} hat sie vielleicht, kann das aber nicht bestätigen: Du bist nicht mehr in der Gruppe.`,

  // Messages and conversations
  'message-too-long': ({ characters, limit }) =>
    `Die Nachricht ist zu lang: ${characters} Zeichen, erlaubt sind ${limit}. Sende sie in Teilen.`,
  'message-too-long-with-emoji': ({ characters, limit }) =>
    `Die Nachricht ist zu lang: ${characters} Zeichen, erlaubt sind ${limit}. Sende sie in Teilen.`,
  'too-many-unsent': ({ limit }) =>
    `${limit} Nachrichten warten schon auf den Versand. Warte, bis einige gesendet sind.`,
  'contact-blocked': ({ name }) =>
    `Du hast ${name} blockiert. Hebe die Blockierung auf, um zu schreiben.`,
  'message-to-self': () => 'Du kannst dir nicht selbst schreiben.',
  'conversation-changed': () => 'Der Chat hat sich inzwischen geändert. Versuche es noch einmal.',
  'conversation-deleted': () => 'Der Chat wurde gelöscht.',
  'not-in-conversation': () => 'Du bist nicht in diesem Chat oder hast ihn nicht angenommen.',
  'recipients-left': () => 'Wer die Nachricht nicht bekommen hat, ist nicht mehr in der Gruppe.',
  'envelope-too-large': ({ name }) => `Die Nachricht an ${name} ist zu groß.`,
  'message-empty': () => 'Die Nachricht ist leer.',
  'edit-not-own': () => 'Du kannst nur deine eigenen Nachrichten bearbeiten.',
  'delete-not-own': () => 'Du kannst nur deine eigenen Nachrichten löschen.',
  'forward-deleted': () => 'Diese Nachricht wurde gelöscht und kann nicht weitergeleitet werden.',
  'forward-system-message': () => 'Eine Systemnachricht kann nicht weitergeleitet werden.',
  'forward-poll': () =>
    'Eine Umfrage kann nicht weitergeleitet werden. Starte stattdessen eine neue.',
}
