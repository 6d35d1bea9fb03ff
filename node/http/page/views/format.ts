/** Formats keys, times and numbers for display. */

export const shortKey = (nodeKey: string): string => nodeKey.slice(0, 8)

export const formatTime = (ms: number): string =>
  new Date(ms).toLocaleTimeString(undefined, { hour: '2-digit', minute: '2-digit' })

const plain = new Intl.NumberFormat(undefined, { maximumFractionDigits: 0 })
const fine = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 2 })

/** Formats a number, or returns a dash if it is unknown. */
export function formatNumber(value: number | null | undefined): string {
  if (value === null || value === undefined) return '–'
  return (value !== 0 && Math.abs(value) < 10 ? fine : plain).format(value)
}

/** Formats an age as "… ago" in seconds, minutes or hours. */
export function formatAgo(ms: number): string {
  const seconds = Math.round(ms / 1_000)
  if (seconds < 90) return `${seconds} s ago`
  const minutes = Math.round(seconds / 60)
  return minutes < 90 ? `${minutes} min ago` : `${Math.round(minutes / 60)} h ago`
}
