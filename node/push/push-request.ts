/** One ring, as Web Push (RFC 8030) has it: an empty message, which says nothing but that there is something. */
import { request as requestByHttp } from 'node:http'
import { request as requestByHttps } from 'node:https'
import type { PushKey } from './push-key.js'
import { publicLookup, pushServiceOf } from './push-services.js'

/** How this node rings, as its operator has chosen. */
export interface PushChoice {
  /** Whom the makers of browsers can turn to: `mailto:` or https. */
  readonly contact: string
  /** Origins of further push services, wherever they are. */
  readonly services: readonly string[]
}

/**
 * taken: the maker rings the page, as soon as its device is online. gone: nobody is there any more. failed: it may work later.
 */
export type PushOutcome = 'taken' | 'gone' | 'failed'

/** For the whole of a ring, from the name's lookup to the answer. */
const answerMsMax = 15_000
/** A phone that is off for longer is opened before it matters. */
const keptSeconds = 24 * 3_600
/** A ring takes the place of one that was not delivered yet. */
const topic = 'news'

/** @param closing ends it as failed */
export async function pushTo(
  address: string,
  key: PushKey,
  choice: PushChoice,
  closing: AbortSignal,
): Promise<PushOutcome> {
  const service = pushServiceOf(address, choice.services)
  // It was taken when the operator had named another one.
  if (service === undefined) return 'gone'
  // Most nodes never need it.
  const { generateRequestDetails } = await import('web-push')
  const { headers } = generateRequestDetails({ endpoint: address }, null, {
    vapidDetails: {
      subject: choice.contact,
      publicKey: Buffer.from(key.publicKey).toString('base64url'),
      privateKey: Buffer.from(key.privateKey).toString('base64url'),
    },
    TTL: keptSeconds,
    urgency: 'high',
    topic,
  })
  return new Promise((resolve) => {
    if (closing.aborted) return resolve('failed')
    const send = new URL(address).protocol === 'https:' ? requestByHttps : requestByHttp
    const asked = send(address, {
      method: 'POST',
      headers,
      // Nothing is kept open, and a redirect is an answer like others.
      agent: false,
      ...(service === 'public' && { lookup: publicLookup() }),
    })
    asked.on('response', ({ statusCode = 0 }) => {
      resolve(outcomeOf(statusCode))
      // What else it says is not read.
      asked.destroy()
    })
    asked.on('error', () => resolve('failed'))
    const giveUp = () => asked.destroy()
    const late = setTimeout(giveUp, answerMsMax)
    // Not by AbortSignal.any: a signal that lives as long as the node would keep something of each ring.
    closing.addEventListener('abort', giveUp)
    // There is neither answer nor error when a service switches protocols.
    asked.on('close', () => {
      clearTimeout(late)
      closing.removeEventListener('abort', giveUp)
      resolve('failed')
    })
    asked.end()
  })
}

function outcomeOf(status: number): PushOutcome {
  if (status === 404 || status === 410) return 'gone'
  return status >= 200 && status < 300 ? 'taken' : 'failed'
}
