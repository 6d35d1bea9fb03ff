/** Tests moving a node to another gateway: its responses at each address, its state on disk, and automatic moves. */
import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { base58 } from '@scure/base'
import t from 'tap'
import { createMemoryNetwork, type MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { CarrierError, type ServerTransport } from '../../client/mixnet/transport.js'
import type { MoveProgress } from '../../node/addresses/connect-new-gateway.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { NodeSettings } from '../../node/settings.js'
import { type NodeOptions, type RunningNode, startNode } from '../../node/start-node.js'
import {
  decodeResponse,
  encodeRequest,
  type Purpose,
  type RequestBody,
  type ResponseBody,
  sessionSigningBytes,
} from '../../proto/requests/requests.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, nodeOptions, testClock } from './support/node.js'

const dayMs = 86_400_000
const hello = { kind: 'hello', versions: [1], knownEpoch: undefined } as const
const list = { kind: 'presence', after: undefined } as const
const newKey = () => base58.encode(randomBytes(32))
const gatewayOf = (address: string) => address.split('@')[1] ?? ''
const identitiesIn = (directory: string) =>
  readdirSync(directory).filter((name) => name.startsWith('mixnet-identity'))

/** Sets up a data directory, a clock that the test advances, and gateways that can fail independently. */
function place(t: CleanUp) {
  const directory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory: directory, admissionBits: 0, quarantineMs: 0 })
  const clock = testClock()
  const startMs = clock()
  const gateways = new Map<string, MemoryNetwork>()
  const at = (gateway: string) => {
    const known = gateways.get(gateway) ?? createMemoryNetwork({ seed: gateways.size + 1 })
    gateways.set(gateway, known)
    return known
  }
  const refused = new Set<string>()
  const tellListing = new Map<string, (isListed: boolean) => void>()
  const openCarrier: NodeOptions['openCarrier'] = async (
    events,
    identity,
    { gateway = 'first' },
  ) => {
    const kept = await identity.load()
    const wanted = kept === undefined ? gateway : gatewayOf(new TextDecoder().decode(kept))
    if (refused.has(wanted)) throw new CarrierError('disconnected', 'the gateway is gone')
    const network = at(wanted)
    const carrier = await network.open(events, identity)
    // The memory network gives each address its own gateway.
    gateways.set(gatewayOf(carrier.address), network)
    tellListing.set(carrier.address, (isListed) => events.onListing?.(isListed))
    return carrier
  }
  const quick = { sweepMs: 10, loopProbeMs: 50, loopProbePatienceMs: 100, newGatewayMs: 600_000 }
  return {
    directory,
    clock,
    at,
    refused,
    /** Sets whether nym-api lists the gateway of an address. */
    list(address: string, isListed: boolean) {
      tellListing.get(address)?.(isListed)
    },
    async start(settings: Partial<NodeSettings> = {}, more: Partial<NodeOptions> = {}) {
      const elapsedMs = () => clock() - startMs
      const node = await startNode({
        ...nodeOptions(directory, { settings: { ...quick, ...settings }, clock, elapsedMs }),
        openCarrier,
        chooseGateway: async (wish) => wish,
        ...more,
      })
      t.teardown(() => node.close())
      return node
    },
  }
}

const move = (
  node: RunningNode,
  gateway: string,
  keepDays = 30,
  onProgress: (progress: MoveProgress) => void = () => undefined,
) =>
  askOperatorJson(node.paths.operatorSocket, 'move', { gateway, keepDays }, (progress) =>
    onProgress(progress as MoveProgress),
  )

