/** Which part of a log is in view: its end as long as somebody reads there, or else what was scrolled to. */
import { useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'

interface LogContent {
  readonly newest: Message | undefined
  /** Another one whenever a message has changed, and may be higher than before, or rows have come or gone. */
  readonly saved: readonly Message[]
  /** How many texts were written here: whoever writes sees what he has written. */
  readonly written: number
  /** Whether it begins with its end. */
  readonly isAtEnd: boolean
  /** Whether there are more below, which have no rows now. */
  readonly isCut: boolean
}

/** The first row, and how far below the beginning of the log it stood. */
interface FirstRow {
  readonly row: Element | null
  readonly top: number
}

interface LogView {
  /** Whether the newest is so far below that a way back helps. */
  readonly isAway: boolean
  /** How many came below what is in view. */
  readonly news: number
  readonly toEnd: () => void
  readonly onScroll: () => void
}

/** So near to its end somebody reads what is newest. */
const endPixels = 80

/** Something in the log is higher now, and nobody has unfolded it. */
const grown = 'grown'

/** For a part of a message that comes late: the end of the log stays in view. @param content changes whenever its height may */
export function useSteadyEnd(part: RefObject<Element | null>, content: readonly unknown[]): void {
  useLayoutEffect(() => {
    part.current?.dispatchEvent(new Event(grown, { bubbles: true }))
  }, content)
}

export function useLogView(log: RefObject<HTMLElement | null>, content: LogContent): LogView {
  const { newest, saved, written } = content
  const isAtEnd = useRef(content.isAtEnd)
  const isCut = useRef(false)
  isCut.current = content.isCut
  const isFar = useSignal(false)
  const news = useSignal(0)
  const seenHeight = useRef(0)
  const before = useRef({ newest, written })
  const first = useRef<FirstRow>({ row: null, top: 0 })
  const toEnd = () => {
    isAtEnd.current = true
    news.value = 0
    log.current?.scrollTo({ top: log.current.scrollHeight })
  }
  const onScroll = () => {
    const { current: element } = log
    // A keyboard opens in steps, and this tells of the one before: nobody has scrolled away from the end.
    if (element === null || element.clientHeight !== seenHeight.current) return
    const below = element.scrollHeight - element.scrollTop - element.clientHeight
    isAtEnd.current = below < endPixels && !isCut.current
    isFar.value = below > element.clientHeight
    if (isAtEnd.current) news.value = 0
  }
  // Before it is painted: nothing jumps.
  useLayoutEffect(() => {
    const { current: element } = log
    if (element === null) return
    const last = before.current
    if (written !== last.written || isAtEnd.current) toEnd()
    else {
      const { row, top } = first.current
      // Earlier messages have come above it, or a row there is higher.
      const movedBy = row?.isConnected ? topIn(element, row) - top : 0
      if (Math.abs(movedBy) >= 1) element.scrollTop += movedBy
      const isNew = last.newest !== undefined && newest?.key !== last.newest.key
      // Notes tell of devices and names: they are no messages.
      if (isNew && newest?.kind === 'text' && newest.direction === 'in') news.value += 1
    }
    before.current = { newest, written }
    first.current = firstRow(element)
  }, [newest, saved, written])
  useLayoutEffect(() => {
    const { current: element } = log
    if (element === null) return
    const observer = new ResizeObserver((changes) => {
      seenHeight.current = element.clientHeight
      first.current = firstRow(element)
      // The field below grows, a keyboard opens, or the window shrinks.
      const isResized = changes.some(({ target }) => target === element)
      if (isResized && isAtEnd.current) toEnd()
      // Or somebody unfolds a text: then he reads there, and not at the end any more.
      else onScroll()
    })
    element.addEventListener(grown, () => {
      if (isAtEnd.current) toEnd()
    })
    observer.observe(element)
    for (const list of element.querySelectorAll('ol')) observer.observe(list)
    return () => observer.disconnect()
  }, [])
  return { isAway: isFar.value || news.value > 0, news: news.value, toEnd, onScroll }
}

function firstRow(log: Element): FirstRow {
  const row = log.querySelector('li:not(.day)')
  return { row, top: row === null ? 0 : topIn(log, row) }
}

function topIn(log: Element, row: Element): number {
  return row.getBoundingClientRect().top - log.getBoundingClientRect().top + log.scrollTop
}
