import { useEffect } from 'preact/hooks'

/**
 * Sets `--visible-height` to the height that the on-screen keyboard leaves visible. On an iPhone the keyboard covers
 * the page instead of shrinking it. The property is unset while nothing covers the page.
 */
export function useVisibleHeight(): void {
  useEffect(() => {
    const { visualViewport: viewport } = globalThis
    const { style } = document.documentElement
    if (viewport === null) return
    const handleResize = () => {
      // Zooming also shrinks the visual viewport, and is ignored.
      const isCovered = viewport.scale === 1 && viewport.height < innerHeight - 1
      if (isCovered) style.setProperty('--visible-height', `${viewport.height}px`)
      else style.removeProperty('--visible-height')
      // Undoes the scrolling by which the browser brought the focused field into view.
      if (isCovered) scrollTo(0, 0)
    }
    viewport.addEventListener('resize', handleResize)
    return () => {
      viewport.removeEventListener('resize', handleResize)
      style.removeProperty('--visible-height')
    }
  }, [])
}
