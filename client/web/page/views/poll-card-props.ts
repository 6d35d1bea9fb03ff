/** The properties that the cards of open and secret polls share. */
import type { RefObject } from 'preact'
import type { Message } from '../../../library/browser.js'
import type { MessageActions } from './use-message-actions.js'

export interface PollCardProps {
  readonly message: Message
  readonly text: string
  readonly ownName: string
  /** Whether the reader has accepted who else is here, and can react. */
  readonly isChangeable: boolean
  readonly actions: RefObject<MessageActions>
}
