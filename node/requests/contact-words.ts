/**
 * Handles ContactWords, with which a device uploads its name's contact tokens, so that contacts' messages get their
 * reserved space. See docs/protocol/messages.md, "Contact tokens".
 *
 * Refusals: `no-session`, `not-ready`, `not-home`, `busy`.
 */
import { notHome } from '../mailboxes/home-node.js'
import { expectSession, type Handler } from './context.js'

export const answerContactWords: Handler<'contact-words'> = async (parts, asked, { words }) => {
  const { name, device } = expectSession(parts, asked)
  const { home } = parts.messages
  if (!home.isHomeOf(home.registration(name)))
    throw notHome('This node is not a home node of this name.')
  return { kind: 'contact-words', ...(await home.leaveWords(name, device, words)) }
}
