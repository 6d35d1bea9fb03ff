/** The state of a chosen video while the page reduces it, or the user trims it. */
import { type Signal, signal } from '@preact/signals'
import { canReadCanvas, fileSizeMax } from '../../../library/browser.js'
import { type FileInspection, inspectFile } from '../chosen-files.js'
import { unreducedVideoBytesMax, videoBitrates } from '../limits.js'
import type { ConversionMethod, TimeRange, VideoInfo, VideoJob } from './convert-video.js'
import { runWorker, WorkerLoadError } from './run-worker.js'

/** The reason why there is no reduced video. */
export type VideoObstacle =
  | 'notLoaded'
  | 'unreadable'
  | 'cannotEncode'
  | 'tooLong'
  | 'cancelled'
  | 'partTooLarge'
  | 'cannotTrim'

export type ReductionState =
  | { readonly kind: 'unneeded' }
  | { readonly kind: 'working'; readonly percent: number }
  | { readonly kind: 'done'; readonly result: FileInspection }
  | { readonly kind: 'stopped'; readonly obstacle: VideoObstacle }

/** Encoding loses quality, so a video that fits is left alone up to this bit rate. */
const keptBitrateMax = 1.5 * videoBitrates.max

export class VideoReduction {
  readonly state: Signal<ReductionState> = signal({ kind: 'unneeded' })
  readonly file: File
  /** The part that the user has chosen last. */
  trimmedTo: TimeRange | undefined
  #info: VideoInfo | undefined
  #method: ConversionMethod = 'encode'
  #running: AbortController | undefined

  constructor(file: File) {
    this.file = file
    if (file.size > unreducedVideoBytesMax) this.start()
  }

  /** The length of the video and of the longest part that fits. Undefined if trimming is needless or impossible. */
  get trimLimits(): { readonly seconds: number; readonly secondsMax: number } | undefined {
    if (this.#info === undefined || this.file.size <= fileSizeMax) return undefined
    const { seconds, secondsMax } = this.#info
    return { seconds, secondsMax: Math.min(seconds, secondsMax[this.#method]) }
  }

  /** Reduces the whole video, if that is possible and worthwhile. */
  start(): void {
    this.trimmedTo = undefined
    void this.#run(async (stop) => {
      this.#info = await this.#runJob<VideoInfo>({}, stop)
      const { seconds, secondsMax, canEncode } = this.#info
      const { size } = this.file
      if (size <= fileSizeMax && (8 * size) / seconds <= keptBitrateMax) return { kind: 'unneeded' }
      // Frames are scaled on a canvas, which some browsers scramble.
      this.#method = canEncode && (await canReadCanvas()) ? 'encode' : 'copy'
      if (this.#method === 'copy') return stoppedBy('cannotEncode')
      if (seconds <= secondsMax.encode) return this.#convert({ start: 0, end: seconds }, stop)
      if (secondsMax.copy > secondsMax.encode) this.#method = 'copy'
      return stoppedBy('tooLong')
    })
  }

  trim(range: TimeRange): void {
    this.trimmedTo = range
    void this.#run((stop) => this.#convert(range, stop))
  }

  /** Ends the running conversion, or discards the result of the last one. */
  cancel(): void {
    this.#running?.abort()
    this.state.value = stoppedBy('cancelled')
  }

  async #run(work: (stop: AbortSignal) => Promise<ReductionState>): Promise<void> {
    this.#running?.abort()
    this.#running = new AbortController()
    const { signal: stop } = this.#running
    this.state.value = { kind: 'working', percent: 0 }
    const outcome = await work(stop).catch((error: unknown) =>
      stoppedBy(error instanceof WorkerLoadError ? 'notLoaded' : 'unreadable'),
    )
    if (!stop.aborted) this.state.value = outcome
  }

  async #convert(range: TimeRange, stop: AbortSignal): Promise<ReductionState> {
    const method = this.#method
    try {
      const content = await this.#runJob<Blob>({ conversion: { method, range } }, stop)
      if (this.file.size <= Math.min(content.size, fileSizeMax)) return { kind: 'unneeded' }
      if (content.size > fileSizeMax) return stoppedBy('partTooLarge')
      const { type } = content
      const name = `${this.file.name.replace(/\.\w+$/, '')}.${type.replace('video/', '')}`
      return { kind: 'done', result: await inspectFile(new File([content], name, { type })) }
    } catch (error) {
      if (stop.aborted || error instanceof WorkerLoadError) throw error
      this.#method = 'copy'
      return stoppedBy(method === 'encode' ? 'cannotEncode' : 'cannotTrim')
    }
  }

  #runJob<Result>(job: Pick<VideoJob, 'conversion'>, stop: AbortSignal): Promise<Result> {
    const whole: VideoJob = { ...job, file: this.file, bytesMax: fileSizeMax }
    return runWorker('video-worker.js', whole, stop, (share) => {
      const percent = Math.floor(100 * share)
      const state = this.state.peek()
      if (state.kind === 'working' && state.percent !== percent)
        this.state.value = { kind: 'working', percent }
    })
  }
}

function stoppedBy(obstacle: VideoObstacle): ReductionState {
  return { kind: 'stopped', obstacle }
}
