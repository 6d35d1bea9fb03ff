/** Measures the memory of a client that has just sent a message to each of 30 contacts. */
import { openRookery } from '../../../client/library/index.js'
import { type Row, runAndTimeConcurrentJobs, timed } from '../measure.js'
import {
  type BenchSetup,
  createComparisonRowFactory,
  measureCurrentAndRelease,
} from './comparison.js'
import { connectionsMin, gateways, type Network } from './network.js'
import { startRegisteredUserProcess } from './user.js'

const contacts = 30
const registeredAtOnce = 10
const sendingMsMax = 60_000

export async function benchContacts(setting: BenchSetup): Promise<Row[]> {
  const names = await registerContacts(setting.network, contacts)
  const figures = await measureCurrentAndRelease(setting, async (network, version) => {
    const user = await startRegisteredUserProcess(network, version, gateways.user)
    const { ms, value: stored } = await timed(user.call('sendToEach', names, sendingMsMax))
    const { memoryBytes, connections, downloads } = await user.usage()
    await user.close()
    return { megabytes: memoryBytes / 1e6, seconds: ms / 1_000, stored, connections, downloads }
  })
  const row = createComparisonRowFactory(figures)
  return [
    row(`Memory with ${contacts} contacts`, 'megabytes', 'MB', 220),
    row('  a first message to each at once', 'seconds', 's'),
    row(`  stored within ${sendingMsMax / 1_000} s`, 'stored', 'messages'),
    row('  gateway connections', 'connections', 'connections', connectionsMin),
    row('  downloads of the directory', 'downloads', 'downloads', 1),
  ]
}

/** Registers users who then stay offline, and returns their names. */
export async function registerContacts(network: Network, count: number): Promise<string[]> {
  const names = Array.from({ length: count }, network.newName)
  await runAndTimeConcurrentJobs(count, registeredAtOnce, (i) =>
    registerContact(network, names[i] ?? ''),
  )
  return names
}

async function registerContact({ invite, apiUrl, gateway }: Network, name: string): Promise<void> {
  const preferredGateway = gateway(gateways.shared)
  const mixnet = { kind: 'nym', apiUrl, preferredGateway, trafficMode: 'save-data' } as const
  const rookery = await openRookery({ memory: true, invite, mixnet, timeoutMs: 180_000 })
  await rookery.register(name)
  await rookery.close()
}
