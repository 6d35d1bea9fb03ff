/** The methods that publish records, and sign, as the active name. */
import { resolvedNameToJson } from '../answers/name-data.js'
import { defineMethod } from './define-method.js'
import { optionalParameter, text, texts, timeoutMs, wholeNumberParameter } from './parameters.js'

const lifetimeMs = optionalParameter(wholeNumberParameter(0, Number.MAX_SAFE_INTEGER))
const publishing = { lifetimeMs, timeoutMs }

function defineValuesMethod(action: 'set' | 'add') {
  return defineMethod(
    { type: text, values: texts, ...publishing },
    async ({ type, values, ...options }, { rookery }) =>
      resolvedNameToJson(await rookery.records[action](type, values, options)),
  )
}

export const recordRequests = {
  'records.set': defineValuesMethod('set'),
  'records.add': defineValuesMethod('add'),
  'records.remove': defineMethod(
    { type: text, ...publishing },
    async ({ type, ...options }, { rookery }) =>
      resolvedNameToJson(await rookery.records.remove(type, options)),
  ),
  'records.renew': defineMethod(publishing, async (options, { rookery }) =>
    resolvedNameToJson(await rookery.records.renew(options)),
  ),
  sign: defineMethod(
    { sha256: text, namespace: text },
    async ({ sha256, namespace }, { rookery }) => ({
      signature: await rookery.sign({ sha256 }, namespace),
    }),
  ),
}
