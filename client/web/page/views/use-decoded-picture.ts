import { useEffect, useMemo, useState } from 'preact/hooks'
import type { FileChunks } from '../account/message-files.js'
import { convertReceivedHeic, isHeic } from '../media/heic.js'
import { decodablePictureBlobOf } from '../picture-types.js'

/** Returns the picture in a received file, or undefined if the page may not decode it, or is still converting it. */
export function useDecodedPicture(chunks: FileChunks | undefined): Blob | undefined {
  const [converted, setConverted] = useState<Blob | undefined>(undefined)
  useEffect(() => {
    if (!isHeic(chunks?.[0])) return
    const unmounted = new AbortController()
    // After a failure, the page keeps offering to save the file.
    convertReceivedHeic(new Blob(chunks), unmounted.signal).then(setConverted, () => {})
    return () => unmounted.abort()
  }, [chunks])
  return useMemo(() => chunks && decodablePictureBlobOf(chunks), [chunks]) ?? converted
}
