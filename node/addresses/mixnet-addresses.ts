/**
 * Manages this node's mixnet addresses: the current one, which the operator publishes, and former ones that the node
 * still serves. If the current gateway stays unreachable, the node moves to another gateway automatically.
 */

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { bestGateway } from '../../client/mixnet/gateway-choice.js'
import { CarrierError } from '../../client/mixnet/transport.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import type { Loggers } from '../loggers.js'
import { OperatorError } from '../operator/protocol.js'
import type { AddressSettings } from '../settings.js'
import { addressGraceMs, addressKeepDaysMax, mixnetAddressesMax } from '../settings.js'
import {
  type ChooseGateway,
  connectToNewGateway,
  type GatewayAttemptOptions,
  pollUntil,
} from './connect-new-gateway.js'
import { dayMs, keepDaysDefault } from './keep-days.js'
import { MixnetAddress, type MixnetAddressDeps } from './mixnet-address.js'
import {
  type AddressDeparture,
  type FormerAddress,
  nextIdentityFileName,
  type SavedAddresses,
} from './saved-addresses.js'

export interface MixnetAddressesDeps extends MixnetAddressDeps {
  readonly kept: SavedAddresses
  /** Saves the addresses, and returns once they are on disk. */
  readonly save: (kept: SavedAddresses) => void
  /** Chooses a new gateway. Undefined if an external program (nym-client) owns the identity, and so the gateway. */
  readonly chooseGateway: ChooseGateway | undefined
  readonly settings: AddressSettings
  /** The system clock, in milliseconds since 1970. */
  readonly clock: () => number
  /** A clock in milliseconds since 1970 that ignores large jumps of the system clock. */
  readonly steadyMs: () => number
  readonly log: Loggers['mixnet']
  /** Called with the current address when it first connects, and whenever it changes. */
  readonly onCurrent: (address: string) => void
  readonly onFault: (fault: unknown) => void
}

export interface MoveOptions {
  /** The key of the gateway to move to, or `best` for any reliable one. */
  readonly gateway: string
  /** How long the node keeps serving the old address. */
  readonly keepMs: number
}

/**
 * The backoff between automatic moves while no other gateway works either, which means that the mixnet or this
 * machine's network is down.
 */
const moveDelays = { firstMs: 600_000, longestMs: 12 * 3_600_000 }

export class MixnetAddresses {
  readonly #deps: MixnetAddressesDeps
  readonly #closing = new AbortController()
  #current: MixnetAddress
  #announced: MixnetAddress
  /** The former addresses, oldest first. */
  #former: readonly MixnetAddress[]
  /** The candidate address at another gateway, while a move is testing it. */
  #next: MixnetAddress | undefined
  #moving: Promise<void> | undefined
  /** The number of automatic attempts since the last successful move, and the earliest time for the next attempt. */
  #moveAttempts = 0
  #nextMoveMs = Number.NEGATIVE_INFINITY
  #onServing: () => void = () => undefined
  #onRefused: (error: unknown) => void = () => undefined

  constructor(deps: MixnetAddressesDeps) {
    this.#deps = deps
    this.#current = new MixnetAddress(deps.kept.current, deps)
    this.#announced = this.#current
    this.#former = deps.kept.former.map((one) => new MixnetAddress(one, deps, one))
  }

  /** The address that the operator publishes. */
  get current(): MixnetAddress {
    return this.#current
  }

  get former(): readonly MixnetAddress[] {
    return this.#former
  }

  get all(): readonly MixnetAddress[] {
    return [...this.#former, this.#current]
  }

  /**
   * The address announced to clients and other nodes, which use the one they received last. It is the current address
   * or, while that is unreachable, the newest former address that works.
   */
  get announced(): MixnetAddress {
    const { isLost } = this.#current.requestLoop.reachability
    const announced = (isLost && this.#former.findLast(isForClients)) || this.#current
    if (announced !== this.#announced) {
      this.#announced.announcedUntilMs = this.#deps.clock()
      announced.announcedUntilMs = undefined
      this.#announced = announced
    }
    return announced
  }

  /**
   * Connects all addresses. Resolves when the current address is connected, or one that has replaced it meanwhile.
   * @throws CarrierError if waiting for the gateway would not help
   */
  open(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#onServing = resolve
      this.#onRefused = reject
      this.runPeriodicMaintenance()
    })
  }

