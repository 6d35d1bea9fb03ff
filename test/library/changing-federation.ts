/** A federation of real nodes in this process whose members change, and devices that use it. */
import { join } from 'node:path'
import { systemClock } from '../../client/core/ports.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { verifyStoredChain } from '../../node/membership/federation.js'
import { initialiseFollower } from '../../node/membership/new-data-directory.js'
import { defaultSettings } from '../../node/settings.js'
import type { RunningNode } from '../../node/start-node.js'
import { openNameStore } from '../../node/store/store.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { fastRetransmission } from '../client/rig.js'
import type { CleanUp } from '../node/support/directory.js'
import { foundTestNodeCluster } from '../node/support/nodes-in-process.js'
import { ask, keyOf } from '../node/support/operators.js'
import { until } from '../support/until.js'

const settings = { mailboxes: { ...defaultSettings.mailboxes, leftMs: 0, sweepMs: 20 } }

/** Waits until each node has a current presence of all the others, with their addresses and next voting keys. */
export function untilAcquainted(nodes: readonly RunningNode[]): Promise<void> {
  const knows = (node: RunningNode, other: RunningNode) => {
    const { peers, epoch } = node.status()
    const peer = peers.find(({ nodeKey }) => nodeKey === keyOf(other))
    return (
      peer?.state === 'serving' &&
      peer.epoch === epoch &&
      peer.announcesKey &&
      peer.mixnetAddress === other.address
    )
  }
  return until(() => nodes.every((a) => nodes.every((b) => a === b || knows(a, b))))
}

export function changingFederation(t: CleanUp, members: number) {
  let aheadMs = 0
  const nowMs = () => Date.now() + aheadMs
  const cluster = foundTestNodeCluster(t, members, nowMs)
  const start = (directory = '') => cluster.start(directory, { settings })
  let followers = 0
  return {
    network: cluster.network,
    nowMs,
    /** Starts or restarts one of the founders. */
    startFounder: (index: number) => start(cluster.directories[index]),
    /** Sets the wall clocks of all nodes and devices forward. */
    advance(ms: number) {
      aheadMs += ms
    },
    startFollower(known: RunningNode) {
      const dataDirectory = join(cluster.root, `follower-${++followers}`)
      const store = openNameStore(known.paths.store, { readonly: true })
      const chain = verifyStoredChain(store.manifests(), nodeSignatures)
      store.close()
      initialiseFollower({ dataDirectory, chain, role: 'member' })
      return start(dataDirectory)
    },
    /** Adds members, or replaces one. `staying` are the members that stay. */
    async change(staying: RunningNode[], joining: RunningNode[], leaving?: RunningNode) {
      const [first, ...others] = staying
      if (first === undefined) throw new RangeError('A member must stay.')
      const all = [...staying, ...joining]
      await untilAcquainted(all)
      const epoch = first.status().epoch + 1
      const cards = await Promise.all(joining.map((node) => ask(node, 'card')))
      const change = leaving ? { change: 'replace', nodeKeys: [keyOf(leaving)] } : { change: 'add' }
      const { proposal } = await ask(first, 'propose', { ...change, cards })
      for (const other of others) await ask(other, 'approve', { proposal })
      await until(() => all.every((node) => node.status().epoch === epoch && node.status().settled))
      await untilAcquainted(all)
    },
    /** Opens a device. `timers` has the callbacks of its timers by their delay, and `warnings` its warnings. */
    async open(invite: string, place = createInMemoryStorage()) {
      const warnings: string[] = []
      const timers = new Map<number, () => void>()
      const onEvent = (event: RookeryEvent) => {
        if (event.kind === 'warning') warnings.push(`${event.code}: ${event.sentence}`)
      }
      const startTimer = (delayMs: number, callback: () => void) => {
        timers.set(delayMs, callback)
        return systemClock.startTimer(delayMs, callback)
      }
      const ways = {
        openCarrier: (events: TransportEvents) => cluster.network.open(events),
        clock: { ...systemClock, nowMs, startTimer },
        patience: { ...fastRetransmission, doubtMsMin: 1_000 },
      }
      const rookery: Rookery = await openInPlace({
        place: { ...place, close: () => {} },
        invite: parseInvite(invite),
        ways,
        settings: { invite },
        signatures: nodeSignatures,
        options: { onEvent },
      })
      t.teardown(() => rookery.close())
      return { rookery, place, warnings, timers }
    },
  }
}
