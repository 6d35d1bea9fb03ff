/**
 * Runs one federation member in a separate process, without a mixnet. It has the real store, driver and overlay, and
 * simulated owners submit claims directly to the driver. cluster-processes.ts forks it and sends it requests.
 */
import { generateKeyPairSync, sign } from 'node:crypto'
import process from 'node:process'
import {
  CheckpointService,
  isAboutCheckpoints,
} from '../../cluster/checkpoints/checkpoint-service.js'
import type { CheckpointSettings } from '../../cluster/checkpoints/settings.js'
import { createDriver } from '../../cluster/driver.js'
import { openOverlay } from '../../cluster/overlay/open-overlay.js'
import type { ClaimOutcome } from '../../cluster/ports.js'
import { validateClaim } from '../../cluster/slots/signature-checks.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { lockDirectoryAndOpenStores } from '../../node/open-stores.js'
import { DeferredOverlay } from '../../node/peers/peering.js'
import { certifiedOrTakenOutcome } from '../../node/requests/register.js'
import { defaultSettings } from '../../node/settings.js'
import { ShutdownSequence } from '../../node/shutdown.js'
import { startNamesRootUpdates } from '../../node/store/names-root-updates.js'
import { realTimers } from '../../node/timers.js'
import { createVerificationWorkerPool } from '../../node/verification/verification.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { Registration } from '../../proto/names/registration.js'
import { makeSignedNameClaims, type RegistrationWithOwner } from './claims.js'
import { runAndTimeConcurrentJobs } from './measure.js'

/** The requests that a member process accepts, each with its parameters (`ask`) and its result (`answer`). */
export interface MemberRequests {
  /**
   * Creates and signs claims for `count` names that begin with `prefix`. Each name is claimed by `owners` different
   * owners.
   */
  prepare: { ask: { prefix: string; count: number; owners: number }; answer: number }
  /** Submits prepared claims, `width` at a time, and waits for their certificates. */
  submit: {
    ask: { prefix: string; from: number; count: number; width: number }
    answer: { perSecond: number; latenciesMs: number[]; outcomes: Record<string, number> }
  }
  /** Returns the numbers of certificates and peers. It must be cheap, because it is polled during measurements. */
  status: {
    ask: Record<string, never>
    answer: { certificates: number; peers: number; hasCheckpoint: boolean }
  }
  /** Returns the root hash of all names, in hex. */
  root: { ask: Record<string, never>; answer: string }
  /**
   * Starts making checkpoints, or stops if there are no settings. A member makes none until it is asked to. The answer is
   * the number of checkpoints that the member has announced since the last such request.
   */
  checkpoints: { ask: { settings?: CheckpointSettings }; answer: number }
  /** Starts updating the names root in the background, as a node does. */
  updateRoot: { ask: Record<string, never>; answer: number }
  cpuMs: { ask: Record<string, never>; answer: number }
  receivedBytes: { ask: Record<string, never>; answer: number }
  receivedMessages: { ask: Record<string, never>; answer: number }
  /** Measures P-256 verifications per second, including key import, for `ms` milliseconds. */
  verifications: { ask: { ms: number }; answer: number }
  stop: { ask: Record<string, never>; answer: number }
}
export type MemberRequestName = keyof MemberRequests

const [directory = '', listen = ''] = process.argv.slice(2)
const shutdown = new ShutdownSequence()
const data = lockDirectoryAndOpenStores(dataPaths(directory), defaultSettings, shutdown)
const { store, federation, votingKeys, nodeSeed } = data
const nodeKey = federation.nodeKey.publicKey
const late = new DeferredOverlay()
const verification = createVerificationWorkerPool()
const driver = createDriver({
  store,
  overlay: late,
  timers: realTimers(Date.now),
  keys: votingKeys,
  signatures: nodeSignatures,
  nodeKey,
  settings: defaultSettings.deciding,
  verification,
  onFault: (fault) => {
    throw fault
  },
})
let checkpoints: CheckpointService | undefined
const announcedTimesMs = new Set<number>()
const members = newestManifestOf(driver.chain).manifest.members
const overlay = await openOverlay({
  federationId: federation.id,
  nodeSeed,
  listen: listen === '' ? [] : [listen],
  known: () => members.filter((one) => bytesToHex(one.nodeKey) !== bytesToHex(nodeKey)),
  isMember: (node) => members.some((one) => bytesToHex(one.nodeKey) === node),
  receive: (from, message) =>
    checkpoints && isAboutCheckpoints(message)
      ? checkpoints.receive(from, message)
      : driver.receive(from, message),
  connected(peer) {
    driver.connected(peer)
    checkpoints?.connected(peer)
  },
  log: { debug() {}, info() {}, warn() {} },
})
late.attachOpenedOverlay(overlay)
for (const peer of overlay.peers()) driver.connected(peer)

/**
 * The number of requests read in one turn of the event loop. At about 1 ms per packet, this many have arrived by the
 * time a busy member reads again.
 */
const requestsPerTurn = 64
const pendingArrivals: (() => void)[] = []
const prepared = new Map<string, readonly RegistrationWithOwner[]>()

