/** Changes of the devices and home nodes of a name: nodes and devices are said as people name them. */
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
import { deviceData, settledHomeData } from '../answers/answer-data.js'
import { deviceMeant } from './device-meant.js'
import { homeNodeMeant, memberMeant } from './node-meant.js'

type Told = Required<Pick<ChangeOptions, 'onRegistered'>>
type Registered = Parameters<Told['onRegistered']>

/** @returns the registration that holds then, and whether it had to be changed */
async function registeredBy<Result>(change: (told: Told) => Promise<Result>) {
  const told: Registered[] = []
  const result = await change({ onRegistered: (...registered) => void told.push(registered) })
  const last = told.at(-1)
  if (last === undefined) throw new TypeError('A change has told no registration.')
  const [registration, changed] = last
  return { registration, changed, result }
}

export async function changeDevices(change: (told: Told) => Promise<readonly Device[]>) {
  const { registration, changed, result } = await registeredBy(change)
  const { name, sequence } = registration
  return { name, sequence, changed, devices: result.map(deviceData) }
}

async function changeHomeNodes(change: (told: Told) => Promise<readonly HomeState[]>) {
  const { registration, changed, result } = await registeredBy(change)
  const homeNodes = registration.homeNodes.map(bytesToHex)
  return { name: registration.name, changed, homeNodes, homes: result.map(settledHomeData) }
}

/** @param code of the device @throws ClientError, as the library does */
export async function addDevice(rookery: Rookery, code: string, call: CallOptions) {
  const { key } = parseDeviceCode(code, hexToBytes(rookery.federationId))
  const added = await changeDevices((told) => rookery.devices.add(code, { ...call, ...told }))
  return { ...added, device: bytesToHex(key) }
}

/** @throws UsageError when none or several are meant; ClientError, as the library does */
export async function removeDevice(rookery: Rookery, asked: string, call: CallOptions) {
  const federationId = hexToBytes(rookery.federationId)
  const said = isDeviceCode(asked) ? parseDeviceCode(asked, federationId).key : asked
  let device = new Uint8Array()
  const pick = (devices: readonly Device[]) => {
    const keys = devices.map(({ key }) => key)
    device = new Uint8Array(deviceMeant(keys, said, rookery.name ?? ''))
    return device
  }
  const removed = await changeDevices((told) => rookery.devices.remove(pick, { ...call, ...told }))
  return { ...removed, device: bytesToHex(device) }
}

/** @param asked as `removeDevice` takes it @throws UsageError; ClientError, as the library does */
export async function otherDevice(rookery: Rookery, asked: string, call: CallOptions) {
  const federationId = hexToBytes(rookery.federationId)
  const said = isDeviceCode(asked) ? parseDeviceCode(asked, federationId).key : asked
  const devices = await rookery.devices.list(call)
  const keys = devices.map(({ key }) => key)
  return new Uint8Array(deviceMeant(keys, said, rookery.name ?? ''))
}

/** @param asked members; none: some that answer are drawn @throws UsageError; ClientError, as the library does */
export async function addHomeNodes(rookery: Rookery, asked: readonly string[], call: CallOptions) {
  const client = clientOf(rookery)
  const nodes: Uint8Array[] = []
  for (const text of asked) nodes.push(await memberMeant(client, text, call))
  return changeHomeNodes((told) => rookery.homeNodes.add({ nodes, ...call, ...told }))
}

/** @throws UsageError; ClientError, as the library does */
export async function removeHomeNode(rookery: Rookery, asked: string, call: LeavingOptions) {
  const client = clientOf(rookery)
  const pick = (homes: readonly Uint8Array[]) => homeNodeMeant(client, homes, asked)
  return changeHomeNodes((told) => rookery.homeNodes.remove(pick, { ...call, ...told }))
}

interface Move {
  readonly from: string
  /** Undefined: one that answers is drawn. */
  readonly to: string | undefined
}

/** @throws UsageError; ClientError, as the library does */
export async function moveHomeNode(rookery: Rookery, { from, to }: Move, call: LeavingOptions) {
  const client = clientOf(rookery)
  const next = to === undefined ? {} : { to: await memberMeant(client, to, call) }
  const pick = (homes: readonly Uint8Array[]) => homeNodeMeant(client, homes, from)
  return changeHomeNodes((told) => rookery.homeNodes.move(pick, { ...next, ...call, ...told }))
}

/** @throws ClientError `unreachable`: nobody can be asked */
export function clientOf({ client }: Pick<Rookery, 'client'>): Client {
  if (client !== undefined) return client
  throw new ClientError('unreachable', 'No node can be reached right now.')
}
