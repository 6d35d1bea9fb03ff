/** Turns the `--http…` options into the address and access rules of the HTTP server. */

import { createSecureContext } from 'node:tls'
import { readPassphraseFile } from '../../client/platform/files/passphrase-file.js'
import type { ServedPlace } from '../../client/platform/files/ports.js'
import { readText } from '../../client/platform/files/text-file.js'
import { quoted } from '../../proto/basics/brief.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import type { HttpChoice, TlsChoice } from '../http/choice.js'
import { type Chosen, contentOf, type OptionName, UsageError } from './options.js'

const ownHost = '127.0.0.1'
/** The minimum length of the access token. Shorter tokens can be guessed. */
const tokenLengthMin = 16
const pemBytesMax = 1_048_576
const howToMake = 'To create a token, run: openssl rand -hex 24'

/**
 * Returns the configuration of the HTTP server, or undefined without `--http`.
 * @throws UsageError
 */
export function httpChoice(chosen: Chosen): HttpChoice | undefined {
  const place = chosen.text('http')
  if (place === undefined) {
    const odd = httpOptions.find((name) => chosen.has(name))
    if (odd === undefined) return undefined
    throw new UsageError(`--${odd} needs --http.`)
  }
  const { host, port } = placeOf('http', place)
  const token = tokenOf(chosen)
  const tls = tlsOf(chosen)
  const isOwn = isLoopback(host)
  if (!isOwn && token === undefined && tls?.clientCa === undefined) {
    throw new UsageError(
      `--http ${place} is open to other machines and must be protected. Add --http-token-file FILE or --http-client-ca FILE. ${howToMake}`,
    )
  }
  const lookups = chosen.flag('http-lookups')
  return { host, port, token, tls, lookups, countersUrl: countersUrlOf(chosen) }
}

/** Returns the URL of a local mixnet's packet counters, which are served next to its nym-api. */
function countersUrlOf(chosen: Chosen): string | undefined {
  const [apiUrl] = chosen.list('mixnet-api') ?? []
  const isLocal = chosen.get('mixnet') === 'local' && apiUrl !== undefined
  return isLocal ? new URL('/counters', apiUrl).href : undefined
}

const httpOptions = [
  ...(['http-token-file', 'http-tls-cert', 'http-tls-key', 'http-client-ca'] as const),
  'http-lookups',
] as const

/**
 * Parses `PORT` or `HOST:PORT`. The host defaults to 127.0.0.1.
 * @throws UsageError
 */
export function placeOf(option: OptionName, text: string): ServedPlace {
  const [, bracketed, plain, digits = ''] =
    /^(?:(?:\[([\da-f:.]+)\]|([^:[\]\s/]+)):)?(\d{1,5})$/i.exec(text.trim()) ?? []
  const port = Number(digits)
  if (digits === '' || port > 65_535) {
    const forms = `a port, or an address and a port: 7481, 0.0.0.0:7481 or [::]:7481`
    throw new UsageError(`--${option} must be ${forms}, not ${quoted(text)}.`)
  }
  return { host: bracketed ?? plain ?? ownHost, port }
}

function tokenOf(chosen: Chosen): string | undefined {
  const path = chosen.text('http-token-file')
  if (path === undefined) return undefined
  const { text, fault } = contentOf(() => readPassphraseFile(path))
  const token = text?.trim()
  if (token === undefined) throw new UsageError(fault)
  if (/^[\x21-\x7e]+$/.test(token) && token.length >= tokenLengthMin) return token
  throw new UsageError(
    `${path}: the first line must be a token of at least ${tokenLengthMin} characters without spaces. ${howToMake}`,
  )
}

function tlsOf(chosen: Chosen): TlsChoice | undefined {
  const [cert, key, clientCa] = (['http-tls-cert', 'http-tls-key', 'http-client-ca'] as const).map(
    (name) => pemOf(name, chosen),
  )
  if (cert === undefined && key === undefined && clientCa === undefined) return undefined
  if (cert !== undefined && key !== undefined) return expectFitting({ cert, key, clientCa })
  throw new UsageError('HTTPS needs both --http-tls-cert and --http-tls-key.')
}

function expectFitting(tls: TlsChoice): TlsChoice {
  try {
    createSecureContext({ cert: tls.cert, key: tls.key, ca: tls.clientCa })
    return tls
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    const sentence = `--http-tls-cert, --http-tls-key and --http-client-ca do not match: ${reason}.`
    throw new UsageError(sentence, { cause })
  }
}

function pemOf(name: 'http-tls-cert' | 'http-tls-key' | 'http-client-ca', chosen: Chosen) {
  const path = chosen.text(name)
  if (path === undefined) return undefined
  const text = contentOf(() => readText(path, { what: `The file ${path}`, bytesMax: pemBytesMax }))
  if (text.includes('-----BEGIN ')) return text
  throw new UsageError(`--${name}: ${path} is not a PEM file. It has no line -----BEGIN …`)
}
