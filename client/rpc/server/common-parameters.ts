/** What every request may say beside its own parameters, and the requests that the process itself answers, not the home. */
import { optional, text, yesOrNo } from './parameters.js'

/** Which name speaks. */
export const activeNameParameters = { as: optional(text) }
/** Whether whoever asks is told meanwhile what is done. */
export const progressParameters = { progress: optional(yesOrNo) }
/** Of those about an account at a nymCHAT server. */
export const nymchatParameters = { server: text, as: optional(text) }

export const processRequests = {
  settings: {},
  backup: { path: text, passphrase: text, isNew: optional(yesOrNo), replace: optional(yesOrNo) },
  subscribe: { ...activeNameParameters, markRead: optional(yesOrNo) },
  unsubscribe: {},
} as const
