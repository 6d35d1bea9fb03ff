/** The methods that ask about any name. They need no home, so commands also run them on the light client of `rookery/names`. */
import { createHash } from 'node:crypto'
import {
  assurances,
  ClientError,
  describeNameFault,
  newestManifestOf,
} from '../../library/helpers.js'
import { proofFileOf } from '../../library/home.js'
import type { NameQueries, Rookery } from '../../library/index.js'
import { lookupResultToJson, provenNameToJson, resolvedNameToJson } from '../answers/name-data.js'
import { createMethodDefiner } from './define-method.js'
import {
  enumParameter,
  optionalParameter,
  text,
  timeoutMs,
  wholeNumberParameter,
  yesOrNo,
} from './parameters.js'
import { requireClient } from './registration-changes.js'

const defineQuery = createMethodDefiner<{
  readonly rookery: NameQueries & Pick<Rookery, 'client' | 'lookup'>
}>()

const assurance = optionalParameter(enumParameter(assurances))
const ownerChecks = { owner: optionalParameter(text), assurance, timeoutMs }

export const queryRequests = {
  lookup: defineQuery(
    { name: text, timeoutMs, assurance, proof: optionalParameter(yesOrNo) },
    async ({ name, proof = false, ...options }, { rookery }) => {
      const found = await rookery.lookup(name, options)
      const { manifests } = requireClient(rookery)
      const { names } = newestManifestOf(manifests).manifest.policy
      const fault = found.status === 'absent' ? describeNameFault(found.name, names) : undefined
      const proofFile = proof ? await proofFileOf({ manifests }, found) : undefined
      const answer = { ...lookupResultToJson(found, manifests), nameFault: fault }
      return { ...answer, ...(proofFile !== undefined && { proofFile }) }
    },
  ),
  resolve: defineQuery({ name: text, ...ownerChecks }, async ({ name, ...options }, { rookery }) =>
    resolvedNameToJson(await rookery.resolve(name, options)),
  ),
  /** Answers as soon as the state of the name differs from `after`, which is the `state` of the last answer. */
  watch: defineQuery(
    {
      name: text,
      after: optionalParameter(text),
      intervalMs: optionalParameter(wholeNumberParameter(1_000, 86_400_000)),
      ...ownerChecks,
    },
    async ({ name, after, ...options }, { rookery }) => {
      for await (const { resolved, error } of rookery.watch(name, options)) {
        const summary = JSON.stringify([error?.code, resolved?.owner, resolved?.records])
        const state = createHash('sha256').update(summary).digest('hex')
        if (state === after) continue
        return {
          state,
          resolved: resolved && resolvedNameToJson(resolved),
          error: error && { code: String(error.code), message: error.message },
        }
      }
      throw new ClientError('aborted', 'Stopped.')
    },
  ),
  verify: defineQuery(
    {
      sha256: text,
      signature: text,
      namespace: text,
      name: optionalParameter(text),
      ...ownerChecks,
    },
    async ({ sha256, signature, namespace, ...options }, { rookery }) => ({
      ...(await rookery.verify({ sha256 }, signature, namespace, options)),
    }),
  ),
  verifyProof: defineQuery({ proofFile: text, federation: text }, async (params) => {
    const { verifyProof } = await import('../../library/names.js')
    const proven = await verifyProof(params.proofFile, { federation: params.federation })
    return provenNameToJson(proven, { isFederationChecked: true })
  }),
}
