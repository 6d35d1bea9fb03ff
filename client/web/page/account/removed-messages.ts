import type { RookeryEvent } from '../../../library/browser.js'

/** Identifies messages that must no longer be shown. */
export interface RemovedMessages {
  readonly conversation: string
  /** Absent if the whole conversation was deleted. */
  readonly key?: string
}

/** Returns the messages that an event reports as deleted or expired, if any. */
export function messagesRemovedBy(event: RookeryEvent): RemovedMessages | undefined {
  if (event.kind === 'message-removed' || event.kind === 'conversation-deleted') return event
  const isDeleted = event.kind === 'message-changed' && event.message.note === 'deleted'
  return isDeleted ? event.message : undefined
}
