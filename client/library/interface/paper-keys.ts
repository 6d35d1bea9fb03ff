/** The options of the calls that need an owner key which is kept on paper. See docs/library.md, "Paper keys". */

export type { OwnerKeyLocation } from '../../store/paper-keys.js'

/** Supplies an owner key that this home does not store. */
export interface WordsOptions {
  /**
   * The 24 words of the owner key. They are used for this call, and never stored. While a change of the key is `pending`, a
   * call may need both the old and the new sheet: pass a list.
   */
  readonly words?: string | readonly string[]
}

/** Says where a new owner key is kept. If the present key is on paper or given as `words`, one of these options is required. */
export interface NewKeyOptions {
  /**
   * Keeps the new key on paper only. Show the result of `createRecoveryPhrase`, hide it, and let the user type all 24 words back
   * before you pass them here. The user must keep all sheets until the call succeeds. A failed call can be repeated with the same words.
   */
  readonly newWords?: string
  /** Stores the new key in this home, which ends the protection of a paper key. */
  readonly storesNewKey?: boolean
}
