/** Parses the names that the user types, and explains in the active language why one is invalid. */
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

/**
 * Extracts the name from input: `bob` from `@Bob`, or from a pasted link to a chat with bob. The result is not
 * validated.
 */
export function nameIn(typed: string): string {
  const conversation = linkIn(typed)?.conversation
  return conversation?.startsWith('@') ? conversation.slice(1) : meantName(typed)
}

/** Splits a typed list into names. */
export function namesIn(typed = ''): string[] {
  return typed
    .split(/[\s,;、，；]+/)
    .filter((name) => name !== '')
    .map(nameIn)
}

/**
 * Returns the error text for a name that is still being typed. Faults that further typing could fix are not reported.
 */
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
 * Returns `name` if it could be an existing user's name. It uses the widest grammar, because the federation may have
 * allowed other names in the past.
 * @throws Error with a translated explanation if no user can have this name.
 */
export function expectPerson(name: string): string {
  const fault = findNameFault(name, widestNameGrammar)
  if (fault === undefined) return name
  throw new Error(
    faultOf(name, defaultNameGrammar) ?? words.value.nameFault(fault, widestNameGrammar),
  )
}

/** Returns whether a pasted link belongs to another federation, where the same name may be a different person. */
export function isElsewhere(typed: string, federationId: Uint8Array): boolean {
  const invite = linkIn(typed)?.invite
  if (invite === undefined) return false
  try {
    return !equalBytes(parseInvite(invite).federationId, federationId)
  } catch {
    // The invite is truncated, so only the name in the link is used.
    return false
  }
}