const handlers: {
  [Ask in MemberRequestName]: (
    ask: MemberRequests[Ask]['ask'],
  ) => MemberRequests[Ask]['answer'] | Promise<MemberRequests[Ask]['answer']>
} = {
  prepare({ prefix, count, owners }) {
    const target = { federationId: federation.id, nodeKey }
    const claims = Array.from({ length: owners }, () =>
      makeSignedNameClaims(count, prefix, target),
    ).flat()
    prepared.set(prefix, claims)
    return claims.length
  },
  async submit({ prefix, from, count, width }) {
    const claims = prepared.get(prefix)?.slice(from, from + count) ?? []
    const outcomes: Record<string, number> = {}
    const { perSecond, latenciesMs } = await runAndTimeConcurrentJobs(
      claims.length,
      width,
      async (i) => {
        const claim = claims[i]
        if (claim === undefined) throw new Error('That many claims were not prepared')
        const { outcome } = await submitRegistration(claim.registration)
        outcomes[outcome] = (outcomes[outcome] ?? 0) + 1
      },
    )
    return { perSecond, latenciesMs, outcomes }
  },
  status: () => ({
    certificates: store.counts().certificates,
    peers: overlay.peers().length,
    hasCheckpoint: checkpoints?.newest !== undefined,
  }),
  root() {
    store.advanceNamesRoot(Number.POSITIVE_INFINITY)
    return bytesToHex(store.namesRoot())
  },
  checkpoints({ settings }) {
    const count = announcedTimesMs.size
    announcedTimesMs.clear()
    checkpoints?.stop()
    checkpoints = settings && startCheckpoints(settings)
    return count
  },
  updateRoot() {
    const onFault = (fault: unknown) => {
      throw fault
    }
    shutdown.add(startNamesRootUpdates({ store, everyMs: defaultSettings.namesRootMs, onFault }))
    return 0
  },
  cpuMs() {
    const { user, system } = process.cpuUsage()
    return (user + system) / 1_000
  },
  receivedBytes: () => overlay.stats().peers.reduce((bytes, peer) => bytes + peer.bytesReceived, 0),
  receivedMessages: () =>
    overlay.stats().peers.reduce((messages, peer) => messages + peer.messagesReceived, 0),
  verifications: ({ ms }) => verificationsPerSecond(ms),
  async stop() {
    checkpoints?.stop()
    await new Promise<void>((idle) => driver.close(idle))
    await verification.close()
    await late.close()
    await shutdown.run()
    setImmediate(() => process.disconnect?.())
    return 0
  },
}

function startCheckpoints(settings: CheckpointSettings): CheckpointService {
  return new CheckpointService({
    driver,
    store,
    settings,
    orders: { digest: new Uint8Array(), appliedToNames: () => [] },
    timers: realTimers(Date.now),
    signatures: nodeSignatures,
    overlay: {
      peers: () => late.peers(),
      send(to, message) {
        if (message.kind === 'checkpoint') announcedTimesMs.add(message.checkpoint.timeMs)
        late.send(to, message)
      },
    },
  })
}

/**
 * Submits a claim as the node's request handler does: a certified name is answered at once, and any other claim is
 * verified at the member that receives it.
 */
async function submitRegistration(registration: Registration): Promise<ClaimOutcome> {
  await waitForArrival()
  const decided = store.certificateAt(registration.name, registration.sequence)
  if (decided !== undefined) return certifiedOrTakenOutcome(registration, decided)
  const parts = { chain: driver.chain, signatures: nodeSignatures }
  const claim = validateClaim({ kind: 'registration', registration }, undefined, parts)
  return new Promise((resolve) => driver.submit(claim, resolve))
}

/**
 * Waits for the turn of the event loop in which a request arrives. Real requests arrive spread over turns, because the
 * mixnet client decrypts each packet first.
 */
function waitForArrival(): Promise<void> {
  return new Promise((arrive) => {
    if (pendingArrivals.push(arrive) === 1) setImmediate(releaseQueuedRequestsInTurns)
  })
}

function releaseQueuedRequestsInTurns(): void {
  for (const arrive of pendingArrivals.splice(0, requestsPerTurn)) arrive()
  if (pendingArrivals.length > 0) setImmediate(releaseQueuedRequestsInTurns)
}

function verificationsPerSecond(ms: number): number {
  const message = Buffer.alloc(300, 7)
  const signed = Array.from({ length: 2_000 }, () => {
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const signature = sign('sha256', message, { key: privateKey, dsaEncoding: 'ieee-p1363' })
    const point = publicKey.export({ type: 'spki', format: 'der' }).subarray(-65)
    const key = Buffer.concat([Buffer.of(2 + ((point[64] ?? 0) & 1)), point.subarray(1, 33)])
    return { key, signature }
  })
  const started = performance.now()
  let done = 0
  while (performance.now() - started < ms) {
    // Cycles through more keys than the cache of imported keys holds.
    const one = signed[done % signed.length]
    if (one === undefined || !nodeSignatures.verifyP256(one.key, message, one.signature)) {
      throw new Error('A good signature does not hold')
    }
    done += 1
  }
  return (done / (performance.now() - started)) * 1_000
}

process.on(
  'message',
  async ({ id, ask, content }: { id: number; ask: MemberRequestName; content: never }) => {
    try {
      process.send?.({ id, answer: await handlers[ask](content) })
    } catch (error) {
      process.send?.({ id, error: error instanceof Error ? error.stack : String(error) })
    }
  },
)
process.send?.({ ready: true })
