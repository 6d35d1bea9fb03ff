/** Types for the dialogs and search results of the chat screen. */

import type { AnchorRect } from './sheet.js'

/** Identifies the dialog that is open over the chat screen. `words` and `check-words` are about the recovery phrase. */
export type Dialog =
  | { readonly kind: 'start' | 'new-group' | 'settings' | 'backup' | 'words' | 'check-words' }
  | { readonly kind: 'person'; readonly name: string }
  | { readonly kind: 'group' | 'delete-chat' | 'lifetime'; readonly conversation: string }
  | { readonly kind: 'join'; readonly link: string }
  | ChatMenuDialog

/** The menu of a chat, which opens beside the pressed element. */
export interface ChatMenuDialog {
  readonly kind: 'chat-menu'
  readonly conversation: string
  readonly title: string
  readonly spot: AnchorRect
}

/** The conversation and position of a search result to scroll to. */
export interface SearchResultPosition {
  readonly conversation: string
  readonly place: number
}
