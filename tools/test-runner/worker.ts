/**
 * The program of a test process. It imports each file that its parent names, waits for the file's tests, and sends a
 * report. Files of one process share the loaded modules, which saves most of a second for each.
 */
import asyncHooks from 'node:async_hooks'
import { readFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { resolve } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { countCases } from './count-cases.js'
import { type FileReport, failureSkipAndFigureLines } from './results.js'
import { root } from './root.js'
import { usesIdleClock, usesNativeSignatures, usesSynchronousCrypto } from './selection.js'

const t = await importTapWithoutAsyncHooks()
const takeCaseCounts = countCases(t.parser)

/** The TAP output of the current file. */
let output = ''
t.pipe({
  write(chunk: string) {
    output += chunk
    return true
  },
  end() {},
  on() {},
  emit() {},
  removeListener() {},
} as unknown as NodeJS.WritableStream)

// The root test serves all files, so a file's top-level teardown must not wait for the root's end.
const teardowns: (() => unknown)[] = []
t.teardown = (teardown) => void teardowns.push(teardown)

process.on('message', (file: string) => void runFile(file))
// The parent sends this signal at the time limit.
process.once('SIGALRM', () => {
  process.stderr.write(`Still open: ${process.getActiveResourcesInfo().join(', ')}\n`)
  process.exit(1)
})
process.once('exit', () => {
  if (output === '') return
  // A file ended the process, or a test made an assertion after its file had finished.
  const unreported = new Set([
    ...failureSkipAndFigureLines(output),
    ...output.trimEnd().split('\n').slice(-5),
  ])
  process.stderr.write(`The last output of a test process:\n${[...unreported].join('\n')}\n`)
  process.exitCode ||= 1
})

async function runFile(file: string): Promise<void> {
  const before = { ...t.counts }
  const cpuMsBefore = cpuMsIncludingChildren()
  if (usesIdleClock(file)) (await import('./idle-clock.js')).installIdleClock()
  if (usesNativeSignatures(file)) teardowns.push(await useNativeSignatures())
  if (usesSynchronousCrypto(file)) teardowns.push(await useSynchronousCrypto())
  await import(pathToFileURL(resolve(root, 'dist/test', file)).href)
  while (!t.idle) await new Promise((done) => t.once('idle', done))
  for (const teardown of teardowns.splice(0).reverse()) await teardown()
  // The parser holds back the last result, because diagnostics might follow it.
  t.parser.emitResult()
  const { pass, fail, skip } = t.counts
  const cases = takeCaseCounts()
  const report: FileReport = {
    // A failed assertion fails the file even if its test never reports an end.
    counts: { ...cases, fail: cases.fail || fail - before.fail },
    hasAssertions: pass + fail + skip > before.pass + before.fail + before.skip,
    output,
    cpuMs: cpuMsIncludingChildren() - cpuMsBefore,
  }
  output = ''
  process.send?.(report)
}

/** Lets clients verify with node:crypto, which is ten to thirty times as fast. Returns a function that undoes this. */
async function useNativeSignatures(): Promise<() => void> {
  const { portableSignatures } = await import('../../proto/signatures/portable-signatures.js')
  const { nodeSignatures } = await import('../../node/keys/signatures.js')
  const original = { ...portableSignatures }
  Object.assign(portableSignatures, nodeSignatures)
  return () => Object.assign(portableSignatures, original)
}

/** Saves the handover of each operation to another thread, which costs more than the operation. Returns a function that undoes this. */
async function useSynchronousCrypto(): Promise<() => void> {
  const { synchronousSubtle, synchronousHpkeOperations } = await import(
    '../year/synchronous-webcrypto.js'
  )
  const { multiplyBasePointNatively } = await import('../year/fast-crypto.js')
  const undoMultiply = multiplyBasePointNatively((await import('@noble/curves/nist.js')).p256)
  const operations = { ...synchronousSubtle, ...synchronousHpkeOperations }
  Object.assign(crypto.subtle, operations)
  return () => {
    undoMultiply()
    for (const name of Object.keys(operations)) Reflect.deleteProperty(crypto.subtle, name)
  }
}

/**
 * tap tracks every promise with async hooks, to attribute an uncaught error to the test that caused it. That slows down
 * tests with many promises. Without the hooks such an error ends the process, and the parent fails the current file.
 */
async function importTapWithoutAsyncHooks() {
  const { createHook } = asyncHooks
  asyncHooks.createHook = () => createHook({})
  syncBuiltinESMExports()
  return (await import('tap')).default
}

/** Returns the processor time of this process. On Linux it includes the children that have ended. */
function cpuMsIncludingChildren(): number {
  const { user, system } = process.cpuUsage()
  const ownMs = (user + system) / 1_000
  if (process.platform !== 'linux') return ownMs
  // In proc(5), fields 16 and 17 count hundredths of a second. Field 3 is the first after the program's name.
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? []
  return ownMs + 10 * (Number(fields[13]) + Number(fields[14]))
}
