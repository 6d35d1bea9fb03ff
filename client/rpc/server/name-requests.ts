/** The methods for names and for the nodes of the federation. */
import {
  assurances,
  ClientError,
  isPassing,
  listNodes,
  nameFault,
  newestOf,
  normalName,
} from '../../library/helpers.js'
import type { CallOptions, Rookery } from '../../library/index.js'
import { settledHomeData } from '../answers/answer-data.js'
import { certificateData, lookupData } from '../answers/name-data.js'
import { membersWithout, missingData, placeData } from '../answers/node-data.js'
import { oneOf, optional, text, timeoutMs, yesOrNo } from './parameters.js'
import { clientOf } from './place-changes.js'
import { request } from './request.js'

const change = { name: text, timeoutMs }
const noHomes: readonly ReturnType<typeof settledHomeData>[] = []

export const nameRequests = {
  register: request(
    { ...change, invitation: optional(text), login: optional(yesOrNo) },
    async (said, { rookery }) => {
      const { name, login = true, ...options } = said
      if (!login) {
        const registered = await changeName(rookery, 'register', name, options)
        await followHomes(rookery, name)
        return { ...registered, homes: noHomes }
      }
      const { certificate, changed, homes } = await rookery.register(name, options)
      const shown = certificateData(certificate, clientOf(rookery).manifests)
      return { ...shown, changed, homes: homes.map(settledHomeData) }
    },
  ),
  inviteFriend: request({ timeoutMs }, async (options, { rookery }) => {
    const client = clientOf(rookery)
    const { name } = rookery
    if (name === undefined) throw new ClientError('no-name', 'You need a name to invite a friend.')
    rookery.traffic?.noteActivity()
    return client.inviteFriends(name, options)
  }),
  rotate: request(change, ({ name, ...options }, { rookery }) =>
    changeName(rookery, 'rotate', name, options),
  ),
  retire: request(change, ({ name, ...options }, { rookery }) =>
    changeName(rookery, 'retire', name, options),
  ),
  lookup: request(
    { ...change, assurance: optional(oneOf(assurances)) },
    async ({ name, ...options }, { rookery }) => {
      const found = await rookery.lookup(name, options)
      const { manifests } = clientOf(rookery)
      const { names } = newestOf(manifests).manifest.policy
      const fault = found.status === 'absent' ? nameFault(found.name, names) : undefined
      return { ...lookupData(found, manifests), nameFault: fault }
    },
  ),
  nodes: request({ ask: optional(yesOrNo), timeoutMs }, async (said, { rookery }) => {
    const { ask = false, ...options } = said
    const client = clientOf(rookery)
    rookery.traffic?.noteActivity()
    const nodes = await listNodes(client, { ...options, ping: ask })
    const found = nodes.map(({ presence }) => presence)
    return {
      nodes: nodes.map(placeData),
      missing: membersWithout(found, client.manifests).map(missingData),
    }
  }),
}

async function changeName(
  rookery: Rookery,
  action: 'register' | 'rotate' | 'retire',
  name: string,
  options: CallOptions & { readonly invitation?: string },
) {
  const client = clientOf(rookery)
  rookery.traffic?.noteActivity()
  const { certificate, changed, regained } = await client[action](name, options)
  const back: { regained?: boolean } = regained ? { regained } : {}
  return { ...certificateData(certificate, client.manifests), changed, ...back }
}

/**
 * Updates the home nodes of the active name after it was registered again, because its messenger still uses the
 * previous ones.
 */
async function followHomes(rookery: Rookery, asked: string): Promise<void> {
  if (rookery.name !== normalName(asked) || rookery.homes.length === 0) return
  try {
    await (await rookery.messenger()).syncHomes()
  } catch (error) {
    // The registration has succeeded regardless, and the next login reports the problem.
    if (!isPassing(error)) throw error
  }
}
