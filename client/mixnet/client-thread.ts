/** Starts the threads of a carrier in Node.js. */
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads'
import type { StartThreads } from './nym-wasm-messages.js'

export const startNodeThreads: StartThreads = (start, { onMessage, onEnd }) => {
  const channel = start.hasPacerThread ? new MessageChannel() : undefined
  const pacerPort = channel?.port1
  const sdk = startWorker('./nym-wasm-worker.js', { start, pacerPort }, pacerPort)
  const workers = channel
    ? [sdk, startWorker('./pacer-worker.js', channel.port2, channel.port2)]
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

function startWorker(file: string, workerData: unknown, port: MessagePort | undefined): Worker {
  const worker = new Worker(new URL(file, import.meta.url), {
    workerData,
    transferList: port ? [port] : [],
    // Flags of this process (an inspector, --input-type) are not meant for the thread.
    execArgv: [],
    stdout: true,
    stderr: true,
  })
  worker.stdout.resume()
  worker.stderr.resume()
  return worker
}
