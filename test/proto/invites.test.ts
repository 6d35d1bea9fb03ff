/** Tests parsing invites as people share them: pasted from other programs, typed, or truncated. */
import t from 'tap'
import { type FederationInvite, formatInvite, parseInvite } from '../../proto/invites/invite.js'
import {
  formatMixnetAddress,
  parsePastedAddress,
  tryParseMixnetAddress,
} from '../../proto/invites/mixnet-address.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'

const federationId = Uint8Array.from({ length: 32 }, (_, i) => i * 7 + 1)
const keyOf = (first: number) => Uint8Array.from({ length: 32 }, (_, i) => (first + i * 37) % 256)
/** The keys of the first address have 44 characters, and those of the others 43. */
const addresses = [250, 9, 0].map((first) => {
  return formatMixnetAddress([keyOf(first), keyOf(first + 1), keyOf(first)])
})
const invites = [1, 2, 3].map((count) => ({ federationId, addresses: addresses.slice(0, count) }))

/** Wraps text into lines, as mail clients and terminals do. */
const inLines = (text: string, width: number, between = '\n') =>
  text.match(new RegExp(`.{1,${width}}`, 'g'))?.join(between) ?? ''

const pastes: readonly (readonly [how: string, paste: (invite: string) => string])[] = [
  ['as it is', (one) => one],
  ['with space round it', (one) => `  ${one}\r\n`],
  ['in lines', (one) => inLines(one, 76)],
  ['in lines of Windows', (one) => inLines(one, 64, '\r\n')],
  ['in lines that are moved in', (one) => inLines(one, 60, '\n    ')],
  ['in a mail that is quoted', (one) => `> ${inLines(one, 70, '\n> ')}\n> see you`],
  ['in lines that became spaces', (one) => inLines(one, 76, ' ')],
  ['with a line for each address', (one) => one.replaceAll(',', ',\n')],
  ['with a space behind each comma', (one) => one.replaceAll(',', ', ')],
  ['in "quotes"', (one) => `"${one}"`],
  ["in 'quotes'", (one) => `'${one}'`],
  ['in “quotes”', (one) => `“${one}”`],
  ['in „quotes“', (one) => `„${one}“`],
  ['in ‹quotes›', (one) => `‹${one}›`],
  ['in «quotes»', (one) => `« ${one} »`],
  ['in <brackets>', (one) => `<${one}>`],
  ['in `backticks`', (one) => `\`${one}\``],
  ['as a link in Markdown', (one) => `[join](${one})`],
  ['as a link in a page', (one) => `<p><a href="${one}">Join us</a></p>`],
  ['with slashes', (one) => one.replace('rookery:', 'rookery://')],
  ['in capital letters', (one) => one.replace('rookery:', 'Rookery:')],
  ['with capital hex digits', (one) => one.replace(/[0-9a-f]{64}/, (id) => id.toUpperCase())],
  ['with what nobody sees', (one) => `\ufeff${one.slice(0, 30)}\u200b${one.slice(30)}\u200e`],
  ['with soft hyphens', (one) => inLines(one, 20, '\u00ad')],
  ['in wide letters', (one) => one.replace(':', '：').replace('@', '＠')],
  ['with a full stop', (one) => `${one}.`],
  ['with a comma', (one) => `${one}, and`],
  ['in a sentence', (one) => `Join us at Rookery: ${one} see you`],
  ['with a letter behind it', (one) => `${one} a friend`],
  ['in a letter', (one) => `Hi,\n\n${one}\n\nA big hug`],
  ['behind # of a page', (one) => `https://community.example/#${one}`],
  [
    'as a browser copies it',
    (one) => `https://x/#${one.replaceAll('@', '%40').replaceAll(',', '%2C')}`,
  ],
]

t.test('finds a long or short invite in any pasted text', async (t) => {
  for (const invite of invites) {
    const short = formatShortInvite(invite) ?? ''
    for (const text of [formatInvite(invite), short, short.toLowerCase()]) {
      for (const [how, paste] of pastes) {
        t.strictSame(parseInvite(paste(text)), invite, `${text.slice(0, 12)}… ${how}`)
      }
    }
  }
})

t.test(
  'the short form uses only capitals and digits for QR codes, and detects typos',
  async (t) => {
    const [invite = { federationId, addresses }] = invites
    const short = formatShortInvite(invite) ?? ''
    t.match(short, /^ROOKERY:[A-Z2-7]{212}$/)
    // Computed independently with Python's base64 and hashlib.
    t.equal(short.slice(0, 40), 'ROOKERY:AEAQQDYWDUSCWMRZIBDU4VK4MNVHC6D7')
    for (let at = 'ROOKERY:'.length; at < short.length; at++) {
      const slip = short.slice(0, at) + (short[at] === 'A' ? 'B' : 'A') + short.slice(at + 1)
      t.throws(() => parseInvite(slip), { code: 'malformed', message: /cut off or has a typo/ })
    }
    const letters = short.slice('ROOKERY:'.length)
    const alike = letters.replaceAll('O', '0').replaceAll('I', '1').replaceAll('B', '8')
    t.strictSame(parseInvite(`rookery:${alike}`), invite, 'digits that look like letters')
    t.equal(formatShortInvite({ federationId, addresses: ['a.b@c'] }), undefined)
  },
)

t.test('reports a truncated invite as cut off, wherever it ends', async (t) => {
  const [one, two] = invites.map(formatInvite) as [string, string]
  const told = /cut off|shortened/
  for (const text of [one, formatShortInvite(invites[0] as FederationInvite) ?? '']) {
    // In the long form, a missing last character of a key may be undetectable.
    const lastTold = text === one ? text.length - 1 : text.length
    for (let length = 12; length < lastTold; length++) {
      if (length - 'rookery:'.length >= 64 && text === one && length < 105) continue
      t.throws(() => parseInvite(text.slice(0, length)), { message: told }, `${length}`)
    }
  }
  t.throws(() => parseInvite(two.slice(0, -50)), { message: told }, 'in the second address')
  t.throws(() => parseInvite(`${one.slice(0, 16)}…`), { message: /shortened: dots/ })
  t.throws(() => parseInvite(`rookery-device:ann@${'ab'.repeat(33)}.12345678`), {
    message: /is a device code/,
  })
  t.throws(() => parseInvite('rookery: a place for names'), { code: 'malformed' })
})

t.test('refuses very long input quickly, with a short error message', async (t) => {
  for (const text of ['rookery:'.repeat(50_000), `rookery:${'a '.repeat(500_000)}`]) {
    t.throws(() => parseInvite(text), { code: 'malformed', message: /^.{1,300}$/s })
  }
  t.throws(() => parseInvite(`rookery:${' '.repeat(1_000_000)}`), { code: 'malformed' })
})

t.test('parses typed and pasted mixnet addresses', async (t) => {
  for (const address of addresses) {
    const keys = tryParseMixnetAddress(address)
    t.equal(keys && formatMixnetAddress(keys), address)
    for (const text of [` ${address}\n`, `"${address}"`, `‹${address}›`, inLines(address, 60)]) {
      t.equal(parsePastedAddress(text), address)
    }
    t.equal(parsePastedAddress(address.slice(0, 100)), undefined)
  }
  t.equal(parsePastedAddress(''), undefined)
})
