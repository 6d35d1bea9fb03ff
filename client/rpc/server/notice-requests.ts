/** The methods for the notices that stand until something changes: unconfirmed keys, and changes of own names. */
import type { Rookery } from '../../library/index.js'
import { freshnessToJson, nameWarningToJson } from '../answers/notice-data.js'
import { defineMethod } from './define-method.js'
import { text } from './parameters.js'

async function listWarnings({ nameWarnings }: Rookery) {
  return { warnings: (await nameWarnings.list()).map(nameWarningToJson) }
}

export const noticeRequests = {
  freshness: defineMethod({}, async (_, { rookery: { freshness } }) => ({
    freshness: freshness && freshnessToJson(freshness),
  })),
  'nameWarnings.list': defineMethod({}, (_, { rookery }) => listWarnings(rookery)),
  'nameWarnings.dismiss': defineMethod({ id: text }, async ({ id }, { rookery }) => {
    await rookery.nameWarnings.dismiss(id)
    return listWarnings(rookery)
  }),
}
