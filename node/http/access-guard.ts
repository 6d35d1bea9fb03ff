/** Access control for the HTTP server: checks the method, host, origin and token of each request. */
import { createHash, timingSafeEqual } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { isLoopback } from '../../proto/basics/loopback.js'
import type { HttpConfig } from './config.js'

export interface HttpRejection {
  readonly status: 401 | 403 | 405 | 421
  readonly sentence: string
  readonly headers?: Readonly<Record<string, string>>
}

export type AccessGuard = (request: {
  readonly method: string
  readonly headers: IncomingHttpHeaders
}) => HttpRejection | undefined

export function createAccessGuard({ token, tls }: Pick<HttpConfig, 'token' | 'tls'>): AccessGuard {
  return ({ method, headers }) => {
    const { host = '', origin, authorization } = headers
    if (method !== 'GET' && method !== 'HEAD') {
      const allow = { allow: 'GET, HEAD' }
      return { status: 405, sentence: 'Only GET requests are allowed.', headers: allow }
    }
    // Prevents DNS rebinding: a website could point its own host name at this machine and then read the responses.
    if (token === undefined && tls?.clientCa === undefined && !isLoopback(host)) {
      return {
        status: 421,
        sentence: 'Only requests from this machine to http://127.0.0.1 are allowed.',
      }
    }
    if (origin !== undefined && hostOf(origin) !== host.toLowerCase()) {
      return { status: 403, sentence: 'Requests from other websites are not allowed.' }
    }
    if (token === undefined || equalInConstantTime(extractToken(authorization), token))
      return undefined
    const challenge = { 'www-authenticate': 'Basic realm="Rookery node", charset="UTF-8"' }
    const sentence = 'Authentication required: send the token as password or bearer token.'
    return { status: 401, sentence, headers: challenge }
  }
}

function hostOf(origin: string): string | undefined {
  return URL.canParse(origin) ? new URL(origin).host : undefined
}

/**
 * Extracts the token from an Authorization header. Programs send it as a bearer token, and browsers as the Basic
 * password with any user name.
 */
function extractToken(authorization = ''): string {
  const [, scheme = '', value = ''] = /^(\w+) +(.+)$/.exec(authorization) ?? []
  if (scheme.toLowerCase() === 'bearer') return value
  if (scheme.toLowerCase() !== 'basic') return ''
  const pair = Buffer.from(value, 'base64').toString()
  return pair.slice(pair.indexOf(':') + 1)
}

/** Compares two strings in constant time, so that timing reveals nothing about either. */
function equalInConstantTime(one: string, other: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(one), digest(other))
}
