/**
 * A load generator. Synthetic owners register names directly with this node's consensus driver at a given rate, to show
 * how a federation behaves under load without a mixnet in front. For tests only, with --fault-injection.
 */
import { createHash, randomBytes } from 'node:crypto'
import type { ClaimOutcome, Driver } from '../../cluster/ports.js'
import { searchProofOfWorkCounter } from '../../proto/names/proof-of-work.js'
import {
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../proto/names/registration.js'
import { markAsVerified, type Signer } from '../../proto/signatures/signatures.js'
import { nodeP256Signer } from '../keys/signatures.js'
import type { Federation } from '../membership/federation.js'
import { OperatorError } from '../operator/protocol.js'

const rateMax = 20_000
const secondsMax = 86_400
/** The number of synthetic owners. Each registers many names, because generating a key costs more than signing. */
const ownersCount = 64
/** The interval at which registrations are submitted. If a timer fires late, the missed ones are made up. */
const tickMs = 5
const progressMs = 1_000
/** The highest proof-of-work difficulty supported. More work per name would use up this node's processor time. */
const admissionBitsMax = 12
/** How long to wait for the outstanding claims after the last one was submitted. */
const drainTimeoutMs = 30_000

export interface LoadDeps {
  readonly driver: Pick<Driver, 'submit'>
  readonly federation: Federation
  readonly clock: () => number
}

export interface LoadOptions {
  /** The number of claims per second. */
  readonly rate: number
  readonly seconds: number
  /** The seed for names and owners. The same seed claims the same names again. */
  readonly seed: string
}

/**
 * Validates the arguments of a load request.
 * @throws OperatorError if they are invalid
 */
export function parseLoadOptions(args: Readonly<Record<string, unknown>>): LoadOptions {
  const { rate, seconds, seed } = args
  return {
    rate: parsePositiveNumber(rate, 'rate', rateMax),
    seconds: parsePositiveNumber(seconds, 'seconds', secondsMax),
    seed: seed === undefined ? randomBytes(4).toString('hex') : parseSeed(seed),
  }
}

function parsePositiveNumber(value: unknown, label: string, max: number): number {
  if (typeof value === 'number' && value > 0 && value <= max) return value
  throw new OperatorError(`The ${label} must be a number above 0 and at most ${max}.`)
}

function parseSeed(value: unknown): string {
  const text = String(value)
  if (/^[a-z0-9]{1,16}$/.test(text)) return text
  throw new OperatorError('The seed must have 1 to 16 characters of a-z and 0-9.')
}

/** Latency percentiles in milliseconds, rounded to a tenth. */
interface LatencyPercentiles {
  readonly p50: number
  readonly p99: number
  readonly max: number
}

export interface LoadCounts {
  submitted: number
  certified: number
  taken: number
  refused: number
  /** The number of claims still unanswered after `drainTimeoutMs`. */
  unanswered: number
}

/**
 * Generates the load. It ends early if the operator disconnects.
 * @yields `{ progress }` every second, and finally the result
 */
export async function* generateLoad(deps: LoadDeps, options: LoadOptions): AsyncGenerator<object> {
  const { rate, seconds, seed } = options
  const { admissionBits } = deps.federation.current.policy
  if (admissionBits > admissionBitsMax) {
    throw new OperatorError(
      `The policy asks for ${admissionBits} bits of work for a name: load is for at most ${admissionBitsMax}.`,
    )
  }
  const counts: LoadCounts = { submitted: 0, certified: 0, taken: 0, refused: 0, unanswered: 0 }
  const latencies: number[] = []
  const owners = Array.from({ length: ownersCount }, (_, i) => deriveOwnerSigner(`${seed} ${i}`))
  const total = Math.max(1, Math.floor(rate * seconds))
  const startedMs = performance.now()
  let reportedAtMs = startedMs
  while (counts.submitted < total) {
    const due = Math.min(total, Math.ceil(((performance.now() - startedMs) * rate) / 1_000))
    // Submit at most 50 ms' worth at once, so that the node can answer other requests in between.
    const upTo = Math.min(due, counts.submitted + Math.ceil(rate / 20) + 1)
    while (counts.submitted < upTo) {
      submitClaimAndRecordOutcome(
        deps,
        generatedLoadName(seed, counts.submitted),
        owners,
        counts,
        latencies,
      )
    }
    await sleep(tickMs)
    if (performance.now() - reportedAtMs < progressMs) continue
    reportedAtMs = performance.now()
    yield { progress: { ...counts, seconds: secondsSince(startedMs) } }
  }
  const madeIn = secondsSince(startedMs)
  const endMs = performance.now() + drainTimeoutMs
  while (countUnanswered(counts) > 0 && performance.now() < endMs) {
    await sleep(tickMs)
    if (performance.now() - reportedAtMs < progressMs) continue
    reportedAtMs = performance.now()
    // Keep sending progress. Otherwise the operator's connection would time out exactly when nothing is being decided.
    yield { progress: { ...counts, seconds: madeIn } }
  }
  counts.unanswered = countUnanswered(counts)
  const answeredIn = secondsSince(startedMs)
  yield {
    seed,
    rate,
    ...counts,
    latencyMs: summariseLatencies(latencies),
    seconds: madeIn,
    certifiedPerSecond: Math.round(counts.certified / answeredIn),
  }
}

function submitClaimAndRecordOutcome(
  { driver, federation, clock }: LoadDeps,
  name: string,
  owners: readonly Signer[],
  counts: LoadCounts,
  latencies: number[],
): void {
  const owner = owners[counts.submitted % owners.length]
  if (owner === undefined) throw new RangeError('There are owners')
  counts.submitted += 1
  const registration = buildSignedClaim(name, owner, federation, clock())
  const submittedMs = performance.now()
  const onAnswer = (answer: ClaimOutcome) => {
    latencies.push(performance.now() - submittedMs)
    if (answer.outcome === 'certified' || answer.outcome === 'taken') counts[answer.outcome] += 1
    else counts.refused += 1
  }
  // The claim needs no verification: this function has just signed it and computed its proof of work.
  driver.submit(markAsVerified({ kind: 'registration', registration } as const), onAnswer)
}

function buildSignedClaim(
  name: string,
  owner: Signer,
  federation: Federation,
  nowMs: number,
): Registration {
  const { id: federationId, current, nodeKey } = federation
  const content: RegistrationContent = {
    federationId,
    epoch: current.epoch,
    name,
    sequence: 0,
    action: 'claim',
    scheme: 'native',
    ownerKey: owner.publicKey,
    devices: [],
    homeNodes: [nodeKey.publicKey],
    issuedAtMs: nowMs,
    nonce: randomBytes(16),
  }
  return signRegistration(content, owner, solveProofOfWork(content, current.policy.admissionBits))
}

function solveProofOfWork(content: RegistrationContent, bits: number): number {
  const search = searchProofOfWorkCounter(content, bits)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
  }
}

function generatedLoadName(seed: string, index: number): string {
  return `load-${seed}-${index}`
}

/** Derives an owner's key from a label, so that a repeated load comes from the same owners. */
function deriveOwnerSigner(label: string): Signer {
  for (let attempt = 0; ; attempt++) {
    try {
      return nodeP256Signer(createHash('sha256').update(`${label} ${attempt}`).digest())
    } catch {
      // About one in 2^32 hashes is not a valid P-256 key. Try the next one.
    }
  }
}

function countUnanswered({ submitted, certified, taken, refused }: LoadCounts): number {
  return submitted - certified - taken - refused
}

function secondsSince(startedMs: number): number {
  return Math.round(performance.now() - startedMs) / 1_000
}

function summariseLatencies(latencies: readonly number[]): LatencyPercentiles {
  const sorted = [...latencies].sort((a, b) => a - b)
  const at = (share: number) => {
    const one = sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0
    return Math.round(one * 10) / 10
  }
  return { p50: at(0.5), p99: at(0.99), max: at(1) }
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}
