/**
 * Simulates name owners and their clients. They claim, update and retire names, and retry the same bytes at other
 * nodes.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import type { Answer } from '../../cluster/ports.js'
import { asciiBytes, bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { RefusalCode } from '../../proto/errors.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Claim } from '../../proto/names/claim.js'
import { nameSlot, type Registration, signRegistration } from '../../proto/names/registration.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { Chance } from './chance.js'
import type { OwnerPlan, OwnerStep } from './scenario.js'
import { ownerSigner } from './signatures.js'
import { type Actor, type Stage, streamOf, submit } from './stage.js'

const issuedAtMs = 1_795_228_759_123
/** The delay before a client retries after a temporary refusal. */
const againMs = 250
const quarantineRetryMaxMs = 1_200
const watchMs = 200

/** An owner's current request: one registration, or two that conflict. */
interface Request {
  readonly step: OwnerStep
  statements: readonly Registration[]
  sinceMs: number | undefined
  callOff: () => void
}

export function startOwner(stage: Stage, plan: OwnerPlan): Actor {
  return new Owner(stage, plan)
}

class Owner implements Actor {
  readonly #stage: Stage
  readonly #plan: OwnerPlan
  readonly #chance: Chance
  #isDone = false
  /** The index of the next step in the owner's plan. */
  #next = 0
  #keyNumber = 0
  #statementNumber = 0
  /** The newest certified registration that the owner's next one builds on. */
  #before: Registration | undefined
  #request: Request | undefined

