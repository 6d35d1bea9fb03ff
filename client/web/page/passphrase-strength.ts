/**
 * Estimates whether a new passphrase could be guessed. The word lists make this module large, so import it only when
 * the user chooses a passphrase.
 */
import { type Match, ZxcvbnFactory } from '@zxcvbn-ts/core'
import { adjacencyGraphs, dictionary } from '@zxcvbn-ts/language-common'
import { passphraseGuessesMin } from './limits.js'

/** The assumed size of the vocabulary from which a person picks a word. */
const vocabularySize = 5_000
/** A longer run of letters is unlikely to be a single word. */
const wordLettersMax = 20

const segmenter = new Intl.Segmenter(undefined, { granularity: 'word' })

/**
 * Treats every word as a dictionary word. The lists hold passwords and some English words, but a word of any other
 * language is just as easy to guess.
 */
class WordMatcher {
  match({ password }: { readonly password: string }): Match[] {
    return [...segmenter.segment(password)]
      .filter(({ segment }) => /^[\p{L}\p{M}]{2,}$/u.test(segment))
      .filter(({ segment }) => segment.length <= wordLettersMax)
      .map(({ index: i, segment: token }) => {
        return { pattern: 'word', i, j: i + token.length - 1, token }
      })
  }
}

const estimator = new ZxcvbnFactory(
  { dictionary, graphs: adjacencyGraphs },
  {
    word: {
      // The cast is needed because the matcher's declared base class exists only as a type.
      Matching: WordMatcher as never,
      scoring: () => vocabularySize,
      feedback: () => null,
    },
  },
)

export function isGuessable(passphrase: string): boolean {
  return estimator.check(passphrase).guesses < passphraseGuessesMin
}
