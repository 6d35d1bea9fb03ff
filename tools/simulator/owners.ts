/**
 * Simulates name owners and their clients. They claim, update and retire names, and retry the same bytes at other
 * nodes.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import type { ClaimOutcome } from '../../cluster/ports.js'
import { asciiBytes, bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { RefusalCode } from '../../proto/errors.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Claim } from '../../proto/names/claim.js'
import { nameSlotId, type Registration, signRegistration } from '../../proto/names/registration.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { RandomStream } from './random-streams.js'
import type { OwnerPlan, OwnerStep } from './scenario.js'
import { fakeP256Signer } from './signatures.js'
import {
  type AwaitedActor,
  randomStreamOf,
  submitClaim,
  type WorldContext,
} from './world-context.js'

const issuedAtMs = 1_795_228_759_123
/** The delay before a client retries after a temporary refusal. */
const retryMs = 250
const quarantineRetryMaxMs = 1_200
const watchMs = 200

/** An owner's current request: one registration, or two that conflict. */
interface OwnerRequest {
  readonly step: OwnerStep
  statements: readonly Registration[]
  sinceMs: number | undefined
  cancelRetry: () => void
}

export function startOwner(world: WorldContext, plan: OwnerPlan): AwaitedActor {
  return new SimulatedNameOwner(world, plan)
}

class SimulatedNameOwner implements AwaitedActor {
  readonly #world: WorldContext
  readonly #plan: OwnerPlan
  readonly #chance: RandomStream
  #isDone = false
  /** The index of the next step in the owner's plan. */
  #next = 0
  #keyNumber = 0
  #statementNumber = 0
  /** The newest certified registration that the owner's next one builds on. */
  #previous: Registration | undefined
  #request: OwnerRequest | undefined

  constructor(world: WorldContext, plan: OwnerPlan) {
    this.#world = world
    this.#plan = plan
    this.#chance = randomStreamOf(world, `owner ${plan.label}`)
    world.time.after(plan.atMs, () =>
      plan.follows ? this.#waitForRetirement() : this.#startNextStep(),
    )
  }

  get finished(): boolean {
    // An uninvited owner counts as finished, because while names are by invitation it would wait for ever.
    return this.#isDone || !this.#isInvited || (this.#plan.follows && this.#previous === undefined)
  }

  get waitingSinceMs(): number | undefined {
    return this.#request?.sinceMs
  }

  get waitingFor(): string {
    return `${this.#plan.label}'s ${this.#plan.name}`
  }

