/** The entry `rookery/browser/words`: checks recovery words while a user types them. It contains the word list, so load it lazily. */
export {
  findRecoveryPhraseProblem,
  type RecoveryPhraseProblem,
  recoveryPhraseLength,
  splitRecoveryPhrase,
} from './devices/recovery-phrase.js'
