/** The dashboard's data about its node. The API is polled only while the page is visible. */
import { type Signal, signal } from '@preact/signals'
import type * as schemas from '../schemas.js'
import type { ResponseOf } from '../schemas.js'

export type Status = ResponseOf<typeof schemas.Status>
export type MixnetWay = ResponseOf<typeof schemas.MixnetWay>
export type Presence = ResponseOf<typeof schemas.Presence>
export type Contests = ResponseOf<typeof schemas.Contests>
export type Proposals = ResponseOf<typeof schemas.Proposals>
export type Suspensions = ResponseOf<typeof schemas.Suspensions>
export type Quality = ResponseOf<typeof schemas.Quality>
export type MixNodes = ResponseOf<typeof schemas.MixNodes>
export type Figures = ResponseOf<typeof schemas.Figures>
type History = ResponseOf<typeof schemas.History>

export const status = signal<Status | undefined>(undefined)
export const mixnet = signal<MixnetWay | undefined>(undefined)
export const presence = signal<Presence | undefined>(undefined)
export const contests = signal<Contests | undefined>(undefined)
export const proposals = signal<Proposals | undefined>(undefined)
export const suspensions = signal<Suspensions | undefined>(undefined)
export const quality = signal<Quality | undefined>(undefined)
export const mixNodes = signal<MixNodes | undefined>(undefined)
/** The samples of the last hour, oldest first. There is one every ten seconds, plus the latest live sample. */
export const figures = signal<readonly Figures[]>([])
/** The time when the node stopped answering, in milliseconds since 1970. Undefined while it answers. */
export const unreachableSinceMs = signal<number | undefined>(undefined)

const pollIntervalMs = 5_000
const requestTimeoutMs = 15_000
const hourMs = 3_600_000
/** The time between two points of a plot. */
const spacingMs = 10_000
const reconnectMs = 3_000

async function fetchJsonIntoSignal<Value>(
  path: string,
  into: Signal<Value | undefined>,
): Promise<void> {
  const response = await fetch(`api/${path}`, { signal: AbortSignal.timeout(requestTimeoutMs) })
  if (!response.ok) throw new Error(`${path}: status ${response.status}`)
  into.value = (await response.json()) as Value
}

async function fetchAllDashboardData(): Promise<void> {
  try {
    await Promise.all([
      fetchJsonIntoSignal('status', status),
      fetchJsonIntoSignal('mixnet', mixnet),
      fetchJsonIntoSignal('presence', presence),
      fetchJsonIntoSignal('contests', contests),
      fetchJsonIntoSignal('proposals', proposals),
      fetchJsonIntoSignal('suspensions', suspensions),
      fetchJsonIntoSignal('quality', quality),
      fetchJsonIntoSignal('mix-nodes', mixNodes),
    ])
    unreachableSinceMs.value = undefined
  } catch {
    unreachableSinceMs.value ??= Date.now()
  }
}

/** Starts polling the node and receiving its live figures, for as long as the page is open. */
export function startFollowingNode(): void {
  void fetchAllDashboardData()
  setInterval(
    () => document.visibilityState === 'visible' && void fetchAllDashboardData(),
    pollIntervalMs,
  )
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') void fetchAllDashboardData()
  })
  void loadHistoryAndStreamFigures()
}

async function loadHistoryAndStreamFigures(): Promise<void> {
  const history = signal<History | undefined>(undefined)
  await fetchJsonIntoSignal('history', history).catch(() => {})
  if (history.value !== undefined) figures.value = history.value.figures
  const url = new URL('api/live', location.href)
  url.protocol = url.protocol.replace('http', 'ws')
  const socket = new WebSocket(url)
  socket.addEventListener('message', ({ data }) =>
    appendOrReplaceLatestSample(JSON.parse(String(data)) as Figures),
  )
  socket.addEventListener('close', () =>
    setTimeout(() => void loadHistoryAndStreamFigures(), reconnectMs),
  )
}

/**
 * Appends a live sample. It replaces the previous one, unless that is at least `spacingMs` after its own predecessor.
 */
function appendOrReplaceLatestSample(now: Figures): void {
  const kept = figures.value.filter(({ atMs }) => atMs > now.atMs - hourMs)
  const [before, last] = kept.slice(-2)
  const isClose = last !== undefined && last.atMs - (before?.atMs ?? 0) < spacingMs
  figures.value = [...(isClose ? kept.slice(0, -1) : kept), now]
}
