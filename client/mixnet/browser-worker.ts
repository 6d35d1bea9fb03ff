/**
 * The script of both workers of the browser transport. Bundle this file as a classic script, and serve the SDK's
 * `web-worker-0.js` beside it under the name `nym-sdk-worker.js`.
 */
import { type BrowserWorkerStart, sdkParameter, sdkWorkerDefault } from './browser-messages.js'
import type { PlainSocket } from './gateway-websocket.js'
import { servePacerAt } from './stream/pacer-service.js'
import { runStreamWorker } from './stream/stream-worker.js'
import type { FromWorker, ToWorker } from './worker-messages.js'

declare function importScripts(url: string): void

const postToPage = (message: FromWorker): void => self.postMessage(message)
const openSocket = (url: string): PlainSocket => new WebSocket(url) as unknown as PlainSocket

/**
 * Returns the SDK's compiled WASM module. The SDK's script begins by compiling the WASM embedded in it, so we intercept
 * that call and never let the script start its own single client.
 */
function compileSdkWasm(): Promise<WebAssembly.Module> {
  const { compile } = WebAssembly
  return new Promise((resolve) => {
    WebAssembly.compile = (bytes) => {
      WebAssembly.compile = compile
      resolve(compile(bytes))
      return new Promise(() => {})
    }
    importScripts(new URL(self.location.href).searchParams.get(sdkParameter) ?? sdkWorkerDefault)
  })
}

/** Reports a WASM trap as a crash, because the instance is unusable afterwards. */
function reportWasmTrapAsCrash(problem: unknown): void {
  if (problem instanceof WebAssembly.RuntimeError)
    postToPage({ kind: 'crashed', problem: problem.message })
}

self.addEventListener('unhandledrejection', (event) => reportWasmTrapAsCrash(event.reason))
self.onmessage = ({ data: { start, pacerPort } }: MessageEvent<BrowserWorkerStart>) => {
  self.onmessage = null
  if (start === undefined) return pacerPort && servePacerAt(pacerPort, openSocket)
  return runStreamWorker(start, {
    indexedDB,
    compileSdk: compileSdkWasm,
    pacer: pacerPort ?? openSocket,
    tell: postToPage,
    listen(listener) {
      self.onmessage = ({ data }: MessageEvent<ToWorker>) => listener(data)
    },
  })
}
