/** The options and dependencies that all services of a node share. */
import type { Timers } from '../../cluster/ports.js'
import type { ChooseGateway } from '../addresses/connect-new-gateway.js'
import type { OpenCarrier } from '../addresses/mixnet-address.js'
import type { ReplySender } from '../addresses/reply-sender.js'
import type { Loggers } from '../loggers.js'
import type { NodeStores } from '../open-stores.js'
import type { PushConfig } from '../push/push-request.js'
import type { NodeSettings } from '../settings.js'
import type { NodeLifecycle } from '../status/status.js'

export interface ServiceOptions {
  /** The data directory, as created by `initialise`. */
  readonly dataDirectory: string
  readonly settings: NodeSettings
  readonly loggers: Loggers
  /** The system clock, in milliseconds since 1970. */
  readonly clock: () => number
  /** A monotonic clock in milliseconds. The default is `performance.now`. */
  readonly elapsedMs?: (() => number) | undefined
  readonly openCarrier: OpenCarrier
  /**
   * Chooses a new gateway. Undefined if an external program owns the mixnet identity, so that this node cannot move.
   */
  readonly chooseGateway?: ChooseGateway | undefined
  /** The Web Push configuration. If undefined, this node sends no push notifications. */
  readonly push?: PushConfig | undefined
}

export type OnFault = (fault: unknown) => void

/** The dependencies that all services share. */
export interface SharedContext {
  readonly options: ServiceOptions
  readonly data: NodeStores
  readonly life: NodeLifecycle
  readonly timers: Timers
  readonly elapsedMs: () => number
  readonly wayBack: ReplySender
  readonly onFault: OnFault
}

/** Runs a function, and passes anything that it throws to `onFault`. */
export function runReportingFault(run: () => void, onFault: OnFault): void {
  try {
    run()
  } catch (fault) {
    onFault(fault)
  }
}
