/** Offers the connection check to web pages, and loads it on demand. */
import type { DiagnosisOptions } from '../../doctor/diagnose.js'
import type { Diagnosis } from '../../doctor/report.js'
import { nymClientIdOf, type PageMixnet, transportOptionsOf } from './transports.js'

/** The options of `diagnoseConnection` in a browser. */
export interface PageDiagnosisOptions extends DiagnosisOptions {
  readonly mixnet: PageMixnet
  /** The home whose gateway is checked. It may be open. */
  readonly home?: string | undefined
}

/**
 * Checks the clock, nym-api, the gateway, the mixnet, each node and a lookup, with temporary identities.
 * @throws ClientError `aborted`, `invalid-input`, or `unreachable` if the worker cannot be loaded
 */
export async function diagnoseConnection({
  mixnet,
  home,
  ...options
}: PageDiagnosisOptions): Promise<Diagnosis> {
  const { diagnoseInBrowser } = await import('../../doctor/in-browser.js')
  return diagnoseInBrowser(transportOptionsOf(mixnet), home && nymClientIdOf(home), options)
}
