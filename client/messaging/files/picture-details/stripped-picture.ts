/** A picture without its metadata, as the strippers in this folder return it. */
export interface StrippedPicture {
  /** The remaining byte ranges, in order. */
  readonly parts: readonly Uint8Array[]
  /** The offset at which the picture ends in the input. Phones append videos and further pictures after it. */
  readonly end: number
}

export function asciiAt(content: Uint8Array, from: number, length: number): string {
  return String.fromCharCode(...content.subarray(from, from + length))
}
