/** Runs the connection check in a web page. */
import { ClientError } from '../core/errors.js'
import type { BrowserCarrierOptions } from '../mixnet/browser-carrier.js'
import { openPassingBrowserCarrier } from '../mixnet/separate-browser-carrier.js'
import type { AccessMessage, AccessRequest } from './browser-worker.js'
import type { Access } from './check-access.js'
import { type DiagnosisOptions, type DiagnosisPlatform, diagnose } from './diagnose.js'
import type { OnFinding } from './findings.js'
import type { Diagnosis } from './report.js'

/**
 * @param clientId Names the user's mixnet identity, whose gateway is checked.
 * @throws ClientError `aborted`, or `unreachable` if the worker does not run
 */
export function diagnoseInBrowser(
  mixnet: BrowserCarrierOptions,
  clientId: string | undefined,
  options: DiagnosisOptions,
): Promise<Diagnosis> {
  const enterMixnet: DiagnosisPlatform['enterMixnet'] = async (onFinding, timeoutMs, signal) => {
    const { apiUrl, preferredGateway, forceTls = false, workerUrl } = mixnet
    const request = { apiUrls: [apiUrl].flat(), clientId, preferredGateway, forceTls, timeoutMs }
    const access = await checkAccessInWorker(
      new URL(workerUrl, document.baseURI),
      request,
      onFinding,
      signal,
    )
    if (access === undefined) return undefined
    const temporary: BrowserCarrierOptions = {
      ...mixnet,
      ...access,
      trafficMode: 'save-data',
      connectTimeoutMs: timeoutMs,
    }
    return {
      gateway: access.preferredGateway,
      openTransport: (events) => openPassingBrowserCarrier(temporary, events),
    }
  }
  return diagnose({ program: 'page', enterMixnet }, options)
}

function checkAccessInWorker(
  url: URL,
  request: AccessRequest,
  onFinding: OnFinding,
  signal: AbortSignal,
): Promise<Access | undefined> {
  const worker = new Worker(url, { name: 'rookery-doctor' })
  return new Promise<Access | undefined>((resolve, reject) => {
    const abort = (): void => reject(new ClientError('aborted', 'Stopped.'))
    if (signal.aborted) return abort()
    signal.addEventListener('abort', abort)
    worker.onerror = (event) => {
      event.preventDefault()
      reject(new ClientError('unreachable', 'The worker of the connection check did not run.'))
    }
    worker.onmessage = ({ data }: MessageEvent<AccessMessage>) =>
      'finding' in data ? onFinding(data.finding) : resolve(data.access)
    worker.postMessage(request)
  }).finally(() => worker.terminate())
}
