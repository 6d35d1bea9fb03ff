/** What somebody means who types a name, and what is wrong with it, in the language of the page. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  defaultNameGrammar,
  findNameFault,
  meantName,
  type NameGrammar,
  parseInvite,
  widestNameGrammar,
} from '../../library/browser.js'
import { words } from './i18n/words.js'
import { linkIn } from './links.js'

/** `bob` of `@Bob`, and of a pasted link to a chat with bob. It may still be no name. */
export function nameIn(typed: string): string {
  const conversation = linkIn(typed)?.conversation
  return conversation?.startsWith('@') ? conversation.slice(1) : meantName(typed)
}

/** Those of a list that somebody types. */
export function namesIn(typed = ''): string[] {
  return typed
    .split(/[\s,;、，；]+/)
    .filter((name) => name !== '')
    .map(nameIn)
}

/** What is wrong with a name, as far as that is sure: whoever types may not have ended. */
export function faultSoFar(name: string, grammar: NameGrammar): string | undefined {
  const fault = findNameFault(name, grammar)
  const isSure = fault !== undefined && fault.kind !== 'short' && fault.kind !== 'end'
  return isSure ? words.value.nameFault(fault, grammar) : undefined
}

export function faultOf(name: string, grammar: NameGrammar): string | undefined {
  const fault = findNameFault(name, grammar)
  return fault && words.value.nameFault(fault, grammar)
}

/**
 * Somebody who may have a name already, whatever names the federation allows now.
 * @throws Error, saying why nobody can have this name
 */
export function expectPerson(name: string): string {
  const fault = findNameFault(name, widestNameGrammar)
  if (fault === undefined) return name
  throw new Error(
    faultOf(name, defaultNameGrammar) ?? words.value.nameFault(fault, widestNameGrammar),
  )
}

/** @returns whether a pasted link is of another federation, where a name may be somebody else */
export function isElsewhere(typed: string, federationId: Uint8Array): boolean {
  const invite = linkIn(typed)?.invite
  if (invite === undefined) return false
  try {
    return !equalBytes(parseInvite(invite).federationId, federationId)
  } catch {
    // Its end is cut off: the name is what counts.
    return false
  }
}
