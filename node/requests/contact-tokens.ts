/**
 * Handles ContactWords, with which a device uploads its name's contact tokens, so that contacts' messages get their
 * reserved space. See docs/protocol/messages.md, "Contact tokens".
 *
 * Refusals: `no-session`, `not-ready`, `not-home`, `busy`.
 */

import type { ContactToken, ContactTokensAnswer } from '../../proto/requests/contact-tokens.js'
import { notHomeError } from '../mailboxes/home-node.js'
import { type Handler, type HandlerDeps, type RequestContext, requireSession } from './context.js'

export const answerContactWords: Handler<'contact-words'> = (deps, request, { words }) =>
  exchangeContactTokens(deps, request, words)

/** Stores the tokens of the sender's session, and returns those that are valid now. */
export async function exchangeContactTokens(
  deps: HandlerDeps,
  request: RequestContext,
  words: readonly ContactToken[],
): Promise<ContactTokensAnswer> {
  const { name, device } = requireSession(deps, request)
  const { home } = deps.messages
  if (!home.isHomeOf(home.registration(name)))
    throw notHomeError('This node is not a home node of this name.')
  return { kind: 'contact-words', ...(await home.storeContactTokens(name, device, words)) }
}