  constructor(stage: Stage, plan: OwnerPlan) {
    this.#stage = stage
    this.#plan = plan
    this.#chance = streamOf(stage, `owner ${plan.label}`)
    stage.time.after(plan.atMs, () => (plan.follows ? this.#watch() : this.#begin()))
  }

  get finished(): boolean {
    // An uninvited owner counts as finished, because while names are by invitation it would wait for ever.
    return this.#isDone || !this.#isInvited || (this.#plan.follows && this.#before === undefined)
  }

  get waitingSinceMs(): number | undefined {
    return this.#request?.sinceMs
  }

  get waitingFor(): string {
    return `${this.#plan.label}'s ${this.#plan.name}`
  }

  get #isInvited(): boolean {
    return this.#stage.scenario.invitations?.uninvited.includes(this.#plan.label) !== true
  }

  /** Returns the voucher to submit with a registration, if any. An owner needs none to reclaim its own name. */
  #voucherFor(statement: Registration): Voucher | undefined {
    const { vouching, promises, scenario } = this.#stage
    const manifest = promises.census.manifest(statement.epoch)
    const isOwn = this.#before !== undefined && this.#isOwn(this.#before)
    if (scenario.invitations === undefined || manifest === undefined) return undefined
    if (statement.action !== 'claim' || isOwn) return undefined
    if (!this.#isInvited) return vouching.invalidFor(statement, manifest)
    return vouching.voucherFor(statement, manifest)
  }

  // ---------------------------------------------------------------- requests

  /** Waits until the name has been retired, then claims it. */
  #watch(): void {
    const retired = retirementOf(this.#stage, this.#plan.name)
    if (retired === undefined) {
      this.#stage.time.after(watchMs, () => this.#watch())
      return
    }
    this.#before = retired
    this.#begin()
  }

  #begin(): void {
    const { steps, torn, follows, node } = this.#plan
    const step = steps[this.#next]
    if (step === undefined) {
      this.#isDone = true
      return
    }
    const isTorn = torn && (this.#before !== undefined || follows)
    const request: Request = {
      step,
      statements: isTorn ? [this.#make(step), this.#make(step)] : [this.#make(step)],
      sinceMs: this.#stage.time.nowMs,
      callOff: () => {},
    }
    this.#request = request
    this.#ask(request, node)
  }

  #key(number: number): Signer {
    return ownerSigner(`${this.#plan.label} key ${number}`)
  }

  #make(step: OwnerStep): Registration {
    const rotates = step === 'rotate'
    const signer = this.#key(rotates ? this.#keyNumber + 1 : this.#keyNumber)
    this.#statementNumber += 1
    const before = this.#before
    const content = {
      federationId: this.#stage.federationId,
      epoch: this.#stage.promises.census.newest.epoch,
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
    return signRegistration(content, signer, 0, rotates ? this.#key(this.#keyNumber) : undefined)
  }

  /**
   * Submits the request, and again after each timeout.
   * @param first The node to ask, or undefined for a random one.
   */
  #ask(asked: Request, first?: number): void {
    const [stage, chance] = [this.#stage, this.#chance]
    asked.callOff()
    asked.sinceMs ??= stage.time.nowMs
    for (const [i, statement] of asked.statements.entries()) {
      const node = i === 0 && first !== undefined ? first : chance.below(stage.nodes.length)
      const onAnswer = (answer: Answer) => this.#hear(asked, answer)
      submit(stage, chance, node, claimOf(statement), onAnswer, this.#voucherFor(statement))
    }
    asked.callOff = stage.time.after(this.#plan.patienceMs, () => this.#ask(asked))
  }

  /** Retries after a delay. A refusal is an answer, so the owner does not count as waiting meanwhile. */
  #askAfter(asked: Request, ms: number): void {
    asked.callOff()
    asked.sinceMs = undefined
    asked.callOff = this.#stage.time.after(ms, () => this.#ask(asked))
  }

  // ---------------------------------------------------------------- answers

  #hear(asked: Request, answer: Answer): void {
    if (this.#request !== asked) return
    if (answer.outcome === 'certified' || answer.outcome === 'taken') {
      this.#onDecided(asked, answer.certificate.registration)
    } else if (answer.outcome === 'refused') {
      this.#onRefused(asked, answer.refusal.code, answer.refusal.retryAfterMs)
    } else {
      this.#askAfter(asked, againMs)
    }
  }

  #onDecided(asked: Request, winner: Registration): void {
    asked.callOff()
    this.#request = undefined
    if (!asked.statements.some(({ id }) => equalBytes(id, winner.id)) && !this.#isOwn(winner)) {
      this.#isDone = true
      return
    }
    this.#before = winner
    if (winner.action === 'rotate') this.#keyNumber += 1
    this.#next += 1
    this.#stage.time.after(this.#plan.pauseMs, () => this.#begin())
  }

  /**
   * Whether the winning registration has this owner's key. One that it signed for an earlier epoch may have won after
   * all.
   */
  #isOwn(winner: Registration): boolean {
    const number = winner.action === 'rotate' ? this.#keyNumber + 1 : this.#keyNumber
    return equalBytes(winner.ownerKey, this.#key(number).publicKey)
  }

  #onRefused(asked: Request, code: RefusalCode, retryAfterMs: number): void {
    switch (code) {
      // Sign new registrations, because a new voucher needs a new registration.
      case 'not-invited':
      case 'old-epoch':
        asked.statements = asked.statements.map(() => this.#make(asked.step))
        this.#askAfter(asked, againMs)
        break
      case 'quarantined':
        this.#askAfter(asked, Math.min(retryAfterMs + 10, quarantineRetryMaxMs))
        break
      case 'unknown-epoch':
      case 'not-ready':
      case 'busy':
      case 'stopping-down':
        this.#askAfter(asked, againMs)
        break
      default:
        asked.callOff()
        this.#request = undefined
        this.#isDone = true
    }
  }
}

function retirementOf({ promises, federationId }: Stage, name: string): Registration | undefined {
  const sequence = promises.seenSequence(name)
  if (sequence === undefined) return undefined
  const value = promises.seen.get(bytesToHex(nameSlot(federationId, name, sequence)))
  const claim = value === undefined ? undefined : promises.registry.claim(value)
  if (claim?.kind !== 'registration' || claim.registration.action !== 'retire') return undefined
  return claim.registration
}

function claimOf(registration: Registration): Claim {
  return { kind: 'registration', registration }
}

/** Returns an unauthorized claim on another owner's name, signed only with the impostor's key. */
export function impostorClaim(stage: Stage, chance: Chance, superseded: Registration): Claim {
  const thief = ownerSigner(`thief ${chance.below(3)}`)
  const content = {
    ...superseded,
    sequence: superseded.sequence + 1,
    previous: superseded.id,
    action: chance.pick(['update', 'retire', 'claim'] as const),
    epoch: stage.promises.census.newest.epoch,
    ownerKey: thief.publicKey,
  }
  const claim = claimOf(signRegistration(content, thief, 0))
  stage.promises.registry.add(claim)
  return claim
}
