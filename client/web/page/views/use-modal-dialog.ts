import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

/**
 * Shows a modal dialog while its component is mounted. However the dialog closes, focus returns to where it was.
 * @returns The handler for the dialog's `onClose`.
 */
export function useModalDialog(
  dialog: RefObject<HTMLDialogElement | null>,
  onClose: () => void,
): () => void {
  const isUnmounted = useRef(false)
  // A layout effect opens the dialog before the next keystroke, which is meant for the dialog.
  useLayoutEffect(() => {
    const { current: element } = dialog
    element?.showModal()
    return () => {
      isUnmounted.current = true
      element?.close()
    }
  }, [dialog])
  // The browser fires `close` asynchronously, so after unmounting it could close another dialog that has opened since.
  return () => {
    if (!isUnmounted.current) onClose()
  }
}