/** Fast-forwards the clock until `holds` returns true. */
async function passing(clock: ReturnType<typeof testClock>, holds: () => boolean): Promise<void> {
  while (!holds()) {
    clock.advance(30_000)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}

/** A client that sends requests to a given address of the node. */
class Visitor {
  readonly pushed: ResponseBody[] = []
  #carrier: ServerTransport | undefined
  #onAnswer: (body: ResponseBody) => void = () => undefined

  static async open(t: CleanUp, network: MemoryNetwork): Promise<Visitor> {
    const visitor = new Visitor()
    visitor.#carrier = await network.open({
      onFrame({ bytes }) {
        const { requestId, body } = decodeResponse(bytes)
        if (requestId === undefined) visitor.pushed.push(body)
        else visitor.#onAnswer(body)
      },
    })
    t.teardown(() => visitor.#carrier?.close())
    return visitor
  }

  async ask(address: string, body: RequestBody): Promise<ResponseBody> {
    const answer = new Promise<ResponseBody>((resolve) => {
      this.#onAnswer = resolve
    })
    await this.#carrier?.send(address, encodeRequest({ id: randomBytes(16), body }), 10)
    return answer
  }

  async login(node: RunningNode, address: string, name: string, device: Signer): Promise<void> {
    const purpose: Purpose = 'login'
    const { challenge } = expectKind(
      await this.ask(address, { kind: 'challenge', purpose }),
      'challenge',
    )
    const proof = { name, device: device.publicKey, challenge }
    const message = sessionSigningBytes(purpose, node.federationId, node.nodeKey, proof)
    const body = { kind: purpose, ...proof, signature: device.sign(message) } as const
    expectKind(await this.ask(address, body), 'login')
  }
}

t.test('serves both addresses, and the old one points to the new one', async (t) => {
  const { clock, at, directory, start } = place(t)
  const node = await start()
  const old = node.address
  const owner = newOwner()
  await new Caller(node, clock).claim('ada', owner)
  const visitor = await Visitor.open(t, at('first'))
  await visitor.login(node, old, 'ada', owner)

  const second = newKey()
  const moved = await move(node, second)
  t.not(node.address, old)
  matches(t, moved, {
    mixnetAddress: node.address,
    gateway: gatewayOf(node.address),
    invite: node.invite,
    former: { mixnetAddress: old, servedUntil: new Date(clock() + 30 * dayMs).toISOString() },
  })
  matches(t, node.status(), {
    mixnetAddress: node.address,
    mixnet: 'connected',
    warnings: [],
    formerAddresses: [{ mixnetAddress: old, gateway: gatewayOf(old), mixnet: 'connected' }],
  })
  matches(t, await askOperatorJson(node.paths.operatorSocket, 'invite'), { invite: node.invite })

  const { self, timeMs } = expectKind(await visitor.ask(old, hello), 'hello')
  t.equal(self.mixnetAddress, old, 'whoever asks there relies on it')
  t.equal(timeMs - self.issuedAtMs, 60_000, 'and sees that it is of the past')
  const { nodes } = expectKind(await visitor.ask(old, list), 'presence')
  matches(t, nodes, [{ mixnetAddress: node.address, issuedAtMs: clock() }])
  const newcomer = await Visitor.open(t, at(second))
  matches(t, await newcomer.ask(node.address, hello), { self: { mixnetAddress: node.address } })

  clock.advance(dayMs - 300_000)
  await until(
    () => visitor.pushed.length > 0,
    'the session of before the move is told that it ends',
  )
  matches(t, visitor.pushed, [{ kind: 'expiring' }])

  clock.advance(29 * dayMs)
  t.equal(node.status().formerAddresses.length, 1)
  clock.advance(dayMs)
  await until(() => node.status().formerAddresses.length === 0, 'its time is over')
  t.strictSame(identitiesIn(directory), ['mixnet-identity-2'])
  matches(t, await newcomer.ask(node.address, hello), { kind: 'hello' })
})

t.test('a restart keeps both addresses and the remaining lifetime of the old one', async (t) => {
  const { clock, at, directory, start } = place(t)
  const first = await start()
  const old = first.address
  await move(first, newKey(), 2)
  const { address } = first
  await first.close()
  clock.advance(dayMs)
  const second = await start()
  t.equal(second.address, address)
  // A node starts as soon as its current address works. The memory network drops messages for one that is not open yet.
  await until(() => second.status().formerAddresses[0]?.mixnet === 'connected', 'both are served')
  const visitor = await Visitor.open(t, at('first'))
  const { self, timeMs } = expectKind(await visitor.ask(old, hello), 'hello')
  matches(t, self, { mixnetAddress: old })
  t.equal(timeMs - self.issuedAtMs, dayMs + 60_000)
  await second.close()
  clock.advance(dayMs)
  const third = await start()
  t.strictSame(third.status().formerAddresses, [])
  t.equal(third.address, address)
  t.strictSame(identitiesIn(directory), ['mixnet-identity-2'])
  await third.close()
  writeFileSync(third.paths.mixnetAddresses, '{"current":')
  await t.rejects(start(), { code: 'identity', message: /mixnet-addresses\.json is damaged/ })
})

