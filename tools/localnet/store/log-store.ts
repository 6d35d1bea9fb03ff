import type {
  BandwidthAllowance,
  GatewayStore,
  RegisteredClient,
  StoreLimits,
} from '../gateway/gateway-store.js'
import type { Clock } from '../network/counters.js'
import { AppendLog, type LiveRecord } from './append-log.js'
import { type ClientTable, createClientTable } from './client-table.js'
import { createQueueIndex, type QueueIndex } from './queue-index.js'

/** The location of a queued message: in memory until it has been written, and then only at an offset in the file. */
interface MessageLocation {
  message: Buffer | undefined
  offset: number
}

/**
 * The record types of a gateway's log. Numbers are big-endian, sizes are in bytes, and `client` has 32 bytes.
 *
 * - 1 registered: client, key (32)
 * - 2 forgotten: client
 * - 3 queued: client, sequence (8), time in milliseconds (8), message
 * - 4 delivered: client, last delivered sequence (8)
 * - 5 authenticated: client, time in seconds (8)
 * - 6 bandwidth: client, remaining bytes (8), expiry in milliseconds (8)
 */
const registered = 1
const forgotten = 2
const queued = 3
const delivered = 4
const authenticated = 5
const bandwidth = 6
const messageStart = 1 + 32 + 8 + 8

/** The approximate size of all records that describe one client. */
const registrationBytes = 180
/** A client's bandwidth is logged again each time it has used this many bytes. */
const bandwidthStepBytes = 512 * 1024

/** Logs smaller than this are not worth compacting. */
const rewriteBytesMin = 4 * 1024 * 1024

/** The current state that the log's records add up to. */
interface LogState {
  readonly clients: ClientTable
  readonly index: QueueIndex<MessageLocation>
  /** The sequence number of the newest message. */
  sequence: number
}

/**
 * Opens a gateway store that is backed by a log file. The clients and the index of messages are held in memory, and the
 * messages themselves only in the file.
 * @throws if the file cannot be read or is not such a log
 */
export async function openLogStore(
  path: string,
  limits: StoreLimits,
  clock: Clock,
  onFault: (error: Error) => void,
): Promise<GatewayStore> {
  const clients = createClientTable(limits.clientsMax)
  const index = createQueueIndex<MessageLocation>(limits)
  const state: LogState = { clients, index, sequence: 0 }
  const log: AppendLog = await AppendLog.open({
    path,
    onRecord: (body, offset) => applyRecordToState(state, body, offset),
    liveRecords: () => recordsToKeepOnCompaction(state, log),
    shouldRewrite: (bytes) => bytes > rewriteBytesMin && bytes > 2 * estimateLiveBytes(state),
    onFault,
  })
  const write = (record: Buffer): Promise<void> =>
    new Promise((resolve, reject) => log.append(record, () => resolve(), reject))
  const forget = (client: string): void => {
    clients.delete(client)
    index.removeThrough(client, Number.MAX_SAFE_INTEGER)
    log.append(encodeRecord(forgotten, client, emptyBody), () => {})
  }

  return {
    registration: clients.get,
    clients: clients.clients,
    clientCount: clients.size,
    async register(client, key, mayForget) {
      const fault = log.fault
      if (fault !== undefined) throw fault
      const evicted = clients.findClientToEvict(client, mayForget)
      if (evicted !== undefined) forget(evicted)
      await write(encodeRecord(registered, client, key))
      clients.setKey(client, key)
    },
    async setAuthenticated(client, timestampSeconds) {
      clients.setAuthenticated(client, timestampSeconds)
      await write(encodeRecord(authenticated, client, encodeUint64(timestampSeconds)))
    },
    setBandwidth(client, next) {
      const before = clients.get(client)?.bandwidth
      if (before === undefined) return
      clients.setBandwidth(client, next)
      const isMinorChange =
        before.endsAtMs === next.endsAtMs &&
        wholeBandwidthStepsOf(before) === wholeBandwidthStepsOf(next)
      if (!isMinorChange) log.append(encodeBandwidth(client, next), () => {})
    },
    forget,
    async forgetAll() {
      for (const client of [...clients.clients(), ...index.clients()]) forget(client)
      // Records are written in order, so once this dummy record is durable, all earlier ones are too.
      await write(encodeRecord(forgotten, dummyClientId, emptyBody))
    },
    enqueue(client, message, durable) {
      if (log.fault !== undefined || !index.fits(client, message.length)) return false
      const sequence = ++state.sequence
      const atMs = clock()
      const location: MessageLocation = { message: Buffer.from(message), offset: 0 }
      index.add(client, { sequence, atMs, length: message.length, body: location })
      log.append(encodeMessage(client, sequence, atMs, message), (offset) => {
        location.offset = offset + messageStart
        location.message = undefined
        durable()
      })
      return true
    },
    peek(client, max) {
      try {
        return index.oldest(client, max).map(({ sequence, length, body }) => ({
          sequence,
          message: body.message ?? log.read(body.offset, length),
        }))
      } catch (error) {
        // The messages stay queued, and a later read may succeed.
        onFault(error as Error)
        return []
      }
    },
    removeThrough(client, through) {
      if (index.removeThrough(client, through) === 0) return
      log.append(encodeRecord(delivered, client, encodeUint64(through)), () => {})
    },
    totals: index.totals,
    // Expiry is not logged, because the same messages expire again after a restart.
    expire: () => index.expire(clock() - limits.messageAgeMsMax),
    close: () => log.close(),
  }
}

