/** German translations of the error messages of the library and the nodes. */
import type { Sentences } from './library-sentences.js'

export const germanSentences: Sentences = {
  'This invitation was already used. Each works for one name. Ask for another one.':
    'Diese Einladung wurde schon benutzt. Bitte um eine neue.',
  'This invitation was tried with too many names. Ask for another one.':
    'Diese Einladung wurde schon benutzt. Bitte um eine neue.',
  'This invitation is being used right now. If that was you, continue on the device where you started, or try again tomorrow.':
    'Diese Einladung wird gerade benutzt. Wenn du das warst, mach auf dem Gerät weiter, auf dem du angefangen hast, oder versuche es morgen noch einmal.',
  'This invitation is not valid. Ask the person who gave it to you for another one.':
    'Diese Einladung ist ungültig oder wurde zurückgezogen. Bitte um eine neue.',
  'This invitation was cancelled.':
    'Diese Einladung ist ungültig oder wurde zurückgezogen. Bitte um eine neue.',
  'Your invitation is only valid at node {}, which cannot be reached right now. Try again later.':
    'Der Knoten, von dem diese Einladung stammt, antwortet nicht. Versuche es später noch einmal.',
  'This invitation is from a node that does not belong to this federation. Ask for another one.':
    'Diese Einladung gehört zu einer anderen Community.',
  'You can invite friends when your name is 30 days old.':
    'Du kannst andere einladen, sobald dein Name 30 Tage alt ist.',
  'This node is not a member.':
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',
  'Nobody needs an invitation here. Registration is open.':
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',
  'This name can create {} this month.':
    'Du kannst gerade niemanden einladen. Frag die Leute, die deine Community betreiben.',
  "'{}' is not registered.": 'Niemand hat den Namen $1.',
  "You are a member of the group '{}'. Leave it first.":
    'Du bist Mitglied der Gruppe „$1“. Verlasse sie zuerst.',
  'This device code has a typo, or belongs to another federation.':
    'Dieser Gerätecode enthält einen Tippfehler oder gehört zu einer anderen Community.',
  'The other device runs a newer version of Rookery. Update this one.':
    'Das andere Gerät hat eine neuere Version von Rookery. Aktualisiere dieses.',
  'The message is too long: {} characters{}, the limit is {}. Send it in parts.':
    'Die Nachricht ist zu lang: $1 Zeichen, erlaubt sind $3. Sende sie in Teilen.',
  'This file is no longer on this device. Send it in a new message.':
    'Diese Datei ist nicht mehr auf diesem Gerät. Sende sie in einer neuen Nachricht.',
  'This file was sent with a newer version of Rookery. Update Rookery to open it.':
    'Diese Datei wurde mit einer neueren Version von Rookery gesendet. Aktualisiere Rookery, um sie zu öffnen.',
  'This file is no longer available.': 'Diese Datei ist nicht mehr verfügbar.',
  'This file is too large: {} MB, the limit is {} MB.':
    'Diese Datei ist zu groß: $1 MB, erlaubt sind $2 MB.',
  'The file could not be downloaded.': 'Die Datei konnte nicht geladen werden.',
  'The file is not available: it has expired, or the sender is still uploading it.':
    'Die Datei ist nicht verfügbar: Sie ist abgelaufen oder wird noch hochgeladen.',
  "The home nodes of '{}' do not support files yet.":
    'Die Heimatknoten von $1 unterstützen noch keine Dateien.',
  'You are offline, and this file is not downloaded yet.':
    'Du bist offline, und diese Datei ist noch nicht geladen.',
  'Not enough free space for this file: {}': 'Für diese Datei ist nicht genug Speicher frei.',
  'There are already {} unsent messages. Wait until some are sent.':
    '$1 Nachrichten warten schon auf den Versand. Warte, bis einige gesendet sind.',
  "You have blocked '{}'. Unblock this contact to send a message.":
    'Du hast $1 blockiert. Hebe die Blockierung auf, um zu schreiben.',
  'You cannot send messages to yourself.': 'Du kannst dir nicht selbst schreiben.',
  'The conversation has changed in the meantime. Try again.':
    'Der Chat hat sich inzwischen geändert. Versuche es noch einmal.',
  'The conversation was deleted.': 'Der Chat wurde gelöscht.',
  'A group can have at most {} devices.': 'Eine Gruppe kann höchstens $1 Geräte haben.',
  'This group was replaced by another one.': 'Diese Gruppe wurde durch eine andere ersetzt.',
  'You are not in this group.': 'Du bist nicht in dieser Gruppe.',
  'You are not in this conversation, or have not accepted it.':
    'Du bist nicht in diesem Chat oder hast ihn nicht angenommen.',
  'Too many changes of this group are waiting. Try again later.':
    'Zu viele Änderungen dieser Gruppe warten. Versuche es später noch einmal.',
  'Other members changed the group at the same time. Try again.':
    'Andere Mitglieder haben die Gruppe gleichzeitig geändert. Versuche es noch einmal.',
  "This name looks like that of your contact '{}'.":
    'Dieser Name sieht aus wie der deines Kontakts $1.',
  'The people who did not get it have left.':
    'Wer die Nachricht nicht bekommen hat, ist nicht mehr in der Gruppe.',
  "There is no request from '{}' to join this group.": 'Von $1 liegt keine Beitrittsanfrage vor.',
  "'{}' could not be added: the invitation expired. You can invite '{}' again.":
    '$1 wurde nicht hinzugefügt: Die Einladung ist abgelaufen. Du kannst $1 erneut einladen.',
  "'{}' could not be added: the invitation expired. An admin can remove '{}' and invite them again.":
    '$1 wurde nicht hinzugefügt: Die Einladung ist abgelaufen. Ein Admin kann $1 entfernen und erneut einladen.',
  "'{}' already has {} devices, which is the limit. Remove one first.":
    '$1 hat schon $2 Geräte, mehr geht nicht. Entferne zuerst eines.',
  "This is the only device of '{}'. Add another one first.":
    'Das ist das einzige Gerät von $1. Füge zuerst ein anderes hinzu.',
  'You cannot remove the device that you are using. Remove it from another device.':
    'Das Gerät, das du gerade benutzt, kannst du nur von einem anderen aus entfernen.',
  "'{}' was retired on {}. It can be registered again in {}.":
    'Der Name $1 wurde aufgegeben und ist noch gesperrt.',
  "'{}' is being registered right now. Try again in a moment.":
    'Der Name $1 wird gerade registriert. Versuche es gleich noch einmal.',
  "'{}' accepts your messages now. Sending it again.":
    '$1 nimmt deine Nachrichten jetzt an. Sie wird erneut gesendet.',
  "Confirmed by the home node of '{}', not yet by '{}'.":
    'Vom Heimatknoten bestätigt, von $1 noch nicht.',
  "Confirmed by the home node of '{}', but never by '{}'.":
    'Vom Heimatknoten bestätigt, von $1 aber nie.',
  "'{}' received it, but cannot confirm it: you are no longer in the group.":
    '$1 hat sie erhalten, kann das aber nicht bestätigen: Du bist nicht mehr in der Gruppe.',
  "The message to '{}' is too large.": 'Die Nachricht an $1 ist zu groß.',
  'This picture is too large, even when scaled down.': 'Dieses Bild ist auch verkleinert zu groß.',
  'This file is not a readable picture.': 'Diese Datei ist kein lesbares Bild.',
  'The message is empty.': 'Die Nachricht ist leer.',
  'You can only edit your own messages.': 'Du kannst nur deine eigenen Nachrichten bearbeiten.',
  'You can only delete your own messages.': 'Du kannst nur deine eigenen Nachrichten löschen.',
  'Only admins of this group can {}.': 'Das können in dieser Gruppe nur Admins.',
  "Only '{}', who created this group, can turn admins on.":
    'Nur $1 kann Admins einschalten, denn $1 hat diese Gruppe erstellt.',
  'A group needs at least one admin. Appoint another one first.':
    'Eine Gruppe braucht mindestens einen Admin. Ernenne zuerst einen anderen.',
  "A device of '{}' is being removed. Try again in a few minutes.":
    'Ein Gerät von $1 wird gerade entfernt. Versuche es in ein paar Minuten noch einmal.',
  "'{}' tried a change of this group that only admins can make. It was ignored.":
    '$1 hat eine Änderung versucht, die in dieser Gruppe nur Admins machen können. Sie wurde ignoriert.',
  "'{}' is not in this group.": '$1 ist nicht in dieser Gruppe.',
}
