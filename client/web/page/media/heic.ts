/** Converts HEIC pictures, which only Safari decodes, into a form that this browser can show. */
import { mediaTypeOf, shrinkPicture } from '../../../library/browser.js'
import { heicHeadBytes, heicTimeoutMs, largeFilePixelsMax } from '../limits.js'
import { pixelLimitForFile } from '../picture-types.js'
import type { HeicJob } from './heic-worker.js'
import { runWorker } from './run-worker.js'

/** Received pictures are decoded one at a time, because each needs much memory. */
let lastDecoding: Promise<unknown> = Promise.resolve()

export function isHeic(head: Uint8Array | undefined): boolean {
  return head !== undefined && mediaTypeOf(head.subarray(0, 16)) === 'image/heic'
}

/**
 * Returns a picture that the user has chosen, converted if it is a HEIC that the browser cannot decode.
 * @throws Error if a HEIC is damaged or has too many pixels, or if the decoder cannot be downloaded
 */
export async function convertIfHeic(file: Blob, signal?: AbortSignal): Promise<Blob> {
  const head = await headOf(file)
  if (!isHeic(head)) return file
  expectPixelsWithin(head, largeFilePixelsMax)
  const bitmap = await createImageBitmap(file).catch(() => undefined)
  bitmap?.close()
  return bitmap ? file : decodeInWorker({ file, pixelsMax: largeFilePixelsMax }, signal)
}

/**
 * Returns a reduced copy of a received HEIC. The browser's decoder is not used, because it cannot be given a limit.
 * @throws Error as `convertIfHeic` does
 */
export function convertReceivedHeic(file: Blob, signal: AbortSignal): Promise<Blob> {
  const decoding = lastDecoding.then(async () => {
    const pixelsMax = pixelLimitForFile(file.size)
    expectPixelsWithin(await headOf(file), pixelsMax)
    const decoded = await decodeInWorker({ file, pixelsMax }, signal)
    // Scaling fails where the page may not read a canvas.
    return (await shrinkPicture(decoded).catch(() => undefined))?.content ?? decoded
  })
  lastDecoding = decoding.then(
    () => {},
    () => {},
  )
  return decoding
}

function decodeInWorker(job: HeicJob, signal: AbortSignal | undefined): Promise<Blob> {
  const timeout = AbortSignal.timeout(heicTimeoutMs)
  return runWorker('heic-worker.js', job, signal ? AbortSignal.any([signal, timeout]) : timeout)
}

async function headOf(file: Blob): Promise<Uint8Array> {
  return new Uint8Array(await file.slice(0, heicHeadBytes).arrayBuffer())
}

/** Checks every `ispe` box, each of which states the size of a picture, a tile or a thumbnail. */
function expectPixelsWithin(head: Uint8Array, pixelsMax: number): void {
  const view = new DataView(head.buffer)
  // Latin-1 maps each byte to one character. The type is followed by a version and flags of zero.
  const boxes = [...new TextDecoder('latin1').decode(head).matchAll(/ispe\0{4}.{8}/gs)]
  if (boxes.length === 0) throw new Error('This picture states no size.')
  if (boxes.some(({ index }) => view.getUint32(index + 8) * view.getUint32(index + 12) > pixelsMax))
    throw new Error('This picture has too many pixels.')
}
