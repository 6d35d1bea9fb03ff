import { useLayoutEffect, useState } from 'preact/hooks'

/** The delay before a URL is revoked, because audio that was just playing may still be reading from it. */
const keptMs = 10_000

/**
 * Returns an object URL for a picture or audio while it is shown. The URL is revoked afterwards, because the browser
 * holds the content in memory until then.
 */
export function useObjectUrl(content: Blob | undefined): string | undefined {
  const [url, setUrl] = useState<string | undefined>(undefined)
  useLayoutEffect(() => {
    if (content === undefined) return
    const made = URL.createObjectURL(content)
    setUrl(made)
    return () => {
      setTimeout(() => URL.revokeObjectURL(made), keptMs)
      setUrl(undefined)
    }
  }, [content])
  return url
}
