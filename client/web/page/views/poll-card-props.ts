/** The properties that the cards of open and secret polls share. */
import type { RefObject } from 'preact'
import type { Message } from '../../../library/browser.js'
import type { MessageActions } from './use-message-actions.js'

export interface PollCardProps {
  readonly message: Message
  readonly text: string
  readonly ownName: string
  /** Whether the user has accepted this conversation, and so can react and vote. */
  readonly isChangeable: boolean
  readonly actions: RefObject<MessageActions>
}
