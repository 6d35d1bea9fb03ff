/** Translations for devices, home nodes, the recovery phrase and history transfers, loaded with their dialogs. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { HistoryTrouble, RecoveryPhraseProblem } from '../../../library/browser.js'
import { language } from './translations.js'

const englishCount = (count: string) => (count === '1' ? '1 message' : `${count} messages`)
const germanCount = (count: string) => (count === '1' ? '1 Nachricht' : `${count} Nachrichten`)

const english = {
  homes: {
    answers: 'online',
    silent: 'not responding',
    left: 'has left the community',
    loss: 'Messages that wait at this node may be lost.',
    move: 'Replace',
    remove: 'Stop using',
    add: 'Add a node',
    asking: 'Updating …',
  },
  recovering: {
    title: 'Enter your 24 words',
    text: 'They bring back your name, and remove it from all other devices. They work only once: afterwards you get 24 new words to write down. To get your messages back, you need a backup.',
    name: 'Name on your paper',
    words: 'Your 24 words, in order',
    open: 'Get the name back',
    running: 'Creating a new key for your name …',
    fault(fault: RecoveryPhraseProblem): string {
      switch (fault.kind) {
        case 'count':
          return `You entered ${fault.count} words instead of 24.`
        case 'unknown':
          return `Word ${fault.place}, “${fault.word}”, is not on the list. Did you mean “${fault.nearest}”?`
        case 'checksum':
          return 'A word is wrong, or in the wrong place. Compare them with your paper.'
      }
    },
    otherName: (name: string) => `These are not the words of ${name}.`,
    replaced: (name: string) =>
      `These words no longer work: ${name} has a new key. If that was not you, someone else has taken the name.`,
  },
  paper: {
    title: 'Your name on paper',
    text: 'If you lose all your devices, these 24 words bring your name back. Write them down, with the name and the address of this page.',
    secret:
      'Anyone who has these words can take your name. Never share them, and do not take a photo.',
    written: 'I have written them down',
    checkTitle: 'Do you still have your 24 words?',
    checkText: 'Find your paper and enter these three words.',
    word: (place: number) => `Word ${place}`,
    check: 'Check',
    otherWords: (places: string, count: number) =>
      count === 1 ? `Word ${places} is wrong.` : `Words ${places} are wrong.`,
    lost: 'Show the words again',
  },
  loss: {
    title: 'Lost or stolen device',
    text: 'This removes all devices except this browser, including any that a thief has added, and gives your name a new key. Your 24 words stop working, and you get new ones. You can add your own devices again afterwards. Your contacts will be asked to trust the new key.',
    thief: 'Do this soon, before a thief does.',
    elsewhere:
      'The key to your name is not on this device. You need a backup that has it, or your 24 words.',
    drop: 'Remove all other devices',
    running: 'Creating a new key for your name …',
    done: 'Done. Write down your new 24 words, and save a new backup. Old backups still have your messages, but cannot recover your name.',
  },
  devices: {
    first: 'Save a backup first',
    firstText:
      'If this device is ever stolen, a backup lets you remove it and keep your name. Store the file somewhere else.',
    addNow: 'Add the device',
    addWithout: 'Add without a backup',
    here: 'this device',
    unnamed: 'Unnamed device',
    name: 'Name of the device',
    rename: 'Rename',
    saveName: 'Save',
    since: (date: string) => `In use since ${date}`,
    remove: 'Remove',
    removeSure: (device: string) =>
      `Remove ${device}? It will no longer send or receive your messages.`,
    code: 'Code from your other device',
    wrongCode: 'This code is incomplete, or belongs to another community. Copy the whole code.',
    add: 'Add',
    scan: 'Scan code',
    asking: 'Updating …',
    elsewhere:
      'You can only do this on the device where you claimed your name or last got it back, or with your 24 words.',
    wordsElsewhere:
      'This device does not have your words. They are on the device where you claimed your name or last got it back, or on paper only.',
  },
  bringing: {
    question: 'Transfer your chats?',
    size: (messages: string, minutes: string) =>
      `${englishCount(messages)}, about ${minutes}. Only your other device can read them. Keep Rookery open on both.`,
    none: 'There are no messages to transfer yet.',
    yes: 'Transfer',
    later: 'Later',
    bring: 'Transfer chats',
    bringTo: (device: string) => `Transfer chats to ${device}`,
    out: 'Transferring your chats to your other device',
    in: 'Getting your chats from your other device',
    far: (done: string, all: string) => `${done} of ${all} messages.`,
    left: (minutes: string) => `About ${minutes} left.`,
    stop: 'Stop',
    done: (messages: string) => `${englishCount(messages)} transferred.`,
    ended: (messages: string) => `Stopped after ${englishCount(messages)}.`,
    troubles: {
      offline: 'Continues when this browser is online.',
      'not-in-chats':
        'The new device is still joining your chats. This takes a few minutes once it is online.',
      'earlier-program': 'The other device has an older version of Rookery. Update it there.',
      'not-taken': 'Open Rookery on the other device.',
      'nothing-sent': 'Open Rookery on the other device.',
      'nodes-full': 'Your home nodes are full. Continues when they have space again.',
      'disk-full': 'This device is full. Free up some space to continue.',
      'half-sent':
        'Older messages will follow within two weeks, to leave space for pictures on your home nodes.',
      removed: 'The other device was removed from your name.',
      expired: 'The other device did not receive them within two weeks.',
    } as Readonly<Record<HistoryTrouble, string>>,
    brought: (who: string) =>
      `Transferred from your other device. This device cannot check that ${who} wrote it.`,
  },
  removal: {
    others: {
      title: 'Remove all other devices?',
      text: 'They will no longer send or receive your messages, and your contacts will be asked to trust a new key. You do not need this to link another device.',
      action: 'Remove them',
    },
    backedUp: {
      title: 'Replace the device that made this backup?',
      text: 'Once it is replaced, it will no longer send or receive your messages. To use both devices, cancel and link this one instead.',
      action: 'Replace it',
    },
  },
  joining: {
    title: 'Link this device',
    keeps: 'Use your name here too. Your other devices keep working.',
    looking: 'Looking up the name …',
    unknown: (name: string) => `No one has the name ${name}.`,
    otherName: 'Use another name',
    name: 'Your name',
    ask: 'Show the code',
    text: (name: string) =>
      `On the device where you claimed ${name}, open Settings > Devices and scan or enter this code. On the command line: rookery devices add CODE`,
    code: 'Code of this browser',
    waiting: 'Waiting for your other device …',
  },
  dropped: {
    text: (name: string) =>
      `This browser was removed from ${name}. Your messages are still here. To send messages again, open Settings > Devices on your other device, and add this code:`,
    ownerText: (name: string) =>
      `This browser was removed from ${name}. Your messages are still here, and you can add it again. If one of your devices was lost or stolen, remove all other devices in the settings afterwards.`,
    comeBack: 'Add this browser again',
    paperText: (name: string) =>
      `This browser is not a device of ${name}. Your messages are here. To send and receive, add it with the words on your paper.`,
    withWords: 'Add it with your 24 words',
  },
}

const german: typeof english = {
  homes: {
    answers: 'online',
    silent: 'antwortet nicht',
    left: 'hat die Community verlassen',
    loss: 'Nachrichten, die bei diesem Knoten warten, können verloren gehen.',
    move: 'Ersetzen',
    remove: 'Entfernen',
    add: 'Knoten hinzufügen',
    asking: 'Wird aktualisiert …',
  },
  recovering: {
    title: 'Gib deine 24 Wörter ein',
    text: 'Damit holst du deinen Namen zurück und entfernst ihn von allen anderen Geräten. Sie gelten nur einmal: Danach bekommst du 24 neue Wörter zum Aufschreiben. Für deine Nachrichten brauchst du eine Sicherung.',
    name: 'Name auf deinem Zettel',
    words: 'Deine 24 Wörter in der richtigen Reihenfolge',
    open: 'Namen zurückholen',
    running: 'Dein Name bekommt einen neuen Schlüssel …',
    fault(fault) {
      switch (fault.kind) {
        case 'count':
          return `Du hast ${fault.count} statt 24 Wörter eingegeben.`
        case 'unknown':
          return `Wort ${fault.place}, „${fault.word}“, steht nicht auf der Liste. Meinst du „${fault.nearest}“?`
        case 'checksum':
          return 'Ein Wort ist falsch oder steht an der falschen Stelle. Vergleiche sie mit deinem Zettel.'
      }
    },
    otherName: (name) => `Das sind nicht die Wörter von ${name}.`,
    replaced: (name) =>
      `Diese Wörter gelten nicht mehr: ${name} hat einen neuen Schlüssel. Wenn du das nicht warst, hat jemand anderes den Namen übernommen.`,
  },
  paper: {
    title: 'Dein Name auf Papier',
    text: 'Wenn du alle deine Geräte verlierst, holen diese 24 Wörter deinen Namen zurück. Schreib sie auf, mit dem Namen und der Adresse dieser Seite.',
    secret:
      'Wer diese Wörter hat, kann deinen Namen übernehmen. Gib sie niemandem, und mach kein Foto davon.',
    written: 'Ich habe sie aufgeschrieben',
    checkTitle: 'Hast du deine 24 Wörter noch?',
    checkText: 'Nimm deinen Zettel, und gib diese drei ein.',
    word: (place) => `Wort ${place}`,
    check: 'Prüfen',
    otherWords: (places, count) =>
      count === 1 ? `Wort ${places} ist falsch.` : `Die Wörter ${places} sind falsch.`,
    lost: 'Die Wörter noch einmal anzeigen',
  },
  loss: {
    title: 'Gerät verloren oder gestohlen',
    text: 'Das entfernt alle Geräte außer diesem Browser, auch solche, die ein Dieb hinzugefügt hat, und gibt deinem Namen einen neuen Schlüssel. Deine 24 Wörter gelten dann nicht mehr, und du bekommst neue. Deine eigenen Geräte kannst du danach wieder hinzufügen. Deine Kontakte werden gebeten, dem neuen Schlüssel zu vertrauen.',
    thief: 'Mach das bald, bevor es ein Dieb tut.',
    elsewhere:
      'Der Schlüssel deines Namens ist nicht auf diesem Gerät. Du brauchst eine Sicherung, die ihn enthält, oder deine 24 Wörter.',
    drop: 'Alle anderen Geräte entfernen',
    running: 'Dein Name bekommt einen neuen Schlüssel …',
    done: 'Fertig. Schreib deine neuen 24 Wörter auf, und speichere eine neue Sicherung. Alte Sicherungen enthalten weiter deine Nachrichten, holen aber deinen Namen nicht zurück.',
  },
  devices: {
    first: 'Speichere zuerst eine Sicherung',
    firstText:
      'Wird dieses Gerät einmal gestohlen, kannst du es mit einer Sicherung entfernen und behältst deinen Namen. Bewahre die Datei woanders auf.',
    addNow: 'Gerät hinzufügen',
    addWithout: 'Ohne Sicherung hinzufügen',
    here: 'dieses Gerät',
    unnamed: 'Unbenanntes Gerät',
    name: 'Name des Geräts',
    rename: 'Umbenennen',
    saveName: 'Speichern',
    since: (date) => `In Gebrauch seit ${date}`,
    remove: 'Entfernen',
    removeSure: (device) =>
      `${device} entfernen? Es kann deine Nachrichten dann nicht mehr senden oder empfangen.`,
    code: 'Code deines anderen Geräts',
    wrongCode:
      'Dieser Code ist unvollständig oder gehört zu einer anderen Community. Kopiere den ganzen Code.',
    add: 'Hinzufügen',
    scan: 'Code scannen',
    asking: 'Wird aktualisiert …',
    elsewhere:
      'Das geht nur auf dem Gerät, auf dem du deinen Namen registriert oder zuletzt zurückgeholt hast, oder mit deinen 24 Wörtern.',
    wordsElsewhere:
      'Dieses Gerät hat deine Wörter nicht. Sie sind auf dem Gerät, auf dem du deinen Namen registriert oder zuletzt zurückgeholt hast, oder nur auf Papier.',
  },
  bringing: {
    question: 'Deine Chats übertragen?',
    size: (messages, minutes) =>
      `${germanCount(messages)}, etwa ${minutes}. Nur dein anderes Gerät kann sie lesen. Lass Rookery auf beiden offen.`,
    none: 'Es gibt noch keine Nachrichten zu übertragen.',
    yes: 'Übertragen',
    later: 'Später',
    bring: 'Chats übertragen',
    bringTo: (device) => `Chats auf ${device} übertragen`,
    out: 'Deine Chats werden auf dein anderes Gerät übertragen',
    in: 'Deine Chats werden von deinem anderen Gerät übertragen',
    far: (done, all) => `${done} von ${all} Nachrichten.`,
    left: (minutes) => `Noch etwa ${minutes}.`,
    stop: 'Abbrechen',
    done: (messages) => `${germanCount(messages)} übertragen.`,
    ended: (messages) => `Abgebrochen nach ${germanCount(messages)}.`,
    troubles: {
      offline: 'Es geht weiter, sobald dieser Browser online ist.',
      'not-in-chats':
        'Das neue Gerät tritt deinen Chats noch bei. Das dauert einige Minuten, sobald es online ist.',
      'earlier-program':
        'Das andere Gerät hat eine ältere Version von Rookery. Aktualisiere sie dort.',
      'not-taken': 'Öffne Rookery auf dem anderen Gerät.',
      'nothing-sent': 'Öffne Rookery auf dem anderen Gerät.',
      'nodes-full': 'Deine Heimatknoten sind voll. Es geht weiter, sobald sie wieder Platz haben.',
      'disk-full': 'Dieses Gerät ist voll. Gib Speicherplatz frei, dann geht es weiter.',
      'half-sent':
        'Ältere Nachrichten folgen innerhalb von zwei Wochen, damit auf deinen Heimatknoten Platz für Bilder bleibt.',
      removed: 'Das andere Gerät gehört nicht mehr zu deinem Namen.',
      expired: 'Das andere Gerät hat sie nicht innerhalb von zwei Wochen empfangen.',
    },
    brought: (who) =>
      `Von deinem anderen Gerät übertragen. Ob ${who} das geschrieben hat, kann dieses Gerät nicht prüfen.`,
  },
  removal: {
    others: {
      title: 'Alle anderen Geräte entfernen?',
      text: 'Sie können deine Nachrichten dann nicht mehr senden oder empfangen, und deine Kontakte werden gebeten, einem neuen Schlüssel zu vertrauen. Um ein weiteres Gerät zu verknüpfen, ist das nicht nötig.',
      action: 'Geräte entfernen',
    },
    backedUp: {
      title: 'Das Gerät ersetzen, von dem diese Sicherung stammt?',
      text: 'Sobald es ersetzt ist, kann es deine Nachrichten nicht mehr senden oder empfangen. Um beide Geräte zu benutzen, brich ab und verknüpfe stattdessen dieses hier.',
      action: 'Gerät ersetzen',
    },
  },
  joining: {
    title: 'Dieses Gerät verknüpfen',
    keeps: 'Benutze deinen Namen auch hier. Deine anderen Geräte funktionieren weiter.',
    looking: 'Der Name wird gesucht …',
    unknown: (name) => `Niemand hat den Namen ${name}.`,
    otherName: 'Anderen Namen eingeben',
    name: 'Dein Name',
    ask: 'Code anzeigen',
    text: (name) =>
      `Öffne auf dem Gerät, auf dem du ${name} registriert hast, Einstellungen > Geräte, und scanne diesen Code oder gib ihn ein. Auf der Kommandozeile: rookery devices add CODE`,
    code: 'Code dieses Browsers',
    waiting: 'Warten auf dein anderes Gerät …',
  },
  dropped: {
    text: (name) =>
      `Dieser Browser gehört nicht mehr zu ${name}. Deine Nachrichten sind noch hier. Um wieder zu schreiben, öffne auf deinem anderen Gerät Einstellungen > Geräte, und füge diesen Code hinzu:`,
    ownerText: (name) =>
      `Dieser Browser gehört nicht mehr zu ${name}. Deine Nachrichten sind noch hier, und du kannst ihn wieder hinzufügen. Wenn eines deiner Geräte verloren gegangen ist oder gestohlen wurde, entferne danach in den Einstellungen alle anderen Geräte.`,
    comeBack: 'Diesen Browser wieder hinzufügen',
    paperText: (name) =>
      `Dieser Browser ist kein Gerät von ${name}. Deine Nachrichten sind hier. Um zu senden und zu empfangen, füge ihn mit den Wörtern auf deinem Zettel hinzu.`,
    withWords: 'Mit deinen 24 Wörtern hinzufügen',
  },
}

export const deviceTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
