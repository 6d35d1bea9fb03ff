/**
 * Real nodes with default settings, and real clients, on a simulated clock. Importing this replaces the timers of the
 * process, so only a file with its own process may do so.
 */
import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { createMemoryNetwork } from '../../../client/mixnet/memory-carrier.js'
import type { PeerMessage } from '../../../cluster/messages.js'
import { createLoggers } from '../../../node/loggers.js'
import { defaultSettings } from '../../../node/settings.js'
import { type RunningNode, startNode } from '../../../node/start-node.js'
import { formatInvite, parseInvite } from '../../../proto/invites/invite.js'
import {
  decodeResponse,
  encodeRequest,
  encodeResponse,
  type RequestBody,
  type ResponseBody,
} from '../../../proto/requests/requests.js'
import { Device } from '../../../tools/year/device.js'
import { cacheSignatureChecks } from '../../../tools/year/known-signatures.js'
import { createMemoryOverlay } from '../../../tools/year/memory-overlay.js'
import { installSimulatedTime } from '../../../tools/year/simulated-time.js'
import { temporaryDirectory } from './directory.js'
import { runInProcess } from './program.js'

const realTimeout = setTimeout
export const time = installSimulatedTime()
cacheSignatureChecks()

export interface SimulatedNode {
  readonly name: string
  running: RunningNode
  /** Changes or drops what the node sends. */
  toPeer(message: PeerMessage): PeerMessage | undefined
  toClient(body: ResponseBody): ResponseBody | undefined
  /** Sends a message to all peers, as this node. */
  broadcast(message: PeerMessage): void
  ask(body: RequestBody): Promise<ResponseBody>
  stop(): Promise<void>
}

export function createSimulatedFederation(t: Test) {
  const root = temporaryDirectory(t)
  const pathOf = (...parts: string[]) => join(root, ...parts)
  const [network, wire] = [createMemoryNetwork(), createMemoryOverlay()]
  const identities = new Map<string, unknown>()
  const open = new Set<() => Promise<void>>()
  mkdirSync(pathOf('homes'), { mode: 0o700 })
  t.teardown(async () => {
    for (const close of [...open].reverse()) await close()
  })

  /** Runs a command of `rookery-node`. It reaches a running node through a real socket. */
  async function command(name: string, ...args: string[]) {
    let isDone = false
    const result = runInProcess([...args, '--data', pathOf(name)]).finally(() => {
      isDone = true
    })
    while (!isDone) {
      await new Promise((resolve) => realTimeout(resolve, 5))
      await time.pass(1)
    }
    return result
  }

  async function start(name: string): Promise<SimulatedNode> {
    const node = { name, toPeer: (one) => one, toClient: (one) => one } as SimulatedNode
    const identity = {
      load: async () => identities.get(name),
      save: async (one) => void identities.set(name, one),
    }
    const openOverlay = async (options) => {
      const real = await wire.open(options)
      const send = (to: string, message: PeerMessage) => {
        const sent = node.toPeer(message)
        if (sent) real.send(to, sent)
      }
      node.broadcast = (message) => {
        for (const to of real.peers()) send(to, message)
      }
      return { ...real, send, broadcast: node.broadcast }
    }
    const openCarrier = async (events) => {
      const real = await network.open(events, identity)
      const reply = real.reply.bind(real)
      real.reply = async (tag, bytes) => {
        const response = decodeResponse(bytes)
        const body = node.toClient(response.body)
        if (body) await reply(tag, encodeResponse({ ...response, body }))
      }
      return real
    }
    node.running = await time.outcome(
      startNode({
        dataDirectory: pathOf(name),
        settings: defaultSettings,
        clock: () => Date.now(),
        loggers: createLoggers('silent', { write() {} }),
        openCarrier,
        overlay: { open: openOverlay, listen: ['/ip4/127.0.0.1/tcp/1'] },
      }),
    )
    node.ask = async (body) => {
      const request = encodeRequest({ id: randomBytes(16), body })
      return decodeResponse(await time.outcome(node.running.handle(request, 'tag'))).body
    }
    node.stop = async () => {
      if (open.delete(node.stop)) await time.outcome(node.running.close())
    }
    open.add(node.stop)
    return node
  }

  /** Creates a mirror or a candidate from the genesis file of `n1`. A candidate's card is in `NAME.json`. */
  async function prepare(name: string, role: '--mirror' | '--member'): Promise<string> {
    const genesis = pathOf(`${name}.genesis`)
    await command('n1', 'manifest', '--out', genesis)
    writeFileSync(
      pathOf(`${name}.json`),
      (await command(name, 'init', role, '--genesis', genesis)).stdout,
    )
    return name
  }

  /** Opens a client without a name. It has the invite of `inviter`, but only the address of `node`. */
  async function client(name: string, node: SimulatedNode, inviter = node): Promise<Device> {
    const invite = formatInvite({
      ...parseInvite(inviter.running.invite),
      addresses: [node.running.address],
    })
    const folder = pathOf('homes', name)
    const device = new Device(
      { time, network, invite, folder },
      { id: name, name, store: 'sqlite' },
    )
    await device.open()
    open.add(() => device.close())
    return device
  }

  return { pathOf, command, start, prepare, client }
}
