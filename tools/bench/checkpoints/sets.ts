/**
 * Measures what the set of a checkpoint costs in a large store to which names are being added: a snapshot, the search for
 * a peer's set, and a proof. All times are processor time.
 */
import { setImmediate } from 'node:timers/promises'
import { FrozenSet } from '../../../cluster/checkpoints/frozen-set.js'
import { SetSearch } from '../../../cluster/checkpoints/set-search.js'
import { rangesPerIntervalMax } from '../../../cluster/checkpoints/settings.js'
import { answerRangeRequest, readRangeRequest } from '../../../cluster/rules/reconciliation.js'
import { decodePeerMessage, encodePeerMessage } from '../../../cluster/wire/peer-message.js'
import { type NameStore, openNameStore } from '../../../node/store/store.js'
import { encodeNameProof, nextSlotOf } from '../../../proto/checkpoints/name-proof.js'
import { createResultRow, processorMsOf, quantile, type Row } from '../measure.js'
import { createCertificateFactory } from '../names.js'
import { permuteIndex, syntheticName } from '../synthetic-names.js'

const namesPerSecond = 500
/** The names in one commit. One commit also takes place during each round trip of a search. */
const namesPerCommit = 50
/** How many seconds' names the two sets of a search differ by. */
const differencesSeconds = [0.2, 2, 16]
const proofCount = 5_000

/** Adds names to a store that has `count` synthetic ones, and measures meanwhile. */
export async function measureSets(path: string, count: number): Promise<Row[]> {
  const store = openNameStore(path)
  try {
    const register = createRegistrar(store)
    const snapshotsMs: number[] = []
    const snapshot = () => {
      const { value, ms } = processorMsOf(() => new FrozenSet(store.snapshot()))
      snapshotsMs.push(ms)
      return value
    }
    // A node hashes new names once a second, so a snapshot finds at most those of one second unhashed.
    for (let second = 0; second < 10; second++) {
      await register(namesPerSecond)
      snapshot()
    }
    const rows = [
      createResultRow(
        `Snapshot of ${count.toLocaleString('en-US')} names, at ${namesPerSecond} new ones per s, p50`,
        quantile(snapshotsMs, 0.5),
        'ms',
      ),
    ]
    // The first search only lets V8 compile the code.
    for (const [i, seconds] of [2, ...differencesSeconds].entries()) {
      const theirs = snapshot()
      await register(seconds * namesPerSecond)
      const cost = await searchFor(theirs, snapshot(), () => register(namesPerCommit))
      if (i > 0) rows.push(...searchRows(seconds, cost))
    }
    return [...rows, ...measureProofs(store, snapshot(), count)]
  } finally {
    store.close()
  }
}

/** Returns a function that stores further synthetic names, and updates the names root as often as a node does. */
function createRegistrar(store: NameStore): (count: number) => Promise<void> {
  const { federationId, members } = genesisOf(store)
  const make = createCertificateFactory(federationId, members[0]?.nodeKey ?? new Uint8Array())
  const nothing = { batchNumbers: [], slots: [], dropped: [], manifests: [], closings: [] }
  let next = store.counts().names
  return async (count) => {
    for (let added = 0; added < count; added += namesPerCommit) {
      if (added % namesPerSecond === 0) store.advanceNamesRoot(Number.POSITIVE_INFINITY)
      const certificates = Array.from({ length: namesPerCommit }, () => make(syntheticName(next++)))
      store.commit({ ...nothing, evidence: [], certificates }, () => undefined)
      await setImmediate()
    }
  }
}

function genesisOf(store: NameStore) {
  const [genesis] = store.manifests()
  if (genesis === undefined) throw new Error('The store has no genesis')
  return genesis.manifest
}

interface SearchCost {
  /** The processor time of each turn of the event loop at the node that searches. */
  readonly askingMs: number[]
  readonly answeringMs: number[]
  bytes: number
  ranges: number
  roundTrips: number
}

/** Rebuilds a peer's set from this node's own. The messages are encoded and decoded as on the network. */
async function searchFor(
  theirs: FrozenSet,
  own: FrozenSet,
  duringRoundTrip: () => Promise<void>,
): Promise<SearchCost> {
  const cost: SearchCost = { askingMs: [], answeringMs: [], bytes: 0, ranges: 0, roundTrips: 0 }
  const namesRoot = theirs.root
  const requests: Uint8Array[] = []
  const search = new SetSearch({
    own,
    root: namesRoot,
    ask: (ranges) => {
      cost.ranges += ranges.ranges.length
      requests.push(encodePeerMessage({ kind: 'want-checkpoint-ranges', namesRoot, ranges }))
      return true
    },
  })
  for (; requests.length > 0; cost.roundTrips++) {
    await duringRoundTrip()
    for (const request of requests.splice(0)) {
      const answer = processorMsOf(() => {
        const ranges = answerRangeRequest(theirs, readRangeRequest(rangesIn(request)))
        return encodePeerMessage({ kind: 'checkpoint-ranges', namesRoot, ranges })
      })
      cost.answeringMs.push(answer.ms)
      cost.askingMs.push(processorMsOf(() => search.receive(namesRoot, rangesIn(answer.value))).ms)
      cost.bytes += request.length + answer.value.length
    }
  }
  if (typeof search.result !== 'object') throw new Error('The search has not found the set')
  return cost
}

function rangesIn(bytes: Uint8Array) {
  const message = decodePeerMessage(bytes)
  if (message.kind !== 'want-checkpoint-ranges' && message.kind !== 'checkpoint-ranges')
    throw new Error(`Unexpected message: ${message.kind}`)
  return message.ranges
}

function searchRows(seconds: number, cost: SearchCost): Row[] {
  const sum = (values: readonly number[]) => values.reduce((total, one) => total + one, 0)
  return [
    createResultRow(`Rebuilding a set that is ${seconds} s older`, sum(cost.askingMs), 'ms'),
    createResultRow('  at the peer that answers', sum(cost.answeringMs), 'ms'),
    createResultRow('  longest pause', Math.max(...cost.askingMs, ...cost.answeringMs), 'ms'),
    createResultRow('  data, both ways', cost.bytes / 1_000, 'KB'),
    createResultRow('  round trips', cost.roundTrips, 'trips'),
    createResultRow('  ranges compared', cost.ranges, 'ranges', {
      target: { of: 'value', atMost: rangesPerIntervalMax },
    }),
  ]
}

function measureProofs(store: NameStore, names: FrozenSet, count: number): Row[] {
  const { federationId } = genesisOf(store)
  const slots = Array.from({ length: proofCount }, (_, i) =>
    nextSlotOf({ federationId, name: syntheticName(permuteIndex(i, count)), sequence: 0 }),
  )
  const { value: sizes, ms } = processorMsOf(() =>
    slots.map((slot) => encodeNameProof({ nextSlot: names.prove(slot), order: undefined }).length),
  )
  return [
    createResultRow('Proof that a slot is absent from that set', ms / proofCount, 'ms'),
    createResultRow('  size, p50', quantile(sizes, 0.5), 'bytes'),
    createResultRow('  the largest', quantile(sizes, 1), 'bytes'),
  ]
}
