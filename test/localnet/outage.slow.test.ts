import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { type Localnet, startLocalnet } from '../../tools/localnet/index.js'
import { until } from '../support/until.js'
import {
  authenticate,
  type ClientKeys,
  claimBandwidth,
  fetchTopology,
  type GatewayConnection,
  messagePacket,
  nextPushed,
  numberedMessage,
  numberOf,
  openConnection,
  packetFrame,
  register,
  type Topology,
} from './protocol-client.js'

const urlOf = ({ gateways }: Localnet, index: number) => gateways[index]?.url ?? ''
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i)

/**
 * Exchanges messages, reconnecting whenever a connection drops, and resends those that have not arrived or were not
 * acknowledged. Acks alone prove nothing, because a gateway acknowledges messages that are then lost with a client's
 * connection. Acks can be lost that way too.
 */
async function stubbornExchange(net: Localnet, topology: Topology, count: number) {
  const missing = new Set(upTo(count))
  const acknowledged = new Set<number>()
  let finished = false
  const connectForEver = async (
    gateway: number,
    keys: ClientKeys | undefined,
    onPushed: (message: Buffer) => void,
    onConnected: (connection: GatewayConnection) => void,
  ): Promise<void> => {
    while (!finished) {
      const connection = await openConnection(urlOf(net, gateway)).catch(() => undefined)
      if (connection === undefined || keys === undefined) continue
      if ((await authenticate(connection, keys)) !== true) continue
      onConnected(connection)
      for (;;) {
        const message = await nextPushed(connection, keys)
        if (message === undefined) break
        onPushed(message)
      }
    }
  }
  const enrol = async (gateway: number) => {
    const connection = await openConnection(urlOf(net, gateway))
    const keys = await register(connection)
    await claimBandwidth(connection)
    connection.socket.terminate()
    return keys
  }
  const sender = await enrol(0)
  const receiver = await enrol(1)
  let live: GatewayConnection | undefined
  const sendAll = () => {
    for (const number of upTo(count)) {
      if (!missing.has(number) && acknowledged.has(number)) continue
      const ackContent = Buffer.alloc(21)
      ackContent.writeUInt32BE(number)
      const { firstPort, packet } = messagePacket({
        topology,
        toGateway: 1,
        to: receiver.identity.rawPublicKey,
        message: numberedMessage(number),
        ackTo: { gateway: 0, client: sender.identity.rawPublicKey },
        ackContent,
      })
      live?.sendBinary(packetFrame(sender, firstPort, packet))
    }
  }
  const lines = [
    connectForEver(
      0,
      sender,
      (ack) => acknowledged.add(ack.readUInt32BE(0)),
      (connection) => {
        live = connection
      },
    ),
    connectForEver(
      1,
      receiver,
      (message) => missing.delete(numberOf(message)),
      () => {},
    ),
  ]
  await until(() => live !== undefined)
  sendAll()
  const again = setInterval(sendAll, 500)
  return {
    missing,
    acknowledged,
    async finish() {
      await until(() => missing.size === 0 && acknowledged.size > 0)
      clearInterval(again)
      finished = true
      await net.close()
      await Promise.all(lines)
    },
  }
}

t.test('traffic resumes after a gateway outage of three seconds', async (t) => {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'localnet-'))
  t.teardown(() => rm(dataDirectory, { recursive: true }))
  const net = await startLocalnet({ dataDirectory })
  t.teardown(() => net.close())
  const exchange = await stubbornExchange(net, await fetchTopology(net), 120)
  for (const gateway of [1, 0]) {
    await until(() => exchange.missing.size < 110)
    await net.stopGateway(gateway)
    await new Promise((resolve) => setTimeout(resolve, 3000))
    await net.startGateway(gateway)
  }
  await exchange.finish()
  t.equal(exchange.missing.size, 0, 'what is sent until it arrives, arrives')
  t.ok(exchange.acknowledged.size > 0, `${exchange.acknowledged.size} of 120 were acknowledged`)
  await t.rejects(net.stopGateway(7), RangeError)
})
