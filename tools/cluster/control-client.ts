/** Sends requests to a running cluster over its control socket. */
import { existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { connectIfListening } from '../../node/operator/private-socket.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { ClusterError, exitCodes } from './cluster-error.js'
import { type ClusterPaths, formatPathForShell, readPlan } from './cluster-plan.js'
import { type ClusterRequest, parseAnswer } from './control-protocol.js'

type JsonObject = Readonly<Record<string, unknown>>

/**
 * Sends one request and waits for its result.
 * @param onProgress called with each progress report of the cluster
 * @returns the cluster's result
 * @throws ClusterError if the cluster reports a failure, or is not running
 */
export async function askCluster(
  paths: ClusterPaths,
  request: ClusterRequest,
  onProgress: (report: JsonObject) => void = () => {},
): Promise<JsonObject> {
  const socket = await connectIfListening(paths.controlSocket)
  if (socket === undefined) throw notRunningError(paths)
  socket.on('error', () => {})
  socket.write(`${JSON.stringify(request)}\n`)
  for await (const line of createInterface({ input: socket })) {
    const answer = parseAnswer(line)
    if ('done' in answer) return answer.done
    if ('failed' in answer) throw new ClusterError(answer.failed.sentence, answer.failed.exitCode)
    onProgress(answer.progress)
  }
  throw new ClusterError('The cluster ended before it answered.')
}

function notRunningError(paths: ClusterPaths): ClusterError {
  const { directory } = paths
  const shown = formatPathForShell(directory)
  const start = `rookery-cluster up --data ${shown}`
  const plan = existsSync(directory) ? readPlan(paths) : undefined
  const message =
    plan === undefined
      ? `There is no cluster in ${shown}. Start one: ${start}`
      : `The cluster in ${shown} with ${countWithNoun(plan.nodes.length, 'node')} is not running. Start it: ${start}`
  return new ClusterError(message, exitCodes.notRunning)
}
