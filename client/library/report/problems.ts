/**
 * What went wrong lately in this process, for reports: by codes and places in our code, never by sentences. Those may quote names,
 * addresses or texts.
 */

/** As a report has it. */
export interface Problem {
  /** A call, a request, or the kind of an event: `send`. */
  readonly during: string
  /** Of the error, then of what caused it. */
  readonly codes: readonly string[]
  /** Files of Rookery with lines, the innermost first. */
  readonly places: readonly string[]
  /** The last time, in hours since 1970: the minute might be found in the log of somebody else. */
  readonly hour: number
  readonly times: number
}

/** Enough for a bad day, and for a person to read. */
const problemsMax = 20
const placesMax = 4
const causesMax = 4
export const hourMs = 3_600_000

let problems: readonly Problem[] = []
/** Somebody has stopped it, or has no name yet. */
const usual: readonly unknown[] = ['aborted', 'closed', 'no-name']
/** Several layers see the same one. */
const seen = new WeakSet<object>()

/** Records an error, or an event that reports one, for `report`. Recording it again has no effect. @param during names the activity that failed */
export function noteProblem(during: string, error: unknown, nowMs = Date.now()): void {
  const chain = chainOf(error)
  const isKnown = chain.length === 0 || seen.has(chain[0] ?? {})
  for (const one of chain) seen.add(one)
  if (isKnown || chain.some(({ code }) => usual.includes(code))) return
  const stack = chain.find((one) => typeof one.stack === 'string')?.stack
  const hour = Math.floor(nowMs / hourMs)
  const places = placesIn(String(stack))
  const problem = { during, codes: chain.flatMap(codesOf), places, hour, times: 1 }
  const same = sameAs(problem)
  const others = problems.filter((other) => other !== same)
  problems = [...others, { ...problem, times: 1 + (same?.times ?? 0) }].slice(-problemsMax)
}

/** The last one is the newest. */
export function recentProblems(): readonly Problem[] {
  return problems
}

/** Of an earlier process. Once more changes nothing. */
export function takeUpProblems(earlier: readonly Problem[]): void {
  const unknown = earlier.filter((one) => sameAs(one) === undefined)
  problems = [...unknown, ...problems].slice(-problemsMax)
}

/** What differs only in time counts as one. */
function sameAs(one: Problem): Problem | undefined {
  const idOf = ({ during, codes, places }: Problem) => JSON.stringify([during, codes, places])
  return problems.find((other) => idOf(other) === idOf(one))
}

type Facts = Readonly<Record<string, unknown>>

/** An error or event, and what caused it. */
function chainOf(error: unknown): readonly Facts[] {
  const chain: Facts[] = []
  for (let one = error; chain.length < causesMax; ) {
    if (typeof one !== 'object' || one === null) break
    const facts = one as Facts
    chain.push(facts)
    one = facts.cause ?? facts.reason
  }
  return chain
}

/** Words that a program has chosen. What somebody has typed may look like others. */
const codePattern = /^([a-z]+(-[a-z]+)*|(E|SQLITE_)[A-Z0-9_]+)$/
const namePattern = /^[A-Z][A-Za-z]*(Error|Exception)$/

function codesOf(one: Facts): string[] {
  const { refusal } = (one.details ?? {}) as { readonly refusal?: Facts }
  const codes = [one.code, refusal?.code].flatMap((code) =>
    typeof code === 'string' && codePattern.test(code) ? [code] : [],
  )
  const isNamed = one instanceof Error && codes.length === 0 && namePattern.test(one.name)
  return isNamed ? [one.name] : codes
}

/** In Firefox and Safari the function stands before the file, and in V8 the line ends with a bracket. */
const placePattern = /(?:\(|@|at (?:async )?|^)((?:\w+:\/\/|\/|[A-Z]:\\).*):(\d+):(\d+)\)?$/

const fileIn = (line: string) => placePattern.exec(line.trim())?.[1]

/** The folder of all our code: of the package, or of the files that a bundler has made of it. */
const ownFolder = (() => {
  const file = new Error().stack?.split('\n').map(fileIn).find(Boolean) ?? ''
  return file.replace(/(client\/library\/report\/)?[^/]*$/, '')
})()

/** Other folders may be called as their user is, and other files are of somebody else's program. */
function placesIn(stack: string): string[] {
  const places = stack.split('\n').flatMap((line) => {
    const [, file = '', row, column] = placePattern.exec(line.trim()) ?? []
    const isOwn = ownFolder !== '' && file.startsWith(ownFolder)
    const place = file.slice(ownFolder.length)
    return isOwn && !place.includes('node_modules') ? [`${place}:${row}:${column}`] : []
  })
  return places.slice(0, placesMax)
}
