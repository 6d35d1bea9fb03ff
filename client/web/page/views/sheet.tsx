import type { ComponentChildren, RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { useModalDialog } from './use-modal-dialog.js'

/** The rectangle on the screen beside which a menu opens. */
export type AnchorRect = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>

const gapPixels = 6

interface SheetProps {
  readonly dialog: RefObject<HTMLDialogElement | null>
  readonly label: string
  /** The bounds of the element that was pressed. */
  readonly spot: AnchorRect
  /** Identifies the current content. When it changes, focus moves to the first button. */
  readonly view?: string
  readonly onClose: () => void
  readonly children: ComponentChildren
}

/** A small menu. It opens beside the pressed element, or on a phone at the bottom edge, within reach of the thumb. */
export function PopupMenuSheet({ dialog, label, spot, view, onClose, children }: SheetProps) {
  const handleClose = useModalDialog(dialog, onClose)
  const shownView = useRef(view)
  useLayoutEffect(() => {
    if (shownView.current !== view) dialog.current?.querySelector('button')?.focus()
    shownView.current = view
  }, [dialog, view])
  // Repositions after every render, because the content may have grown.
  useLayoutEffect(() => {
    if (dialog.current !== null) positionBesideAnchor(dialog.current, spot)
  })
  useLayoutEffect(() => {
    const { current: element } = dialog
    // Closes on a click on the backdrop, because Safari does not support `closedby`.
    const close = ({ target }: Event) => {
      if (target === element) element?.close()
    }
    element?.addEventListener('click', close)
    return () => element?.removeEventListener('click', close)
  }, [dialog])
  return (
    <dialog ref={dialog} class="sheet" aria-label={label} closedby="any" onClose={handleClose}>
      <div>{children}</div>
    </dialog>
  )
}

function positionBesideAnchor(
  element: HTMLElement,
  { left, right, top, bottom }: AnchorRect,
): void {
  const { offsetWidth: width, offsetHeight: height, style } = element
  const middle = (left + right - width) / 2
  const x = Math.max(gapPixels, Math.min(middle, innerWidth - width - gapPixels))
  const isRoomBelow = bottom + height + 2 * gapPixels < innerHeight
  const y = isRoomBelow ? bottom + gapPixels : Math.max(gapPixels, top - height - gapPixels)
  style.setProperty('--sheet-left', `${x}px`)
  style.setProperty('--sheet-top', `${y}px`)
}
