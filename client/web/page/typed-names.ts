/** Parses the names that the user types, and explains in the active language why one is invalid. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  cleanTypedName,
  defaultNameGrammar,
  findNameFault,
  type NameGrammar,
  parseInvite,
  widestNameGrammar,
} from '../../library/browser.js'
import { nameTranslations } from './i18n/name-translations.js'
import { findChatLink } from './links.js'

/**
 * Extracts the name from input: `bob` from `@Bob`, or from a pasted link to a chat with bob. The result is not
 * validated.
 */
export function parseTypedName(typed: string): string {
  const conversation = findChatLink(typed)?.conversation
  return conversation?.startsWith('@') ? conversation.slice(1) : cleanTypedName(typed)
}

/** Splits a typed list into names. */
export function parseTypedNames(typed = ''): string[] {
  return typed
    .split(/[\s,;、，；]+/)
    .filter((name) => name !== '')
    .map(parseTypedName)
}

/**
 * Returns the error text for a name that is still being typed. Faults that further typing could fix are not reported.
 */
export function partialNameErrorText(name: string, grammar: NameGrammar): string | undefined {
  const fault = findNameFault(name, grammar)
  const isSure = fault !== undefined && fault.kind !== 'short' && fault.kind !== 'end'
  return isSure ? nameTranslations.value.nameFault(fault, grammar) : undefined
}

export function nameErrorText(name: string, grammar: NameGrammar): string | undefined {
  const fault = findNameFault(name, grammar)
  return fault && nameTranslations.value.nameFault(fault, grammar)
}

/**
 * Returns `name` if it could be an existing user's name. It uses the widest grammar, because the federation may have
 * allowed other names in the past.
 * @throws Error with a translated explanation if no user can have this name.
 */
export function requirePossibleName(name: string): string {
  const fault = findNameFault(name, widestNameGrammar)
  if (fault === undefined) return name
  throw new Error(
    nameErrorText(name, defaultNameGrammar) ??
      nameTranslations.value.nameFault(fault, widestNameGrammar),
  )
}

/** Returns whether a pasted link belongs to another federation, where the same name may be a different person. */
export function isLinkToOtherFederation(typed: string, federationId: Uint8Array): boolean {
  const invite = findChatLink(typed)?.invite
  if (invite === undefined) return false
  try {
    return !equalBytes(parseInvite(invite).federationId, federationId)
  } catch {
    // The invite is truncated, so only the name in the link is used.
    return false
  }
}
