import type { RefObject } from 'preact'
import { useEffect, useRef } from 'preact/hooks'

/** The duration of a long press. It is slightly shorter than the delay of the browser's own context menu. */
const pressMs = 450
/** A finger that moves further than this is scrolling, not pressing. */
const moveTolerancePixels = 10

/**
 * Handles long presses within `area`.
 * @param actionAt Returns the action for a pressed element, or undefined to leave the press to the browser.
 */
export function useLongPress(
  area: RefObject<HTMLElement | null>,
  actionAt: (pressed: Element) => (() => void) | undefined,
): void {
  const current = useRef(actionAt)
  current.current = actionAt
  useEffect(() => {
    const { current: element } = area
    if (element === null) return
    const controller = new AbortController()
    const { signal } = controller
    let timer: ReturnType<typeof setTimeout> | undefined
    let hasActed = false
    let from = { x: 0, y: 0 }
    const stop = () => clearTimeout(timer)
    const begin = ({ touches, target }: TouchEvent) => {
      stop()
      hasActed = false
      const [finger] = touches
      const action = target instanceof Element ? current.current(target) : undefined
      if (finger === undefined || touches.length > 1 || action === undefined) return
      from = { x: finger.clientX, y: finger.clientY }
      timer = setTimeout(() => {
        hasActed = true
        action()
      }, pressMs)
    }
    const move = ({ touches: [finger] }: TouchEvent) => {
      if (finger === undefined) return
      const distance = Math.hypot(finger.clientX - from.x, finger.clientY - from.y)
      if (distance > moveTolerancePixels) stop()
    }
    // After a long press, neither a tap on the element below nor the browser's context menu may follow.
    const prevent = (event: Event) => {
      if (hasActed) event.preventDefault()
    }
    element.addEventListener('touchstart', begin, { signal, passive: true })
    element.addEventListener('touchmove', move, { signal, passive: true })
    element.addEventListener('touchcancel', stop, { signal })
    element.addEventListener('touchend', stop, { signal })
    element.addEventListener('touchend', prevent, { signal, passive: false })
    element.addEventListener('contextmenu', prevent, { signal })
    return () => {
      stop()
      controller.abort()
    }
  }, [area])
}
