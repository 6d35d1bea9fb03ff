/** Follows nym-api for one address: its gateway, the routes through the mixes, and the rotation of their keys. */
import { base58 } from '@scure/base'
import type { NymAddress } from '../../client/mixnet/address.js'
import type { NymApiDocuments } from '../../client/mixnet/directory-download.js'
import { pollForSuitableGateway } from '../../client/mixnet/gateway-choice.js'
import {
  createGatewayUrlResolver,
  type GatewayUrlResolver,
} from '../../client/mixnet/gateway-url.js'
import { type KeyRotations, NetworkDirectory } from '../../client/mixnet/network-directory.js'
import { replyBlockMsMax } from '../../client/mixnet/settings.js'
import { type KeyPhase, keyPhaseAt, oldKeysEpochs } from './key-phase.js'
import { createRoutePlanner, type RoutePlan, type RoutePlanner } from './topology.js'

export interface NetworkViewDeps {
  readonly apiUrls: readonly string[]
  readonly tls: boolean
  readonly meanDelayMs: number
  readonly ownAddress: NymAddress
  readonly onListing: (isListed: boolean) => void
  readonly onRoutes: (toSelf: RoutePlan) => void
  readonly signal: AbortSignal
}

export class NetworkView {
  readonly #deps: NetworkViewDeps
  readonly #gateway: string
  readonly #directory: NetworkDirectory
  #planner: RoutePlanner = () => undefined
  #toSelf: RoutePlan | undefined
  /** Since when the downloads have had no route to our own address. The last usable routes stay in use. */
  #unroutableSinceMs: number | undefined
  #probesLostSinceMs: number | undefined

  constructor(deps: NetworkViewDeps) {
    this.#deps = deps
    this.#gateway = base58.encode(deps.ownAddress.gateway)
    this.#directory = new NetworkDirectory({
      apiUrls: deps.apiUrls,
      fetch,
      onRefreshed: () => this.#adoptDownload(),
    })
  }

  /** Waits until nym-api lists our gateway. The key rotation is known only after that. */
  async findGateway(onWaiting: (reason: string) => void): Promise<GatewayUrlResolver> {
    const { tls, signal } = this.#deps
    const wish = { registered: this.#gateway, tls }
    const gateway = await pollForSuitableGateway(this.#directory, wish, 0, onWaiting, signal)
    signal.throwIfAborted()
    this.#directory.startPeriodicRefresh({ isUser: false }, signal)
    return createGatewayUrlResolver(this.#directory, gateway, { wish, attempt: 0 })
  }

  get receivedBytes(): number {
    return this.#directory.receivedBytes
  }

  get toSelf(): RoutePlan | undefined {
    return this.#toSelf
  }

  planRoute(address: NymAddress): RoutePlan | undefined {
    return this.#planner(address)
  }

  get keyPhase(): KeyPhase {
    const { documents, rotations } = this.#latest
    return keyPhaseAt(documents, rotations.epochMs, Date.now())
  }

  get replyBlocksEndMs(): number {
    const { startMs, lengthMs, epochMs } = this.#latest.rotations
    const nowMs = Date.now()
    const nextRotationMs = nowMs + lengthMs - ((nowMs - startMs) % lengthMs)
    return Math.min(nextRotationMs + oldKeysEpochs * epochMs, nowMs + replyBlockMsMax)
  }

  /** Downloads more often than usual while no route to our own address is listed, or the listed ones do not work. */
  refreshIfUnroutable({ areProbesLost }: { readonly areProbesLost: boolean }): void {
    this.#probesLostSinceMs = areProbesLost ? (this.#probesLostSinceMs ?? Date.now()) : undefined
    const sinceMs = this.#unroutableSinceMs ?? this.#probesLostSinceMs
    if (sinceMs !== undefined) this.#directory.refreshDuringOutage(sinceMs)
  }

  /** Catches up on a download that has failed while the network was gone. */
  refreshIfOutdated(): void {
    this.#directory.refreshIfOutdated()
  }

  get #latest(): { readonly documents: NymApiDocuments; readonly rotations: KeyRotations } {
    const { latest, rotations } = this.#directory
    if (latest === undefined || rotations === undefined)
      throw new Error('Nothing was downloaded yet')
    return { documents: latest.documents, rotations }
  }

  #adoptDownload(): void {
    const { ownAddress, meanDelayMs, onListing, onRoutes, signal } = this.#deps
    if (signal.aborted) return
    onListing(this.#directory.isGatewayListedNow(this.#gateway))
    const planner = createRoutePlanner(this.#latest.documents, meanDelayMs)
    const toSelf = planner(ownAddress)
    this.#unroutableSinceMs = toSelf ? undefined : (this.#unroutableSinceMs ?? Date.now())
    if (toSelf === undefined) return
    this.#planner = planner
    this.#toSelf = toSelf
    onRoutes(toSelf)
  }
}
