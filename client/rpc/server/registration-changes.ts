/**
 * Changes the devices and home nodes of a name. The caller refers to them as a user would: by number, code, address or
 * key prefix.
 */
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { ClientError, isDeviceCode, parseDeviceCode } from '../../library/helpers.js'
import type {
  CallOptions,
  ChangeOptions,
  Client,
  Device,
  HomeState,
  LeavingOptions,
  Rookery,
} from '../../library/index.js'
import { deviceToJson, settledHomeData } from '../answers/json-results.js'
import { resolveDeviceKey } from './resolve-device.js'
import { resolveMemberNodeKey, resolveOwnHomeNode } from './resolve-node.js'

type RegistrationCallbacks = Required<Pick<ChangeOptions, 'onRegistered'>>
type Registered = Parameters<RegistrationCallbacks['onRegistered']>

/**
 * Runs a change and captures its last `onRegistered` call.
 * @returns The resulting registration, whether it changed, and the change's own result.
 */
async function runAndCaptureRegistration<Result>(
  change: (told: RegistrationCallbacks) => Promise<Result>,
) {
  const told: Registered[] = []
  const result = await change({ onRegistered: (...registered) => void told.push(registered) })
  const last = told.at(-1)
  if (last === undefined) throw new TypeError('A change has told no registration.')
  const [registration, changed] = last
  return { registration, changed, result }
}

export async function runDeviceChangeAndSummarise(
  change: (told: RegistrationCallbacks) => Promise<readonly Device[]>,
) {
  const { registration, changed, result } = await runAndCaptureRegistration(change)
  const { name, sequence } = registration
  return { name, sequence, changed, devices: result.map(deviceToJson) }
}

async function changeHomeNodes(
  change: (told: RegistrationCallbacks) => Promise<readonly HomeState[]>,
) {
  const { registration, changed, result } = await runAndCaptureRegistration(change)
  const homeNodes = registration.homeNodes.map(bytesToHex)
  return { name: registration.name, changed, homeNodes, homes: result.map(settledHomeData) }
}

/**
 * Adds a device.
 * @param code The device code from `devices.request`.
 * @throws ClientError from the library
 */
export async function addDevice(rookery: Rookery, code: string, call: CallOptions) {
  const { key } = parseDeviceCode(code, hexToBytes(rookery.federationId))
  const added = await runDeviceChangeAndSummarise((told) =>
    rookery.devices.add(code, { ...call, ...told }),
  )
  return { ...added, device: bytesToHex(key) }
}

/**
 * Removes a device.
 * @throws UsageError if no device or several match; ClientError from the library
 */
export async function removeDevice(rookery: Rookery, input: string, call: CallOptions) {
  const federationId = hexToBytes(rookery.federationId)
  const selector = isDeviceCode(input) ? parseDeviceCode(input, federationId).key : input
  let device = new Uint8Array()
  const pick = (devices: readonly Device[]) => {
    const keys = devices.map(({ key }) => key)
    device = new Uint8Array(resolveDeviceKey(keys, selector, rookery.name ?? ''))
    return device
  }
  const removed = await runDeviceChangeAndSummarise((told) =>
    rookery.devices.remove(pick, { ...call, ...told }),
  )
  return { ...removed, device: bytesToHex(device) }
}

/**
 * Returns the key of one of the user's devices.
 * @param input The device's number, code, or the first digits of its key or fingerprint.
 * @throws UsageError; ClientError from the library
 */
export async function resolveOwnDevice(rookery: Rookery, input: string, call: CallOptions) {
  const federationId = hexToBytes(rookery.federationId)
  const selector = isDeviceCode(input) ? parseDeviceCode(input, federationId).key : input
  const devices = await rookery.devices.list(call)
  const keys = devices.map(({ key }) => key)
  return new Uint8Array(resolveDeviceKey(keys, selector, rookery.name ?? ''))
}

/**
 * Adds home nodes.
 * @param input The members to add. If empty, random members that answer are chosen.
 * @throws UsageError; ClientError from the library
 */
export async function addHomeNodes(rookery: Rookery, input: readonly string[], call: CallOptions) {
  const client = requireClient(rookery)
  const nodes: Uint8Array[] = []
  for (const text of input) nodes.push(await resolveMemberNodeKey(client, text, call))
  return changeHomeNodes((told) => rookery.homeNodes.add({ nodes, ...call, ...told }))
}

/**
 * Removes a home node.
 * @throws UsageError; ClientError from the library
 */
export async function removeHomeNode(rookery: Rookery, input: string, call: LeavingOptions) {
  const client = requireClient(rookery)
  const pick = (homes: readonly Uint8Array[]) => resolveOwnHomeNode(client, homes, input)
  return changeHomeNodes((told) => rookery.homeNodes.remove(pick, { ...call, ...told }))
}

interface HomeNodeMove {
  readonly from: string
  /** The new home node. If undefined, a random member that answers. */
  readonly to: string | undefined
}

/**
 * Replaces one home node with another.
 * @throws UsageError; ClientError from the library
 */
export async function moveHomeNode(
  rookery: Rookery,
  { from, to }: HomeNodeMove,
  call: LeavingOptions,
) {
  const client = requireClient(rookery)
  const next = to === undefined ? {} : { to: await resolveMemberNodeKey(client, to, call) }
  const pick = (homes: readonly Uint8Array[]) => resolveOwnHomeNode(client, homes, from)
  return changeHomeNodes((told) => rookery.homeNodes.move(pick, { ...next, ...call, ...told }))
}

/**
 * Returns the client for requests to nodes.
 * @throws ClientError `unreachable` if the home is offline
 */
export function requireClient({ client }: Pick<Rookery, 'client'>): Client {
  if (client !== undefined) return client
  throw new ClientError('unreachable', 'No node can be reached right now.')
}
