/** How large the picture of a profile is: sharp in a list and on a card, and small enough for one message. */
import { ClientError } from '../../core/errors.js'
import { barePicture } from '../../messaging/content/profile-picture.js'

/** In pixels. What is still too large at one length is drawn at the next. */
const sides = [192, 128, 64]
/** Of 1. */
const qualities = [0.85, 0.7, 0.5]

/** @param draw gives a JPEG of so many pixels a side @returns the largest and best one that fits */
export async function fittingPicture(
  draw: (side: number, quality: number) => Promise<Uint8Array>,
): Promise<Uint8Array> {
  for (const side of sides) {
    for (const quality of qualities) {
      const bare = barePicture(await draw(side, quality))
      if (bare !== undefined) return bare
    }
  }
  throw new ClientError('invalid-input', { code: 'picture-too-large' })
}

export function noPicture(cause: unknown): ClientError {
  return new ClientError('invalid-input', { code: 'picture-unreadable' }, {}, { cause })
}
