import { type Conversation, displayTitleOf } from '../../../library/browser.js'
import { notesTranslations } from '../i18n/notes-translations.js'

/** Returns the title of a chat in the user's language. */
export function chatTitleOf(conversation: Conversation): string {
  return conversation.isNotes ? notesTranslations.value.title : displayTitleOf(conversation)
}
