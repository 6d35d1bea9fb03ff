/** The parameters that requests share, and those of the methods that the serving process handles itself. */
import { optional, text, yesOrNo } from './parameters.js'

/** The parameter that selects the active name. */
export const activeNameParameters = { as: optional(text) }
/** The parameter with which the caller asks for progress notifications. */
export const progressParameters = { progress: optional(yesOrNo) }
/** The parameters that select an account at a nymCHAT server. */
export const nymchatParameters = { server: text, as: optional(text) }

export const processRequests = {
  settings: {},
  backup: { path: text, passphrase: text, isNew: optional(yesOrNo), replace: optional(yesOrNo) },
  subscribe: { ...activeNameParameters, markRead: optional(yesOrNo) },
  unsubscribe: {},
} as const
