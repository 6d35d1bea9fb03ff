/** The entry `rookery/browser/words`: checks recovery words while a user types them. It contains the word list, so load it lazily. */
export {
  findRecoveryPhraseProblem,
  recoveryPhraseLength,
  splitRecoveryPhrase,
  type RecoveryPhraseProblem,
} from './devices/owner-words.js'
