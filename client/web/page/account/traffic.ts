/**
 * Controls the page's cover traffic according to the setting and the user's activity, and counts the data used today.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals'
import {
  isTrafficMode,
  type PageMixnet,
  pageTrafficMode,
  TrafficControl,
  type TrafficMode,
} from '../../../library/browser.js'
import { isSameDay, refreshTodaySignal, today } from '../today.js'
import { trySaveLocally } from './disk-full.js'
import { settings } from './settings.js'

interface DailyDataUsage {
  /** A time within the day to which the count belongs. */
  readonly dayMs: number
  readonly bytes: number
}

const usageKey = 'rookery data used'

/**
 * The events that count as user activity. `scroll` is left out on purpose: it also fires when an incoming message moves
 * the chat, and cover traffic that sped up then would reveal the arrival to the gateway. Every way in which a user
 * scrolls fires one of these events.
 */
const inputEvents = ['pointerdown', 'pointermove', 'touchmove', 'wheel', 'keydown', 'input']

export class PageTraffic {
  /** The control for the transport. It sends no cover traffic until `startCover` is called. */
  readonly control = new TrafficControl('save-data')
  /** The mode that the user has chosen, or else the default. */
  readonly mode: ReadonlySignal<TrafficMode>
  /** The bytes sent and received since local midnight, including those before a reload. */
  readonly bytesToday: ReadonlySignal<number>
  readonly #usage = signal(loadDailyDataUsage())
  readonly #closing = new AbortController()
  #countedBytes = 0
  #stopCover: (() => void) | undefined

  constructor(mixnet: PageMixnet) {
    const fallback = asksToSaveData() ? 'save-data' : pageTrafficMode(mixnet)
    this.mode = computed(() => {
      const { trafficMode } = settings.value
      return isTrafficMode(trafficMode) ? trafficMode : fallback
    })
    this.bytesToday = computed(() => bytesUsedToday(this.#usage.value, today.value))
    this.control.subscribe((change) => {
      if (change === 'bytes') this.#addNewBytesToDailyUsage()
    })
  }

  /** Whether small pictures are downloaded automatically in an accepted chat. Components that call this follow changes. */
  downloadsPicturesIn({ isMuted }: { readonly isMuted?: boolean }): boolean {
    return !isMuted && this.mode.value !== 'save-data' && settings.value.downloadsPictures !== false
  }

  /** Applies the mode from now on. The page calls this once it has a name: before that, there is nothing to hide. */
  startCoverTraffic(): void {
    this.#stopCover ??= this.mode.subscribe((mode) => this.control.setMode(mode))
  }

  /** Reports user input and page visibility to the transport, until `close` is called. */
  trackUserActivity(): void {
    const options = { capture: true, passive: true, signal: this.#closing.signal }
    const noteActivity = (): void => this.control.noteActivity()
    const noteVisibility = (): void => {
      const isHidden = document.visibilityState !== 'visible'
      this.control.setHidden(isHidden)
      if (!isHidden) noteActivity()
    }
    for (const type of inputEvents) document.addEventListener(type, noteActivity, options)
    document.addEventListener('visibilitychange', noteVisibility, options)
    noteVisibility()
  }

  close(): void {
    this.#closing.abort()
    this.#stopCover?.()
  }

  #addNewBytesToDailyUsage(): void {
    const { sentBytes, receivedBytes } = this.control.bytes
    const addedBytes = sentBytes + receivedBytes - this.#countedBytes
    this.#countedBytes += addedBytes
    const dayMs = Date.now()
    refreshTodaySignal(dayMs)
    this.#usage.value = { dayMs, bytes: bytesUsedToday(this.#usage.peek(), dayMs) + addedBytes }
    trySaveLocally(usageKey, `${new Date(dayMs).setHours(12, 0, 0, 0)} ${this.#usage.peek().bytes}`)
  }
}

function bytesUsedToday({ dayMs, bytes }: DailyDataUsage, nowMs: number): number {
  return isSameDay(dayMs, nowMs) ? bytes : 0
}

/**
 * Loads the usage from local storage. The entry is not encrypted, so it holds noon of its day instead of the time of
 * last use.
 */
function loadDailyDataUsage(): DailyDataUsage {
  const [, dayMs = 0, bytes = 0] = /^(\d+) (\d+)$/.exec(localStorage.getItem(usageKey) ?? '') ?? []
  return { dayMs: Number(dayMs), bytes: Number(bytes) }
}

function asksToSaveData(): boolean {
  const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } }
  return connection?.saveData === true || matchMedia('(prefers-reduced-data: reduce)').matches
}
