/** The code that is bundled and run inside the page of browser.slow.test.ts. */
import { openBrowserCarrier } from '../../client/mixnet/browser-carrier.js'
import { openSeparateBrowserCarrier } from '../../client/mixnet/separate-browser-carrier.js'
import type { ClientTransport, TransportState } from '../../client/mixnet/transport.js'
import { clientCases } from './conformance.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'

export interface PageOptions {
  readonly apiUrl: string
  readonly peerAddress: string
  readonly messageBytesMax: number
  readonly connectTimeoutMs?: number
}

interface Kept {
  readonly asker: ClientTransport
  readonly inbox: Inbox
}

let kept: Kept | undefined

function open(options: PageOptions, inbox: Inbox): Promise<ClientTransport> {
  const { peerAddress, ...asked } = options
  return openBrowserCarrier({ ...asked, workerUrl: 'worker.js', averageHopDelayMs: 0 }, inbox)
}

async function runCase(index: number, options: PageOptions): Promise<void> {
  const { peerAddress, messageBytesMax } = options
  await clientCases[index]?.run({
    open: (events) => open(options, events as Inbox),
    peerAddress,
    messageBytesMax,
  })
}

/** Opens a second transport with the same identity while the first is open, and returns the error code. */
async function openTwice(options: PageOptions): Promise<string> {
  const first = await open(options, new Inbox())
  try {
    return await open(options, new Inbox()).then(
      () => 'opened twice',
      (error: { code: string }) => error.code,
    )
  } finally {
    await first.close()
  }
}

async function keepOpen(options: PageOptions): Promise<string> {
  const inbox = new Inbox()
  const asker = await open(options, inbox)
  kept = { asker, inbox }
  return asker.address
}

async function ask(options: PageOptions, text: string): Promise<string> {
  if (kept === undefined) throw new Error('keepOpen comes first')
  return echoOf(kept, options, text)
}

async function echoOf({ asker, inbox }: Kept, { peerAddress }: PageOptions, text: string) {
  await asker.send(peerAddress, utf8(text), 3)
  const echo = await inbox.frame(
    ({ bytes }) => sameBytes(bytes.subarray(1), utf8(text)),
    `the echo of ${text}`,
  )
  return new TextDecoder().decode(echo.bytes.subarray(1))
}

async function untilState(state: TransportState, from: number): Promise<readonly TransportState[]> {
  await kept?.inbox.state(state, from)
  return kept?.inbox.states ?? []
}

/**
 * Sends a request through a lane of the page's transport, and then through a separate Nym client, for an address that
 * no transport of the page has.
 */
async function askSeparately(options: PageOptions) {
  const { apiUrl } = options
  const open = openSeparateBrowserCarrier({ apiUrl, workerUrl: 'worker.js', averageHopDelayMs: 0 })
  const addresses: string[] = []
  const own = keptAddress()
  for (const [text, address] of Object.entries({
    one: own,
    two: own.replace(/^(.*)\.(.*)@/, '$2.$1@'),
  })) {
    const inbox = new Inbox()
    const asker = await open(inbox, address)
    await echoOf({ asker, inbox }, options, text)
    addresses.push(asker.address)
    await asker.close()
  }
  const databases = (await indexedDB.databases()).map(({ name = '' }) => name)
  return { addresses, databases }
}

function keptAddress(): string {
  return kept?.asker.address ?? ''
}

async function closeKept(): Promise<readonly TransportState[]> {
  await kept?.asker.close()
  return kept?.inbox.states ?? []
}

const pageApi = {
  runCase,
  openTwice,
  keepOpen,
  ask,
  askSeparately,
  keptAddress,
  untilState,
  closeKept,
}
export type PageApi = typeof pageApi
Object.assign(globalThis, { pageApi })