  get #isInvited(): boolean {
    return this.#world.scenario.invitations?.uninvited.includes(this.#plan.label) !== true
  }

  /** Returns the voucher to submit with a registration, if any. An owner needs none to reclaim its own name. */
  #voucherFor(statement: Registration): Voucher | undefined {
    const { vouching, promises, scenario } = this.#world
    const manifest = promises.census.manifest(statement.epoch)
    const isOwn = this.#previous !== undefined && this.#hasOwnKey(this.#previous)
    if (scenario.invitations === undefined || manifest === undefined) return undefined
    if (statement.action !== 'claim' || isOwn) return undefined
    if (!this.#isInvited) return vouching.invalidFor(statement, manifest)
    return vouching.voucherFor(statement, manifest)
  }

  // ---------------------------------------------------------------- requests

  /** Waits until the name has been retired, then claims it. */
  #waitForRetirement(): void {
    const retired = latestSeenRetirementOf(this.#world, this.#plan.name)
    if (retired === undefined) {
      this.#world.time.after(watchMs, () => this.#waitForRetirement())
      return
    }
    this.#previous = retired
    this.#startNextStep()
  }

  #startNextStep(): void {
    const { steps, torn, follows, node } = this.#plan
    const step = steps[this.#next]
    if (step === undefined) {
      this.#isDone = true
      return
    }
    const isConflicting = torn && (this.#previous !== undefined || follows)
    const request: OwnerRequest = {
      step,
      statements: isConflicting
        ? [this.#signRegistration(step), this.#signRegistration(step)]
        : [this.#signRegistration(step)],
      sinceMs: this.#world.time.nowMs,
      cancelRetry: () => {},
    }
    this.#request = request
    this.#submitWithRetries(request, node)
  }

  #signerForKeyNumber(number: number): Signer {
    return fakeP256Signer(`${this.#plan.label} key ${number}`)
  }

  #signRegistration(step: OwnerStep): Registration {
    const rotates = step === 'rotate'
    const signer = this.#signerForKeyNumber(rotates ? this.#keyNumber + 1 : this.#keyNumber)
    this.#statementNumber += 1
    const before = this.#previous
    const content = {
      federationId: this.#world.federationId,
      epoch: this.#world.promises.census.newest.epoch,
      name: this.#plan.name,
      sequence: before === undefined ? 0 : before.sequence + 1,
      previous: before?.id,
      action: step,
      scheme: 'native' as const,
      ownerKey: signer.publicKey,
      devices: [],
      homeNodes: [],
      issuedAtMs,
      nonce: sha256(asciiBytes(`${this.#plan.label} ${this.#statementNumber}`)).subarray(0, 16),
    }
    return signRegistration(
      content,
      signer,
      0,
      rotates ? this.#signerForKeyNumber(this.#keyNumber) : undefined,
    )
  }

  /**
   * Submits the request, and again after each timeout.
   * @param first The node to ask, or undefined for a random one.
   */
  #submitWithRetries(request: OwnerRequest, first?: number): void {
    const [world, chance] = [this.#world, this.#chance]
    request.cancelRetry()
    request.sinceMs ??= world.time.nowMs
    for (const [i, statement] of request.statements.entries()) {
      const node = i === 0 && first !== undefined ? first : chance.below(world.nodes.length)
      const onAnswer = (answer: ClaimOutcome) => this.#handleAnswer(request, answer)
      submitClaim(world, chance, node, claimOf(statement), onAnswer, this.#voucherFor(statement))
    }
    request.cancelRetry = world.time.after(this.#plan.patienceMs, () =>
      this.#submitWithRetries(request),
    )
  }

  /** Retries after a delay. A refusal is an answer, so the owner does not count as waiting meanwhile. */
  #retryAfter(request: OwnerRequest, ms: number): void {
    request.cancelRetry()
    request.sinceMs = undefined
    request.cancelRetry = this.#world.time.after(ms, () => this.#submitWithRetries(request))
  }

  // ---------------------------------------------------------------- answers

  #handleAnswer(request: OwnerRequest, answer: ClaimOutcome): void {
    if (this.#request !== request) return
    if (answer.outcome === 'certified' || answer.outcome === 'taken') {
      this.#onDecided(request, answer.certificate.registration)
    } else if (answer.outcome === 'refused') {
      this.#onRefused(request, answer.refusal.code, answer.refusal.retryAfterMs)
    } else {
      this.#retryAfter(request, retryMs)
    }
  }

  #onDecided(request: OwnerRequest, winner: Registration): void {
    request.cancelRetry()
    this.#request = undefined
    if (
      !request.statements.some(({ id }) => equalBytes(id, winner.id)) &&
      !this.#hasOwnKey(winner)
    ) {
      this.#isDone = true
      return
    }
    this.#previous = winner
    if (winner.action === 'rotate') this.#keyNumber += 1
    this.#next += 1
    this.#world.time.after(this.#plan.pauseMs, () => this.#startNextStep())
  }

  /**
   * Whether the winning registration has this owner's key. One that it signed for an earlier epoch may have won after
   * all.
   */
  #hasOwnKey(winner: Registration): boolean {
    const number = winner.action === 'rotate' ? this.#keyNumber + 1 : this.#keyNumber
    return equalBytes(winner.ownerKey, this.#signerForKeyNumber(number).publicKey)
  }

  #onRefused(request: OwnerRequest, code: RefusalCode, retryAfterMs: number): void {
    switch (code) {
      // Sign new registrations, because a new voucher needs a new registration.
      case 'not-invited':
      case 'old-epoch':
        request.statements = request.statements.map(() => this.#signRegistration(request.step))
        this.#retryAfter(request, retryMs)
        break
      case 'quarantined':
        this.#retryAfter(request, Math.min(retryAfterMs + 10, quarantineRetryMaxMs))
        break
      case 'unknown-epoch':
      case 'not-ready':
      case 'busy':
      case 'stopping-down':
        this.#retryAfter(request, retryMs)
        break
      default:
        request.cancelRetry()
        this.#request = undefined
        this.#isDone = true
    }
  }
}

function latestSeenRetirementOf(
  { promises, federationId }: WorldContext,
  name: string,
): Registration | undefined {
  const sequence = promises.highestSequenceSeenByClients(name)
  if (sequence === undefined) return undefined
  const value = promises.seen.get(bytesToHex(nameSlotId(federationId, name, sequence)))
  const claim = value === undefined ? undefined : promises.registry.claim(value)
  if (claim?.kind !== 'registration' || claim.registration.action !== 'retire') return undefined
  return claim.registration
}

function claimOf(registration: Registration): Claim {
  return { kind: 'registration', registration }
}

/** Returns an unauthorized claim on another owner's name, signed only with the impostor's key. */
export function impostorClaim(
  world: WorldContext,
  chance: RandomStream,
  superseded: Registration,
): Claim {
  const thief = fakeP256Signer(`thief ${chance.below(3)}`)
  const content = {
    ...superseded,
    sequence: superseded.sequence + 1,
    previous: superseded.id,
    action: chance.pick(['update', 'retire', 'claim'] as const),
    epoch: world.promises.census.newest.epoch,
    ownerKey: thief.publicKey,
  }
  const claim = claimOf(signRegistration(content, thief, 0))
  world.promises.registry.add(claim)
  return claim
}
