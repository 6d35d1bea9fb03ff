/** Benchmarks one `rookery send` to a contact, from the start of its process to its exit. */
import { join } from 'node:path'
import { initCommandLineUser } from '../../people/newcomer.js'
import { quantile, type Row } from '../measure.js'
import {
  type BenchSetup,
  createComparisonRowFactory,
  measureCurrentAndRelease,
} from './comparison.js'
import { gateways, type InstalledBuild, type Network } from './network.js'
import { startRegisteredUserProcess } from './user.js'

const runs = 3

export async function benchCommand(setting: BenchSetup): Promise<Row[]> {
  const contact = await startRegisteredUserProcess(
    setting.network,
    setting.current,
    gateways.shared,
    'save-data',
  )
  await contact.close()
  const row = createComparisonRowFactory(
    await measureCurrentAndRelease(setting, (network, version) =>
      measureSendCommand(network, version, contact.name),
    ),
  )
  return [
    row('One `rookery send` to a contact', 'requests', 'requests', 8),
    row('  the same, p50', 'seconds', 's', 4),
  ]
}

async function measureSendCommand(network: Network, version: InstalledBuild, contact: string) {
  const { invite, apiUrl } = network
  const name = network.newName()
  const user = await initCommandLineUser({
    name,
    invite,
    apiUrl,
    folder: join(network.folder, name),
    mixnetKind: 'nym',
    gateway: network.gateway(gateways.shared),
    program: join(version.folder, 'tools/bin/rookery.mjs'),
  })
  await user.expect(0, 'register', name)
  await user.expect(0, 'send', contact, 'We have met.')
  const seconds: number[] = []
  const requests: number[] = []
  for (let run = 0; run < runs; run++) {
    const before = await network.requests()
    seconds.push((await user.expect(0, 'send', contact, 'Hello')).ms / 1_000)
    requests.push((await network.requests()) - before)
  }
  // The nodes also count retransmissions and the pings of other users. The lowest count has the fewest of those.
  return { requests: Math.min(...requests), seconds: quantile(seconds, 0.5) }
}
