/** Links to a chat, with what stands behind their `#`, and to a vote. */
import { normalName } from '../../library/browser.js'

export interface Route {
  /** Key of a conversation: `@alice` for `#/alice`, a number in hex for `#/group/…`. */
  readonly conversation: string | undefined
  /** `rookery:…` */
  readonly invite: string | undefined
  /** `rookery-group:…`: of a group that somebody is to come into. */
  readonly groupLink?: string
}

export function hrefOf(conversation: string | undefined): string {
  if (conversation === undefined) return '#/'
  return conversation.startsWith('@') ? `#/${conversation.slice(1)}` : `#/group/${conversation}`
}

/** Earlier pages show their chats for it. */
export function hrefOfGroupLink(link: string): string {
  return `#/?${link}`
}

export function readRoute(hash: string): Route {
  const text = decoded(hash.replace(/^#/, ''))
  const begin = text.search(/rookery:/i)
  const path = begin === -1 ? text : text.slice(0, begin)
  const [groupLink] = /rookery-group:[a-z2-7]*/i.exec(path) ?? []
  return {
    ...(groupLink && { groupLink }),
    conversation: conversationIn(path),
    invite: begin === -1 ? undefined : text.slice(begin),
  }
}

function conversationIn(path: string): string | undefined {
  const group = /^\/group\/([0-9a-f]+)/.exec(path)?.[1]
  if (group !== undefined) return group
  const name = /^\/([^/?&]+)/.exec(path)?.[1]
  if (name === undefined) return undefined
  try {
    return `@${normalName(name)}`
  } catch {
    return undefined
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** The link to a chat that somebody has pasted, with whatever stands around it. */
export function linkIn(typed: string): Route | undefined {
  const [hash] = /#\/\S+/.exec(typed) ?? []
  return hash === undefined ? undefined : readRoute(hash)
}

/** What of a text is a link to a secret vote. */
export function pollLinkIn(text: string): string | undefined {
  // What is cut off is told to the reader.
  return /rookery-poll:[a-z2-7]{1,58}/.exec(text)?.[0]
}
