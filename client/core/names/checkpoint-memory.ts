/** Defines what a client stores about checkpoints between runs. */

/** What a client has learned about the federation's checkpoints. It can be stored as JSON. */
export interface CheckpointRecord {
  readonly hasSeenCheckpoint?: boolean
  /** When too many members last ran a version without checkpoints, in milliseconds since 1970. */
  readonly searchedAtMs?: number
  /** The time up to which a recent answer was confirmed, in milliseconds since 1970. */
  readonly confirmedAtMs?: number
}

/** The part of a client's store that keeps its `CheckpointRecord`. If a store omits it, each run learns the facts again. */
export interface CheckpointMemory {
  loadCheckpointRecord?(): Promise<CheckpointRecord | undefined>
  saveCheckpointRecord?(record: CheckpointRecord): Promise<void>
}