t.test('a failed move changes nothing', async (t) => {
  const { at, clock, directory, refused, start } = place(t)
  const node = await start()
  const { address } = node
  const [gone, deaf] = [newKey(), newKey()]
  refused.add(gone)
  const files = readdirSync(directory).sort()
  const prefix = 'The node says: The move failed, and nothing has changed'
  await t.rejects(move(node, gone), { message: `${prefix}: the gateway is gone.` })
  at(deaf).interrupt()
  const waited = ({ doing }: MoveProgress) => {
    if (doing.startsWith('testing gateway')) clock.advance(600_000)
  }
  await t.rejects(move(node, deaf, 30, waited), {
    message: `${prefix}: gateway ${deaf} did not return a test message.`,
  })
  await t.rejects(move(node, 'best', 0), { message: /kept for 1 to 365 days/ })
  await t.rejects(move(node, 'worst'), { message: /Missing gateway/ })
  await t.rejects(move(node, gatewayOf(address)), { message: /is already at gateway/ })
  t.equal(node.address, address)
  t.strictSame(node.status().formerAddresses, [])
  t.strictSame(readdirSync(directory).sort(), files)
})

t.test('refuses a second concurrent move, and a move of a node that uses nym-client', async (t) => {
  const { at, start } = place(t)
  const node = await start()
  const slow = newKey()
  at(slow).interrupt()
  let isUnderWay = false
  const moving = move(node, slow, 30, () => {
    isUnderWay = true
  })
  await until(() => isUnderWay, 'it is under way')
  await t.rejects(move(node, newKey()), { message: /already moving to another gateway/ })
  at(slow).restore()
  await moving
  await node.close()
  const fixed = await start({}, { chooseGateway: undefined })
  await t.rejects(move(fixed, newKey()), { message: /uses the mixnet address of its nym-client/ })
})

t.test(
  'moving back to a gateway that is still served makes the old address current again',
  async (t) => {
    const { clock, at, directory, start } = place(t)
    const node = await start()
    const old = node.address
    await move(node, newKey())
    const between = node.address
    clock.advance(1_000)
    await move(node, gatewayOf(old))
    t.equal(node.address, old)
    matches(t, node.status().formerAddresses, [{ mixnetAddress: between }])
    t.equal(identitiesIn(directory).length, 2)
    const visitor = await Visitor.open(t, at('first'))
    matches(t, await visitor.ask(old, hello), { self: { mixnetAddress: old, issuedAtMs: clock() } })
  },
)

t.test('drops the oldest former address when there are too many', async (t) => {
  const { directory, start } = place(t)
  const node = await start()
  const addresses = [node.address]
  for (let i = 0; i < 4; i++) {
    await move(node, newKey())
    addresses.push(node.address)
  }
  const former = node.status().formerAddresses.map(({ mixnetAddress }) => mixnetAddress)
  t.strictSame(former, addresses.slice(1, 4))
  t.strictSame(
    identitiesIn(directory).sort(),
    [2, 3, 4, 5].map((i) => `mixnet-identity-${i}`),
  )
})

