/** Minimal clients of a nymCHAT server, which measure its rates of lookups and registrations. */
import { randomBytes } from 'node:crypto'
import type { ClientTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { nodeP256Signer } from '../../node/keys/signatures.js'
import { clientFrames, parseNonce, parseServerReply } from '../../proto/nymchat/frames.js'
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { p256PrivateKey } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { runAndTimeConcurrentJobs } from './measure.js'

/** A figure for each operation: either a count or a rate per second. */
export interface NymchatRates {
  readonly lookups: number
  readonly registrations: number
}

/**
 * A client connection. nymCHAT responses carry no request id, so each response is matched with the oldest open request.
 */
export interface NymchatBenchClient {
  ask(frame: string): Promise<string>
}

export async function openNymchatBenchClient(
  server: string,
  open: (events: TransportEvents) => Promise<ClientTransport>,
): Promise<NymchatBenchClient> {
  const waiting: ((content: string) => void)[] = []
  const carrier = await open({
    onFrame: ({ bytes }) =>
      waiting.shift()?.(parseServerReply(Buffer.from(bytes).toString()).content),
  })
  return {
    async ask(frame) {
      const answer = new Promise<string>((resolve) => {
        waiting.push(resolve)
      })
      await carrier.send(server, Buffer.from(frame), 10)
      return answer
    },
  }
}

interface OwnerKey {
  readonly signer: Signer
  readonly pem: string
}

function generateOwnerKey(): OwnerKey {
  const signer = nodeP256Signer(p256PrivateKey(new Uint8Array(randomBytes(48))))
  return { signer, pem: pemOfKey(signer.publicKey) }
}

async function register(client: NymchatBenchClient, name: string, owner: OwnerKey): Promise<void> {
  const nonce = parseNonce(await client.ask(clientFrames.register(name, owner.pem)))
  const response = clientFrames.registrationResponse(name, signTextAsDerHex(owner.signer, nonce))
  const outcome = await client.ask(response)
  if (outcome !== 'success') throw new Error(outcome)
}

/**
 * Measures registrations and lookups per second, after a warm-up of a tenth of `counts`. Keys are generated beforehand.
 * Each client has one registration in flight at a time, because a server keeps only one per sender.
 * @param lookupsAtOnce the number of lookups in flight per client
 */
export async function measureNymchatRates(
  clients: readonly NymchatBenchClient[],
  counts: NymchatRates,
  lookupsAtOnce: number,
): Promise<NymchatRates> {
  const idle = [...clients]
  const withIdleClient = async (work: (client: NymchatBenchClient) => Promise<void>) => {
    const client = idle.pop()
    if (client === undefined) throw new Error('no client is idle')
    await work(client)
    idle.push(client)
  }
  const runRegistrations = (prefix: string, count: number) => {
    const owners = Array.from({ length: count }, generateOwnerKey)
    return runAndTimeConcurrentJobs(count, clients.length, (i) =>
      withIdleClient((client) =>
        register(client, `${prefix}${i}`, owners[i] ?? generateOwnerKey()),
      ),
    )
  }
  const runLookups = (count: number) =>
    runAndTimeConcurrentJobs(count, clients.length * lookupsAtOnce, (i) =>
      withIdleClient(async (client) => {
        const content = await client.ask(clientFrames.query(`name${i % counts.registrations}`))
        if (!content.includes('PUBLIC KEY')) throw new Error(content)
      }),
    )
  await runRegistrations('warm', Math.ceil(counts.registrations / 10))
  const registrations = await runRegistrations('name', counts.registrations)
  for (let i = 1; i < lookupsAtOnce; i++) idle.push(...clients)
  await runLookups(Math.ceil(counts.lookups / 10))
  const lookups = await runLookups(counts.lookups)
  return { lookups: lookups.perSecond, registrations: registrations.perSecond }
}
