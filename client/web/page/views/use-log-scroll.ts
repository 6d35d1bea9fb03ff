/**
 * Manages the scroll position of the message log. It follows the end while the user is there, and otherwise holds the
 * position that the user has scrolled to.
 */
import { useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'

interface LogContent {
  readonly newest: Message | undefined
  /**
   * The rendered messages. The array is replaced whenever a message changes, and may change its height, or rows are
   * added or removed.
   */
  readonly saved: readonly Message[]
  /** The number of messages that the user has sent here. When it changes, the log scrolls to the end. */
  readonly written: number
  /** Whether the log is initially scrolled to its end. */
  readonly isAtEnd: boolean
  /** Whether there are further messages below that are not rendered. */
  readonly isCut: boolean
}

/** The first row and its offset from the top of the log, which serve as the scroll anchor. */
interface ScrollAnchor {
  readonly row: Element | null
  readonly top: number
}

interface LogScroll {
  /** Whether the newest message is far enough below to offer a button that jumps to it. */
  readonly isAway: boolean
  /** The number of messages that have arrived below the viewport. */
  readonly news: number
  readonly toEnd: () => void
  readonly onScroll: () => void
}

/** Within this distance of the bottom, the log counts as scrolled to its end. */
const endPixels = 80

/** The event for content in the log that has grown without the user expanding it. */
const grownEvent = 'grown'

/**
 * Keeps the end of the log in view when part of a message loads late.
 * @param content Values that change whenever the part's height may change.
 */
export function useKeepEndInView(
  part: RefObject<Element | null>,
  content: readonly unknown[],
): void {
  useLayoutEffect(() => {
    part.current?.dispatchEvent(new Event(grownEvent, { bubbles: true }))
  }, content)
}

export function useLogScroll(log: RefObject<HTMLElement | null>, content: LogContent): LogScroll {
  const { newest, saved, written } = content
  const isAtEnd = useRef(content.isAtEnd)
  const isCut = useRef(false)
  isCut.current = content.isCut
  const isFar = useSignal(false)
  const newCount = useSignal(0)
  const seenHeight = useRef(0)
  const before = useRef({ newest, written })
  const first = useRef<ScrollAnchor>({ row: null, top: 0 })
  const toEnd = () => {
    isAtEnd.current = true
    newCount.value = 0
    log.current?.scrollTo({ top: log.current.scrollHeight })
  }
  const onScroll = () => {
    const { current: element } = log
    // An on-screen keyboard opens in steps, and this event belongs to the previous height. The user has not scrolled
    // away from the end.
    if (element === null || element.clientHeight !== seenHeight.current) return
    const below = element.scrollHeight - element.scrollTop - element.clientHeight
    isAtEnd.current = below < endPixels && !isCut.current
    isFar.value = below > element.clientHeight
    if (isAtEnd.current) newCount.value = 0
  }
  // A layout effect adjusts the scroll position before painting, so that nothing jumps.
  useLayoutEffect(() => {
    const { current: element } = log
    if (element === null) return
    const last = before.current
    if (written !== last.written || isAtEnd.current) toEnd()
    else {
      const { row: former, top } = first.current
      // An album is rendered anew when its earlier pictures are loaded.
      const row = former?.id ? document.getElementById(former.id) : former
      // The anchor row moves if earlier messages were inserted above it, or a row above it has grown.
      const movedBy = row?.isConnected ? rowOffsetTopInLog(element, row) - top : 0
      if (Math.abs(movedBy) >= 1) element.scrollTop += movedBy
      const isNew = last.newest !== undefined && newest?.key !== last.newest.key
      // System messages about devices and names do not count as new messages.
      if (isNew && newest?.kind === 'text' && newest.direction === 'in') newCount.value += 1
    }
    before.current = { newest, written }
    first.current = scrollAnchorOf(element)
  }, [newest, saved, written])
  useLayoutEffect(() => {
    const { current: element } = log
    if (element === null) return
    const observer = new ResizeObserver((changes) => {
      seenHeight.current = element.clientHeight
      first.current = scrollAnchorOf(element)
      // The log itself is resized when the composer grows, a keyboard opens, or the window shrinks.
      const isResized = changes.some(({ target }) => target === element)
      if (isResized && isAtEnd.current) toEnd()
      // Otherwise the user may have expanded a message, and is then reading there instead of at the end.
      else onScroll()
    })
    element.addEventListener(grownEvent, () => {
      if (isAtEnd.current) toEnd()
    })
    observer.observe(element)
    for (const list of element.querySelectorAll('ol')) observer.observe(list)
    return () => observer.disconnect()
  }, [])
  return { isAway: isFar.value || newCount.value > 0, news: newCount.value, toEnd, onScroll }
}

function scrollAnchorOf(log: Element): ScrollAnchor {
  const row = log.querySelector('li:not(.day)')
  return { row, top: row === null ? 0 : rowOffsetTopInLog(log, row) }
}

function rowOffsetTopInLog(log: Element, row: Element): number {
  return row.getBoundingClientRect().top - log.getBoundingClientRect().top + log.scrollTop
}
