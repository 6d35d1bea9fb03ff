/** Asks a running local mixnet to simulate a fault. */
import { ClusterError, exitCodes, usageError } from './cluster-error.js'
import { isRecord } from './control-protocol.js'

export type FaultJson = Readonly<Record<string, unknown>>

/**
 * Posts a fault to the mixnet.
 * @param api any URL of the mixnet's nym-api or counters
 * @param request the name of the fault, and its arguments
 * @returns the mixnet's description of what happened
 * @throws ClusterError
 */
export async function injectMixnetFault(api: string, request: FaultJson): Promise<FaultJson> {
  const url = URL.canParse(api) ? new URL('/faults', api) : undefined
  if (url?.protocol !== 'http:') throw usageError(`--api must be an http URL, not ${api}`)
  let response: Response
  try {
    response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(request),
    })
  } catch {
    const sentence = `No mixnet answers at ${api}. Start one: rookery-cluster mixnet`
    throw new ClusterError(sentence, exitCodes.notRunning)
  }
  const answer: unknown = await response.json().catch(() => undefined)
  if (response.ok && isRecord(answer)) return answer
  const message = isRecord(answer) ? String(answer.message) : `it answers ${response.status}`
  if (response.status === 400) throw usageError(`${message}.`)
  throw new ClusterError(`The mixnet at ${api} refused: ${message}`)
}
