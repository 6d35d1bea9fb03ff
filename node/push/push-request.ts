/**
 * Sends one push notification by Web Push (RFC 8030). The message is empty, so it reveals only that something is
 * waiting.
 */
import { request as requestByHttp } from 'node:http'
import { request as requestByHttps } from 'node:https'
import { classifyPushAddress, createPublicLookup } from './allowed-addresses.js'
import type { PushKey } from './push-key.js'
import { pushRequestTimeoutMs, pushTtlSeconds } from './settings.js'

/** The operator's configuration for sending push notifications. */
export interface PushConfig {
  /** The contact address that push services are given for this node: a `mailto:` or https URL. */
  readonly contact: string
  /** The origins of additional push services. They may be at any address, including a private one. */
  readonly services: readonly string[]
}

/**
 * The result of a push request:
 * - `taken`: the push service accepted it, and notifies the browser as soon as the device is online.
 * - `gone`: the address is no longer valid.
 * - `failed`: a later attempt may succeed.
 */
export type PushOutcome = 'taken' | 'gone' | 'failed'

/** All notifications share one topic, so that a new one replaces an undelivered one. */
const topic = 'news'

/**
 * Sends an empty push notification to an address.
 * @param closing Aborts the request, which then counts as `failed`.
 */
export async function sendEmptyPushNotification(
  address: string,
  key: PushKey,
  config: PushConfig,
  closing: AbortSignal,
): Promise<PushOutcome> {
  const service = classifyPushAddress(address, config.services)
  // The address was accepted while the operator had configured a push service that is no longer allowed.
  if (service === undefined) return 'gone'
  // Imported on demand, because most nodes never need it.
  const { generateRequestDetails } = await import('web-push')
  const { headers } = generateRequestDetails({ endpoint: address }, null, {
    vapidDetails: {
      subject: config.contact,
      publicKey: Buffer.from(key.publicKey).toString('base64url'),
      privateKey: Buffer.from(key.privateKey).toString('base64url'),
    },
    TTL: pushTtlSeconds,
    urgency: 'high',
    topic,
  })
  return new Promise((resolve) => {
    if (closing.aborted) return resolve('failed')
    const send = new URL(address).protocol === 'https:' ? requestByHttps : requestByHttp
    const request = send(address, {
      method: 'POST',
      headers,
      // Keep no connection open. Redirects are not followed, and count like any other status.
      agent: false,
      ...(service === 'public' && { lookup: createPublicLookup() }),
    })
    request.on('response', ({ statusCode = 0 }) => {
      resolve(outcomeOfHttpStatus(statusCode))
      // The body of the response is not read.
      request.destroy()
    })
    request.on('error', () => resolve('failed'))
    const abort = () => request.destroy()
    const timeout = setTimeout(abort, pushRequestTimeoutMs)
    // Not `AbortSignal.any`: a signal that lives as long as the node would retain memory for every request.
    closing.addEventListener('abort', abort)
    // If a service switches protocols, neither `response` nor `error` is emitted.
    request.on('close', () => {
      clearTimeout(timeout)
      closing.removeEventListener('abort', abort)
      resolve('failed')
    })
    request.end()
  })
}

function outcomeOfHttpStatus(status: number): PushOutcome {
  if (status === 404 || status === 410) return 'gone'
  return status >= 200 && status < 300 ? 'taken' : 'failed'
}
