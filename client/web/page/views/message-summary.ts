/** Summarises a message in one line, for places that do not show its file. */
import { type AttachedFile, type Message, stripFormatting } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import { findPollLink } from '../links.js'
import { isolateRightToLeft } from '../text-direction.js'

/**
 * Returns whether a file is a voice message: audio without a file name. Other audio files, such as songs, have a name.
 */
export function isVoiceMessageFile({ type, name }: Pick<AttachedFile, 'type' | 'name'>): boolean {
  return type.startsWith('audio/') && name === ''
}

/** @param namesPictures Whether a picture is called by its file name, if it has one. */
export function messagePreviewText(
  message: Pick<Message, 'text' | 'file'>,
  { namesPictures = false } = {},
): string {
  const { file } = message
  const text = isolateRightToLeft(stripFormatting(message.text))
  const vote = findPollLink(text)
  if (file === undefined)
    return vote ? text.replace(vote, translations.value.chats.secretVote) : text
  const { picture, voice, other } = translations.value.files
  const unnamed = isVoiceMessageFile(file) ? voice : other
  const isPicture = file.type.startsWith('image/') && !(namesPictures && file.name)
  const fileLabel = isPicture ? picture : file.name || unnamed
  return text === '' ? fileLabel : `${fileLabel}: ${text}`
}