  /**
   * Drops expired addresses, reconnects the others, and starts an automatic move if one is due. Call this about every
   * 30 seconds.
   */
  runPeriodicMaintenance(): void {
    if (this.#closing.signal.aborted) return
    for (const one of this.all) one.recordTimeIfReachable()
    const nowMs = this.#deps.steadyMs()
    this.#discardAddresses(
      this.#former.filter((one) => !one.hasIdentity || nowMs >= one.servedUntilMs),
    )
    for (const one of this.#former) this.#retryFormerAddress(one)
    if (!this.#current.isOpen && !this.#current.isOpening)
      void this.#connectCurrentAddress(this.#current)
    if (this.#isMoveDue()) this.#startAutomaticMoveIfDue()
  }

  /**
   * Moves the node to an address at another gateway. The current address becomes a former one.
   * @throws OperatorError if the move is not possible or fails. Nothing has changed in that case.
   */
  async moveToAnotherGateway(
    { gateway, keepMs }: MoveOptions,
    onStep: GatewayAttemptOptions['onStep'],
    signal: AbortSignal,
  ): Promise<void> {
    this.#assertCanMove(gateway)
    const { log } = this.#deps
    const ending = AbortSignal.any([signal, this.#closing.signal])
    try {
      await this.#runAsMoveInProgress(async () => {
        const next = await this.#connectToNewGateway({ gateway, onStep, signal: ending })
        const logContext = { left: this.#current.gateway, gateway: next.gateway }
        this.#makeAddressCurrent(next, keepMs)
        log.info(logContext, 'moved to another gateway')
      })
    } catch (error) {
      const reason = (error as Error).message.replace(/\.$/, '')
      const message = `The move failed, and nothing has changed: ${reason}.`
      throw new OperatorError(message, { cause: error })
    }
  }

  /** Handles a transport that has failed for good. This is fatal only for the current address. */
  handleTransportFailure(address: MixnetAddress, fault: Error): void {
    if (address === this.#current) this.#deps.onFault(fault)
    else void address.suspendUntilReopened()
  }

  async close(): Promise<void> {
    this.#closing.abort(new Error('the node is stopping'))
    await this.#moving
    await Promise.all(this.all.map((one) => one.close()))
  }

  get #gatewayTimeoutMs(): number {
    return this.#deps.settings.gatewayPatienceMs
  }

  async #connectCurrentAddress(current: MixnetAddress): Promise<void> {
    // A node that has no address yet has nothing to lose. It fails instead of waiting, so that the operator can choose
    // another gateway.
    const mayWait = this.#deps.chooseGateway !== undefined && current.address !== undefined
    try {
      await current.open({ connectTimeoutMs: this.#gatewayTimeoutMs })
    } catch (error) {
      if (!mayWait || !isDisconnectedError(error)) this.#onRefused(error)
      return
    }
    if (current === this.#current) this.#announceCurrentAddress()
  }

  #announceCurrentAddress(): void {
    const { address } = this.#current
    if (address === undefined) throw new Error('It is connected, and has an address')
    this.#deps.onCurrent(address)
    this.#onServing()
  }

  /**
   * Retries an unreachable former address only at intervals, because a mixnet client that retries nonstop costs too
   * much.
   */
  #retryFormerAddress(one: MixnetAddress): void {
    const isConnected = one.requestLoop.reachability.isGatewayConnected
    if (one.isOpen && !isConnected && one.awayMs >= this.#gatewayTimeoutMs)
      void one.suspendUntilReopened()
    if (one.isOpen || one.isOpening || one.suspendedMs < this.#gatewayTimeoutMs) return
    const { newGatewayMs: connectTimeoutMs } = this.#deps.settings
    one.open({ connectTimeoutMs }).catch(() => one.suspendUntilReopened())
  }

  #discardAddresses(expired: readonly MixnetAddress[]): void {
    if (expired.length === 0) return
    const { log, onFault } = this.#deps
    this.#former = this.#former.filter((one) => !expired.includes(one))
    for (const one of expired) {
      log.info({ gateway: one.gateway }, 'an old mixnet address is no longer in use')
      one.closeAndDeleteIdentity().catch(onFault)
    }
    this.#saveCurrentAndFormer(this.#current, toSavedAddresses(this.#former))
  }

  // ------------------------------------------------------------ moving to another gateway

  /**
   * Checks that the node can move to this gateway now.
   * @throws OperatorError
   */
  #assertCanMove(gateway: string): void {
    const { address, gateway: own } = this.#current
    if (this.#deps.chooseGateway === undefined) {
      throw new OperatorError(
        'This node uses the mixnet address of its nym-client. Only that program can change the gateway.',
      )
    }
    if (address === undefined) {
      throw new OperatorError(
        'This node has no mixnet address yet. Stop it, and start it with --gateway.',
      )
    }
    if (gateway === own) throw new OperatorError(`This node is already at gateway ${own}.`)
    if (this.#moving === undefined) return
    throw new OperatorError(
      'This node is already moving to another gateway. Wait until it is done.',
    )
  }

  async #runAsMoveInProgress(work: () => Promise<void>): Promise<void> {
    const moving = work()
    // The caller gets the error. `#moving` only signals that the move has ended.
    this.#moving = moving.catch(() => undefined)
    try {
      await moving
    } finally {
      const next = this.#next
      this.#next = undefined
      this.#moving = undefined
      if (next !== undefined && !this.all.includes(next)) await next.closeAndDeleteIdentity()
    }
  }

  #connectToNewGateway(options: Omit<GatewayAttemptOptions, 'known'>): Promise<MixnetAddress> {
    const { chooseGateway, settings, elapsedMs } = this.#deps
    if (chooseGateway === undefined) throw new Error('It was looked whether the node can move')
    const addressAt = (gateway: string) => {
      this.#next =
        this.#former.find((one) => one.gateway === gateway) ?? this.#createAddressWithNewIdentity()
      return this.#next
    }
    const parts = { chooseGateway, addressAt, stepMs: settings.newGatewayMs, elapsedMs }
    const known = this.all.flatMap(({ gateway }) => gateway ?? [])
    return connectToNewGateway(parts, { ...options, known })
  }

  #createAddressWithNewIdentity(): MixnetAddress {
    const identity = nextIdentityFileName(this.all)
    // A crash may have left a file of this name, which belongs to another gateway.
    rmSync(join(this.#deps.directory, identity), { force: true })
    return new MixnetAddress({ identity, address: undefined }, this.#deps)
  }

  /** Makes `next` the current address, and keeps the old one as a former address for `keepMs`. */
  #makeAddressCurrent(next: MixnetAddress, keepMs: number, lostBecause?: string): void {
    const { clock, steadyMs } = this.#deps
    const left = this.#current
    const others = this.#former.filter((one) => one !== next)
    const leaving = { leftAtMs: clock(), servedUntilMs: steadyMs() + keepMs, lostBecause }
    this.#saveCurrentAndFormer(next, [
      ...toSavedAddresses(others),
      ...toSavedAddresses([left], leaving),
    ])
    next.leaving = undefined
    left.leaving = leaving
    this.#current = next
    this.#former = [...others, left]
    this.#moveAttempts = 0
    this.#announceCurrentAddress()
    this.#discardAddresses(this.#former.slice(0, Math.max(0, this.all.length - mixnetAddressesMax)))
  }

  #saveCurrentAndFormer(
    { identity, address }: MixnetAddress,
    former: readonly FormerAddress[],
  ): void {
    this.#deps.save({ current: { identity, address }, former })
  }

  /**
   * Whether the current address has been unreachable long enough for an automatic move. The timeout is shorter if newly
   * started clients could not find the node at any address.
   */
  #isMoveDue(): boolean {
    const { awayMs, requestLoop } = this.#current
    const isFound = requestLoop.reachability.isListed || this.#former.some(isForClients)
    const { unlistedPatienceMs } = this.#deps.settings
    return (
      awayMs >=
      (isFound ? this.#gatewayTimeoutMs : Math.min(this.#gatewayTimeoutMs, unlistedPatienceMs))
    )
  }

  #startAutomaticMoveIfDue(): void {
    const { elapsedMs, chooseGateway, onFault } = this.#deps
    const canMove = chooseGateway !== undefined && this.#current.address !== undefined
    if (!canMove || this.#moving !== undefined || elapsedMs() < this.#nextMoveMs) return
    this.#runAsMoveInProgress(() => this.#leaveLostGateway())
      .finally(() => {
        this.#nextMoveMs = elapsedMs() + retryDelayMs(this.#moveAttempts, moveDelays)
        this.#moveAttempts += 1
      })
      .catch(onFault)
  }

  async #leaveLostGateway(): Promise<void> {
    const { log } = this.#deps
    const left = this.#current
    const { gateway } = left
    const reason = left.requestLoop.reachability.reason ?? 'it does not return messages'
    log.warn({ gateway, reason }, 'the gateway has not worked for a long time: trying another one')
    const next = await this.#findReplacementAddress(left)
    if (next === undefined) return
    // The old gateway may work again. One that has only dropped out of nym-api's list still works, so its address is
    // kept as long as possible for old invites.
    const keepDays = left.requestLoop.reachability.isListed ? keepDaysDefault : addressKeepDaysMax
    this.#makeAddressCurrent(next, keepDays * dayMs, reason)
    const logContext = { left: gateway, gateway: next.gateway, reason }
    log.warn(
      logContext,
      'this node has a new mixnet address at another gateway: publish its new invite',
    )
  }

