/**
 * A child process that trusts the certificate of a test network. That trust can only be set through the environment of
 * a new process.
 */
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { Inbox, utf8 } from './inbox.js'

const [apiUrl = ''] = process.argv.slice(2)
const inbox = new Inbox()
const carrier = await openNymWasmTransport(
  { apiUrl, forceTls: true, coverTraffic: false, averageHopDelayMs: 0 },
  inbox,
)
await carrier.send(carrier.address, utf8('x'), 0)
await inbox.frame(() => true, 'a message to itself')
process.stdout.write('came back by wss\n')
await carrier.close()
