/** Translations for paper keys, loaded with their dialogs. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  storedTitle: 'Or keep the stored words',
  offer:
    'The words below are also stored on this device, so a thief could take your name. New words that no device stores are safer.',
  start: 'Keep my key on paper only',
  choice: 'Keep the new key on paper only, so that a thief of this device cannot take my name',
  onPaper:
    'Your key is on paper only, so no device can show its words. You need them to change your devices or home nodes.',
  pending:
    'The change of your key is not confirmed. Keep all your sheets, old and new, and create new words to finish it.',
  renew: 'Create new words',
  newTitle: 'Your new 24 words',
  write:
    'Write them on a new sheet, with the name and the address of this page. No device will store them.',
  cost: 'You need them to change your devices or home nodes. If you lose them, you can keep chatting, but can never add or remove a device again. Your contacts will be asked to trust the new key.',
  next: 'Continue',
  typeBack: 'Type all 24 new words from your sheet',
  mismatch: 'These are not the new words. Compare your sheet with them.',
  confirm: 'Use the new words',
  keepSheets: 'Keep all your sheets, old and new, until the change is confirmed.',
  done: 'Confirmed. Your key is on paper only. Earlier words and backups can no longer change your name.',
  finish: 'Done',
  askTitle: 'This change needs your 24 words',
  ask: 'The key to your name is not on this device. The words are used for this change only, and are not stored.',
  present: 'Your present 24 words, in order',
  otherSheet: 'These words do not unlock this change. If you have another sheet, enter its words.',
  needsWords: 'This change needs your 24 words.',
}

const german: typeof english = {
  storedTitle: 'Oder die gespeicherten Wörter behalten',
  offer:
    'Die Wörter unten sind auch auf diesem Gerät gespeichert, ein Dieb könnte also deinen Namen übernehmen. Sicherer sind neue Wörter, die kein Gerät speichert.',
  start: 'Schlüssel nur auf Papier aufbewahren',
  choice:
    'Den neuen Schlüssel nur auf Papier aufbewahren, damit ein Dieb dieses Geräts meinen Namen nicht übernehmen kann',
  onPaper:
    'Dein Schlüssel steht nur auf Papier. Kein Gerät kann seine Wörter anzeigen. Du brauchst sie, um deine Geräte oder Heimatknoten zu ändern.',
  pending:
    'Der Wechsel deines Schlüssels ist nicht bestätigt. Behalte alle Zettel, alte und neue, und erzeuge neue Wörter, um ihn abzuschließen.',
  renew: 'Neue Wörter erzeugen',
  newTitle: 'Deine neuen 24 Wörter',
  write:
    'Schreib sie auf einen neuen Zettel, mit dem Namen und der Adresse dieser Seite. Kein Gerät wird sie speichern.',
  cost: 'Du brauchst sie, um deine Geräte oder Heimatknoten zu ändern. Wenn du sie verlierst, kannst du weiter chatten, aber nie wieder ein Gerät hinzufügen oder entfernen. Deine Kontakte werden gebeten, dem neuen Schlüssel zu vertrauen.',
  next: 'Weiter',
  typeBack: 'Gib alle 24 neuen Wörter von deinem Zettel ein',
  mismatch: 'Das sind nicht die neuen Wörter. Vergleiche deinen Zettel mit ihnen.',
  confirm: 'Die neuen Wörter verwenden',
  keepSheets: 'Behalte alle Zettel, alte und neue, bis der Wechsel bestätigt ist.',
  done: 'Bestätigt. Dein Schlüssel steht nur auf Papier. Frühere Wörter und Sicherungen können deinen Namen nicht mehr ändern.',
  finish: 'Fertig',
  askTitle: 'Dafür brauchst du deine 24 Wörter',
  ask: 'Der Schlüssel deines Namens ist nicht auf diesem Gerät. Die Wörter werden nur für diese Änderung verwendet und nicht gespeichert.',
  present: 'Deine bisherigen 24 Wörter in der richtigen Reihenfolge',
  otherSheet:
    'Mit diesen Wörtern geht diese Änderung nicht. Wenn du noch einen Zettel hast, gib seine Wörter ein.',
  needsWords: 'Für diese Änderung brauchst du deine 24 Wörter.',
}

export const paperKeyTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
