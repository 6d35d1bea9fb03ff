/** Finds web addresses in a message with linkify-it. The page loads this module on demand. */
import { LinkifyIt, REBuilder } from 'linkify-it'
import tlds from 'tlds' with { type: 'json' }
import { unspacedScript } from '../../../proto/basics/unspaced-scripts.js'

export interface WebAddress {
  readonly start: number
  readonly end: number
  /** The text from `start` to `end`, with `https://` before it if it has no scheme. */
  readonly url: string
}

/** Lets a path continue over the punctuation within words and titles, as in `/wiki/Bose–Einstein`. */
class Patterns extends REBuilder {
  override get_path_extra(): RegExp {
    return new RegExp(`[–‐’·・§׳״־་](?=_|${this.get_pseudo_letter().source})|`)
  }
}

// `maxLength` exceeds the length of a message, because a truncated link would lead to another address.
const linkifier = new LinkifyIt({
  fuzzyLink: true,
  tlds,
  maxLength: 100_000,
  rebuilder: new Patterns(),
})
  .add('ftp:', null)
  .add('mailto:', null)
  .add('//', null)
  .add('www.', {
    // Unlike an address without `www.`, this one may have a port and any top-level domain.
    validate(text, position, { re }) {
      const pattern = re.get_relative_proto_validator()
      pattern.lastIndex = position
      return pattern.exec(text)?.[0].length ?? 0
    },
  })

/** Characters that end an address: full-width punctuation, emoji, and invisible ones that could disguise it. */
const separators =
  /\p{Extended_Pictographic}\ufe0f|["`\p{Emoji_Presentation}\p{Bidi_Control}\u200b\ufeff\u2060-\u2065\u3000-\u3003\u3008-\u301f\uff01\uff08\uff09\uff0c\uff0e\uff1a\uff1b\uff1f\uff5e\uff61-\uff64]/gu
const wordAfterHost = new RegExp(
  String.raw`(https?://[\w.-]+\.[a-z]{2,}(?::\d+)?)(${unspacedScript})(?!\p{L}*\.\p{L})`,
  'giu',
)
const addressOrAdjacentText = new RegExp(
  String.raw`((?:https?://|\.[a-z]{2,24}(?::\d+)?/)\S*)|${unspacedScript}|\S(?=https?://)|[^\0-\x7f](?=www\.)`,
  'giu',
)

/** Returns a text of the same length with spaces around the addresses, which linkify-it needs to find their ends. */
function separateAddresses(text: string): string {
  const blank = (part: string): string => ' '.repeat(part.length)
  return (
    text
      .replace(separators, blank)
      .replace(wordAfterHost, (_, host: string, letter: string) => host + blank(letter))
      .replace(addressOrAdjacentText, (found, address?: string) => address ?? blank(found))
      // The library reads surrogate pairs several times as slowly as other letters.
      .replace(/[\ud800-\udfff]/g, 'é')
      // Browsers accept underscores in a subdomain, and linkify-it does not.
      .replace(/:\/\/[\w.-]+\.(?=\w)/g, (host) => host.replaceAll('_', 'x'))
  )
}

const familiarDomain = /^(?:\p{Ll}{2}|com|org|net|edu|gov|info|biz|dev|xyz)$/u
/** Country domains that are also file extensions, or words after a full stop that lacks its space. */
const ambiguousDomain =
  /^(?:ac|ai|am|as|bz|cc|do|id|im|in|is|it|md|me|mk|ml|mm|mo|my|no|pl|pm|ps|py|rs|sh|so|tf|to)$/
const fileExtension = /^(?:java|md|mov|py|zip)$/

/** Whether a match without a scheme or `www.` is an address, unlike `notes.md`, `photo.zip` and `user.name`. */
function isLikelyAddress(shown: string): boolean {
  const [host = ''] = shown.split(/[/?#]/, 1)
  // A mix of scripts or a symbol can imitate a known host.
  if (!/^(?:[\p{sc=Latin}\d.-]+|\P{sc=Latin}+)$/u.test(host)) return false
  const domain = host.slice(host.lastIndexOf('.') + 1)
  if (shown[host.length] === '/') return !fileExtension.test(domain.toLowerCase())
  return familiarDomain.test(domain) && !ambiguousDomain.test(domain)
}

export function findWebAddresses(text: string): readonly WebAddress[] {
  const separated = separateAddresses(text)
  return (linkifier.match(separated) ?? []).flatMap(({ schema, index: start, lastIndex }) => {
    let end = lastIndex
    while (/[.,;:!?*]/.test(text.charAt(end - 1))) end--
    const shown = text.slice(start, end)
    const hasScheme = schema.startsWith('http')
    const url = hasScheme ? shown : `https://${shown}`
    // In `https://bank.example@evil.example`, the first host is only a user name.
    const isUserName = /^(?::[^\s/@]{0,100})?@/.test(separated.slice(lastIndex))
    const continuesPathOrEmail =
      !hasScheme && /[@/\\]$|\w[.-]$/.test(text.slice(Math.max(0, start - 2), start))
    if (isUserName || continuesPathOrEmail || !URL.canParse(url)) return []
    return hasScheme || /^www\..+\./i.test(shown) || isLikelyAddress(shown)
      ? { start, end, url }
      : []
  })
}
