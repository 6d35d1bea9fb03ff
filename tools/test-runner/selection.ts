/** Decides which test files run, and in which order. */
import { dirname } from 'node:path'

/** `checks` runs the linter and the type checks, and no tests. */
export const tiers = ['fast', 'slow', 'checks'] as const
export type Tier = (typeof tiers)[number]

export interface SelectedTestFiles {
  /** Paths below dist/test/, in the order in which they start. */
  readonly files: string[]
  /** Requested paths that select no file. */
  readonly unmatched: readonly string[]
}

/**
 * The tests that take longest. They start first, in this order, so that the run does not end with one of them running
 * alone.
 */
const longest = [
  /^containers\//,
  /^package\/installed/,
  /^end-to-end\/(demo|cluster|smoke)/,
  /^year\/.*\.slow/,
  /^web\/.*\.slow/,
  /^released\/.*\.slow/,
  /^(library|node)\/(polls|crash)\.slow/,
  /^messaging\//,
  /^simulation\//,
]

function longestFirstRankOf(file: string): number {
  const rank = longest.findIndex((pattern) => pattern.test(file))
  return rank === -1 ? longest.length : rank
}

function isSlow(file: string): boolean {
  return /\.(slow|long)\.test\.js$/.test(file)
}

/** Whether a file gets its own process. A fast file asks for one if it depends on the state of a fresh process. */
export function needsOwnProcess(file: string): boolean {
  return /\.(slow|isolated)\.test\.js$/.test(file)
}

/** Whether a file's timers run on the simulated clock. Slow files mostly wait for other programs, which it cannot see. */
export function usesIdleClock(file: string): boolean {
  return !file.endsWith('.slow.test.js')
}

/**
 * Whether the clients in a file's process verify signatures as nodes do. test/proto shows that both implementations
 * agree, and the programs and pages that tests start keep the portable one.
 */
export function usesNativeSignatures(file: string): boolean {
  return /^(client|library|messaging)\//.test(file)
}

/**
 * Whether a file computes WebCrypto on its own thread, with the same results. These long stories test the protocol, and the fast
 * tests of the same folder keep the real interface.
 */
export function usesSynchronousCrypto(file: string): boolean {
  return /^messaging\/conversations\/.*\.long\./.test(file)
}

/**
 * Whether a file only computes, on a virtual clock. Such files run last and at the lowest priority, so they use the time in
 * which a file that needs the whole machine waits.
 */
export function runsInBackground(file: string): boolean {
  return usesSynchronousCrypto(file)
}

/** Whether a file runs after the others, with only background files beside it. */
export function needsWholeMachine(file: string): boolean {
  return [
    // Some thirty Nym clients.
    'end-to-end/messages.slow.test.js',
    // The kernel can give all containers together the share of one thread, so other tests would starve them.
    'containers/compose.slow.test.js',
  ].includes(file)
}

/**
 * Selects the test files to run, longest first.
 * @param compiled all files below dist/test/
 * @param tier the tier to run, or undefined for both
 * @param paths prefixes of paths below test/. A path completed by the shell, such as `test/proto/names.test.ts`, works
 *   too.
 */
export function selectFiles(
  compiled: readonly string[],
  tier: Tier | undefined,
  paths: readonly string[],
): SelectedTestFiles {
  const inTier = compiled
    .map(withForwardSlashes)
    .filter((file) => file.endsWith('.test.js'))
    .filter((file) => tier === undefined || tier === (isSlow(file) ? 'slow' : 'fast'))
    .sort()
  const selects = (path: string, file: string): boolean =>
    file.startsWith(
      withForwardSlashes(path)
        .replace(/^(\.\/)?(dist\/)?test\//, '')
        .replace(/\.ts$/, '.js'),
    )
  const files = inTier.filter((file) => !paths.length || paths.some((path) => selects(path, file)))
  return {
    files: files.sort((a, b) => longestFirstRankOf(a) - longestFirstRankOf(b)),
    unmatched: paths.filter((path) => !inTier.some((file) => selects(path, file))),
  }
}

/**
 * Removes and returns the next file for a job. Files of one folder mostly run the same code, which a process needs to load
 * and optimise only once. So a job stays in its folder, and then moves to one in which no other job is working.
 * @param previous the job's last file
 * @param running the current files of the other jobs
 */
export function takeNextPreferringSameFolder(
  queue: string[],
  previous: string | undefined,
  running: readonly string[],
): string | undefined {
  const sharesFolder = (a: string, b: string): boolean =>
    !needsOwnProcess(a) && !needsOwnProcess(b) && dirname(a) === dirname(b)
  const next =
    queue.find((file) => previous !== undefined && sharesFolder(file, previous)) ??
    queue.find((file) => !running.some((other) => sharesFolder(file, other))) ??
    queue[0]
  if (next !== undefined) queue.splice(queue.indexOf(next), 1)
  return next
}

function withForwardSlashes(path: string): string {
  return path.replaceAll('\\', '/')
}
