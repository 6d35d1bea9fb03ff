/**
 * Samples the figures for the dashboard's plots. It keeps the last hour, and sends a sample every second to live
 * viewers.
 */
import type { HttpDataSource } from './responses.js'
import type { Figures, History, ResponseOf } from './schemas.js'

export type FiguresSample = ResponseOf<typeof Figures>

const everySeconds = 10
const historySeconds = 3_600

export interface FiguresRecorder {
  readonly history: () => ResponseOf<typeof History>
  /** Calls `watcher` once a second, and returns a function that unsubscribes it. */
  watch(watcher: (figures: FiguresSample) => void): () => void
  stop(): void
}

export function startSamplingFigures(source: HttpDataSource, clock: () => number): FiguresRecorder {
  /**
   * Returns the current figures, or undefined if the store has failed. The node already knows of that failure and is
   * stopping.
   */
  const trySample = (): FiguresSample | undefined => {
    try {
      return sampleFigures(source, clock())
    } catch {
      return undefined
    }
  }
  const figures: FiguresSample[] = []
  const watchers = new Set<(figures: FiguresSample) => void>()
  const recordSample = () => {
    const now = trySample()
    if (now !== undefined) figures.push(now)
    if (figures.length > historySeconds / everySeconds) figures.shift()
  }
  recordSample()
  const recordTimer = setInterval(recordSample, everySeconds * 1_000)
  recordTimer.unref()
  let liveTimer: NodeJS.Timeout | undefined

  function sendSampleToWatchers(): void {
    const now = trySample()
    if (now !== undefined) for (const watcher of watchers) watcher(now)
  }

  return {
    history: () => ({ everySeconds, figures }),
    watch(watcher) {
      watchers.add(watcher)
      liveTimer ??= setInterval(sendSampleToWatchers, 1_000).unref()
      return () => {
        watchers.delete(watcher)
        if (watchers.size > 0) return
        clearInterval(liveTimer)
        liveTimer = undefined
      }
    },
    stop() {
      clearInterval(recordTimer)
      clearInterval(liveTimer)
    },
  }
}

export function sampleFigures(source: HttpDataSource, atMs: number): FiguresSample {
  const { names, certificates, undecided, sessions, requests, messages, reachability } =
    source.status()
  const { sent, received } = source.packets()
  const { user, system } = process.cpuUsage()
  return {
    atMs,
    names,
    certificates,
    undecided,
    sessions,
    requests: requests.requests,
    stored: messages.stored + messages.outbox.delivered,
    mailboxesPercentFull: messages.percentFull,
    outboxPercentFull: messages.outbox.percentFull,
    roundTripMs: reachability.roundTripMs,
    packets: sent + received,
    cpuMs: Math.round((user + system) / 1_000),
    memoryBytes: process.memoryUsage.rss(),
  }
}