function applyRecordToState(state: LogState, body: Buffer, offset: number): void {
  const { clients, index } = state
  const client = body.toString('hex', 1, 33)
  const number = (at: number): number => Number(body.readBigUInt64BE(at))
  if (body[0] === registered) clients.setKey(client, body.subarray(33, 65))
  else if (body[0] === forgotten) {
    clients.delete(client)
    index.removeThrough(client, Number.MAX_SAFE_INTEGER)
  } else if (body[0] === queued) {
    state.sequence = Math.max(state.sequence, number(33))
    const location = { message: undefined, offset: offset + messageStart }
    const length = body.length - messageStart
    index.add(client, { sequence: number(33), atMs: number(41), length, body: location })
  } else if (body[0] === delivered) index.removeThrough(client, number(33))
  else if (body[0] === authenticated) clients.setAuthenticated(client, number(33))
  else if (body[0] === bandwidth) {
    clients.setBandwidth(client, { bytes: number(33), endsAtMs: number(41) })
  }
}

function* recordsToKeepOnCompaction(
  { clients, index }: LogState,
  log: AppendLog,
): Generator<LiveRecord> {
  for (const [client, registration] of clients.all()) {
    for (const body of encodeRegistration(client, registration)) {
      yield { body: () => body, moved: () => {} }
    }
  }
  for (const [client, { sequence, atMs, length, body: location }] of [...index.all()]) {
    // This message is not written yet, and will be appended to the new file.
    if (location.message !== undefined) continue
    yield {
      body: () => encodeMessage(client, sequence, atMs, log.read(location.offset, length)),
      moved: (offset) => {
        location.offset = offset + messageStart
      },
    }
  }
}

/** Estimates the size of the log after compaction. */
function estimateLiveBytes({ clients, index }: LogState): number {
  const { messages, bytes } = index.totals()
  return bytes + messages * 64 + clients.size() * registrationBytes
}

const emptyBody = Buffer.alloc(0)
/** A client id that cannot belong to a real client, because an all-zero identity cannot sign. */
const dummyClientId = '00'.repeat(32)

function wholeBandwidthStepsOf({ bytes }: BandwidthAllowance): number {
  return Math.floor(bytes / bandwidthStepBytes)
}

function encodeRegistration(client: string, registration: RegisteredClient): Buffer[] {
  const { key, authenticatedAtSeconds, bandwidth: left } = registration
  return [
    encodeRecord(registered, client, key),
    encodeRecord(authenticated, client, encodeUint64(authenticatedAtSeconds)),
    encodeBandwidth(client, left),
  ]
}

function encodeBandwidth(client: string, { bytes, endsAtMs }: BandwidthAllowance): Buffer {
  const rest = Buffer.concat([encodeUint64(bytes), encodeUint64(endsAtMs)])
  return encodeRecord(bandwidth, client, rest)
}

function encodeRecord(kind: number, client: string, rest: Buffer): Buffer {
  return Buffer.concat([Buffer.from([kind]), Buffer.from(client, 'hex'), rest])
}

function encodeMessage(client: string, sequence: number, atMs: number, message: Buffer): Buffer {
  const rest = Buffer.concat([encodeUint64(sequence), encodeUint64(atMs), message])
  return encodeRecord(queued, client, rest)
}

function encodeUint64(value: number): Buffer {
  const bytes = Buffer.alloc(8)
  bytes.writeBigUInt64BE(BigInt(value))
  return bytes
}
