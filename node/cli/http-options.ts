/** Turns the `--http…` options into the address and access rules of the HTTP server. */

import { createSecureContext } from 'node:tls'
import type { ListenAddress } from '../../client/platform/files/listen-address.js'
import { readPassphraseFile } from '../../client/platform/files/passphrase-file.js'
import { readTextFile } from '../../client/platform/files/text-file.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { quoteTruncated } from '../../proto/basics/truncate.js'
import type { HttpConfig, TlsConfig } from '../http/config.js'
import { httpTokenLengthMin, pemBytesMax } from './limits.js'
import type { OptionName } from './option-specs.js'
import { type CliOptions, UsageError, withFileUsageErrors } from './options.js'

const loopbackHost = '127.0.0.1'
const tokenHint = 'To create a token, run: openssl rand -hex 24'

/**
 * Returns the configuration of the HTTP server, or undefined without `--http`.
 * @throws UsageError
 */
export function parseHttpOptions(cliOptions: CliOptions): HttpConfig | undefined {
  const address = cliOptions.text('http')
  if (address === undefined) {
    const strayOption = httpOptions.find((name) => cliOptions.has(name))
    if (strayOption === undefined) return undefined
    throw new UsageError(`--${strayOption} needs --http.`)
  }
  const { host, port } = parseListenAddress('http', address)
  const token = readHttpTokenFile(cliOptions)
  const tls = readTlsOptions(cliOptions)
  const isLocalOnly = isLoopback(host)
  if (!isLocalOnly && token === undefined && tls?.clientCa === undefined) {
    throw new UsageError(
      `--http ${address} is open to other machines and must be protected. Add --http-token-file FILE or --http-client-ca FILE. ${tokenHint}`,
    )
  }
  const lookups = cliOptions.flag('http-lookups')
  return { host, port, token, tls, lookups, countersUrl: localMixnetCountersUrl(cliOptions) }
}

/** Returns the URL of a local mixnet's packet counters, which are served next to its nym-api. */
function localMixnetCountersUrl(cliOptions: CliOptions): string | undefined {
  const [apiUrl] = cliOptions.list('mixnet-api') ?? []
  const isLocal = cliOptions.get('mixnet') === 'local' && apiUrl !== undefined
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
export function parseListenAddress(option: OptionName, text: string): ListenAddress {
  const [, bracketed, plain, digits = ''] =
    /^(?:(?:\[([\da-f:.]+)\]|([^:[\]\s/]+)):)?(\d{1,5})$/i.exec(text.trim()) ?? []
  const port = Number(digits)
  if (digits === '' || port > 65_535) {
    const forms = `a port, or an address and a port: 7481, 0.0.0.0:7481 or [::]:7481`
    throw new UsageError(`--${option} must be ${forms}, not ${quoteTruncated(text)}.`)
  }
  return { host: bracketed ?? plain ?? loopbackHost, port }
}

function readHttpTokenFile(cliOptions: CliOptions): string | undefined {
  const path = cliOptions.text('http-token-file')
  if (path === undefined) return undefined
  const { text, fault } = withFileUsageErrors(() => readPassphraseFile(path))
  const token = text?.trim()
  if (token === undefined) throw new UsageError(fault)
  if (/^[\x21-\x7e]+$/.test(token) && token.length >= httpTokenLengthMin) return token
  throw new UsageError(
    `${path}: the first line must be a token of at least ${httpTokenLengthMin} characters without spaces. ${tokenHint}`,
  )
}

function readTlsOptions(cliOptions: CliOptions): TlsConfig | undefined {
  const [cert, key, clientCa] = (['http-tls-cert', 'http-tls-key', 'http-client-ca'] as const).map(
    (name) => readPemFileOfOption(name, cliOptions),
  )
  if (cert === undefined && key === undefined && clientCa === undefined) return undefined
  if (cert !== undefined && key !== undefined) return validateTls({ cert, key, clientCa })
  throw new UsageError('HTTPS needs both --http-tls-cert and --http-tls-key.')
}

function validateTls(tls: TlsConfig): TlsConfig {
  try {
    createSecureContext({ cert: tls.cert, key: tls.key, ca: tls.clientCa })
    return tls
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    const message = `--http-tls-cert, --http-tls-key and --http-client-ca do not match: ${reason}.`
    throw new UsageError(message, { cause })
  }
}

function readPemFileOfOption(
  name: 'http-tls-cert' | 'http-tls-key' | 'http-client-ca',
  cliOptions: CliOptions,
) {
  const path = cliOptions.text(name)
  if (path === undefined) return undefined
  const text = withFileUsageErrors(() =>
    readTextFile(path, { what: `The file ${path}`, bytesMax: pemBytesMax }),
  )
  if (text.includes('-----BEGIN ')) return text
  throw new UsageError(`--${name}: ${path} is not a PEM file. It has no line -----BEGIN …`)
}
