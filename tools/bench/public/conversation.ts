/** Benchmarks two new users with default settings, who register and then exchange messages and a picture. */
import { setTimeout as sleep } from 'node:timers/promises'
import { quantile, type Row, timed } from '../measure.js'
import { type CurrentAndRelease, createComparisonRowFactory } from './comparison.js'
import { connectionsMin, gateways, type InstalledBuild, type Network } from './network.js'
import { startRegisteredUserProcess, type User } from './user.js'

const laterMessages = 3
/** The time within which the recipient acknowledges a message and the sender queries its state. */
const followUpMs = 10_000
const pictureBytes = 300_000

export type ConversationFigures = Awaited<ReturnType<typeof measureConversation>>

export async function measureConversation(network: Network, version: InstalledBuild) {
  const peer = await startRegisteredUserProcess(network, version, gateways.shared)
  const user = await startRegisteredUserProcess(network, version, gateways.user)
  const { requests: registerRequests } = await user.usage()
  const first = await measureSendTimeAndTraffic(user, peer)
  const later: (typeof first)[] = []
  while (later.length < laterMessages) later.push(await measureSendTimeAndTraffic(user, peer))
  const median = (key: keyof typeof first) =>
    quantile(
      later.map((one) => one[key]),
      0.5,
    )
  const up = await timed(user.call('upload', peer.name, pictureBytes))
  await peer.call('awaitFile')
  const down = await timed(peer.call('download'))
  const { connections, downloads } = await user.usage()
  await Promise.all([user.close(), peer.close()])
  return {
    registerRequests,
    registerSeconds: user.registerMs / 1_000,
    firstSeconds: first.seconds,
    laterSeconds: median('seconds'),
    answers: median('answers'),
    pushes: median('pushes'),
    upSeconds: up.ms / 1_000,
    downSeconds: down.ms / 1_000,
    connections,
    downloads,
  }
}

async function measureSendTimeAndTraffic(from: User, to: User) {
  const received = async () => {
    const [one, other] = await Promise.all([from.call('usage'), to.call('usage')])
    return { answers: one.answers + other.answers, pushes: one.pushes + other.pushes }
  }
  const before = await received()
  const { ms } = await timed(from.call('send', to.name))
  await sleep(followUpMs)
  const { answers, pushes } = await received()
  return { seconds: ms / 1_000, answers: answers - before.answers, pushes: pushes - before.pushes }
}

export function conversationRows(figures: CurrentAndRelease<ConversationFigures>): Row[] {
  const row = createComparisonRowFactory(figures)
  return [
    row('Connect and register', 'registerRequests', 'requests', 12),
    row('  the same', 'registerSeconds', 's', 6),
    row('First message to a stranger, until stored', 'firstSeconds', 's', 5),
    row('Later message, until stored, p50', 'laterSeconds', 's', 1.5),
    row('  what it costs the nodes, p50', 'answers', 'answers', 4),
    row('  beside those', 'pushes', 'pushes'),
    row('Picture of 300 KB, up', 'upSeconds', 's', 15),
    row('  down', 'downSeconds', 's', 15),
    row(
      'Gateway connections of the sender for all this',
      'connections',
      'connections',
      connectionsMin,
    ),
    row('  its downloads of the directory', 'downloads', 'downloads', 1),
  ]
}
