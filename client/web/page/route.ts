/** The route in the page's URL: the open conversation, and any invite to a federation. */
import { type Signal, signal } from '@preact/signals'
import { conversationHrefOf, parseRoute, type Route } from './links.js'

export const route: Signal<Route> = signal(parseRoute(location.hash))

addEventListener('hashchange', () => {
  route.value = parseRoute(location.hash)
})

export function navigateToConversation(conversation: string | undefined): void {
  location.hash = conversationHrefOf(conversation)
}
