/**
 * Which messages of a long log have rows. All rows cost time whenever the log changes: those far below what somebody looks
 * at go, and come back before he gets there.
 */
import { batch, useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useMemo } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'
import type { OpenChat } from '../account/open-chat.js'

/** With fewer it is not worth it. */
const rowsMax = 160
const rowsAtOnce = 40
/** Rows that are nearer below what is in view stay. */
const keptScreens = 4
/** They come back when so little is left below it. */
const aheadScreens = 2

interface DrawnRows {
  /** Without those whose rows have gone. */
  readonly drawn: readonly Message[]
  readonly isCut: boolean
  readonly onScroll: () => void
  /** Draws the newest ones instead. */
  readonly toEnd: () => void
}

export function useDrawnRows(log: RefObject<HTMLElement | null>, open: OpenChat): DrawnRows {
  /** Key of the last one that is drawn; undefined: of all. */
  const last = useSignal<string | undefined>(undefined)
  const all = open.messages.value
  const at = last.value === undefined ? -1 : all.findLastIndex(({ key }) => key === last.value)
  const drawn = useMemo(() => (at === -1 ? all : all.slice(0, at + 1)), [all, at])
  const isCut = drawn.length < all.length
  const onScroll = () => {
    const { current: element } = log
    if (element === null) return
    const { scrollTop, clientHeight, scrollHeight } = element
    const below = scrollHeight - scrollTop - clientHeight
    if (isCut && below < aheadScreens * clientHeight) {
      const next = at + rowsAtOnce
      last.value = next < all.length - 1 ? all[next]?.key : undefined
    } else if (drawn.length > rowsMax && below > keptScreens * clientHeight) {
      last.value = lastKept(element, scrollTop + (1 + keptScreens) * clientHeight) ?? last.value
    }
  }
  const toEnd = () => {
    if (last.peek() === undefined) return
    batch(() => {
      open.dropOlder()
      last.value = undefined
    })
  }
  return { drawn, isCut, onScroll, toEnd }
}

/** @returns the key of the last message to draw; undefined: too few could go */
function lastKept(log: HTMLElement, bottom: number): string | undefined {
  // What is selected may go on below.
  if (getSelection()?.isCollapsed === false) return undefined
  const rows = [...log.querySelectorAll<HTMLElement>('li.message')]
  const at = rows.findLastIndex((row) => row.offsetTop < bottom || isInUse(row))
  return rows.length - at > rowsAtOnce ? rows[at]?.id.replace(/^message-/, '') : undefined
}

/** Somebody is there with the keyboard, or listens to it. */
function isInUse(row: HTMLElement): boolean {
  const sounds = [...row.getElementsByTagName('audio')]
  return row.contains(document.activeElement) || sounds.some(({ paused }) => !paused)
}
