import {
  captionLengthMax,
  choiceLengthMax,
  choicesMax,
  choicesMin,
  displayNameLengthMax,
  homeNodesMax,
  pollDaysMax,
  questionLengthMax,
  textLengthMax,
} from '../../proto/limits.js'

/** The limits that calls enforce, so that a form can show them beforehand. Lengths count UTF-16 units, as `String.length` does. */
export const inputLimits = {
  /** The length of a text message. */
  textLengthMax,
  /** The length of the text that accompanies a file. */
  fileWordsLengthMax: captionLengthMax,
  displayNameLengthMax,
  /** The number of home nodes of a name. */
  homeNodesMax,
  /** The length of a poll's question. */
  questionLengthMax,
  /** The length of one choice in a poll. */
  choiceLengthMax,
  choicesMin,
  choicesMax,
  /** The number of days for which a poll can stay open. */
  pollDaysMax,
} as const
