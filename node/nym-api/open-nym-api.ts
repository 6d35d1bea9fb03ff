/** Starts the nym-api server if the operator has enabled it. */
import type { ListenAddress } from '../../client/platform/files/listen-address.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { settlesWithin } from '../shutdown.js'
import { firstCheckTimeoutMs } from './limits.js'
import type { MixnetService } from './mixnet-service.js'
import type { NymApiServer } from './server.js'

/**
 * Starts monitoring the mixnet and serving nym-api.
 * @returns Undefined if no address to listen on is configured.
 * @throws HttpPortError
 */
export async function openNymApi(
  address: ListenAddress | undefined,
  service: MixnetService,
): Promise<NymApiServer | undefined> {
  if (address === undefined) return undefined
  service.startMonitoringNymNodes(isLoopback(address.host))
  // Imported on demand, because most nodes need none of its dependencies.
  const { serveNymApi } = await import('./server.js')
  // Wait briefly for the first checks, so that early clients do not see an empty mixnet.
  await settlesWithin(firstCheckTimeoutMs, service.waitForRunningChecks())
  return serveNymApi(address, () => service.currentNetworkView())
}
