/** Opens the connection check. The root component renders its dialog, so that it stays open when the connection returns. */
import { type Signal, signal } from '@preact/signals'
import { translations } from '../i18n/translations.js'

export const isConnectionCheckOpen: Signal<boolean> = signal(false)

export function ConnectionCheckButton({ isLink = false }: { readonly isLink?: boolean }) {
  const open = (): void => {
    isConnectionCheckOpen.value = true
  }
  return (
    <button type="button" class={isLink ? 'link' : undefined} onClick={open}>
      {translations.value.reach.check}
    </button>
  )
}
