/**
 * The protocol of the Unix socket in a running cluster's directory. A request is one line of JSON with `ask`, the name
 * of the command, and its arguments. The response is lines of JSON: any number of `{ "progress": … }`, then one
 * `{ "done": … }` or `{ "failed": { "sentence", "exitCode" } }`, where `sentence` is the error message. Closing the
 * connection cancels the request.
 */
import { type ExitCode, exitCodes, usageError } from './cluster-error.js'

export type ClusterRequest =
  | { readonly ask: 'status' | 'down' | 'heal' }
  | { readonly ask: 'kill' | 'start' | 'stop'; readonly node: string }
  | { readonly ask: 'partition'; readonly groups: readonly string[] }
  | ({ readonly ask: 'load' } & LoadOptions)

export interface LoadOptions {
  /** Registrations per second, for all nodes together. */
  readonly rate: number
  readonly seconds: number
  /** The node to submit at. If undefined, the load is spread over all running members. */
  readonly node?: string | undefined
}

export type ClusterAnswer =
  | { readonly progress: Readonly<Record<string, unknown>> }
  | { readonly done: Readonly<Record<string, unknown>> }
  | { readonly failed: { readonly sentence: string; readonly exitCode: ExitCode } }

export const requestLineCharactersMax = 16_384

/**
 * Parses a request line.
 * @throws ClusterError if it is not a valid request
 */
export function parseRequest(line: string): ClusterRequest {
  const value = parseObject(line)
  const { ask, node, groups, rate, seconds } = value
  if (ask === 'status' || ask === 'down' || ask === 'heal') return { ask }
  if ((ask === 'kill' || ask === 'start' || ask === 'stop') && typeof node === 'string') {
    return { ask, node }
  }
  if (ask === 'partition' && isStringArray(groups)) return { ask, groups }
  if (ask === 'load' && typeof rate === 'number' && typeof seconds === 'number') {
    if (node === undefined || typeof node === 'string') return { ask, rate, seconds, node }
  }
  throw usageError(
    'The running cluster does not know this command. Restart it with this version of Rookery.',
  )
}

/**
 * Parses a response line.
 * @throws ClusterError if it is not a valid response
 */
export function parseAnswer(line: string): ClusterAnswer {
  const { progress, done, failed } = parseObject(line)
  if (isRecord(progress)) return { progress }
  if (isRecord(done)) return { done }
  if (isRecord(failed) && typeof failed.sentence === 'string') {
    const exitCode =
      Object.values(exitCodes).find((code) => code === failed.exitCode) ?? exitCodes.failed
    return { failed: { sentence: failed.sentence, exitCode } }
  }
  throw usageError(
    'This version of Rookery cannot read the answer of the running cluster. Restart the cluster.',
  )
}

function parseObject(line: string): Readonly<Record<string, unknown>> {
  let value: unknown
  try {
    value = JSON.parse(line)
  } catch (cause) {
    throw usageError(`Not a line of JSON: ${cause instanceof Error ? cause.message : cause}`)
  }
  if (isRecord(value)) return value
  throw usageError('Not a JSON object.')
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function isStringArray(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((one) => typeof one === 'string')
}
