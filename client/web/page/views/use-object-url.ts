import { useLayoutEffect, useState } from 'preact/hooks'

/** The delay before a URL is revoked, because audio that was just playing may still be reading from it. */
const revokeDelayMs = 10_000

/**
 * Returns an object URL for a picture or audio while it is shown. The URL is revoked afterwards, because the browser
 * holds the content in memory until then.
 */
export function useObjectUrl(content: Blob | undefined): string | undefined {
  const [url, setUrl] = useState<string | undefined>(undefined)
  useLayoutEffect(() => {
    if (content === undefined) return
    const created = URL.createObjectURL(content)
    setUrl(created)
    return () => {
      setTimeout(() => URL.revokeObjectURL(created), revokeDelayMs)
      setUrl(undefined)
    }
  }, [content])
  return url
}
