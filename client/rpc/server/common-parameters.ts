/** The parameters that requests share, and those of the methods that the serving process handles itself. */
import {
  optionalParameter,
  type ParameterType,
  text,
  texts,
  timeoutMs,
  yesOrNo,
} from './parameters.js'

/** The parameter that selects the active name. */
export const activeNameParameters = { as: optionalParameter(text) }
/** The parameter with which the caller asks for progress notifications. */
export const progressParameters = { progress: optionalParameter(yesOrNo) }
/** The parameters that select an account at a nymCHAT server. */
export const nymchatParameters = { server: text, as: optionalParameter(text) }

const phrases: ParameterType<string | readonly string[]> = {
  what: 'a text of 24 words, or a list of such texts',
  schema: { anyOf: [text.schema, texts.schema] },
  take: (value) => text.take(value) ?? texts.take(value),
}
/** The parameters of a change that needs the owner key. */
export const ownerParameters = { words: optionalParameter(phrases), timeoutMs }
/** The parameters that say where a new owner key is kept. */
export const newKeyParameters = {
  newWords: optionalParameter(text),
  storesNewKey: optionalParameter(yesOrNo),
}

export const processRequests = {
  settings: {},
  backup: {
    path: text,
    passphrase: text,
    isNew: optionalParameter(yesOrNo),
    replace: optionalParameter(yesOrNo),
  },
  subscribe: { ...activeNameParameters, markRead: optionalParameter(yesOrNo) },
  unsubscribe: {},
} as const
