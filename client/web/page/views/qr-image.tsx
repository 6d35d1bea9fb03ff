import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'

type Encode = (text: string) => boolean[][]
/** The QR encoder, which is loaded when the first code is shown. */
const encoder = signal<Encode | undefined>(undefined)

async function lazyLoadQrEncoder(): Promise<void> {
  const { default: encodeQR } = await import('qr')
  encoder.value = (text) => encodeQR(text, 'raw', { ecc: 'low', border: 2 })
}

/** Renders a QR code. It is dark on light even in dark mode, because scanners expect that. */
export function QrImage({ text, label }: { readonly text: string; readonly label: string }) {
  useEffect(() => {
    // A failure is ignored, because the same content is also shown as text.
    if (encoder.peek() === undefined) lazyLoadQrEncoder().catch(() => {})
  }, [])
  const squares = encoder.value?.(text) ?? []
  const path = squares.flatMap((row, y) =>
    row.flatMap((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : [])),
  )
  const side = Math.max(1, squares.length)
  return (
    <svg class="qr" viewBox={`0 0 ${side} ${side}`} role="img" aria-label={label}>
      <rect width="100%" height="100%" fill="#fff" />
      <path d={path.join('')} fill="#000" shape-rendering="crispEdges" />
    </svg>
  )
}
