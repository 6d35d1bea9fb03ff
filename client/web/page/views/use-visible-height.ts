import { useEffect } from 'preact/hooks'

/**
 * Sets `--visible-height` to the height that the on-screen keyboard leaves visible. On an iPhone the keyboard covers
 * the page instead of shrinking it. The property is unset while nothing covers the page.
 */
export function useVisibleHeight(): void {
  useEffect(() => {
    const { visualViewport: seen } = globalThis
    const { style } = document.documentElement
    if (seen === null) return
    const follow = () => {
      // Zooming also shrinks the visual viewport, and is ignored.
      const isCovered = seen.scale === 1 && seen.height < innerHeight - 1
      if (isCovered) style.setProperty('--visible-height', `${seen.height}px`)
      else style.removeProperty('--visible-height')
      // Undoes the scrolling by which the browser brought the focused field into view.
      if (isCovered) scrollTo(0, 0)
    }
    seen.addEventListener('resize', follow)
    return () => {
      seen.removeEventListener('resize', follow)
      style.removeProperty('--visible-height')
    }
  }, [])
}
