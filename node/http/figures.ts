/**
 * Samples the figures for the dashboard's plots. It keeps the last hour, and sends a sample every second to live
 * viewers.
 */
import type { HttpFacts } from './answers.js'
import type { Answer, Figures, History } from './schemas.js'

export type FiguresNow = Answer<typeof Figures>

const everySeconds = 10
const hour = 3_600

export interface FiguresRecorder {
  readonly history: () => Answer<typeof History>
  /** Calls `watcher` once a second, and returns a function that unsubscribes it. */
  watch(watcher: (figures: FiguresNow) => void): () => void
  stop(): void
}

export function recordFigures(facts: HttpFacts, clock: () => number): FiguresRecorder {
  /**
   * Returns the current figures, or undefined if the store has failed. The node already knows of that failure and is
   * stopping.
   */
  const look = (): FiguresNow | undefined => {
    try {
      return figuresNow(facts, clock())
    } catch {
      return undefined
    }
  }
  const figures: FiguresNow[] = []
  const watchers = new Set<(figures: FiguresNow) => void>()
  const note = () => {
    const now = look()
    if (now !== undefined) figures.push(now)
    if (figures.length > hour / everySeconds) figures.shift()
  }
  note()
  const noting = setInterval(note, everySeconds * 1_000)
  noting.unref()
  let ticking: NodeJS.Timeout | undefined

  function tick(): void {
    const now = look()
    if (now !== undefined) for (const watcher of watchers) watcher(now)
  }

  return {
    history: () => ({ everySeconds, figures }),
    watch(watcher) {
      watchers.add(watcher)
      ticking ??= setInterval(tick, 1_000).unref()
      return () => {
        watchers.delete(watcher)
        if (watchers.size > 0) return
        clearInterval(ticking)
        ticking = undefined
      }
    },
    stop() {
      clearInterval(noting)
      clearInterval(ticking)
    },
  }
}

export function figuresNow(facts: HttpFacts, atMs: number): FiguresNow {
  const { names, certificates, undecided, sessions, requests, messages, reachability } =
    facts.status()
  const { sent, received } = facts.packets()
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
