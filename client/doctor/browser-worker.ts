/**
 * Runs `checkAccess` for a page. It is loaded after the script of the mixnet worker (tools/build-web.mjs), whose security
 * policy permits connections to nym-api and gateways, and takes over if the worker has the name `rookery-doctor`.
 */
import { nymClientDatabaseName } from '../mixnet/browser-messages.js'
import type { PlainSocket } from '../mixnet/gateway-websocket.js'
import { registeredGatewayKeyOf } from '../mixnet/identity-content.js'
import { readDatabase } from '../mixnet/indexed-db-content.js'
import {
  type Access,
  type AccessOptions,
  checkAccess,
  type StoredIdentity,
} from './check-access.js'
import type { Finding } from './findings.js'

export interface AccessRequest extends Omit<AccessOptions, 'identity'> {
  /** The id under which the user's mixnet identity is stored. */
  readonly clientId: string | undefined
}

export type AccessMessage = { readonly finding: Finding } | { readonly access: Access | undefined }

const post = (message: AccessMessage): void => self.postMessage(message)
const openSocket = (url: string): PlainSocket => new WebSocket(url) as unknown as PlainSocket

async function inspectIdentity(clientId: string): Promise<StoredIdentity> {
  try {
    return {
      gateway: registeredGatewayKeyOf(
        await readDatabase(indexedDB, nymClientDatabaseName(clientId)),
      ),
    }
  } catch {
    return { isDamaged: true }
  }
}

async function handleRequest({ clientId, ...request }: AccessRequest): Promise<void> {
  const identity = clientId === undefined ? {} : await inspectIdentity(clientId)
  // A page's user cannot choose a gateway, and the page may have left the one that its site suggests.
  const preferredGateway = identity.gateway ?? request.preferredGateway
  const options = { ...request, identity, preferredGateway, clockUrl: self.location.href }
  // The page aborts by terminating this worker.
  const { signal } = new AbortController()
  post({ access: await checkAccess(options, openSocket, (finding) => post({ finding }), signal) })
}

if (self.name === 'rookery-doctor') {
  self.onmessage = ({ data }: MessageEvent<AccessRequest>) => handleRequest(data).catch(reportError)
}
