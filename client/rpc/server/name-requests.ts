/** The methods for names and for the nodes of the federation. */
import { ClientError, isTemporaryError, normalizeName } from '../../library/helpers.js'
import {
  fetchFederationNodes,
  fetchLabelsIfPossible,
  registerWithoutLogin,
} from '../../library/home.js'
import type { NameChangeResult, Rookery } from '../../library/index.js'
import { settledHomeData } from '../answers/json-results.js'
import { certificateToJson } from '../answers/name-data.js'
import {
  listedNodeToJson,
  memberLabelToJson,
  membersWithoutPresence,
  missingMemberData,
} from '../answers/node-data.js'
import { newKeyParameters, ownerParameters } from './common-parameters.js'
import { defineMethod } from './define-method.js'
import { optionalParameter, text, timeoutMs, yesOrNo } from './parameters.js'
import { requireClient } from './registration-changes.js'

const changeParameters = { name: text, ...ownerParameters }
const noHomes: readonly ReturnType<typeof settledHomeData>[] = []

export const nameRequests = {
  register: defineMethod(
    { ...changeParameters, invitation: optionalParameter(text), login: optionalParameter(yesOrNo) },
    async (params, { rookery, home }) => {
      const { name, login = true, ...options } = params
      if (!login) {
        rookery.traffic?.noteActivity()
        const registered = nameChangeToJson(
          rookery,
          await registerWithoutLogin(home, requireClient(rookery), name, options),
        )
        await syncHomeNodes(rookery, name)
        return { ...registered, homes: noHomes }
      }
      const { certificate, changed, homes } = await rookery.register(name, options)
      const shown = certificateToJson(certificate, requireClient(rookery).manifests)
      return { ...shown, changed, homes: homes.map(settledHomeData) }
    },
  ),
  inviteFriend: defineMethod({ timeoutMs }, async (options, { rookery }) => {
    const client = requireClient(rookery)
    const { name } = rookery
    if (name === undefined) throw new ClientError('no-name', 'You need a name to invite a friend.')
    rookery.traffic?.noteActivity()
    return client.inviteFriends(name, options)
  }),
  rotate: defineMethod(
    { ...changeParameters, ...newKeyParameters },
    async ({ name, ...options }, { rookery }) =>
      nameChangeToJson(rookery, await rookery.rotate(name, options)),
  ),
  retire: defineMethod(changeParameters, async ({ name, ...options }, { rookery }) =>
    nameChangeToJson(rookery, await rookery.retire(name, options)),
  ),
  nodes: defineMethod(
    { ask: optionalParameter(yesOrNo), timeoutMs },
    async (params, { rookery }) => {
      const { ask = false, ...options } = params
      const client = requireClient(rookery)
      rookery.traffic?.noteActivity()
      const nodes = await fetchFederationNodes(client, { ...options, ping: ask })
      const labels = await fetchLabelsIfPossible(client, options)
      const found = nodes.map(({ presence }) => presence)
      return {
        nodes: nodes.map((node) => listedNodeToJson(node, labels)),
        missing: membersWithoutPresence(found, client.manifests).map((one) =>
          missingMemberData(one, labels),
        ),
      }
    },
  ),
  operators: defineMethod({ timeoutMs }, async (options, { rookery }) => {
    const { members, reportsTo } = await rookery.operators(options)
    return { members: members.map(memberLabelToJson), reportsTo }
  }),
}

function nameChangeToJson(rookery: Rookery, { certificate, changed, regained }: NameChangeResult) {
  const regainedField: { regained?: boolean } = regained ? { regained } : {}
  return {
    ...certificateToJson(certificate, requireClient(rookery).manifests),
    changed,
    ...regainedField,
  }
}

/**
 * Updates the home nodes of the active name after it was registered again, because its messenger still uses the
 * previous ones.
 */
async function syncHomeNodes(rookery: Rookery, nameInput: string): Promise<void> {
  if (rookery.name !== normalizeName(nameInput) || rookery.homes.length === 0) return
  try {
    await (await rookery.messenger()).syncHomes()
  } catch (error) {
    // The registration has succeeded regardless, and the next login reports the problem.
    if (!isTemporaryError(error)) throw error
  }
}
