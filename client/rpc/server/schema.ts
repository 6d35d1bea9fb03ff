/** Builds the OpenRPC document of `rookery serve` from the same tables that validate the requests. */

import { version } from '../../library/helpers.js'
import { requestFailedCode } from '../connection/rpc-errors.js'
import { nymchatRequests } from '../nymchat/requests.js'
import { answerSchemas, notificationSchemas, objectSchemas } from './answer-schemas.js'
import {
  activeNameParameters,
  nymchatParameters,
  processRequests,
  progressParameters,
} from './common-parameters.js'
import { requests } from './methods.js'
import type { ParameterTypes } from './parameters.js'

/** Returns the document as JSON, as specified at https://spec.open-rpc.org */
export function buildOpenRpcDocument() {
  const common = { ...activeNameParameters, ...progressParameters }
  const nymchatCommon = { ...nymchatParameters, ...progressParameters }
  const kindsOf = (
    table: Readonly<Record<string, { readonly kinds: ParameterTypes }>>,
    more: ParameterTypes,
  ) => Object.entries(table).map(([name, { kinds }]) => [name, { ...kinds, ...more }] as const)
  const methods: readonly (readonly [string, ParameterTypes])[] = [
    ...kindsOf(requests, common),
    ...Object.entries({
      ...processRequests,
      backup: { ...processRequests.backup, ...progressParameters },
    }),
    ...kindsOf(nymchatRequests, nymchatCommon),
    ['nymchat.subscribe', nymchatParameters],
  ]
  return {
    openrpc: '1.3.2',
    info: { title: 'rookery serve', version },
    methods: methods.map(([name, kinds]) => buildOpenRpcMethod(name, kinds)),
    components: { schemas: objectSchemas },
    // OpenRPC cannot describe notifications from the server, so they go into an extension field.
    'x-notifications': Object.entries(notificationSchemas).map(([name, params]) => ({
      name,
      params,
    })),
  }
}

const errors = [
  { code: -32_602, message: 'A parameter is missing, unknown or of the wrong type.' },
  {
    code: requestFailedCode,
    message: 'The request failed. `data.code` says why, and stays the same in later versions.',
  },
]

function buildOpenRpcMethod(name: string, kinds: ParameterTypes) {
  return {
    name,
    paramStructure: 'by-name',
    params: Object.entries(kinds).map(([parameter, { schema, what, isOptional = false }]) => ({
      name: parameter,
      description: what,
      required: !isOptional,
      schema,
    })),
    result: { name: 'result', schema: answerSchemas[name] ?? {} },
    errors,
  }
}
