/** Saves a blob as a browser download. */
export function saveBlobAsDownload(content: Blob, name: string): void {
  const url = URL.createObjectURL(content)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  // After a minute the browser has begun to read the blob, so the URL can be revoked.
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
}
