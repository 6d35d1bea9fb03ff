/** Offers the connection check to programs in Node.js, and loads it on demand. */
import type { DiagnosisOptions } from '../../doctor/diagnose.js'
import type { Diagnosis } from '../../doctor/report.js'
import type { CarrierConfiguration } from '../../mixnet/open-carrier.js'
import { identityFileIn } from '../../store/home.js'

/** The options of `diagnoseConnection` in Node.js. */
export interface HomeDiagnosisOptions extends DiagnosisOptions {
  /** A nym-client serves one program at a time, so it must not be in use. */
  readonly mixnet: CarrierConfiguration
  /** The folder of the home whose gateway is checked. It may be open in any process. */
  readonly home?: string | undefined
}

/**
 * Checks the clock, nym-api, the gateway, the mixnet, each node and a lookup, with temporary identities.
 * @throws ClientError `aborted`; CarrierError `configuration`
 */
export async function diagnoseConnection({
  mixnet,
  home,
  ...options
}: HomeDiagnosisOptions): Promise<Diagnosis> {
  const { diagnoseInNode, inspectIdentityFile } = await import('../../doctor/in-node.js')
  const identity = home === undefined ? {} : await inspectIdentityFile(identityFileIn(home))
  return diagnoseInNode({ program: 'command', mixnet, identity }, options)
}
