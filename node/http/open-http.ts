/** Connects a running node to its HTTP server, if the operator has enabled one. */

import type { NodeDeps } from '../build-services.js'
import { buildMixnetListAnswer } from '../nym-api/mixnet-command.js'
import type { ServiceOptions } from '../services/context.js'
import { checkNodeHealth, type NodeStatus, type StatusDeps } from '../status/status.js'
import type { HttpConfig } from './config.js'
import type { HttpDataSource } from './responses.js'
import type { HttpServer } from './server.js'

interface HttpOptions extends Pick<ServiceOptions, 'loggers' | 'clock'> {
  readonly http?: HttpConfig | undefined
}

interface StatusSources {
  readonly looked: StatusDeps
  readonly status: () => NodeStatus
  readonly proposals: HttpDataSource['proposals']
}

/**
 * Starts the HTTP server. Returns undefined if none is configured.
 * @throws HttpPortError
 */
export async function startHttpServerIfConfigured(
  { http: choice, loggers, clock }: HttpOptions,
  { driver, federation, wayBack, quality, ownMixnet, orders, audit }: NodeDeps,
  { looked, status, proposals }: StatusSources,
): Promise<HttpServer | undefined> {
  if (choice === undefined) return undefined
  // Import the server lazily, because most nodes need none of its dependencies.
  const { serveHttp } = await import('./server.js')
  const facts: HttpDataSource = {
    status,
    health: () => checkNodeHealth(looked),
    manifest: () => federation.current,
    contests: (countMax) => driver.contestedNames(countMax),
    proposals,
    suspensions: () => orders.book.suspensions(),
    packets: () => wayBack.packets(clock()),
    ways: () => quality.table.ways,
    look: (name) => audit.lookUpName(name),
    ownMixnet: () => (ownMixnet.isWatching ? buildMixnetListAnswer(ownMixnet) : undefined),
  }
  return serveHttp({ choice, facts, clock, log: loggers.operator })
}
