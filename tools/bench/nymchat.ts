/**
 * Benchmarks a node as a nymCHAT server. The real server, measured through a stand-in for nym-client, handles 25 to 50
 * lookups and 9 to 23 registrations per second.
 *
 * The node is first measured the same way: behind the websocket of a stand-in with an in-memory mixnet, with the
 * stand-in and the clients in a separate process. Then it is measured through the local mixnet. The federation requires
 * no proof of work.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { openNymClientTransport } from '../../client/mixnet/nym-client-transport.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startLocalNode } from '../cluster/local-node.js'
import { startInProcessNode } from './in-process-node.js'
import { createResultRow, type Row } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'
import {
  measureNymchatRates,
  type NymchatRates,
  openNymchatBenchClient,
} from './nymchat-clients.js'
import type { MeasureRequest, StandInMessage } from './nymchat-process.js'
import { createTemporaryFolder } from './temporary-folder.js'

const program = fileURLToPath(new URL('nymchat-process.js', import.meta.url))

/** The best rates measured for the real server, per second. */
const realServer = { lookups: 50, registrations: 23 }
const target = { of: 'ratio', atLeast: 20 } as const

export async function benchNymchat(): Promise<Row[]> {
  const standIn = await measureThroughMemory()
  const mixnet = await measureThroughMixnet()
  const beside = (what: keyof NymchatRates) => ({
    beside: { what: 'per s, the real server at its best', value: realServer[what] },
  })
  return [
    createResultRow(
      'nymCHAT lookups, websocket, no mixnet, 256 clients',
      standIn.lookups,
      'per s',
      {
        ...beside('lookups'),
        target,
      },
    ),
    createResultRow(
      'nymCHAT registrations, the same, no proof of work',
      standIn.registrations,
      'per s',
      {
        ...beside('registrations'),
        target,
      },
    ),
    createResultRow(
      'nymCHAT lookups, local mixnet, 2 clients, 8 each',
      mixnet.lookups,
      'per s',
      beside('lookups'),
    ),
    createResultRow(
      'nymCHAT registrations, the same, no proof of work',
      mixnet.registrations,
      'per s',
      beside('registrations'),
    ),
  ]
}

async function measureThroughMemory(): Promise<NymchatRates> {
  const standIn = fork(program)
  const killAtExit = () => standIn.kill('SIGKILL')
  process.once('exit', killAtExit)
  try {
    const { url } = await waitForChildMessageWith(standIn, 'url')
    const bench = await startInProcessNode((events) => openNymClientTransport({ url }, events))
    try {
      const counts = { lookups: 10_000, registrations: 2_000 }
      standIn.send({ server: bench.node.address, clients: 256, counts } satisfies MeasureRequest)
      return (await waitForChildMessageWith(standIn, 'rates')).rates
    } finally {
      await bench.close()
    }
  } finally {
    process.off('exit', killAtExit)
    standIn.kill()
  }
}

type MessageWith<What extends string> = Extract<StandInMessage, Readonly<Record<What, unknown>>>

/**
 * Waits for the stand-in's next message, which must have the field `what`.
 * @throws Error if a different message arrives, or the process ends
 */
async function waitForChildMessageWith<What extends 'url' | 'rates'>(
  standIn: ChildProcess,
  what: What,
): Promise<MessageWith<What>> {
  const ended = once(standIn, 'exit').then(() => [{ error: 'The stand-in has ended' }])
  const [message] = (await Promise.race([once(standIn, 'message'), ended])) as [StandInMessage]
  if (what in message) return message as MessageWith<What>
  throw new Error('error' in message ? message.error : 'The stand-in tells something else')
}

async function measureThroughMixnet(): Promise<NymchatRates> {
  const closers: (() => Promise<void> | void)[] = []
  try {
    const folder = createTemporaryFolder()
    closers.push(() => folder.remove())
    const { apiUrl, stop } = await startMixnetProcess('--mean-delay-ms', '0')
    closers.push(stop)
    const node = await startLocalNode({
      dataDirectory: join(folder.path, 'node'),
      apiUrl,
      admissionBits: 0,
      logFile: join(folder.path, 'node.log'),
    })
    closers.push(() => node.child.stop())
    const [address = ''] = parseInvite(node.invite).addresses
    const open = () =>
      openNymchatBenchClient(address, async (events) => {
        const settings = { apiUrl, coverTraffic: false, averageHopDelayMs: 0 }
        const carrier = await openNymWasmTransport(settings, events)
        closers.push(() => carrier.close())
        return carrier
      })
    return await measureNymchatRates(
      [await open(), await open()],
      { lookups: 200, registrations: 40 },
      8,
    )
  } finally {
    for (const close of closers.reverse()) await close()
  }
}
