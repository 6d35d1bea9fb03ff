import { decodeMixPacket, MixPacketError } from '../../../client/mixnet/wire/mix-packet.js'
import { parseAndDecryptFrame, SealError } from '../../../client/mixnet/wire/sealed-frame.js'
import type { PacketOrigin } from '../network/router.js'
import { RequestError } from '../protocol/request-fields.js'
import { parseClientRequest } from '../protocol/requests.js'
import * as responses from '../protocol/responses.js'
import type { ActiveClient } from './active-clients.js'
import { handleClientRequest, WrongRequestError } from './client-requests.js'
import type { Connection, Frame } from './connection.js'
import { publishGatewayEvent } from './gateway-events.js'
import { handleLogin } from './login.js'
import type { SessionDeps, SessionLimits } from './session-deps.js'

/**
 * Serves one client connection, from its first frame until it closes.
 * @param onAdmitted Called once the client has logged in.
 */
export async function serveSession(
  connection: Connection,
  deps: SessionDeps,
  onAdmitted: () => void,
): Promise<void> {
  const login = await handleLogin(connection, deps)
  if (login === undefined) {
    connection.closeGracefully()
    return
  }
  const { answer, ...identity } = login
  const client = { ...identity, connection }
  connection.sendText(answer)
  if (!deps.clients.add(client)) {
    connection.closeGracefully()
    return
  }
  onAdmitted()
  publishGatewayEvent({ kind: 'login', client: client.id })
  serveLoggedInClient(client, deps)
}

function serveLoggedInClient(client: ActiveClient, deps: SessionDeps): void {
  const { connection } = client
  const origin = createInTransitLimiter(connection, deps.limits)
  let failures = 0
  /**
   * Sends an error to the client. Both SDKs stop listening after an error, and tests of an SDK must be able to observe
   * that.
   */
  const refuse = (message: string): void => {
    connection.sendText(responses.error(message))
    failures++
    if (failures >= deps.limits.clientFailuresMax) connection.closeGracefully()
  }
  connection.setFrameHandler((frame: Frame) => {
    if (frame.type === 'binary') chargeAndInjectPacket(client, frame.data, origin, deps, refuse)
    else if (frame.type === 'text')
      handleTextRequest(client, frame.data.toString('utf8'), deps, refuse)
    else if (frame.type === 'end') deps.clients.remove(client)
  })
}

type Refuse = (message: string) => void

function chargeAndInjectPacket(
  { id, key, connection }: ActiveClient,
  frame: Buffer,
  origin: PacketOrigin,
  { counters, bandwidth, router, mixLink }: SessionDeps,
  refuse: Refuse,
): void {
  try {
    const { kind, plaintext } = parseAndDecryptFrame(key, frame)
    const { firstHop, keyRotation, packet } = decodeMixPacket(kind, plaintext)
    const { isEnough, left } = bandwidth.deductIfEnough(id, packet.length)
    if (!isEnough) {
      counters.dropped('out-of-bandwidth')
      connection.sendText(responses.outOfBandwidth(packet.length, left))
      return
    }
    publishGatewayEvent({ kind: 'sent', client: id, bytes: frame.length })
    if (mixLink.isBlocked) counters.dropped('lost')
    else router.sendClientPacketToFirstHop(counters, firstHop.port, { packet, keyRotation, origin })
    connection.sendText(responses.sent(left))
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

function handleTextRequest(
  client: ActiveClient,
  text: string,
  deps: SessionDeps,
  refuse: Refuse,
): void {
  let answer: string
  try {
    answer = handleClientRequest(client, parseClientRequest(text), deps)
  } catch (error) {
    const isUnreadable = error instanceof RequestError
    if (!isUnreadable && !(error instanceof WrongRequestError)) throw error
    deps.counters.dropped('bad-request')
    const prefix = isUnreadable ? 'Provided text request was malformed - ' : ''
    refuse(`${prefix}${error.message}`)
    return
  }
  client.connection.sendText(answer)
}

/**
 * Creates the counter of a client's packets in transit. It applies backpressure to a client that sends faster than the
 * network forwards, without slowing other clients.
 */
function createInTransitLimiter(connection: Connection, limits: SessionLimits): PacketOrigin {
  let packets = 0
  let bytes = 0
  return {
    entered(length) {
      packets++
      bytes += length
      const isFull = packets >= limits.underwayPacketsMax || bytes >= limits.underwayBytesMax
      if (isFull) connection.pauseReading('underway')
    },
    left(length) {
      packets--
      bytes -= length
      const hasDrained =
        packets * 2 <= limits.underwayPacketsMax && bytes * 2 <= limits.underwayBytesMax
      if (hasDrained) connection.resumeReading('underway')
    },
  }
}
