/** Translations for polls and secret votes. They are loaded with the dialogs and cards that show them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { type BallotWarning, ClientError, type NoBallotCode } from '../../../library/browser.js'
import { errorDisplayText, language } from './translations.js'

const english = {
  /** The items of the attachment menu. */
  file: 'Picture or file',
  poll: 'Poll',

  title: 'New poll',
  question: 'Question',
  choices: 'Choices',
  choice: (number: number) => `Choice ${number}`,
  openText: 'Everyone in this chat will see who voted for what.',
  secret: 'Secret vote in the whole community',
  secretText:
    'Each name in your community has one vote, and no one learns who voted for what. The nodes see the question, who takes part, and how many votes each choice gets.',
  lastDay: 'Last day',
  age: 'Minimum age of a name',
  anyAge: 'None',
  ageText: 'This keeps people from claiming many names just to vote.',
  send: 'Send poll',
  make: 'Create vote',
  ageWarnings: {
    'too-young': (day: string) =>
      `Only names registered on ${day} or earlier can vote, and yours is newer.`,
    'maybe-too-young': (day: string) =>
      `Only names registered on ${day} or earlier can vote, and yours may be newer.`,
  },
  lowerAge: 'In a newer community, no one can vote unless you lower the minimum age.',
  makeAnyway: 'Create anyway',
  making: 'Creating the vote. This takes about a minute.',
  tooFew: 'Enter a question and at least two choices.',
  twice: (choice: string) => `You entered “${choice}” twice.`,

  votes: (count: number) => (count === 1 ? '1 vote' : `${count} votes`),
  none: 'No votes yet',
  open: 'Everyone in this chat sees who voted for what.',

  secretVote: (name: string) => `Secret vote, created by ${name}`,
  show: 'Show the secret vote',
  opening: 'Loading the vote …',
  again: 'Try again',
  until: (moment: string) => `Open until ${moment}`,
  over: 'This vote has ended.',
  ballotComes: 'Getting your ballot …',
  whoVotes: (days: number) =>
    days === 0
      ? 'Every name has one vote.'
      : `Every name that is at least ${days === 1 ? '1 day' : `${days} days`} old has one vote.`,
  honest:
    'The nodes know who takes part, but not what anyone votes for. One person can have several names, unless names here need an invitation.',
  canVote: 'Tap a choice to vote. No one will learn which.',
  sure: (choice: string) => `Vote for “${choice}”? You cannot change it later.`,
  vote: 'Vote',
  states: {
    waiting:
      'Your vote will be sent at a random time in the next few hours, so that no one can tell whose it is. Keep Rookery open.',
    leaving: 'Your vote is on its way. Keep Rookery open.',
    cast: 'Your vote has arrived. When the vote ends, you can count all votes here.',
  },
  late: 'Your vote may have arrived too late. Count the votes to find out.',
  refused: {
    'other-device':
      'You cannot vote on this device. Vote on the first one under Settings > Devices.',
    'has-ballot':
      'You cannot vote on this device. Vote on the one where you first opened this vote.',
    'too-young': 'You cannot vote: your name is too new for this vote.',
    'poll-over': 'This vote has ended.',
    'too-late': 'Your vote was not sent in time: Rookery was closed or offline.',
    refused: 'You cannot vote: the nodes did not give you a ballot.',
  } satisfies Record<NoBallotCode, string> as Readonly<Record<NoBallotCode, string>>,
  /** Warnings about nodes that misbehaved when issuing the ballot. `nodes` is a formatted list of their numbers. */
  warnings: {
    lied: (nodes: string) => `Ignored a wrong signature on your ballot from node ${nodes}.`,
    refused: (nodes: string) =>
      `You got no ballot from node ${nodes}, but the others gave you one. This may be an attempt to identify your vote.`,
    'other-reason': (nodes: string) =>
      `Node ${nodes} refused you a ballot for a different reason than the others.`,
  } satisfies Record<BallotWarning['code'], (nodes: string) => string>,
  noVote: 'You can no longer vote here.',
  notOver: 'This vote has not ended yet.',
  count: 'Count the votes',
  countAgain: 'Count again',
  counting: 'Counting the votes …',
  counted: 'Your vote was counted.',
  uncounted: 'Your vote was not counted.',
  incomplete: 'Count again later: other nodes may have more votes.',
  notVoted: 'You did not vote.',
  byNodes: (counted: number, all: number) =>
    `Counted with ${counted} of ${all} ${all === 1 ? 'node' : 'nodes'}.`,
  dropped: (count: number) =>
    count === 1 ? '1 ballot was not counted.' : `${count} ballots were not counted.`,
  save: 'Save the result',
  saveText: 'Anyone can check the file with “rookery poll count”.',

  /** The error messages for secret votes, by error code. */
  problems: {
    'invalid-input':
      'This link is incomplete, or belongs to another community. Ask for the whole link.',
    'unknown-name': 'The nodes do not know this vote. Ask the sender for a new link.',
    'no-quorum':
      'Too few nodes answered. Some may have an older version of Rookery. Try again later.',
  } as Readonly<Record<string, string>>,
  tooMany: 'You can create two votes a month. Try again later.',
  notOpened: 'The nodes cannot create a vote for you right now. Try again later.',
  unfit:
    'The nodes did not accept this vote. Check the last day, and leave out unusual characters.',
}

