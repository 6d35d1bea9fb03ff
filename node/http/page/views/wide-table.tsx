import type { ComponentChildren } from 'preact'

interface WideTableProps {
  readonly label: string
  readonly children: ComponentChildren
}

/** A table that scrolls sideways on narrow screens, also with the keyboard. */
export function HorizontallyScrollingTable({ label, children }: WideTableProps) {
  return (
    <section class="wide" aria-label={label} tabindex={0}>
      <table>{children}</table>
    </section>
  )
}
