/** Runs one job in a worker of its own. Ending the worker stops a decoder at any point, and frees all its memory. */

/** The messages of a worker: its progress from 0 to 1, and then a result or an error. */
type WorkerMessage<Result> =
  { readonly progress: number } | { readonly result: Result } | { readonly error: string }

export type ProgressListener = (share: number) => void

/** Thrown if a worker's script cannot be loaded. These scripts are downloaded when they are first needed. */
export class WorkerLoadError extends Error {}

/** @throws WorkerLoadError, the reason of `signal`, or an Error with the message of the job's error */
export function runWorker<Job, Result>(
  script: string,
  job: Job,
  signal: AbortSignal,
  onProgress?: ProgressListener,
): Promise<Result> {
  if (signal.aborted) return Promise.reject(signal.reason)
  const worker = new Worker(script)
  const ended = new AbortController()
  return new Promise<Result>((resolve, reject) => {
    let hasStarted = false
    signal.addEventListener('abort', () => reject(signal.reason), { signal: ended.signal })
    worker.onerror = (event) => {
      event.preventDefault()
      reject(hasStarted ? new Error(event.message) : new WorkerLoadError(`Cannot load ${script}.`))
    }
    worker.onmessage = ({ data }: MessageEvent<WorkerMessage<Result>>) => {
      hasStarted = true
      if ('progress' in data) onProgress?.(data.progress)
      else if ('result' in data) resolve(data.result)
      else reject(new Error(data.error))
    }
    worker.postMessage(job)
  }).finally(() => {
    ended.abort()
    worker.terminate()
  })
}

/** Answers `runWorker` from within the worker. */
export function serveJob<Job, Result>(
  work: (job: Job, onProgress: ProgressListener) => Promise<Result>,
): void {
  const post = (message: WorkerMessage<Result>): void => self.postMessage(message)
  self.onmessage = ({ data }: MessageEvent<Job>) => {
    post({ progress: 0 })
    work(data, (progress) => post({ progress })).then(
      (result) => post({ result }),
      (error: unknown) => post({ error: String(error) }),
    )
  }
}
