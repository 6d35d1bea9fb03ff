/** Returns a readable explanation of why a `fetch` failed. */
export function describeFetchError(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  if (error.name === 'TimeoutError') return 'no answer in time'
  // The message of `fetch` itself is only "fetch failed". The reason is in its cause.
  const { cause } = error
  const reason = cause instanceof Error ? cause : error
  const code = 'code' in reason ? reason.code : undefined
  const isCertificateTimeError = code === 'CERT_NOT_YET_VALID' || code === 'CERT_HAS_EXPIRED'
  const message = reason.message || error.message
  return isCertificateTimeError
    ? `${message}. Check the clock of this computer: it says ${formatCurrentUtcTime()}`
    : message
}

function formatCurrentUtcTime(): string {
  return `${new Date().toISOString().slice(0, 16).replace('T', ' ')} UTC`
}
