/** Starts the worker threads of an SDK transport in Node.js. */
import { MessageChannel, type MessagePort, type ResourceLimits, Worker } from 'node:worker_threads'
import type { StartThreads } from './worker-messages.js'

/**
 * The heap limits for a user's threads, which handle few packets. With V8's default size, their young generations would
 * take 30 MB more.
 */
const userLimits: ResourceLimits = { maxYoungGenerationSizeMb: 3 }

export const startNodeThreads: StartThreads = (start, { onMessage, onEnd }) => {
  const channel = start.hasPacerThread ? new MessageChannel() : undefined
  const pacerPort = channel?.port1
  const limits = start.isUser ? userLimits : {}
  const sdk = startWorker('./nym-wasm-worker.js', { start, pacerPort }, pacerPort, limits)
  const workers = channel
    ? [sdk, startWorker('./pacer-worker.js', channel.port2, channel.port2, limits)]
    : [sdk]
  sdk.on('message', onMessage)
  for (const worker of workers) {
    worker
      .on('error', ({ message }: Error) => onEnd(message))
      .once('exit', () => onEnd('its thread ended'))
  }
  return {
    post: (message) => sdk.postMessage(message),
    async terminate() {
      await Promise.all(workers.map((worker) => worker.terminate()))
    },
  }
}

function startWorker(
  file: string,
  workerData: unknown,
  port: MessagePort | undefined,
  resourceLimits: ResourceLimits,
): Worker {
  const worker = new Worker(new URL(file, import.meta.url), {
    workerData,
    resourceLimits,
    transferList: port ? [port] : [],
    // The worker must not inherit this process's flags, such as an inspector or --input-type.
    execArgv: [],
    stdout: true,
    stderr: true,
  })
  worker.stdout.resume()
  worker.stderr.resume()
  return worker
}
