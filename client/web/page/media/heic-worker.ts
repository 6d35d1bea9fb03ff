/**
 * The worker that decodes a HEIC picture. libheif is under the LGPL, so it is not bundled: the site serves `libheif.js`
 * and `libheif.wasm` as they were published, and anybody can replace them.
 */
import { bmpOf, type RgbaPixels } from './bmp.js'
import { serveJob } from './run-worker.js'

export interface HeicJob {
  readonly file: Blob
  readonly pixelsMax: number
}

/** A C++ object, with the address that the functions of the C interface take. */
interface Handle {
  readonly $$: { readonly ptr: number }
}

interface HeifImage {
  get_width(): number
  get_height(): number
  display(target: RgbaPixels, done: (filled: RgbaPixels | null) => void): void
}

interface Libheif {
  readonly HEAPU8: Uint8Array
  readonly heif_error_Ok: unknown
  readonly HeifImage: new (image: Handle) => HeifImage
  heif_context_alloc(): Handle
  heif_context_read_from_memory(context: Handle, content: Uint8Array): { readonly code: unknown }
  heif_js_context_get_primary_image_handle(context: Handle): Handle
  _malloc(bytes: number): number
  _heif_context_set_maximum_image_size_limit(context: number, squareSide: number): void
  _heif_image_handle_get_raw_color_profile_size(image: number): number
  _heif_image_handle_get_raw_color_profile(error: number, image: number, target: number): void
}

declare function importScripts(url: string): void
declare function libheif(options: { readonly wasmBinary: ArrayBuffer }): Libheif

/** The size of the struct `heif_error`. */
const errorBytes = 12

serveJob(async ({ file, pixelsMax }: HeicJob): Promise<Blob> => {
  importScripts('libheif.js')
  const heif = libheif({ wasmBinary: await (await fetch('libheif.wasm')).arrayBuffer() })
  const context = heif.heif_context_alloc()
  // The container can understate the size, so libheif also gets the limit for the grids and frames inside.
  heif._heif_context_set_maximum_image_size_limit(context.$$.ptr, Math.sqrt(pixelsMax))
  const content = new Uint8Array(await file.arrayBuffer())
  const { code } = heif.heif_context_read_from_memory(context, content)
  if (code !== heif.heif_error_Ok) throw new Error('This picture is damaged.')
  const handle = heif.heif_js_context_get_primary_image_handle(context)
  const image = new heif.HeifImage(handle)
  const [width, height] = [image.get_width(), image.get_height()]
  if (width * height > pixelsMax) throw new Error('This picture has too many pixels.')
  const pixels = await new Promise<RgbaPixels | null>((resolve, reject) => {
    // `display` decodes in an async function whose errors it does not handle.
    self.onunhandledrejection = (event) => {
      event.preventDefault()
      reject(event.reason)
    }
    image.display({ width, height, data: new Uint8Array(4 * width * height) }, resolve)
  })
  if (pixels === null) throw new Error('This picture cannot be decoded.')
  return bmpOf(pixels, colourProfileOf(heif, handle))
})

/** Returns the ICC profile, if any. An iPhone's photos look pale without it. */
function colourProfileOf(heif: Libheif, { $$: { ptr } }: Handle): Uint8Array<ArrayBuffer> {
  const length = heif._heif_image_handle_get_raw_color_profile_size(ptr)
  if (length === 0) return new Uint8Array()
  const at = heif._malloc(length)
  heif._heif_image_handle_get_raw_color_profile(heif._malloc(errorBytes), ptr, at)
  return heif.HEAPU8.slice(at, at + length)
}
