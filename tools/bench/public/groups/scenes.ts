/** The situations that the model measures. Each begins with idle devices. */
import { minuteMs } from '../../../year/simulated-time.js'
import {
  acceptGroup,
  type Community,
  secondsUntilShown,
  settle,
  until,
  type WrittenMessage,
  write,
} from './community.js'
import type { Device } from './device.js'
import type { PacketCounts, PacketNetwork } from './packet-network.js'

interface Delays {
  readonly medianSeconds: number
  readonly lastSeconds: number
}

/** The scenes in the order in which they run. Each of the first two adds a person to the group. */
export const scenes = {
  joinInUse: (community: Community) => join(community, { isInUse: true }),
  join,
  burst,
  lively,
  packets,
  restart,
  reconnect,
  outage,
}

export type SceneName = keyof typeof scenes
export type SceneFigures = { [Name in SceneName]: Awaited<ReturnType<(typeof scenes)[Name]>> }

/**
 * One more person is invited, and writes as soon as the group appears. Both times count from the invitation.
 * @param options With `isInUse`, the newcomer has just touched the device. Otherwise it sends at the idle pace.
 */
async function join(
  community: Community,
  { isInUse = false } = {},
): Promise<{ seenSeconds: number; storedSeconds: number }> {
  const { time, people, group } = community
  const person = await community.createPerson(`person${people.length}`)
  const [newcomer, otherDevice] = person
  await time.pass(90_000)
  if (isInUse) newcomer.app.traffic?.noteActivity()
  const startMs = time.elapsedMs
  const invited = people[0][0].app.groups.invite(group, [newcomer.name])
  await acceptGroup(community, newcomer)
  const message = await write(community, newcomer)
  await acceptGroup(community, otherDevice)
  await secondsUntilShown(community, [message])
  await until(community, () => newcomer.storedAtMs.has(message.text))
  await time.outcome(invited)
  people.push(person)
  return {
    seenSeconds: (message.atMs - startMs) / 1_000,
    storedSeconds: (Number(newcomer.storedAtMs.get(message.text)) - startMs) / 1_000,
  }
}

/** One person writes five messages, five seconds apart. The delays are those of the fifth. */
async function burst(community: Community): Promise<Delays> {
  const messages = await writeInTurn(community, [community.people[1][0]], 5, 5_000)
  await secondsUntilShown(community, messages)
  return summarize(await secondsUntilShown(community, messages.slice(-1)))
}

/** Five people write a message every ten seconds, for five minutes. */
async function lively(community: Community): Promise<Delays> {
  const writers = community.people.slice(0, 5).map(([first]) => first)
  return summarize(
    await secondsUntilShown(community, await writeInTurn(community, writers, 6, 10_000)),
  )
}

/** Counts the packets from nodes in the 42 minutes after one message, minus those of as many idle minutes. */
async function packets(community: Community): Promise<{ fromNodes: number; byKind: PacketCounts }> {
  const [writer] = community.people[1]
  // A member's first message also makes the readers verify the writer.
  await secondsUntilShown(community, [await write(community, writer)])
  await settle(community)
  // Routine requests blur a single count by about a tenth in a small group, so the result is the mean of several.
  const rounds = Math.ceil(30 / community.people.length)
  const byKind: PacketCounts = {}
  for (let round = 0; round < rounds; round++) {
    const idle = (await countPackets(community, 42)).fromNodes
    await write(community, writer)
    // Clients repeat their Hello twice a day, whatever is written.
    const { hello: _, ...busy } = (await countPackets(community, 42)).fromNodes
    for (const [kind, count] of Object.entries(busy))
      byKind[kind] = (byKind[kind] ?? 0) + (count - (idle[kind] ?? 0)) / rounds
  }
  return { fromNodes: total(byKind), byKind }
}

/**
 * Each node in turn is down for five seconds, and a message is written two seconds after its start. The delays are those
 * of the readers whose first home node it is.
 */
async function restart(community: Community): Promise<Delays> {
  const { time, nodes, people } = community
  const delays: number[] = []
  for (const node of nodes) {
    await time.pass((1.5 + Math.random()) * minuteMs)
    await node.stop()
    await time.pass(5_000)
    await node.start()
    await time.pass(2_000)
    const message = await write(community, people[1][0])
    const readers = message.readers.filter(({ firstHomeNode }) => firstHomeNode() === node.key)
    delays.push(...(await secondsUntilShown(community, [{ ...message, readers }])))
  }
  return summarize(delays)
}

/**
 * All but one person lose their gateways, once briefly and once for longer, and return at new addresses. The delays
 * count from the return: until a waiting message is shown, and until one that was written meanwhile has arrived.
 */
async function reconnect(community: Community): Promise<{ received: Delays; sent: Delays }> {
  const { time, people } = community
  const [online, ...absent] = people
  const received: number[] = []
  const sent: number[] = []
  for (const absenceMs of [15_000, 10 * minuteMs]) {
    for (const { connection } of absent.flat()) connection.disconnect()
    const incoming = await write(community, online[0])
    const outgoing = await write(community, absent[0][0])
    await time.pass(absenceMs)
    for (const { connection } of absent.flat()) connection.reconnect()
    const atMs = time.elapsedMs
    received.push(...(await secondsUntilShown(community, [{ ...incoming, atMs }])))
    sent.push(...(await secondsUntilShown(community, [{ ...outgoing, atMs, readers: online }])))
    await time.pass(2 * minuteMs)
  }
  return { received: summarize(received), sent: summarize(sent) }
}

/** Counts the packets in both directions in the 40 minutes after a message, with none, one and all of the nodes down. */
async function outage(
  community: Community,
): Promise<{ normal: number; oneDown: number; allDown: number }> {
  const { nodes, people } = community
  const countWithout = async (stopped: Community['nodes']): Promise<number> => {
    for (const node of stopped) await node.stop()
    const message = await write(community, people[1][0])
    const { fromClients, fromNodes } = await countPackets(community, 40)
    for (const node of stopped) await node.start()
    await secondsUntilShown(community, [message])
    await settle(community)
    return total(fromClients) + total(fromNodes)
  }
  return {
    normal: await countWithout([]),
    oneDown: await countWithout(nodes.slice(0, 1)),
    allDown: await countWithout(nodes),
  }
}

async function writeInTurn(
  community: Community,
  writers: readonly Device[],
  rounds: number,
  pauseMs: number,
): Promise<WrittenMessage[]> {
  const messages: WrittenMessage[] = []
  for (let round = 0; round < rounds; round++) {
    for (const writer of writers) {
      messages.push(await write(community, writer))
      await community.time.pass(pauseMs)
    }
  }
  return messages
}

async function countPackets(
  { time, network }: Community,
  minutes: number,
): Promise<PacketNetwork['counts']> {
  network.counts = { fromClients: {}, fromNodes: {} }
  await time.pass(minutes * minuteMs)
  return structuredClone(network.counts)
}

function total(counts: PacketCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0)
}

function summarize(seconds: readonly number[]): Delays {
  const sorted = seconds.toSorted((a, b) => a - b)
  return { medianSeconds: Number(sorted[sorted.length >> 1]), lastSeconds: Number(sorted.at(-1)) }
}
