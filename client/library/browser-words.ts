/** The entry `rookery/browser/words`: checks recovery words while a user types them. It contains the word list, so load it lazily. */
export {
  findWordsFault,
  ownerWordsCount,
  typedWords,
  type WordsFault,
} from './devices/owner-words.js'