  /**
   * Finds a working address to replace `left`. Returns undefined if no other gateway works either, or if the old
   * gateway recovers within the grace period.
   */
  async #findReplacementAddress(left: MixnetAddress): Promise<MixnetAddress | undefined> {
    const { log, elapsedMs } = this.#deps
    const { signal } = this.#closing
    try {
      const next = await this.#connectToNewGateway({
        gateway: bestGateway,
        onStep: () => undefined,
        signal,
      })
      const isBack = () => left.requestLoop.reachability.isReachable
      if (!(await pollUntil(isBack, addressGraceMs, { elapsedMs, signal }))) return next
      log.info({ gateway: left.gateway }, 'the gateway works again: the node stays there')
    } catch (error) {
      if (!signal.aborted) log.warn({ reason: (error as Error).message }, 'no other gateway works')
    }
    return undefined
  }
}

function isForClients({ requestLoop }: MixnetAddress): boolean {
  return requestLoop.reachability.isForClients
}

function toSavedAddresses(
  former: readonly MixnetAddress[],
  left?: AddressDeparture,
): FormerAddress[] {
  return former.flatMap(({ identity, address, leaving = left }) =>
    address === undefined || leaving === undefined ? [] : [{ identity, address, ...leaving }],
  )
}

function isDisconnectedError(error: unknown): boolean {
  return error instanceof CarrierError && error.code === 'disconnected'
}
