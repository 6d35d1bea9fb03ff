/** Runs the connection check in Node.js. */
import { fileIdentityStore } from '../mixnet/file-identity-store.js'
import { decodeIdentity, registeredGatewayKeyOf } from '../mixnet/identity-content.js'
import { openNodeSocket } from '../mixnet/node-socket.js'
import {
  type CarrierConfiguration,
  checkCarrierConfiguration,
  nymApiUrls,
  openCarrier,
} from '../mixnet/open-carrier.js'
import { gatewayResponseTimeoutMs } from '../mixnet/settings.js'
import { checkAccess, type StoredIdentity } from './check-access.js'
import { type DiagnosisOptions, type DiagnosisPlatform, diagnose } from './diagnose.js'
import { steps } from './findings.js'
import type { Diagnosis } from './report.js'

export interface NodeSetup extends Omit<DiagnosisPlatform, 'enterMixnet'> {
  readonly mixnet: CarrierConfiguration
  readonly identity: StoredIdentity
}

/** @throws ClientError `aborted`; CarrierError `configuration` */
export function diagnoseInNode(
  { mixnet, identity, ...platform }: NodeSetup,
  options: DiagnosisOptions,
): Promise<Diagnosis> {
  checkCarrierConfiguration(mixnet)
  const enterMixnet: DiagnosisPlatform['enterMixnet'] = async (onFinding, timeoutMs, signal) => {
    if (mixnet.kind === 'nym-client') {
      for (const step of steps.slice(0, steps.indexOf('loop')))
        onFinding({ step, status: 'skipped', code: 'nym-client' })
      const connectTimeoutMs = Math.min(timeoutMs, gatewayResponseTimeoutMs)
      return {
        gateway: undefined,
        openTransport: (events) => openCarrier({ ...mixnet, connectTimeoutMs }, events),
      }
    }
    const { apiUrl = nymApiUrls, preferredGateway, forceTls = false } = mixnet
    const wanted = { apiUrls: [apiUrl].flat(), identity, preferredGateway, forceTls, timeoutMs }
    const access = await checkAccess(wanted, openNodeSocket, onFinding, signal)
    if (access === undefined) return undefined
    const temporary: CarrierConfiguration = {
      ...mixnet,
      ...access,
      mayMove: false,
      trafficMode: 'save-data',
      connectTimeoutMs: timeoutMs,
    }
    return {
      gateway: access.preferredGateway,
      openTransport: (events) => openCarrier(temporary, events),
    }
  }
  return diagnose({ ...platform, enterMixnet }, options)
}

/** Reads which gateway an identity file names. The file need not exist. */
export async function inspectIdentityFile(path: string): Promise<StoredIdentity> {
  try {
    const stored = await fileIdentityStore(path).load()
    return { gateway: registeredGatewayKeyOf(stored && decodeIdentity(stored)) }
  } catch {
    return { isDamaged: true }
  }
}
