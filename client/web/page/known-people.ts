/** Chooses and searches the people whom the contact picker offers. */
import type { Contact, Conversation } from '../../library/browser.js'
import { foldForSearch } from './account/search-matching.js'

/**
 * Returns the people of the user's direct chats in the given order, whether or not they have replied, and then the members
 * of the user's groups. Requests are left out, so that a stranger cannot put a name on the list.
 */
export function knownPeople(
  conversations: readonly Pick<Conversation, 'key' | 'kind' | 'standing' | 'members'>[],
  contacts: ReadonlyMap<string, Pick<Contact, 'isBlocked' | 'suspension'>>,
): string[] {
  const open = conversations.filter(({ standing }) => standing === 'open')
  const direct = open.filter(({ kind }) => kind === 'pair').map(({ key }) => key.slice(1))
  const members = open.flatMap(({ members }) => members).sort()
  return [...new Set([...direct, ...members])].filter((name) => {
    const contact = contacts.get(name)
    return !contact?.isBlocked && contact?.suspension === undefined
  })
}

/** Returns whether `query` occurs in `names`, which holds a person's display name and registered name. */
export function matchesPerson(names: string, query: string): boolean {
  return foldForSearch(names).includes(foldForSearch(query.trim().replace(/^@/, '')))
}

/**
 * Removes the last words of a typed list, with which the user has searched for a person. Otherwise they would count as
 * names, and could add a stranger to a group.
 */
export function withoutSearchFor(names: string, words: readonly string[]): readonly string[] {
  const start = words.findIndex((_, i) => matchesPerson(names, words.slice(i).join(' ')))
  return start === -1 ? words : words.slice(0, start)
}