t.test('advertises the old address while the new gateway is unreachable', async (t) => {
  const { clock, at, start } = place(t)
  const node = await start()
  const old = node.address
  const second = newKey()
  await move(node, second)
  const visitor = await Visitor.open(t, at('first'))
  const told = async () => expectKind(await visitor.ask(old, list), 'presence').nodes
  at(second).interrupt()
  clock.advance(31_000)
  matches(t, await told(), [{ mixnetAddress: old, issuedAtMs: clock() }])
  matches(t, await visitor.ask(old, hello), { self: { issuedAtMs: clock() } })
  matches(t, node.status(), { mixnetAddress: node.address, mixnet: 'reconnecting' })
  const health = await askOperatorJson(node.paths.operatorSocket, 'health')
  matches(t, health, { healthy: true }, 'clients reach it')
  at(second).restore()
  await until(() => node.status().mixnet === 'connected', 'the new one is back')
  clock.advance(5_000)
  matches(t, await told(), [{ mixnetAddress: node.address, issuedAtMs: clock() }])
  const { self } = expectKind(await visitor.ask(old, hello), 'hello')
  t.ok(self.issuedAtMs <= clock() - 60_000)
})

t.test(
  'automatically leaves a gateway that stays down, and serves it again when it returns',
  async (t) => {
    const { clock, at, start } = place(t)
    const node = await start({ gatewayPatienceMs: 3_600_000 })
    const old = node.address
    const before = readFileSync(node.paths.mixnetAddress, 'utf8')
    at('first').interrupt()
    await until(() => node.status().mixnet === 'reconnecting', 'it is noticed')
    const lostMs = clock()
    await passing(clock, () => node.address !== old)
    t.ok(clock() - lostMs >= 3_600_000, 'it is patient')
    t.not(readFileSync(node.paths.mixnetAddress, 'utf8'), before)
    // An hour has passed on the clock but not for the timers, so the node may have yet to sign its next checkpoint.
    await until(() => node.status().checkpoint.state === 'fresh', 'it has a checkpoint')
    matches(t, node.status(), {
      mixnet: 'connected',
      warnings: [/new mixnet address since .*: the network is interrupted\. Publish/],
      formerAddresses: [{ mixnetAddress: old, mixnet: 'reconnecting' }],
    })
    at('first').restore()
    clock.advance(3_600_000)
    await until(() => node.status().formerAddresses[0]?.mixnet === 'connected', 'both are served')
    const visitor = await Visitor.open(t, at('first'))
    matches(t, await visitor.ask(old, hello), { self: { mixnetAddress: old } })
  },
)

t.test('leaves a working but unlisted gateway sooner, and keeps serving it', async (t) => {
  const { clock, at, list, start } = place(t)
  const node = await start({ unlistedPatienceMs: 600_000 })
  const old = node.address
  list(old, false)
  matches(t, node.status(), { mixnet: 'reconnecting', mixnetReason: /does not list its gateway/ })
  const unlistedMs = clock()
  await passing(clock, () => node.address !== old)
  t.ok(clock() - unlistedMs >= 600_000)
  t.ok(clock() - unlistedMs < 3_600_000, 'not as late as for one that is gone')
  const visitor = await Visitor.open(t, at('first'))
  matches(
    t,
    await visitor.ask(old, hello),
    { self: { mixnetAddress: old } },
    'who knows it goes on',
  )
  const [former] = node.status().formerAddresses
  t.ok(Date.parse(former?.servedUntil ?? '') - clock() > 300 * dayMs, 'old invites lead there')

  const { address } = node
  list(old, true)
  list(address, false)
  clock.advance(3_600_000)
  await until(() => node.status().formerAddresses[0]?.mixnet === 'connected', 'the old one is back')
  const health = await askOperatorJson(node.paths.operatorSocket, 'health')
  matches(t, health, { healthy: true }, 'clients find it there')
  t.equal(node.address, address, 'so it needs no third one')
})

t.test('moves automatically if its gateway is gone at startup', async (t) => {
  const { clock, refused, start } = place(t)
  const node = await start()
  const old = node.address
  await node.close()
  refused.add(gatewayOf(old))
  const starting = start({ gatewayPatienceMs: 3_600_000 })
  const { operatorSocket } = node.paths
  const status = () => askOperatorJson(operatorSocket, 'status')
  matches(t, await status(), { state: 'starting', mixnetAddress: '' })
  let isServing = false
  starting.then(() => {
    isServing = true
  })
  await passing(clock, () => isServing)
  const later = await starting
  t.not(later.address, old)
  matches(t, await status(), { state: 'serving', formerAddresses: [{ mixnetAddress: old }] })
})
