/** The public functions for recovery words. They load the word list on first use. */
import type { RecoveryPhraseProblem } from './recovery-phrase.js'

/** The result of `checkRecoveryPhrase`. */
export interface CheckedRecoveryPhrase {
  /** The words of the text, without numbers and punctuation. A word is completed from its first four or more letters. */
  readonly words: readonly string[]
  /** Undefined if the words are a whole, valid phrase. */
  readonly problem: RecoveryPhraseProblem | undefined
}

/** Checks the recovery words that a user has typed so far. */
export async function checkRecoveryPhrase(text: string): Promise<CheckedRecoveryPhrase> {
  const { findRecoveryPhraseProblem, splitRecoveryPhrase } = await import('./recovery-phrase.js')
  return { words: splitRecoveryPhrase(text), problem: findRecoveryPhraseProblem(text) }
}

/** Returns the 24 words of a new random key, for the option `newWords`. It stores and changes nothing. */
export async function createRecoveryPhrase(): Promise<string> {
  return (await import('./recovery-phrase.js')).randomRecoveryPhrase()
}
