/** Types for the dialogs and search results of the chat screen. */

import type { Message } from '../../../library/browser.js'
import type { AnchorRect } from './sheet.js'

/** Identifies the dialog that is open over the chat screen. `words` and `check-words` are about the recovery phrase. */
export type Dialog =
  | { readonly kind: 'start' | 'new-group' | 'backup' | 'words' | 'check-words' }
  | { readonly kind: 'settings'; readonly section?: SettingsSection }
  | { readonly kind: 'person'; readonly name: string }
  | { readonly kind: 'group' | 'delete-chat' | 'lifetime'; readonly conversation: string }
  | { readonly kind: 'join'; readonly link: string }
  | ({ readonly kind: 'abuse-report' } & AbuseReportSubject)
  | ChatMenuDialog

export type SettingsSection = 'general' | 'profile' | 'devices' | 'security' | 'advanced'

/** The person whom the user reports, and the message from whose menu the report was started, if any. */
export interface AbuseReportSubject {
  readonly name: string
  readonly message?: Message
}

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
