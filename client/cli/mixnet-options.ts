/** The options that choose a mixnet. */
import type { TrafficMode } from '../library/index.js'

export const mixnetKinds = ['nym', 'local', 'nym-client'] as const

export type MixnetKind = (typeof mixnetKinds)[number]

export interface MixnetOptions {
  readonly mixnet?: MixnetKind | undefined
  readonly mixnetApi?: string | readonly string[] | undefined
  readonly nymClient?: string | undefined
  readonly gateway?: string | undefined
  readonly tls?: boolean | undefined
  readonly traffic?: TrafficMode | undefined
}
