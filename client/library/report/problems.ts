/**
 * Records the recent errors of this process for problem reports. It keeps only error codes and source locations. Error
 * messages are never kept, because they may quote names, addresses or texts.
 */
import { problemCausesMax, problemLocationsMax, reportProblemsMax } from '../limits.js'

/** A recorded problem. */
export interface RecordedError {
  /** The call, request or kind of event in which it occurred, such as `send`. */
  readonly during: string
  /** The code of the error, followed by the codes of its causes. */
  readonly codes: readonly string[]
  /** The source locations in Rookery's code, innermost first. */
  readonly places: readonly string[]
  /**
   * The time of the last occurrence, in hours since 1970. A more exact time could be matched with another party's log.
   */
  readonly hour: number
  readonly times: number
}

export const hourMs = 3_600_000

let problems: readonly RecordedError[] = []
/** The error codes that are not problems: the user has cancelled or closed something, or has no name yet. */
const expectedCodes: readonly unknown[] = ['aborted', 'closed', 'no-name']
/** The errors that were already recorded. Several layers may report the same one. */
const seen = new WeakSet<object>()

/** Records an error, or an event that reports one, for `report`. Recording it again has no effect. @param during names the activity that failed */
export function recordProblem(during: string, error: unknown, nowMs = Date.now()): void {
  const chain = causeChainOf(error)
  const isKnown = chain.length === 0 || seen.has(chain[0] ?? {})
  for (const one of chain) seen.add(one)
  if (isKnown || chain.some(({ code }) => expectedCodes.includes(code))) return
  const stack = chain.find((one) => typeof one.stack === 'string')?.stack
  const hour = Math.floor(nowMs / hourMs)
  const places = ownLocationsIn(String(stack))
  const problem = { during, codes: chain.flatMap(reportableCodesOf), places, hour, times: 1 }
  const same = findSameProblem(problem)
  const others = problems.filter((other) => other !== same)
  problems = [...others, { ...problem, times: 1 + (same?.times ?? 0) }].slice(-reportProblemsMax)
}

/** Returns the recorded problems, oldest first. */
export function recentProblems(): readonly RecordedError[] {
  return problems
}

/** Adds the problems that an earlier process has saved. Problems that are already known are skipped. */
export function addEarlierProblems(earlier: readonly RecordedError[]): void {
  const unknown = earlier.filter((one) => findSameProblem(one) === undefined)
  problems = [...unknown, ...problems].slice(-reportProblemsMax)
}

/** Returns the recorded problem that differs from this one only in its time and count, if any. */
function findSameProblem(one: RecordedError): RecordedError | undefined {
  const idOf = ({ during, codes, places }: RecordedError) => JSON.stringify([during, codes, places])
  return problems.find((other) => idOf(other) === idOf(one))
}

type ErrorFields = Readonly<Record<string, unknown>>

/** Returns an error or event, followed by its causes. */
function causeChainOf(error: unknown): readonly ErrorFields[] {
  const chain: ErrorFields[] = []
  for (let one = error; chain.length < problemCausesMax;) {
    if (typeof one !== 'object' || one === null) break
    const fields = one as ErrorFields
    chain.push(fields)
    one = fields.cause ?? fields.reason
  }
  return chain
}

/** The form of error codes that programs define. Other strings are left out, because they could be user input. */
const codePattern = /^([a-z]+(-[a-z]+)*|(E|SQLITE_)[A-Z0-9_]+)$/
const namePattern = /^[A-Z][A-Za-z]*(Error|Exception)$/

function reportableCodesOf(one: ErrorFields): string[] {
  const { refusal } = (one.details ?? {}) as { readonly refusal?: ErrorFields }
  const codes = [one.code, refusal?.code].flatMap((code) =>
    typeof code === 'string' && codePattern.test(code) ? [code] : [],
  )
  const isNamed = one instanceof Error && codes.length === 0 && namePattern.test(one.name)
  return isNamed ? [one.name] : codes
}

/**
 * Matches the location in a line of a stack trace. In Firefox and Safari the function name precedes the file, and in V8
 * the line ends with a parenthesis.
 */
const locationPattern = /(?:\(|@|at (?:async )?|^)((?:\w+:\/\/|\/|[A-Z]:\\).*):(\d+):(\d+)\)?$/

const fileIn = (line: string) => locationPattern.exec(line.trim())?.[1]

/** The folder that contains Rookery's code: that of the package, or of the files that a bundler has made from it. */
const ownFolder = (() => {
  const file = new Error().stack?.split('\n').map(fileIn).find(Boolean) ?? ''
  return file.replace(/(client\/library\/report\/)?[^/]*$/, '')
})()

/**
 * Returns the stack locations within Rookery's code, relative to its folder. The full path may contain the user's name,
 * and other files belong to the calling program.
 */
function ownLocationsIn(stack: string): string[] {
  const places = stack.split('\n').flatMap((line) => {
    const [, file = '', row, column] = locationPattern.exec(line.trim()) ?? []
    const isOwn = ownFolder !== '' && file.startsWith(ownFolder)
    const location = file.slice(ownFolder.length)
    return isOwn && !location.includes('node_modules') ? [`${location}:${row}:${column}`] : []
  })
  return places.slice(0, problemLocationsMax)
}
