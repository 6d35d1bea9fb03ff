/** What each step of the demonstration needs. */
import type { Cluster } from '../cluster/cluster.js'
import type { Narrator } from './narrator.js'

export interface StoryOptions {
  readonly cluster: Cluster
  readonly narrator: Narrator
  readonly meanDelayMs: number
  readonly interrupted: AbortSignal
}
