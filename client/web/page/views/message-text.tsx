/** Renders the text of a message: URLs become links, and a long text is collapsed. */

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import { translations } from '../i18n/translations.js'
import { findChatLink } from '../links.js'

const collapsedLength = 1_200
const collapsedLines = 16
/**
 * Matches a URL: `https://…`, or `www.…` with one more dot if it does not continue a word or address. Full-width
 * punctuation ends it, since Chinese and Japanese have no spaces after punctuation. So do emoji, and invisible
 * characters that could disguise an address.
 */
const urlPattern =
  /(?:https?:\/\/|(?<![\w@/.:-])www\.(?=[^\s.]+\.[^\s.]))[^\s<>"`\p{Emoji_Presentation}\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\u3000-\u3003\u3008-\u301f\uff01\uff08\uff09\uff0c\uff0e\uff1a\uff1b\uff1f\uff5e\uff61-\uff64]+/giu

export function CollapsibleMessageText({ text }: { readonly text: string }) {
  const [isOpen, setOpen] = useState(false)
  const { more, less } = translations.value.talk
  const short = truncateForCollapsedView(text)
  const isLong = short.length < text.length
  return (
    <>
      <p class={isOnlyEmoji(text) ? 'text large' : 'text'} dir="auto">
        {linkify(isLong && !isOpen ? `${short}…` : text)}
      </p>
      {isLong && (
        <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? less : more}
        </button>
      )}
    </>
  )
}

function truncateForCollapsedView(text: string): string {
  const lines = text.split('\n')
  const few = lines.length > collapsedLines ? lines.slice(0, collapsedLines).join('\n') : text
  if (few.length <= collapsedLength) return few
  // The text is cut at a space if its second half has one.
  const cut = truncateEnd(few, collapsedLength)
  const space = cut.lastIndexOf(' ')
  return space < collapsedLength / 2 ? cut : cut.slice(0, space)
}

export function linkify(text: string): (string | JSX.Element)[] {
  const parts: (string | JSX.Element)[] = []
  let from = 0
  for (const { 0: found, index } of text.matchAll(urlPattern)) {
    const shown = stripTrailingPunctuation(found)
    const url = /^www\./i.test(shown) ? `https://${shown}` : shown
    if (!URL.canParse(url)) continue
    parts.push(text.slice(from, index))
    parts.push(
      <a
        key={index}
        href={url}
        target={isLinkToThisPage(url) ? '' : '_blank'}
        rel="noopener noreferrer"
      >
        {shown}
      </a>,
    )
    from = index + shown.length
  }
  parts.push(text.slice(from))
  return parts
}

/**
 * Returns whether a URL leads to a chat on this page. Such a link opens in this tab, because a second tab could not
 * open the home.
 */
function isLinkToThisPage(url: string): boolean {
  const { location } = globalThis
  if (location === undefined || findChatLink(url)?.invite !== undefined) return false
  return url.startsWith(`${location.origin}${location.pathname}#/`)
}

/**
 * Strips trailing punctuation and unmatched closing brackets from a URL: `(see https://example.org/a_(b)).` links to
 * `…/a_(b)`.
 */
export function stripTrailingPunctuation(url: string): string {
  const plain = url.replace(/[.,;:!?'*_»“”‘’…،؛؟۔।]+$/u, '')
  const opening = brackets[plain.at(-1) ?? '']
  const isUnmatched =
    opening !== undefined && plain.split(plain.at(-1) ?? '').length > plain.split(opening).length
  return isUnmatched ? stripTrailingPunctuation(plain.slice(0, -1)) : plain
}

/** Maps each closing bracket to its opening bracket. */
const brackets: Readonly<Record<string, string>> = { ')': '(', ']': '[', '}': '{' }

function isOnlyEmoji(text: string): boolean {
  const isPlain = /[^\p{Extended_Pictographic}\p{Emoji_Component}\s]|[\d#*]/u.test(text)
  return text.length <= 24 && !isPlain
}
