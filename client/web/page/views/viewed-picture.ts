/** The picture that the user has opened at full size. */
import { signal } from '@preact/signals'

export interface ViewedPicture {
  readonly content: Blob
  /** The file name under which the picture is saved. */
  readonly name: string
  /** The key of its message. */
  readonly key: string
}

export const viewedPicture = signal<ViewedPicture | undefined>(undefined)
