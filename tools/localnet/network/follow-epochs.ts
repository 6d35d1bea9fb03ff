import type { EpochOrigin } from '../../../proto/nym-api/epochs.js'
import { fetchFromNymApi } from '../api/fetch-nym-api.js'
import type { NetworkStorage } from '../store/storage.js'
import type { EpochSchedule } from './epochs.js'

/** The intervals at which nym-api is polled: short until its first response, and long afterwards. */
const initialPollMs = 200
const pollMs = 30_000

/** The fields of `v1/epoch/key-rotation-info` that determine the epoch schedule. */
interface RotationInfo {
  readonly key_rotation_state: { readonly validity_epochs: number }
  readonly current_absolute_epoch_id: number
  readonly current_epoch_start: string
  readonly epoch_duration: { readonly secs: number; readonly nanos: number }
  readonly progress: {
    readonly current_key_rotation_id: number
    readonly current_rotation_starting_epoch: number
  }
}

export interface EpochFollower {
  /**
   * False until nym-api has responded. Nym's own nodes do not start before that, because their keys depend on the
   * rotation.
   */
  readonly areKnown: boolean
  close(): Promise<void>
}

/** Polls an external nym-api and adopts its epoch schedule, as Nym's own nodes do. */
export function followExternalEpochSchedule(
  apiUrls: readonly string[],
  epochs: EpochSchedule,
  storage: NetworkStorage,
): EpochFollower {
  const abortController = new AbortController()
  const request = { path: 'v1/epoch/key-rotation-info', ending: abortController.signal }
  let areKnown = false
  let timer: NodeJS.Timeout
  async function fetchAndAdoptSchedule(): Promise<void> {
    const origin = await fetchFromNymApi(apiUrls, request, parseEpochOriginResponse)
    if (abortController.signal.aborted) return
    if (origin !== undefined && !epochs.isKept && !isSameOrigin(origin, epochs.origin)) {
      epochs.follow(origin)
      storage.state.epochs = origin
      // If saving fails, the schedule is fetched again after a restart.
      storage.saveState().catch(() => {})
    }
    areKnown ||= origin !== undefined
    timer = setTimeout(fetchAndAdoptSchedule, areKnown ? pollMs : initialPollMs).unref()
  }
  void fetchAndAdoptSchedule()
  return {
    get areKnown() {
      return areKnown
    },
    async close() {
      abortController.abort()
      clearTimeout(timer)
    },
  }
}

async function parseEpochOriginResponse(response: Response): Promise<EpochOrigin> {
  if (!response.ok) throw new Error(`nym-api answers ${response.status}`)
  return currentRotationOriginOf((await response.json()) as RotationInfo)
}

/** Returns the schedule's origin at the start of the current rotation. */
function currentRotationOriginOf(info: RotationInfo): EpochOrigin {
  const { current_key_rotation_id: rotationId, current_rotation_starting_epoch: epochId } =
    info.progress
  const epochMs = info.epoch_duration.secs * 1_000 + info.epoch_duration.nanos / 1e6
  const passed = info.current_absolute_epoch_id - epochId
  const startMs = Date.parse(info.current_epoch_start) - passed * epochMs
  const rotationEpochs = info.key_rotation_state.validity_epochs
  return { rotationId, epochId, startMs, epochMs, rotationEpochs }
}

function isSameOrigin(one: EpochOrigin, other: EpochOrigin): boolean {
  const keys = Object.keys(one) as (keyof EpochOrigin)[]
  return keys.every((key) => one[key] === other[key])
}
