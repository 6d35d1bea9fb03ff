import type { IncomingMessage, ServerResponse } from 'node:http'
import type { LocalnetFaults } from '../faults.js'
import { readJsonBody, sendJson } from './document-server.js'

/** The operations on a running network that are available over HTTP. */
export interface NetworkControls {
  readonly faults: LocalnetFaults
  stopGateway(gateway: number): Promise<void>
  startGateway(gateway: number): Promise<void>
}

type Fields = Readonly<Record<string, unknown>>
type Action = (faults: LocalnetFaults, fields: Fields, controls: NetworkControls) => unknown

/** The fault actions, keyed by their names on the command line. */
const actions: Readonly<Record<string, Action>> = Object.assign(Object.create(null), {
  'end-bandwidth': (faults, fields) => faults.endBandwidth(readGatewayIndexField(fields)),
  charge: (faults, fields) =>
    faults.charge(readGatewayIndexField(fields), readOnFieldDefaultTrue(fields)),
  'forget-clients': (faults, fields) => faults.forgetClients(readGatewayIndexField(fields)),
  'set-clock': (faults, fields) =>
    faults.setClock(readGatewayIndexField(fields), requireNumberField(fields, 'aheadSeconds')),
  'move-gateway': async (faults, fields) => {
    const port = fields.port === undefined ? undefined : requireNumberField(fields, 'port')
    return { url: await faults.moveGateway(readGatewayIndexField(fields), port) }
  },
  'hide-gateway': (faults, fields) =>
    faults.hideGateway(readGatewayIndexField(fields), readOnFieldDefaultTrue(fields)),
  'rate-performance': (faults, fields) =>
    faults.ratePerformance(
      readGatewayIndexField(fields),
      requireNumberField(fields, 'performance'),
    ),
  'isolate-gateway': (faults, fields) =>
    faults.isolateGateway(readGatewayIndexField(fields), readOnFieldDefaultTrue(fields)),
  'limit-uplink': (faults, fields) =>
    faults.limitUplink(readGatewayIndexField(fields), requireNumberField(fields, 'kbits')),
  'freeze-connections': (faults, fields) => faults.freezeConnections(readGatewayIndexField(fields)),
  'rotate-keys': (faults) => faults.rotateKeys(),
  'keep-epochs': (faults) => faults.keepEpochs(),
  'lose-packets': (faults, fields) => faults.losePackets(requireNumberField(fields, 'part')),
  'stop-mix': (faults, fields) => faults.powerMix(requireNumberField(fields, 'mix'), false),
  'start-mix': (faults, fields) => faults.powerMix(requireNumberField(fields, 'mix'), true),
  'stop-api': (faults) => faults.stopApi(),
  'start-api': (faults) => faults.startApi(),
  'silence-api': (faults, fields) => faults.silenceApi(readOnFieldDefaultTrue(fields)),
  'stop-gateway': (_faults, fields, controls) =>
    controls.stopGateway(readGatewayIndexField(fields)),
  'start-gateway': (_faults, fields, controls) =>
    controls.startGateway(readGatewayIndexField(fields)),
} satisfies Record<string, Action>)

/**
 * Handles `POST /faults` with a body such as `{ "fault": "rotate-keys", … }`.
 *
 * Any program may inject faults, but no web page may. Browsers are recognized by the `Origin` header, which they add to
 * every POST. A page whose own host name was pointed at this server (DNS rebinding) is recognized by the dot in that
 * name.
 */
export async function handleFaultRequest(
  request: IncomingMessage,
  response: ServerResponse,
  controls: NetworkControls,
): Promise<void> {
  const { headers, method } = request
  const isJson = /^application\/json\b/.test(headers['content-type'] ?? '')
  const isPage = headers.origin !== undefined || headers['sec-fetch-site'] !== undefined
  if (isPage || !isLocalName(headers.host)) {
    request.resume()
    sendJson(response, 403, { message: 'Web pages cannot provoke faults.' })
    return
  }
  if (method !== 'POST' || !isJson) {
    request.resume()
    sendJson(response, 405, { message: 'Faults are posted as JSON.' })
    return
  }
  try {
    const fields = await readJsonBody(request)
    const result = await runFaultAction(fields, controls)
    sendJson(response, 200, { ...fields, ...result })
  } catch (error) {
    const { name, message } = error as Error
    if (name === 'RangeError') sendJson(response, 400, { message })
    else sendJson(response, 500, { message })
  }
}

/**
 * Runs the fault action that the request names, and returns extra fields for the response.
 * @throws RangeError for an unknown fault or invalid arguments; also any error of the action itself
 */
async function runFaultAction(fields: Fields, controls: NetworkControls): Promise<object> {
  const action = actions[String(fields.fault)]
  if (action === undefined) {
    throw new RangeError(`fault must be one of ${Object.keys(actions).join(', ')}`)
  }
  return ((await action(controls.faults, fields, controls)) as object | undefined) ?? {}
}

function isLocalName(host = ''): boolean {
  const name = host.replace(/:\d+$/, '')
  return /^\[.*\]$/.test(name) || /^[\d.]+$/.test(name) || /^[\w-]+$/.test(name)
}

function readGatewayIndexField(fields: Fields): number {
  return requireNumberField(fields, 'gateway')
}

/**
 * Returns a numeric field of the request.
 * @throws RangeError if it is missing or not a number
 */
function requireNumberField(fields: Fields, name: string): number {
  const value = fields[name]
  if (typeof value === 'number') return value
  throw new RangeError(`${name} must be a number`)
}

/**
 * Returns the request's `on` field, which defaults to true.
 * @throws RangeError if it is not a boolean
 */
function readOnFieldDefaultTrue({ on = true }: Fields): boolean {
  if (typeof on === 'boolean') return on
  throw new RangeError('on must be true or false')
}