const german: typeof english = {
  file: 'Bild oder Datei',
  poll: 'Umfrage',

  title: 'Neue Umfrage',
  question: 'Frage',
  choices: 'Antworten',
  choice: (number) => `Antwort ${number}`,
  openText: 'Alle in diesem Chat sehen, wer wofür gestimmt hat.',
  secret: 'Geheime Abstimmung in der ganzen Community',
  secretText:
    'Jeder Name in deiner Community hat eine Stimme, und niemand erfährt, wer wofür gestimmt hat. Die Knoten sehen die Frage, wer teilnimmt und wie viele Stimmen jede Antwort bekommt.',
  lastDay: 'Letzter Tag',
  age: 'Mindestalter eines Namens',
  anyAge: 'Keins',
  ageText: 'So kann niemand viele Namen registrieren, nur um abzustimmen.',
  send: 'Umfrage senden',
  make: 'Abstimmung erstellen',
  ageWarnings: {
    'too-young': (day) =>
      `Nur Namen, die bis zum ${day} registriert wurden, können abstimmen. Deiner ist neuer.`,
    'maybe-too-young': (day) =>
      `Nur Namen, die bis zum ${day} registriert wurden, können abstimmen. Deiner ist vielleicht neuer.`,
  },
  lowerAge:
    'In einer neueren Community kann niemand abstimmen, wenn du das Mindestalter nicht senkst.',
  makeAnyway: 'Trotzdem erstellen',
  making: 'Die Abstimmung wird erstellt. Das dauert etwa eine Minute.',
  tooFew: 'Gib eine Frage und mindestens zwei Antworten ein.',
  twice: (choice) => `Du hast „${choice}“ zweimal eingegeben.`,

  votes: (count) => (count === 1 ? '1 Stimme' : `${count} Stimmen`),
  none: 'Noch keine Stimmen',
  open: 'Alle in diesem Chat sehen, wer wofür gestimmt hat.',

  secretVote: (name) => `Geheime Abstimmung, erstellt von ${name}`,
  show: 'Geheime Abstimmung anzeigen',
  opening: 'Die Abstimmung wird geladen …',
  again: 'Erneut versuchen',
  until: (moment) => `Offen bis ${moment}`,
  over: 'Diese Abstimmung ist zu Ende.',
  ballotComes: 'Dein Stimmzettel wird geholt …',
  whoVotes: (days) =>
    days === 0
      ? 'Jeder Name hat eine Stimme.'
      : `Jeder Name, der mindestens ${days === 1 ? '1 Tag' : `${days} Tage`} alt ist, hat eine Stimme.`,
  honest:
    'Die Knoten wissen, wer teilnimmt, aber nicht, wer wofür stimmt. Eine Person kann mehrere Namen haben, außer wenn es Namen hier nur auf Einladung gibt.',
  canVote: 'Tippe auf eine Antwort, um abzustimmen. Niemand erfährt, auf welche.',
  sure: (choice) => `Für „${choice}“ stimmen? Du kannst es später nicht ändern.`,
  vote: 'Abstimmen',
  states: {
    waiting:
      'Deine Stimme wird zu einer zufälligen Zeit in den nächsten Stunden gesendet, damit niemand erkennt, von wem sie ist. Lass Rookery offen.',
    leaving: 'Deine Stimme ist unterwegs. Lass Rookery offen.',
    cast: 'Deine Stimme ist angekommen. Nach der Abstimmung kannst du hier alle Stimmen zählen.',
  },
  late: 'Vielleicht ist deine Stimme zu spät angekommen. Zähle die Stimmen, um es zu erfahren.',
  refused: {
    'other-device':
      'Du kannst auf diesem Gerät nicht abstimmen. Stimme auf dem ersten unter Einstellungen > Geräte ab.',
    'has-ballot':
      'Du kannst auf diesem Gerät nicht abstimmen. Stimme dort ab, wo du diese Abstimmung zuerst geöffnet hast.',
    'too-young': 'Du kannst nicht abstimmen: Dein Name ist zu neu für diese Abstimmung.',
    'poll-over': 'Diese Abstimmung ist zu Ende.',
    'too-late':
      'Deine Stimme wurde nicht rechtzeitig gesendet: Rookery war geschlossen oder offline.',
    refused: 'Du kannst nicht abstimmen: Die Knoten haben dir keinen Stimmzettel gegeben.',
  },
  warnings: {
    lied: (nodes) =>
      `Eine falsche Signatur auf deinem Stimmzettel wurde ignoriert. Sie kam von Knoten ${nodes}.`,
    refused: (nodes) =>
      `Von Knoten ${nodes} hast du keinen Stimmzettel bekommen, von den anderen schon. Vielleicht soll das verraten, welche Stimme deine ist.`,
    'other-reason': (nodes) =>
      `Knoten ${nodes} hat dir den Stimmzettel aus einem anderen Grund verweigert als die übrigen.`,
  },
  noVote: 'Du kannst hier nicht mehr abstimmen.',
  notOver: 'Diese Abstimmung ist noch nicht zu Ende.',
  count: 'Stimmen zählen',
  countAgain: 'Noch einmal zählen',
  counting: 'Die Stimmen werden gezählt …',
  counted: 'Deine Stimme wurde gezählt.',
  uncounted: 'Deine Stimme wurde nicht gezählt.',
  incomplete: 'Zähle später noch einmal: Vielleicht haben andere Knoten noch mehr Stimmen.',
  notVoted: 'Du hast nicht abgestimmt.',
  byNodes: (counted, all) => `Gezählt mit ${counted} von ${all} Knoten.`,
  dropped: (count) =>
    count === 1
      ? '1 Stimmzettel wurde nicht gezählt.'
      : `${count} Stimmzettel wurden nicht gezählt.`,
  save: 'Ergebnis speichern',
  saveText: 'Jeder kann die Datei mit „rookery poll count“ prüfen.',

  problems: {
    'invalid-input':
      'Dieser Link ist unvollständig oder gehört zu einer anderen Community. Bitte um den ganzen Link.',
    'unknown-name':
      'Die Knoten kennen diese Abstimmung nicht. Bitte den Absender um einen neuen Link.',
    'no-quorum':
      'Zu wenige Knoten haben geantwortet. Vielleicht haben einige eine ältere Version von Rookery. Versuche es später noch einmal.',
  },
  tooMany: 'Du kannst zwei Abstimmungen im Monat erstellen. Versuche es später noch einmal.',
  notOpened:
    'Die Knoten können gerade keine Abstimmung für dich erstellen. Versuche es später noch einmal.',
  unfit:
    'Die Knoten haben diese Abstimmung nicht angenommen. Prüfe den letzten Tag, und lass ungewöhnliche Zeichen weg.',
}

export const pollTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)

/**
 * Runs an operation on a secret vote, and rethrows any error with a translated message.
 * @param overrides Messages for this operation only, by error code or by the code of the nodes' refusal.
 */
export async function withPollErrorText<Result>(
  work: () => Promise<Result>,
  overrides: Readonly<Record<string, string>> = {},
): Promise<Result> {
  try {
    return await work()
  } catch (error) {
    const { code = '', details } = error instanceof ClientError ? error : {}
    const refusal = overrides[details?.refusal?.code ?? '']
    const errorMessage =
      refusal ?? overrides[code] ?? pollTranslations.value.problems[code] ?? errorDisplayText(error)
    throw new Error(errorMessage, { cause: error })
  }
}
