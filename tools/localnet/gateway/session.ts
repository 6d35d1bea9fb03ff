import type { Origin } from '../network/router.js'
import { decodeMixPacket, MixPacketError } from '../protocol/mix-packet.js'
import { RequestError } from '../protocol/request-fields.js'
import { parseClientRequest } from '../protocol/requests.js'
import * as responses from '../protocol/responses.js'
import { openFrame, SealError } from '../protocol/sealed-frame.js'
import type { ActiveClient } from './active-clients.js'
import { answerRequest, WrongRequestError } from './client-requests.js'
import type { Connection, Frame } from './connection.js'
import { admit } from './entrance.js'
import type { SessionLimits, SessionParts } from './gateway-parts.js'
import { publishGatewayEvent } from './gateway-view.js'

/**
 * Serves one client connection, from its first frame until it closes.
 * @param onAdmitted Called once the client has logged in.
 */
export async function serveSession(
  connection: Connection,
  parts: SessionParts,
  onAdmitted: () => void,
): Promise<void> {
  const admission = await admit(connection, parts)
  if (admission === undefined) {
    connection.hangUp()
    return
  }
  const { answer, ...identity } = admission
  const client = { ...identity, connection }
  connection.say(answer)
  if (!parts.clients.add(client)) {
    connection.hangUp()
    return
  }
  onAdmitted()
  publishGatewayEvent({ kind: 'login', client: client.id })
  serveClient(client, parts)
}

function serveClient(client: ActiveClient, parts: SessionParts): void {
  const { connection } = client
  const origin = createOrigin(connection, parts.limits)
  let failures = 0
  /**
   * Sends an error to the client. Both SDKs stop listening after an error, and tests of an SDK must be able to observe
   * that.
   */
  const refuse = (message: string): void => {
    connection.say(responses.error(message))
    failures++
    if (failures >= parts.limits.clientFailuresMax) connection.hangUp()
  }
  connection.listen((frame: Frame) => {
    if (frame.type === 'binary') onPacket(client, frame.data, origin, parts, refuse)
    else if (frame.type === 'text') onText(client, frame.data.toString('utf8'), parts, refuse)
    else if (frame.type === 'end') parts.clients.remove(client)
  })
}

type Refuse = (message: string) => void

function onPacket(
  { id, key, connection }: ActiveClient,
  frame: Buffer,
  origin: Origin,
  { counters, bandwidth, router }: SessionParts,
  refuse: Refuse,
): void {
  try {
    const { kind, plaintext } = openFrame(key, frame)
    const { firstHop, keyRotation, packet } = decodeMixPacket(kind, plaintext)
    const { isEnough, left } = bandwidth.use(id, packet.length)
    if (!isEnough) {
      counters.dropped('out-of-bandwidth')
      connection.say(responses.outOfBandwidth(packet.length, left))
      return
    }
    publishGatewayEvent({ kind: 'sent', client: id, bytes: frame.length })
    router.inject(counters, firstHop.port, { packet, keyRotation, origin })
    connection.say(responses.sent(left))
  } catch (error) {
    const prefix = 'Provided binary request was malformed -'
    if (error instanceof SealError) {
      counters.dropped('bad-frame')
      refuse(`${prefix} ${error.message}`)
    } else if (error instanceof MixPacketError) {
      counters.dropped('bad-mix-packet')
      refuse(`${prefix} failed to serialise created sphinx packet: ${error.message}`)
    } else throw error
  }
}

function onText(client: ActiveClient, text: string, parts: SessionParts, refuse: Refuse): void {
  let answer: string
  try {
    answer = answerRequest(client, parseClientRequest(text), parts)
  } catch (error) {
    const isUnreadable = error instanceof RequestError
    if (!isUnreadable && !(error instanceof WrongRequestError)) throw error
    parts.counters.dropped('bad-request')
    const prefix = isUnreadable ? 'Provided text request was malformed - ' : ''
    refuse(`${prefix}${error.message}`)
    return
  }
  client.connection.say(answer)
}

/**
 * Creates the counter of a client's packets in transit. It applies backpressure to a client that sends faster than the
 * network forwards, without slowing other clients.
 */
function createOrigin(connection: Connection, limits: SessionLimits): Origin {
  let packets = 0
  let bytes = 0
  return {
    entered(length) {
      packets++
      bytes += length
      const isFull = packets >= limits.underwayPacketsMax || bytes >= limits.underwayBytesMax
      if (isFull) connection.hold('underway')
    },
    left(length) {
      packets--
      bytes -= length
      const isRoomy =
        packets * 2 <= limits.underwayPacketsMax && bytes * 2 <= limits.underwayBytesMax
      if (isRoomy) connection.release('underway')
    },
  }
}
