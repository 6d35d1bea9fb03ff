/** The public calls that prepare pictures for `sendFile` in a page. Each loads its code on first use. */
import type { ShrunkPicture } from './shrink-picture.js'

/**
 * Whether this browser now lets the page read what it has drawn. Tor Browser and Firefox with `privacy.resistFingerprinting`
 * return scrambled pixels unless the user has allowed it for the site. The invisible noise of other browsers does not count.
 */
export async function canReadCanvas(): Promise<boolean> {
  const { probeCanvas } = await import('./read-canvas.js')
  return probeCanvas()
}

/**
 * Scales a picture down so that recipients download it without being asked, and makes its preview. The result has no metadata.
 * An animation keeps its size, so that it still moves.
 * @throws ClientError `invalid-input` if the metadata of an animation cannot be removed
 * @throws DOMException if the browser cannot decode the file as a picture. Its name is `NotAllowedError` if the file is a picture
 *   but `canReadCanvas` is false: send the original then
 */
export async function shrinkPicture(file: Blob): Promise<ShrunkPicture> {
  const { shrinkPictureWithPreview } = await import('./shrink-picture.js')
  return shrinkPictureWithPreview(file)
}

/**
 * Returns a file as `sendFile` would send it: a picture loses its metadata, such as the location, and other files are unchanged.
 * @throws ClientError `invalid-input` if the metadata of a picture cannot be removed
 */
export async function withoutMetadata(content: Uint8Array): Promise<Uint8Array> {
  const { stripMetadata } = await import('../../messaging/files/picture-details/strip-metadata.js')
  return stripMetadata(content)
}

/**
 * Makes a profile picture for `profiles.set`: crops a square from the centre of a picture, and scales it down. The
 * result has no metadata, such as the location or the camera. Where `canReadCanvas` is false, the file must already be a
 * square, upright JPEG of at most 512 pixels a side and 10 KB.
 * @throws ClientError `invalid-input` if the browser cannot read the file as a picture, or cannot scale it
 */
export async function smallPicture(file: Blob): Promise<Uint8Array> {
  return (await import('./small-picture.js')).makeProfilePicture(file)
}
