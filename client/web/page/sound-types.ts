/** Which recordings the page plays, by what they hold. */
import { mediaTypeOf } from '../../library/browser.js'

const played = ['audio/webm', 'audio/ogg', 'audio/mp4', 'audio/mpeg', 'audio/wav']

/** @param parts at least the first one whole @returns undefined: the page does not play it */
export function soundOf(parts: readonly Uint8Array<ArrayBuffer>[]): Blob | undefined {
  const [head] = parts
  const type = head && mediaTypeOf(head)
  return type !== undefined && played.includes(type) ? new Blob([...parts], { type }) : undefined
}
