/** The page's German texts. */
import type { ClientErrorCode, RecordErrorCode } from '../../../library/browser.js'
import type { Actor, Translations } from './english.js'
import { germanReasons } from './german-reasons.js'

/** Each stands for many reasons: `germanReasons` has the usual ones. */
const genericErrorTexts = {
  refused: 'Das wurde abgelehnt.',
  'invalid-input': 'Diese Eingabe ist ungültig.',
  'unknown-name': 'Dieser Name oder Chat ist unbekannt.',
}
type GenericErrorCode = keyof typeof genericErrorTexts

const subjectWithHaben = (who: Actor) => (who === undefined ? 'Du hast' : `${who} hat`)

/** Puts a duration into the dative case, as in `nach 2 Tagen`. */
const dative = (time: string) => time.replace(/Tage$/, 'Tagen')

export const german: Translations = {
  about:
    'Private, Ende-zu-Ende-verschlüsselte Chats. Ein Mixnet verbirgt auch, wer mit wem schreibt.',
  close: 'Schließen',
  opening: 'Wird geladen …',
  incompleteInvite:
    'Das ist keine vollständige Einladung. Kopiere sie ganz, und füge sie noch einmal ein.',
  foreignBackup:
    'Diese Sicherung gehört zu einer anderen Community. Stelle sie auf deren Seite wieder her.',
  broken: {
    title: 'Etwas ist schiefgegangen',
    again: 'Erneut versuchen',
    server: 'Der Server antwortet nicht. Prüfe deine Verbindung.',
    status: (status) => `Der Server meldet Fehler ${status}. Versuche es später noch einmal.`,
    insecure:
      'Rookery braucht eine sichere Verbindung. Öffne diese Seite mit https:// in der Adresse.',
  },

  reach: {
    connecting: 'Verbindet …',
    online: 'Online',
    suspended: 'Gesperrt',
    offline: 'Offline. Deine Nachrichten werden später gesendet.',
    offlineFirst: 'Offline. Prüfe deine Verbindung.',
    noWss:
      'Offline. Diese Seite nutzt https, aber kein Gateway bietet wss an. Sag es den Betreibern.',
    check: 'Verbindung prüfen',
    retry: 'Jetzt versuchen',
  },

  chats: {
    title: 'Chats',
    none: 'Noch keine Chats. Beginne einen neuen Chat, oder teile deinen Link.',
    requests: 'Nachrichtenanfragen',
    begin: 'Neuer Chat',
    search: 'Suchen',
    you: 'Du',
    unread: (count) => (count === 1 ? '1 neue Nachricht' : `${count} neue Nachrichten`),
    back: 'Zurück zu den Chats',
    pick: 'Wähle einen Chat, oder beginne einen neuen.',
    secretVote: 'Geheime Abstimmung',
    draft: 'Entwurf:',
    knocks: (name) => `${name} möchte beitreten`,
    menu: (title) => `Optionen für ${title}`,
    pinned: 'Angeheftet',
    muted: 'Stumm',
    archived: 'Archiviert',
    delete: 'Chat löschen',
  },

  talk: {
    log: (title) => `Nachrichten mit ${title}`,
    write: (title) => `Nachricht an ${title}`,
    send: 'Senden',
    emoji: 'Emoji',
    earlier: 'Frühere Nachrichten',
    newest: 'Neueste Nachrichten',
    news: (count) => (count === 1 ? '1 neue Nachricht' : `${count} neue Nachrichten`),
    begun: (name) => `Hier beginnt dein Chat mit ${name}.`,
    begunGroup: 'Nachrichten aus der Zeit vor deinem Beitritt siehst du nicht.',
    more: 'Mehr anzeigen',
    less: 'Weniger anzeigen',
    reply: 'Antworten',
    replying: (who) => (who === undefined ? 'Antwort an dich selbst' : `Antwort an ${who}`),
    noReply: 'Antwort abbrechen',
    copy: 'Kopieren',
    react: 'Reagieren',
    reactions: 'Reaktionen',
    otherEmoji: 'Weitere Emojis',
    tools: 'Nachrichtenoptionen',
    moreTools: 'Mehr',
    saving: 'Wird gespeichert …',
    again: 'Erneut senden',
    edit: 'Bearbeiten',
    editing: 'Nachricht bearbeiten',
    stopEditing: 'Bearbeiten abbrechen',
    save: 'Speichern',
    unsavedEdit: 'Du hast die Änderungen an einer Nachricht nicht gespeichert.',
    goOnEditing: 'Weiter',
    discardEdit: 'Verwerfen',
    edited: 'bearbeitet',
    earlierTexts: 'Bearbeitungsverlauf',
    noEarlierTexts: 'Frühere Versionen sind nicht auf diesem Gerät.',
    delete: 'Löschen',
    forwarded: 'Weitergeleitet',
    mention: 'Ein Mitglied erwähnen',
    cancel: 'Abbrechen',
    left: 'Du hast diese Gruppe verlassen.',
    removed: 'Du bist nicht mehr in dieser Gruppe.',
    awaited:
      'Dieses Gerät ist noch nicht in dieser Gruppe. Es kommt dazu, sobald das Gerät eines Mitglieds es hinzugefügt hat.',
    successor: 'Diese Gruppe wurde durch eine neue ersetzt.',
    toSuccessor: 'Neue Gruppe öffnen',
    tooLong: (length, most) =>
      `Zu lang: ${length} Zeichen, erlaubt sind ${most}. Teile die Nachricht auf.`,
    doubtful: 'Vielleicht von jemand anderem: Der Schlüssel des Absenders hatte sich geändert.',
    afterRemoval:
      'Das kam von einem Gerät, das entfernt wurde, möglicherweise schon vor dieser Nachricht.',
    editMissing:
      'Diese Nachricht wurde später bearbeitet, aber der neue Text ist nicht angekommen.',
  },
  files: {
    attach: 'Anhängen',
    drop: 'Zum Senden hier loslassen',
    picture: 'Bild',
    other: 'Datei',
    open: 'Bild öffnen',
    load: (size) => `Bild herunterladen, ${size}`,
    waiting: 'Wartet',
    stopLoading: 'Herunterladen abbrechen',
    stopSending: 'Senden abbrechen',
    save: 'Speichern',
    record: 'Sprachnachricht aufnehmen',
    voice: 'Sprachnachricht',
    stop: 'Stopp',
    play: 'Abspielen',
    pause: 'Pause',
    position: 'Position',
    sendVoice: 'Sprachnachricht senden',
    deleteVoice: 'Aufnahme löschen',
    noMicrophone: 'Kein Zugriff auf das Mikrofon. Erlaube ihn in deinem Browser.',
    discard: 'Verwerfen',
  },
  states: {
    waiting: 'Noch nicht gesendet',
    sent: 'Unterwegs',
    queued: 'Unterwegs: Ein Knoten stellt sie zu',
    stored: 'Im Postfach',
    held: 'Noch nicht angenommen',
    delivered: 'Zugestellt',
    expired: 'Zustellung nicht bestätigt',
    failed: 'Fehlgeschlagen',
  },
  recipientNotRegistered: (name) => `${name} ist nicht registriert.`,
  deliveredTo: (arrived, all) => `An ${arrived} von ${all} zugestellt`,
  heldBy: (name) => `${name} hat deine Nachrichtenanfrage noch nicht angenommen`,
  heldLater: (name) =>
    `${name} hat deine Nachrichtenanfrage noch nicht angenommen. Sobald ${name} sie annimmt, wird deine Nachricht zugestellt.`,
  fetched: 'Abgeholt, noch nicht bestätigt',
  noRecipients: 'Keine Empfänger',
  toldByNode: (name) =>
    `Abgeholt, laut dem Heimatknoten von ${name}. Die Bestätigung kann einige Minuten dauern.`,

  request: {
    text: (name) => `${name} möchte dir schreiben. ${name} ist nicht in deinen Kontakten.`,
    group: (name) =>
      `${name} hat dich zu dieser Gruppe hinzugefügt. ${name} ist nicht in deinen Kontakten.`,
    lookAlike: (name, known) =>
      `${name} ist nicht dein Kontakt ${known}. Die Namen sehen sich ähnlich.`,
    toKnown: (known) => `An ${known} schreiben`,
    accept: 'Annehmen',
    dismiss: 'Löschen',
    dismissText: (name) =>
      `Der Chat wird gelöscht. Schreibt ${name} dir wieder, bekommst du eine neue Anfrage.`,
    declineText: 'Du verlässt die Gruppe, und ihre Nachrichten werden gelöscht.',
    report: 'Melden',
    block: 'Blockieren',
    blockText: (name) => `Du siehst keine Nachrichten von ${name} mehr.`,
    blockInviterText: (name) =>
      `Du verlässt die Gruppe, ${name} kann dich zu keiner anderen hinzufügen, und du siehst keine Nachrichten von ${name}.`,
  },
  blocked: {
    text: (name) =>
      `Du hast ${name} blockiert. Hebe die Blockierung auf, um neue Nachrichten zu sehen.`,
    unblock: 'Blockierung aufheben',
    mark: 'Blockiert',
  },
  changed: {
    text: (name) =>
      `Der Schlüssel von ${name} hat sich geändert. Entweder hat ${name} einen neuen, oder jemand anderes hat den Namen übernommen. Vergleiche die Sicherheitsnummer, bevor du schreibst.`,
    before: 'Vergleiche die Sicherheitsnummer, bevor du schreibst.',
    compare: 'Vergleichen',
    accept: 'Neuem Schlüssel vertrauen',
  },
  keyChanges: {
    rotated: 'Der alte Schlüssel hat den neuen bestätigt. Meist ist das harmlos.',
    'devices-dropped':
      'Der alte Schlüssel hat den neuen bestätigt, und Geräte wurden entfernt. Das macht man nach dem Verlust eines Geräts, aber auch ein Dieb könnte es tun.',
    'claimed-again':
      'Der Name wurde aufgegeben und neu registriert, vielleicht von jemand anderem.',
  },

  notes: {
    you: 'dich',
    youAfterWith: 'dir',
    created: (who) => `${subjectWithHaben(who)} diesen Chat begonnen.`,
    createdGroup: (who, title, whom) =>
      `${subjectWithHaben(who)}${whom && ` mit ${whom}`} die Gruppe „${title}“ erstellt.`,
    brought: (who, whom) => `${subjectWithHaben(who)} ${whom} hinzugefügt.`,
    byLink: {
      anybody: (who, whom) => `${whom} ist mit dem Gruppenlink beigetreten, über ${who ?? 'dich'}.`,
      known: (who, whom) =>
        `${whom} ist mit dem Gruppenlink beigetreten, als Kontakt von ${who ?? 'dir'}.`,
      'by-hand': (who, whom) => `${subjectWithHaben(who)} der Anfrage von ${whom} zugestimmt.`,
    },
    unknownMembers: 'Du hast sonst mit niemandem aus dieser Gruppe einen Chat.',
    joinedLater:
      'Frühere Nachrichten sind nicht auf diesem Gerät. Um sie zu bekommen, öffne die Einstellungen auf deinem anderen Gerät und übertrage deine Chats.',
    otherJoinedLater: (name) => `Auf einem Gerät von ${name} fehlen die früheren Nachrichten.`,
    removed: (who, whom) => `${subjectWithHaben(who)} ${whom} entfernt.`,
    left: (who) => `${subjectWithHaben(who)} die Gruppe verlassen.`,
    titleIs: (title, reporter) => `Die Gruppe heißt „${title}“, laut ${reporter}.`,
    renamed: (who, title) => `${subjectWithHaben(who)} die Gruppe in „${title}“ umbenannt.`,
    removalEnded: (who) => `${who ? `${who} wurde` : 'Du wurdest'} doch nicht entfernt.`,
    noDevice: (who) => `${subjectWithHaben(who)} kein Gerät mehr in dieser Gruppe.`,
    picture: (who) => `${subjectWithHaben(who)} das Gruppenbild geändert.`,
    pictureReported: (reporter) => `Das Gruppenbild wurde geändert, laut ${reporter}.`,
    recreated: (who) => `${subjectWithHaben(who)} diesen Chat neu erstellt.`,
    recreatedReported: (reporter) => `Dieser Chat wurde neu erstellt, laut ${reporter}.`,
    deleted: (who) => `${subjectWithHaben(who)} diese Nachricht gelöscht.`,
    deletedByAdmin: (admin, author) =>
      `${subjectWithHaben(admin)} eine Nachricht von ${author ?? 'dir'} gelöscht.`,
    becameAdmin: (who) => (who === undefined ? 'Du bist jetzt Admin.' : `${who} ist jetzt Admin.`),
    steppedDown: (who) => `${subjectWithHaben(who)} die Adminrolle abgegeben.`,
    promoted: (who, whom, count) =>
      `${subjectWithHaben(who)} ${whom} ${count === 1 ? 'zum Admin' : 'zu Admins'} gemacht.`,
    demoted: (who, whom) => `${subjectWithHaben(who)} ${whom} die Adminrolle entzogen.`,
    actions: {
      invite: 'Personen hinzufügen',
      rename: 'die Gruppe umbenennen',
      timer: 'verschwindende Nachrichten einstellen',
    },
    allowed: (who, actions) =>
      `${subjectWithHaben(who)} die Berechtigungen geändert: Alle können ${actions}.`,
    restricted: (who, actions) =>
      `${subjectWithHaben(who)} die Berechtigungen geändert: Nur Admins können ${actions}.`,
    lifetime: (who, time) =>
      time === undefined
        ? `${subjectWithHaben(who)} verschwindende Nachrichten ausgeschaltet.`
        : `${subjectWithHaben(who)} eingestellt, dass neue Nachrichten nach ${dative(time)} verschwinden.`,
    lifetimeIs: (time, reporter?) => {
      const source = reporter === undefined ? '' : ` laut ${reporter}`
      return time === undefined
        ? `Verschwindende Nachrichten sind${source} aus.`
        : `Neue Nachrichten verschwinden${source} nach ${dative(time)}.`
    },
    restored:
      'Vielleicht fehlen Nachrichten, die du gesendet hast: Ein Gerät von dir wurde anscheinend aus einer älteren Kopie wiederhergestellt.',
    lost: (who) =>
      who === undefined
        ? 'Auf diesem Gerät fehlen vielleicht Nachrichten.'
        : `Vielleicht fehlen Nachrichten von ${who}.`,
    keyChanged: (who) =>
      who === undefined
        ? 'Dein Schlüssel hat sich geändert.'
        : `Der Schlüssel von ${who} hat sich geändert.`,
  },

  settings: {
    title: 'Einstellungen',
    version: 'Eine neue Version ist verfügbar.',
    reload: 'Jetzt aktualisieren',
  },

  homes: {
    advice:
      'Prüfe deine Heimatknoten unter Einstellungen > Erweitert. Für eine Änderung brauchst du das Gerät mit deinem Schlüssel oder deine 24 Wörter.',
  },
  diskFull: {
    backup: 'Sicherung speichern',
    problem: 'Nicht gespeichert: Der Speicher ist voll.',
    text: 'Dein Speicher ist voll. Speichere zuerst eine Sicherung, möglichst auf einem anderen Datenträger. Gib dann Speicherplatz frei. Lass diese Seite so lange offen.',
  },
  notification: { title: 'Rookery', text: 'Du hast eine neue Nachricht.' },

  problems: {
    timeout: 'Das hat zu lange gedauert. Versuche es noch einmal.',
    unreachable: 'Das Mixnet ist nicht erreichbar. Prüfe deine Verbindung.',
    taken: 'Dieser Name ist vergeben.',
    suspended: 'Die Betreiber haben diesen Namen gesperrt.',
    'not-invited':
      'Du brauchst hier eine gültige Einladung, um einen Namen zu registrieren. Öffne deinen Einladungslink, oder versuche es später noch einmal.',
    'lost-file':
      'Diese Datei ist nicht mehr in deinem Browser. Verwirf sie, und hänge sie erneut an.',
    'no-mailbox': 'Diese Person kann noch keine Nachrichten empfangen.',
    'no-device': 'Diese Person war noch nie online und kann zu keiner Gruppe hinzugefügt werden.',
    memory: 'Nicht gespeichert. Vielleicht ist der Speicher voll.',
    'key-changed':
      'Der Schlüssel dieser Person hat sich geändert. Vergleiche die Sicherheitsnummer, und vertraue dann dem neuen Schlüssel.',
    passphrase: 'Falsches Passwort.',
    backup: 'Diese Datei lässt sich nicht als Sicherung öffnen.',
    pending: 'Das dauert länger als sonst. Versuche es gleich noch einmal.',
    'no-quorum': 'Zu wenige Knoten haben geantwortet. Versuche es später noch einmal.',
    'federation-recovery':
      'Die Knoten wurden wiederhergestellt. Prüfe den Hinweis über deinen Chats, oder öffne einen neuen Einladungslink deiner Community.',
    clock: 'Prüfe Datum und Uhrzeit dieses Geräts. Vielleicht sind sie falsch.',
    misbehaviour: 'Ein Knoten hat eine ungültige Antwort gegeben. Versuche es noch einmal.',
    outdated: 'Ein Knoten hat eine veraltete Antwort gegeben. Versuche es noch einmal.',
    unsettled:
      'Die Knoten sind gerade nicht auf dem neuesten Stand. Versuche es gleich noch einmal.',
    contradiction:
      'Die Knoten widersprechen einander. Sag den Leuten Bescheid, die deine Community betreiben.',
    'no-name': 'Dafür brauchst du einen Namen.',
    'not-owner':
      'Dieses Gerät hat den Schlüssel des Namens nicht. Benutze das Gerät, das ihn hat, eine Sicherung oder deine 24 Wörter.',
    superseded: 'Ein anderes deiner Geräte war schneller. Versuche es noch einmal.',
    'invalid-name': 'Das ist kein gültiger Name.',
    aborted: 'Abgebrochen.',
    closed: 'Die Verbindung wurde beendet. Lade die Seite neu.',
  } satisfies Record<Exclude<ClientErrorCode, GenericErrorCode | RecordErrorCode>, string> &
    Translations['problems'],
  otherProblem(code, reason) {
    const kind = Object.entries(genericErrorTexts).find(([one]) => one === code)
    return kind === undefined ? reason : `${kind[1]} Der Grund auf Englisch: ${reason}`
  },
  reasons: germanReasons,
}
