/** Checks each nym-api URL, and the local clock against the `Date` header of a response. */
import { clockSkewMs } from '../core/limits.js'
import { type ListedGateway, NetworkDirectory } from '../mixnet/network-directory.js'
import { nymApiUrls } from '../mixnet/settings.js'
import type { CheckCode } from './advice.js'
import {
  clockAheadMs,
  describeClockOffset,
  type Finding,
  type OnFinding,
  startTimer,
} from './findings.js'
import { apiTimeoutMs, clockOffsetMsMax } from './limits.js'

export interface DirectoryCheckOptions {
  readonly apiUrls: readonly string[]
  /** A URL of the page's own server. A page cannot read the `Date` header of another origin. */
  readonly clockUrl?: string
  readonly timeoutMs: number
}

export interface WorkingApi {
  readonly apiUrl: string
  readonly gateways: readonly ListedGateway[]
}

type Fault = { readonly code: CheckCode; readonly detail?: string | undefined }

interface ApiResult {
  readonly finding: Finding
  readonly clock: Finding | undefined
  readonly api?: WorkingApi
}

/** Returns the first URL that works. One is enough, so the failure of another is then only a warning. */
export async function checkClockAndDirectory(
  { apiUrls, clockUrl, timeoutMs }: DirectoryCheckOptions,
  onFinding: OnFinding,
  signal: AbortSignal,
): Promise<WorkingApi | undefined> {
  const ending = new AbortController()
  const timer = setTimeout(() => ending.abort(), Math.min(timeoutMs, apiTimeoutMs))
  const limited = AbortSignal.any([signal, ending.signal])
  const [siteClock, results] = await Promise.all([
    clockUrl === undefined ? undefined : checkClockAt(clockUrl, limited),
    Promise.all(apiUrls.map((url) => checkApi(url, limited))),
  ])
  clearTimeout(timer)
  // After one document has failed, the requests for the others may still be open.
  ending.abort()
  const working = results.find(({ api }) => api !== undefined)
  onFinding(
    working?.clock ?? siteClock ?? { step: 'clock', status: 'skipped', code: 'clock-unknown' },
  )
  for (const [index, { finding, api }] of results.entries()) {
    const number = results.length > 1 ? index + 1 : undefined
    onFinding({ ...finding, number, status: working && !api ? 'warning' : finding.status })
  }
  return working?.api
}

async function checkApi(apiUrl: string, signal: AbortSignal): Promise<ApiResult> {
  const elapsedMs = startTimer()
  let clock: Finding | undefined
  let fault: Fault | undefined
  const observedFetch: typeof fetch = async (url, options) => {
    const response = await fetch(url, { ...options, signal }).catch((error: unknown) => {
      fault ??= faultOfFetchError(error)
      throw error
    })
    const { ok, status } = response
    clock ??= compareClock(response, elapsedMs(), 'nym-api')
    if (!ok)
      fault ??= { code: status === 404 ? 'api-invalid' : 'api-error', detail: `HTTP ${status}` }
    return response
  }
  // Any other host could identify the user or the community.
  const host = nymApiUrls.includes(apiUrl) ? new URL(apiUrl).host : undefined
  const withHost = (detail: string | undefined): string | undefined =>
    [host, detail].filter(Boolean).join(', ') || undefined
  const directory = new NetworkDirectory({ apiUrls: [apiUrl], fetch: observedFetch })
  try {
    await directory.refresh()
    const gateways = directory.gateways()
    const detail = withHost(gateways.length === 1 ? '1 gateway' : `${gateways.length} gateways`)
    return {
      finding: { step: 'nym-api', status: 'ok', ms: elapsedMs(), detail },
      clock,
      api: { apiUrl, gateways },
    }
  } catch (error) {
    const isForeign = /not that of a nym-api/.test(String(error))
    const { code, detail }: Fault = signal.aborted
      ? { code: 'api-silent' }
      : (fault ?? { code: isForeign ? 'api-invalid' : 'api-error' })
    return { finding: { step: 'nym-api', status: 'failed', code, detail: withHost(detail) }, clock }
  }
}

function faultOfFetchError(error: unknown): Fault {
  if (/credentials/.test(String(error)))
    return { code: 'api-invalid', detail: 'the URL has a user name or password' }
  const { cause } = error as { readonly cause?: { readonly code?: unknown } }
  const detail = /^[A-Z_]+$/.exec(String(cause?.code))?.[0]
  return {
    code: /CERT|SIGNATURE/.test(detail ?? '') ? 'api-certificate' : 'api-unreachable',
    detail,
  }
}

function checkClockAt(url: string, signal: AbortSignal): Promise<Finding | undefined> {
  const elapsedMs = startTimer()
  return fetch(url, { method: 'HEAD', cache: 'no-store', signal }).then(
    (response) => compareClock(response, elapsedMs(), 'the web server'),
    () => undefined,
  )
}

function compareClock({ headers }: Response, ms: number, reference: string): Finding | undefined {
  const statedMs = Date.parse(headers.get('date') ?? '')
  if (Number.isNaN(statedMs)) return undefined
  // The header has whole seconds, and a cache may have stored the response for `Age` seconds.
  const aheadMs = clockAheadMs(statedMs, ms + 1_000 * (1 + (Number(headers.get('age')) || 0)))
  const measured = { ms, detail: describeClockOffset(aheadMs, reference) }
  if (Math.abs(aheadMs) <= clockSkewMs) return { step: 'clock', status: 'ok', ...measured }
  const status = Math.abs(aheadMs) > clockOffsetMsMax ? 'failed' : 'warning'
  return { step: 'clock', status, code: 'clock-wrong', ...measured }
}
