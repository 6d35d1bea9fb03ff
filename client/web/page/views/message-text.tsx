/** Renders the text of a message: formatting becomes elements, URLs become links, and a long text is collapsed. */

import { signal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import { parseFormatting, type TextSpan } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import { findChatLink } from '../links.js'
import { textDirectionOf } from '../text-direction.js'
import type { WebAddress } from '../web-addresses.js'

const collapsedLength = 1_200
const collapsedLines = 16

/** Undefined until the module has loaded. Meanwhile, addresses are shown as text. */
const addressFinder = signal<((text: string) => readonly WebAddress[]) | undefined>(undefined)

function loadAddressFinder(): void {
  if (addressFinder.peek() !== undefined) return
  import('../web-addresses.js').then(
    ({ findWebAddresses }) => {
      addressFinder.value = findWebAddresses
    },
    // The next message that is shown tries again.
    () => {},
  )
}

interface LinkedSpan extends TextSpan {
  readonly addresses: readonly WebAddress[]
}

interface MessageTextProps {
  readonly text: string
  /** The other members of the group. Only mentions of them and of the user are highlighted. */
  readonly members?: readonly string[] | undefined
  readonly ownName?: string
}

export function CollapsibleMessageText({ text, members, ownName }: MessageTextProps) {
  const [isOpen, setOpen] = useState(false)
  const { more, less } = translations.value.talk
  useEffect(loadAddressFinder, [])
  const find = addressFinder.value
  // The text is parsed before it is cut, so that a style or a link that crosses the cut keeps its meaning.
  const spans = useMemo(
    () =>
      parseFormatting(text).map((span) => ({
        ...span,
        addresses: find && !span.isCode ? find(span.text) : [],
      })),
    [text, find],
  )
  const shortLength = collapsedLengthOf(spans)
  const isLong = shortLength < textOf(spans).length
  const isCut = isLong && !isOpen
  const render = (span: LinkedSpan): ComponentChildren => {
    const { text, mention = '' } = span
    const isMember = members !== undefined && (mention === ownName || members.includes(mention))
    let content: ComponentChildren
    if (span.isCode)
      content = (
        <code dir="ltr" class={span.isBlock && 'block'}>
          {text}
        </code>
      )
    else if (!isMember) content = linkify(text, span.addresses)
    else content = <bdi class={mention === ownName ? 'mention own' : 'mention'}>{text}</bdi>
    if (span.isStruck) content = <s>{content}</s>
    if (span.isItalic) content = <em>{content}</em>
    return span.isBold ? <strong>{content}</strong> : content
  }
  return (
    <>
      <p class={isOnlyEmoji(text) ? 'text large' : 'text'} dir={textDirectionOf(text)}>
        {(isCut ? cutSpans(spans, shortLength) : spans).map(render)}
        {isCut && '…'}
      </p>
      {isLong && (
        <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? less : more}
        </button>
      )}
    </>
  )
}

function textOf(spans: readonly TextSpan[]): string {
  return spans.map((span) => span.text).join('')
}

/** Returns how many characters the collapsed view shows. A code block begins and ends a line without any line break. */
export function collapsedLengthOf(spans: readonly TextSpan[]): number {
  const surplus = spans.filter((span) => span.isBlock)[collapsedLines / 2]
  const shown = surplus === undefined ? spans : spans.slice(0, spans.indexOf(surplus))
  return truncateForCollapsedView(textOf(shown)).length
}

function cutSpans(spans: readonly LinkedSpan[], length: number): readonly LinkedSpan[] {
  let left = length
  return spans.flatMap((span) => {
    const text = span.text.slice(0, left)
    left -= text.length
    return text === '' ? [] : { ...span, text }
  })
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

/** @param text The text in which the addresses were found, or its beginning. */
export function linkify(text: string, addresses: readonly WebAddress[]): (string | JSX.Element)[] {
  const parts: (string | JSX.Element)[] = []
  let from = 0
  for (const { start, end, url } of addresses) {
    if (start >= text.length) break
    parts.push(text.slice(from, start))
    parts.push(
      <a
        key={start}
        dir="ltr"
        href={url}
        target={isLinkToThisPage(url) ? '' : '_blank'}
        rel="noopener noreferrer"
      >
        {text.slice(start, end)}
      </a>,
    )
    from = end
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

function isOnlyEmoji(text: string): boolean {
  const isPlain = /[^\p{Extended_Pictographic}\p{Emoji_Component}\s]|[\d#*]/u.test(text)
  return text.length <= 24 && !isPlain
}
