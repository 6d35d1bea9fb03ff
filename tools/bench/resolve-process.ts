/** `resolve-process API [INVITE]`: resolves a name repeatedly, or without an invite sends messages with the bare SDK. Prints its figures. */
import process from 'node:process'
import { quantile, timed } from './measure.js'

export interface ResolveFigures {
  readonly medianMs: number
  readonly roundTripMs: number
  /** The resident memory after the last call. */
  readonly memoryMiB: number
}

type Calls = Record<'call' | 'roundTrip', () => Promise<unknown>>

const [apiUrl = '', invite] = process.argv.slice(2)

async function openLightClient(given: string): Promise<Calls> {
  const { openNames } = await import('../../client/library/names.js')
  const { client, resolve } = await openNames({ invite: given, mixnet: { kind: 'local', apiUrl } })
  const nodes = await client.nodes()
  return {
    call: () => resolve('shop'),
    roundTrip: () => Promise.all(nodes.map(({ mixnetAddress: node }) => client.ping({ node }))),
  }
}

async function openBareClient(): Promise<Calls> {
  const { connectToLocalMixnet } = await import('../demo/plain-sdk.js')
  let onMessage = (): void => {}
  const client = await connectToLocalMixnet(apiUrl, () => onMessage())
  const call = (): Promise<void> =>
    new Promise((resolve, reject) => {
      onMessage = resolve
      client.send_anonymous_message(new Uint8Array(64), client.selfAddress(), 2).catch(reject)
    })
  return { call, roundTrip: call }
}

const { call, roundTrip } = await (invite ? openLightClient(invite) : openBareClient())
const callsMs: number[] = []
const roundTripsMs: number[] = []
for (let i = 0; i < 30; i++) {
  callsMs.push((await timed(call())).ms)
  roundTripsMs.push((await timed(roundTrip())).ms)
}
const figures: ResolveFigures = {
  medianMs: quantile(callsMs, 0.5),
  roundTripMs: quantile(roundTripsMs, 0.5),
  memoryMiB: process.memoryUsage.rss() / 2 ** 20,
}
process.stdout.write(JSON.stringify(figures), () => process.exit(0))
