/** Classifies the failures of nodes: whether trying another node can help, and which of several failures to report. */
import type { RefusalCode } from '../../../proto/errors.js'
import { CarrierError } from '../../mixnet/transport.js'
import { ClientError } from '../errors.js'

/** The refusal codes that describe the node's own condition, and say nothing about the request. */
const nodeConditionCodes: readonly RefusalCode[] = [
  'rate-limited',
  'busy',
  'stopping-down',
  'unknown-epoch',
  'not-ready',
  'unsupported-version',
  'no-reply-blocks',
  'bad-challenge',
]

/** Returns the error if trying another node may help, and rethrows it otherwise. */
export function rethrowUnlessFailoverHelps(error: unknown): ClientError {
  if (error instanceof ClientError && canOtherNodeHelp(error)) return error
  throw error
}

/** Whether a node did not respond in time, or could not be reached although the transport works. */
export function isNodeUnresponsive(error: unknown): error is ClientError {
  if (!(error instanceof ClientError)) return false
  return isNodeTimeout(error) || (error.code === 'unreachable' && error.cause === undefined)
}

/** Whether the error is a timeout that counts against a particular node, and not against our own send queue. */
export function isNodeTimeout(error: unknown): boolean {
  return (
    error instanceof ClientError && error.code === 'timeout' && error.details.node !== undefined
  )
}

/** Whether the mixnet or the nodes were unreachable, so that the caller can retry later or continue without them. */
export function isUnreachableError(error: unknown): error is ClientError {
  return error instanceof ClientError && ['unreachable', 'timeout'].includes(error.code)
}

/**
 * Like `rethrowUnlessFailoverHelps`, but for callers that try specific nodes in turn, such as home nodes. An
 * unreachable node also lets them continue.
 */
export function rethrowUnlessNextNodeHelps(error: unknown): ClientError {
  return isNodeUnresponsive(error) ? error : rethrowUnlessFailoverHelps(error)
}

/**
 * Whether trying another node may help. That includes a permanent refusal, which is only one node's verdict, but not a
 * refusal that this client raised itself.
 */
function canOtherNodeHelp({ code, details, cause }: ClientError): boolean {
  if (code === 'refused' || code === 'federation-recovery') return details.node !== undefined
  if (code === 'unreachable') {
    return cause instanceof CarrierError && cause.code === 'invalid-address'
  }
  return ['timeout', 'pending', 'misbehaviour', 'outdated', 'unsettled', 'clock'].includes(code)
}

/** The kinds of failure, most informative first: a verified suspension, misbehaviour, then lagging, then refusals, then no response. */
const failuresByPriority: readonly ((error: ClientError) => boolean)[] = [
  ({ code }) => code === 'suspended',
  ({ code }) => code === 'misbehaviour',
  ({ code }) => code === 'outdated',
  ({ code }) => code === 'pending',
  ({ code }) => code === 'unsettled',
  ({ details: { refusal } }) => refusal !== undefined && !nodeConditionCodes.includes(refusal.code),
  ({ code }) => code === 'clock',
  ({ code }) => code === 'refused',
  ({ code }) => code === 'federation-recovery',
  // A failure of our own connection also explains the silence of the nodes before it was noticed.
  ({ code, cause }) => code === 'timeout' && cause !== undefined,
  isNodeTimeout,
  ({ code }) => code === 'timeout',
  ({ code }) => code === 'unreachable',
]

/** Returns the most informative of several nodes' failures. */
export function mostInformativeError(failures: readonly ClientError[]): ClientError {
  for (const matches of failuresByPriority) {
    const found = failures.find(matches)
    if (found !== undefined) return found
  }
  return new ClientError('timeout', 'No node can be reached.')
}

export function isRefusedFor(error: unknown, ...codes: readonly RefusalCode[]): boolean {
  if (!(error instanceof ClientError)) return false
  const { refusal } = error.details
  return refusal !== undefined && codes.includes(refusal.code)
}
