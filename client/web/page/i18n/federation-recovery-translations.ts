/** Translations for a recovery of the federation. They are loaded when the page meets one. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  banner: {
    continuation:
      'Your community’s nodes were restored after a failure. Until you accept that, you can only write to people you already know.',
    successor: 'Your invite is for a successor of this community.',
    conflict: (names: string) => `The restored nodes have different details for ${names}.`,
  },
  review: 'Review',
  title: { continuation: 'Accept the restored community?', successor: 'Trust this successor?' },
  kind: {
    continuation: 'Too many nodes were lost, and most of their operators have signed a new start.',
    successor:
      'This is not a continuation: nothing proves that most of the operators agreed to it. Accept it only if you trust the people who gave you the invite.',
  },
  fingerprint: 'Fingerprint',
  compare: 'Ask your operators for it outside this chat, and compare all of it.',
  formerMembers: 'Who signed',
  signed: { 'voting-key': 'signed', 'node-key': 'signed from a backup', no: 'did not sign' },
  members: 'Nodes from now on',
  isNew: 'new',
  loss: 'Recent changes may be lost: a new name may be free again, and a removed device may be back. Your messages stay.',
  accept: 'It matches: accept',
  later: 'Not now',
  working: 'Asking the nodes …',
  conflictsTitle: 'Changes were lost',
  conflictKind: {
    missing: 'The restored nodes do not have this name.',
    'other-owner': 'The restored nodes list another key for this name.',
    older: 'The restored nodes have an older version of this name.',
    different: 'The restored nodes have a different version of this name.',
  },
  extraDevices: 'They list these devices, which may have been removed on purpose:',
  keeps: 'This browser keeps using what it knew.',
  ownerCan: 'This notice ends when the owner repeats the change.',
  repeat: 'Repeat my changes',
  acceptName: 'Use the nodes’ version',
  acceptNameQuestion:
    'This browser then forgets what it knew about the name. You cannot undo that.',
  acceptNameAnyway: 'Use it anyway',
}

const german: typeof english = {
  banner: {
    continuation:
      'Die Knoten deiner Community wurden nach einem Ausfall wiederhergestellt. Bis du das annimmst, kannst du nur Leuten schreiben, die du schon kennst.',
    successor: 'Deine Einladung gilt für einen Nachfolger dieser Community.',
    conflict: (names) => `Die wiederhergestellten Knoten haben andere Angaben zu ${names}.`,
  },
  review: 'Prüfen',
  title: {
    continuation: 'Wiederhergestellte Community annehmen?',
    successor: 'Diesem Nachfolger vertrauen?',
  },
  kind: {
    continuation:
      'Zu viele Knoten gingen verloren, und die meisten ihrer Betreiber haben einen Neuanfang unterschrieben.',
    successor:
      'Das ist keine Fortsetzung: Nichts beweist, dass die meisten Betreiber zugestimmt haben. Nimm nur an, wenn du den Leuten vertraust, von denen die Einladung kommt.',
  },
  fingerprint: 'Fingerabdruck',
  compare: 'Frag deine Betreiber außerhalb dieses Chats danach, und vergleiche ihn ganz.',
  formerMembers: 'Wer unterschrieben hat',
  signed: {
    'voting-key': 'unterschrieben',
    'node-key': 'aus einer Sicherung unterschrieben',
    no: 'nicht unterschrieben',
  },
  members: 'Knoten ab jetzt',
  isNew: 'neu',
  loss: 'Die letzten Änderungen können verloren sein: Ein neuer Name ist vielleicht wieder frei, und ein entferntes Gerät wieder da. Deine Nachrichten bleiben.',
  accept: 'Er stimmt: annehmen',
  later: 'Jetzt nicht',
  working: 'Die Knoten werden gefragt …',
  conflictsTitle: 'Änderungen gingen verloren',
  conflictKind: {
    missing: 'Die wiederhergestellten Knoten kennen diesen Namen nicht.',
    'other-owner':
      'Die wiederhergestellten Knoten nennen einen anderen Schlüssel für diesen Namen.',
    older: 'Die wiederhergestellten Knoten haben einen älteren Stand dieses Namens.',
    different: 'Die wiederhergestellten Knoten haben einen anderen Stand dieses Namens.',
  },
  extraDevices: 'Sie nennen diese Geräte, die vielleicht mit Absicht entfernt wurden:',
  keeps: 'Dieser Browser benutzt weiter, was er kannte.',
  ownerCan: 'Der Hinweis endet, wenn die Person ihre Änderung wiederholt.',
  repeat: 'Meine Änderungen wiederholen',
  acceptName: 'Stand der Knoten übernehmen',
  acceptNameQuestion:
    'Dieser Browser vergisst dann, was er über den Namen wusste. Das lässt sich nicht rückgängig machen.',
  acceptNameAnyway: 'Trotzdem übernehmen',
}

export const federationRecoveryTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
