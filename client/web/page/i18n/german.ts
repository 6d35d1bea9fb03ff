/** The page's German texts. */
import type { ClientErrorCode } from '../../../library/browser.js'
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
  elsewhere: {
    title: 'Rookery ist in einem anderen Tab offen',
    text: 'Du kannst es immer nur in einem Tab benutzen.',
    here: 'Hier benutzen',
  },
  broken: {
    title: 'Etwas ist schiefgegangen',
    again: 'Erneut versuchen',
    server: 'Der Server antwortet nicht. Prüfe deine Verbindung.',
    status: (status) => `Der Server meldet Fehler ${status}. Versuche es später noch einmal.`,
    insecure:
      'Rookery braucht eine sichere Verbindung. Öffne diese Seite mit https:// in der Adresse.',
  },
  uninvited: {
    title: 'Willkommen bei Rookery',
    text: 'Füge die Einladung deiner Community ein. Sie beginnt mit rookery:',
    invite: 'Einladung',
    join: 'Weiter',
    wrong: 'Das ist keine vollständige Einladung. Kopiere sie ganz, und füge sie noch einmal ein.',
  },
  locked: {
    title: 'Deine Nachrichten sind gesperrt',
    passphrase: 'Passwort',
    open: 'Entsperren',
    wrong: 'Falsches Passwort.',
    forgot: 'Passwort vergessen?',
    forgotText:
      'Niemand kann es wiederherstellen. Du kannst deine Daten in diesem Browser löschen und neu anfangen. Danach bekommst du mit einer Sicherung alles zurück, mit deinen 24 Wörtern nur den Namen.',
    anew: 'Löschen und neu anfangen',
  },
  locking: {
    title: 'Deine Nachrichten werden gesperrt …',
    text: 'Das dauert einige Sekunden, bei vielen Nachrichten auch länger.',
  },
  lost: {
    title: (name) => `Dein Browser hat die Daten von ${name} gelöscht`,
    text: 'Das passiert, wenn der Speicher knapp wird oder jemand die Browserdaten löscht. Der Name gehört dir weiterhin. Mit einer Sicherung bekommst du alles zurück, mit deinen 24 Wörtern nur den Namen.',
    words: 'Meine 24 Wörter eingeben',
    anew: 'Mit einem anderen Namen neu anfangen',
  },

  begin: {
    title: 'Wähle deinen Namen',
    friend: (name) =>
      `Dieser Link öffnet einen Chat mit ${name}. Zuerst brauchst du einen eigenen Namen.`,
    text: 'Andere finden dich unter diesem Namen. Du brauchst keine Telefonnummer und keine E-Mail-Adresse.',
    forGood: 'Dein Name bleibt für immer öffentlich, auch wenn du ihn nicht mehr benutzt.',
    name: 'Name',
    looking: 'Wird geprüft …',
    free: (name) => `${name} ist verfügbar.`,
    taken: (name) => `${name} ist vergeben.`,
    unknown: 'Es ließ sich nicht prüfen, ob dieser Name verfügbar ist.',
    register: 'Namen registrieren',
    dataCost: {
      balanced:
        'Chatten braucht bis zu 1,2 MB pro Minute. In den Einstellungen kannst du das senken.',
      'save-data': 'Chatten braucht etwa 1 MB pro Stunde.',
      maximum: 'Chatten braucht etwa 850 MB pro Stunde. In den Einstellungen kannst du das senken.',
    },
    invitation: {
      cut: 'Dieser Einladungslink ist unvollständig. Bitte um den ganzen Link.',
      foreign: 'Diese Einladung gehört zu einer anderen Community.',
    },
    others: 'Hast du schon einen Namen?',
    gone: 'Manche Browser löschen die Daten einer Seite, Safari zum Beispiel nach einer Woche ohne Besuch. Dein Name gehört dir weiterhin, und du kannst ihn hier zurückholen.',
  },
  nameFault(fault, { separators }) {
    const inner = [...separators].join(' ').replace(/ (?=\S+$)/, ' oder ')
    switch (fault.kind) {
      case 'short':
        return `Der Name braucht mindestens ${fault.limit} Zeichen.`
      case 'long':
        return `Höchstens ${fault.limit} Zeichen. Dieser Name hat ${fault.length}.`
      case 'character': {
        const allowed = `Erlaubt sind a bis z${inner ? `, Ziffern und dazwischen ${inner}` : ' und Ziffern'}.`
        if (fault.character.trim() === '')
          return `Ein Name kann keine Leerzeichen enthalten. ${allowed}`
        return `Ein Name kann „${fault.character}“ nicht enthalten. ${allowed}`
      }
      case 'begin':
        return `Ein Name kann nicht mit „${fault.character}“ beginnen.`
      case 'end':
        return `Ein Name kann nicht mit „${fault.character}“ enden.`
      case 'pair':
        return `Nur einmal ${inner} hintereinander.`
    }
  },
  registering: {
    title: (name) => `${name} wird registriert …`,
    connecting: 'Mit dem Mixnet verbinden',
    working: 'Ein kleines Rätsel lösen, das Bots fernhält',
    sending: 'Anfrage senden',
    deciding: 'Warten, bis die Knoten sich einig sind',
    homes: 'Postfach einrichten',
  },

  welcome: {
    title: (name) => `${name} gehört dir`,
    text: 'Teile deinen Link: Wer ihn öffnet, kann dir schreiben.',
  },

  reach: {
    connecting: 'Verbindet …',
    online: 'Online',
    suspended: 'Gesperrt',
    offline: 'Offline. Deine Nachrichten werden später gesendet.',
    offlineFirst: 'Offline. Prüfe deine Verbindung.',
    noWss:
      'Offline. Diese Seite nutzt https, aber kein Gateway bietet wss an. Sag es den Betreibern.',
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
    pin: 'Anheften',
    unpin: 'Nicht mehr anheften',
    pinned: 'Angeheftet',
    mute: 'Stummschalten',
    unmute: 'Stummschaltung aufheben',
    muted: 'Stumm',
    archive: 'Archivieren',
    unarchive: 'Aus dem Archiv holen',
    archived: 'Archiviert',
    delete: 'Chat löschen',
    marksText:
      'Stumme Chats benachrichtigen dich nur, wenn dich jemand in einer Gruppe erwähnt. Archivierte Chats kommen mit der nächsten Nachricht zurück, außer wenn sie stumm sind. Deine anderen Geräte folgen einige Minuten später.',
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
  },
  files: {
    attach: 'Anhängen',
    drop: 'Zum Senden hier loslassen',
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
    title: 'Blockierte Personen',
    none: 'Du hast niemanden blockiert. Um jemanden zu blockieren, öffne den Chat und wähle oben den Namen.',
    text: (name) =>
      `Du hast ${name} blockiert. Hebe die Blockierung auf, um neue Nachrichten zu sehen.`,
    cardText: (name) =>
      `Du siehst keine Nachrichten von ${name} mehr, und ${name} kann dich zu keiner Gruppe hinzufügen. In gemeinsamen Gruppen ändert sich nichts. ${name} erfährt nichts davon.`,
    block: (name) => `${name} blockieren`,
    unblock: 'Blockierung aufheben',
    unblockOne: (name) => `Blockierung von ${name} aufheben`,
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
      `${subjectWithHaben(who)} mit ${whom} die Gruppe „${title}“ erstellt.`,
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
    removed: (who, whom) => `${subjectWithHaben(who)} ${whom} entfernt.`,
    left: (who) => `${subjectWithHaben(who)} die Gruppe verlassen.`,
    titleIs: (title, reporter) => `Die Gruppe heißt „${title}“, laut ${reporter}.`,
    renamed: (who, title) => `${subjectWithHaben(who)} die Gruppe in „${title}“ umbenannt.`,
    removalEnded: (name) => `${name} wurde doch nicht entfernt.`,
    noDevice: (who) => `${subjectWithHaben(who)} kein Gerät mehr in dieser Gruppe.`,
    recreated: (who) => `${subjectWithHaben(who)} diesen Chat neu erstellt.`,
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

  restoring: {
    title: 'Sicherung wiederherstellen',
    text: 'Dieser Browser ersetzt das Gerät, auf dem die Sicherung erstellt wurde. Wenn du das Gerät noch benutzt, füge stattdessen diesen Browser zu deinem Namen hinzu.',
    file: 'Sicherungsdatei',
    passphrase: 'Passwort der Sicherung',
    open: 'Wiederherstellen',
    running: 'Wird wiederhergestellt. Das dauert einige Sekunden …',
    elsewhere:
      'Diese Sicherung gehört zu einer anderen Community. Stelle sie auf deren Seite wieder her.',
  },
  homes: {
    advice:
      'Prüfe deine Heimatknoten in den Einstellungen. Für eine Änderung brauchst du das Gerät mit deinem Schlüssel oder deine 24 Wörter.',
  },
  reminders: {
    texts: {
      words:
        'Browser können deine Daten verlieren. Schreib 24 Wörter auf, um deinen Namen zu behalten, oder speichere eine Sicherung, um auch deine Nachrichten zu behalten.',
      'new-words':
        'Dein Name hat einen neuen Schlüssel und neue 24 Wörter. Alte Sicherungen enthalten weiter deine Nachrichten, holen aber deinen Namen nicht zurück.',
      backup:
        'Browser können deine Daten verlieren. Speichere eine Sicherung, um deine Nachrichten zu behalten.',
      check: 'Vor einigen Tagen hast du 24 Wörter aufgeschrieben. Hast du sie noch?',
    },
    notPersistent:
      'Dieser Browser kann deinen Namen und deine Nachrichten löschen. Ein privates Fenster tut das beim Schließen. Schreib 24 Wörter auf, um deinen Namen zu behalten.',
    words: 'Wörter aufschreiben',
    backup: 'Sicherung speichern',
    'check-words': 'Drei davon prüfen',
    later: 'Später',
  },
  diskFull: {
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
  } satisfies Record<Exclude<ClientErrorCode, GenericErrorCode>, string> & Translations['problems'],
  otherProblem(code, reason) {
    const kind = Object.entries(genericErrorTexts).find(([one]) => one === code)
    return kind === undefined ? reason : `${kind[1]} Der Grund auf Englisch: ${reason}`
  },
  reasons: germanReasons,
}
