/** Validates a group link that the user has pasted or opened, before any part of it is displayed. */
import { type GroupLink, parseGroupLink } from '../../../proto/invites/group-link.js'
import { groupTitleLengthMax } from '../../../proto/limits.js'
import { expectShowableText } from './showable.js'

/**
 * Parses a group link and checks that its title is safe to display.
 * @throws RefusedError as `parseGroupLink` does, and if the title has deceptive characters
 */
export function parseShowableGroupLink(federationId: Uint8Array, text: string): GroupLink {
  const link = parseGroupLink(federationId, text)
  expectShowableText(link.title, groupTitleLengthMax, 'line', 'Title')
  return link
}
