/** Translations for videos and albums. They are loaded with the views that show them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  video: 'Video',
  sendVideo: 'Send a video',
  play: (facts: string) => `Play the video, ${facts}`,
  unplayable: 'This browser cannot play the video. Save it, and open it with another program.',
  shorten: 'Shorten the video, or record it at a lower resolution.',
  stripped: 'The location and the time are removed from the video. Its file name is sent with it.',
  reducing: 'Reducing the video …',
  reduced: (from: string, to: string) => `Reduced from ${from} to ${to}.`,
  reduce: 'Reduce the video',
  obstacles: {
    notLoaded: 'The video converter could not be downloaded from this site. Check your connection.',
    unreadable: 'This video is damaged or has an unknown format, so it cannot be reduced.',
    cannotEncode: 'This browser cannot reduce this video.',
    tooLong: 'This video is too long to send in one piece.',
    cancelled: 'The video is not reduced.',
    partTooLarge: 'The result is still too large. Choose a shorter part.',
    cannotTrim: 'This part could not be cut out. Start earlier, or use another program.',
  },
  choosePart: (length: string, limit: string) => `Choose up to ${length} to fit into ${limit}`,
  start: 'Start',
  end: 'End',
  trim: 'Trim',
  otherPart: 'Choose another part',
  notConverted: (name: string) =>
    `Could not convert ${name}. The picture may be damaged or too large, or the converter could not be downloaded. Recipients may only be able to save it.`,
  unchanged: 'A video of this format is sent unchanged, and may reveal where it was recorded.',
  mayTell:
    'This file may reveal where it was recorded, and that could not be removed. Export a copy as MP4 and send that.',
  sendPictures: (count: number) => `Send ${count} pictures`,
  originals: (size: string) => `Send the originals, ${size}`,
  remove: (name: string) => `Remove ${name}`,
  following: (count: number, most: number) =>
    `An album holds up to ${most} pictures. ${count === 1 ? 'One more file follows' : `${count} more files follow`} in the next dialog.`,
  shown: (shown: number, count: number) => `${shown} of ${count} pictures`,
  position: (position: number, count: number) => `${position} of ${count}`,
  previous: 'Previous picture',
  next: 'Next picture',
}

const german: typeof english = {
  video: 'Video',
  sendVideo: 'Video senden',
  play: (facts) => `Video abspielen, ${facts}`,
  unplayable:
    'Dieser Browser kann das Video nicht abspielen. Speichere es und öffne es mit einem anderen Programm.',
  shorten: 'Kürze das Video oder nimm es mit geringerer Auflösung auf.',
  stripped: 'Ort und Zeit werden aus dem Video entfernt. Der Dateiname wird mitgesendet.',
  reducing: 'Das Video wird verkleinert …',
  reduced: (from, to) => `Von ${from} auf ${to} verkleinert.`,
  reduce: 'Video verkleinern',
  obstacles: {
    notLoaded: 'Der Videokonverter ließ sich nicht von dieser Seite laden. Prüfe deine Verbindung.',
    unreadable:
      'Dieses Video ist beschädigt oder hat ein unbekanntes Format und lässt sich nicht verkleinern.',
    cannotEncode: 'Dieser Browser kann dieses Video nicht verkleinern.',
    tooLong: 'Dieses Video ist zu lang, um es am Stück zu senden.',
    cancelled: 'Das Video ist nicht verkleinert.',
    partTooLarge: 'Das Ergebnis ist noch zu groß. Wähle einen kürzeren Ausschnitt.',
    cannotTrim:
      'Dieser Teil ließ sich nicht ausschneiden. Beginne früher oder nimm ein anderes Programm.',
  },
  choosePart: (length, limit) => `Wähle bis zu ${length}, damit es in ${limit} passt`,
  start: 'Anfang',
  end: 'Ende',
  trim: 'Kürzen',
  otherPart: 'Anderen Ausschnitt wählen',
  notConverted: (name) =>
    `${name} ließ sich nicht umwandeln. Das Bild ist vielleicht beschädigt oder zu groß, oder der Konverter ließ sich nicht laden. Empfänger können es womöglich nur speichern.`,
  unchanged:
    'Ein Video in diesem Format wird unverändert gesendet und kann verraten, wo es aufgenommen wurde.',
  mayTell:
    'Diese Datei kann verraten, wo sie aufgenommen wurde, und das ließ sich nicht entfernen. Exportiere eine Kopie als MP4 und sende diese.',
  sendPictures: (count) => `${count} Bilder senden`,
  originals: (size) => `Originale senden, ${size}`,
  remove: (name) => `${name} entfernen`,
  following: (count, most) =>
    `Ein Album fasst bis zu ${most} Bilder. ${count === 1 ? 'Eine weitere Datei folgt' : `${count} weitere Dateien folgen`} im nächsten Dialog.`,
  shown: (shown, count) => `${shown} von ${count} Bildern`,
  position: (position, count) => `${position} von ${count}`,
  previous: 'Vorheriges Bild',
  next: 'Nächstes Bild',
}

export const mediaTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
