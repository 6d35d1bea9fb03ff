/** The parameters that requests share, and those of the methods that the serving process handles itself. */
import { optionalParameter, text, yesOrNo } from './parameters.js'

/** The parameter that selects the active name. */
export const activeNameParameters = { as: optionalParameter(text) }
/** The parameter with which the caller asks for progress notifications. */
export const progressParameters = { progress: optionalParameter(yesOrNo) }
/** The parameters that select an account at a nymCHAT server. */
export const nymchatParameters = { server: text, as: optionalParameter(text) }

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
