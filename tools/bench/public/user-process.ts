/** Runs one user of the library, of any version, in a separate process, and counts its requests and their answers. */
import { randomBytes } from 'node:crypto'
import process from 'node:process'
import type { Rookery } from '../../../client/library/index.js'
import { TrafficControl, type TrafficMode } from '../../../client/mixnet/traffic-modes.js'
import type { ClientTransport, TransportEvents } from '../../../client/mixnet/transport.js'
import { decodeResponse } from '../../../proto/requests/requests.js'
import { serveParent } from '../../people/user-process.js'
import { importFrom } from '../../release/installed-release.js'
import { pollUntil } from '../cluster-processes.js'

export interface UserOptions {
  /** The folder of the version to run. */
  readonly folder: string
  readonly invite: string
  readonly apiUrl: string
  readonly gateway: string
  /** The traffic mode. f24a687 has no modes, and ignores this. */
  readonly mode: TrafficMode
}

const timeoutMs = 180_000
const text = 'x'.repeat(100)
const isStored = (state: string): boolean => state === 'stored' || state === 'delivered'
const counts = { requests: 0, answers: 0, pushes: 0 }
let control: TrafficControl
let rookery: Rookery
let fileKey: string | undefined

const calls = {
  /** Connects and registers. */
  async register(name: string, options: UserOptions): Promise<void> {
    control = new TrafficControl(options.mode)
    rookery = await openCountingClient(options)
    await rookery.register(name)
    void trackLatestReceivedFile()
  },
  /** Resolves when a node has stored the message. */
  async send(to: string): Promise<void> {
    control.noteActivity()
    const { state, reason } = await rookery.send(to, text, { timeoutMs })
    if (!isStored(state)) throw new Error(`The message is ${state}: ${reason}`)
  },
  /** Sends a message to all of `names` at once. Returns how many of the messages were stored in time. */
  async sendToEach(names: readonly string[], timeoutMs: number): Promise<number> {
    control.noteActivity()
    const sent = await Promise.allSettled(names.map((to) => rookery.send(to, text, { timeoutMs })))
    return sent.filter((one) => one.status === 'fulfilled' && isStored(one.value.state)).length
  },
  async upload(to: string, bytes: number): Promise<void> {
    control.noteActivity()
    const { upload } = await rookery.sendFile(to, randomBytes(bytes), { timeoutMs })
    if (upload !== undefined) throw new Error(upload.reason ?? 'The upload has not finished.')
  },
  awaitFile: (): Promise<void> =>
    pollUntil(async () => fileKey !== undefined, { msMax: timeoutMs }),
  async download(): Promise<void> {
    control.noteActivity()
    for await (const _ of rookery.fileOf(fileKey ?? '', { timeoutMs }));
  },
  async usage() {
    const { user, system } = process.cpuUsage()
    return {
      ...counts,
      processorMs: (user + system) / 1_000,
      memoryBytes: process.memoryUsage.rss(),
    }
  },
  close: (): Promise<void> => rookery.close(),
}

export type UserCalls = typeof calls

async function trackLatestReceivedFile(): Promise<void> {
  for await (const { key, file } of rookery.messages()) if (file) fileKey = key
}

/** Does what `openRookery` does for an in-memory user, but with transports that count requests and answers. */
async function openCountingClient(options: UserOptions): Promise<Rookery> {
  const [
    { openInPlace, readInvite },
    { createInMemoryStorage },
    { forCommand },
    { nativeCipher },
    carriers,
  ] = await Promise.all([
    importFrom<typeof import('../../../client/library/homes/open-in-place.js')>(
      options,
      'client/library/homes/open-in-place.js',
    ),
    importFrom<typeof import('../../../client/library/homes/storage-location.js')>(
      options,
      'client/library/homes/storage-location.js',
    ),
    importFrom<typeof import('../../../client/library/homes/mixnet.js')>(
      options,
      'client/library/homes/mixnet.js',
    ),
    importFrom<typeof import('../../../client/store/sealing.js')>(
      options,
      'client/store/sealing.js',
    ),
    importFrom<typeof import('../../../client/mixnet/open-carrier.js')>(
      options,
      'client/mixnet/open-carrier.js',
    ),
  ])
  const { apiUrl, gateway: preferredGateway } = options
  const mixnet = forCommand({ kind: 'nym', apiUrl, preferredGateway }, timeoutMs)
  const openSeparate = carriers.openSeparateCarrier(mixnet)
  const ways = {
    openCarrier: async (events: TransportEvents) =>
      withRequestCounting(
        await carriers.openCarrier(mixnet, withAnswerCounting(events), undefined, control),
      ),
    openSeparateCarrier:
      openSeparate &&
      (async (events: TransportEvents, address: string) =>
        withRequestCounting(await openSeparate(withAnswerCounting(events), address))),
  }
  const parts = {
    place: createInMemoryStorage(nativeCipher),
    ways,
    trafficControl: control,
    options: {},
    settings: {},
  }
  return openInPlace({ ...parts, invite: readInvite(options.invite) })
}

function withRequestCounting<Carrier extends ClientTransport>(carrier: Carrier): Carrier {
  const send = carrier.send.bind(carrier)
  carrier.send = (...message) => {
    counts.requests += 1
    return send(...message)
  }
  return carrier
}

/** Counts incoming answers and pushes. Answers to pings are left out, because they arrive whatever the user does. */
function withAnswerCounting(events: TransportEvents): TransportEvents {
  return {
    ...events,
    onFrame(frame) {
      const { requestId, body } = decodeResponse(frame.bytes)
      if (requestId === undefined) counts.pushes += 1
      else if (body.kind !== 'ping') counts.answers += 1
      events.onFrame(frame)
    },
  }
}

serveParent(calls)
