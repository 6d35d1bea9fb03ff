/**
 * Converts errors to JSON-RPC error responses, with the protocol's numeric code and Rookery's stable code in
 * `data.code`.
 */
import { JSONRPCErrorCode, JSONRPCErrorException } from 'json-rpc-2.0'
import { HomeError } from '../../library/helpers.js'
import { toReportableFailure } from '../failures.js'

/** The JSON-RPC error code for a valid request that failed. */
export const requestFailedCode = -32_000
/** The error codes that the caller can fix by changing the request. They are reported as "Invalid params". */
const invalidParamsCodes: readonly string[] = ['usage', 'invalid-input', 'invalid-name']

export function toJsonRpcError(error: unknown): JSONRPCErrorException {
  if (error instanceof JSONRPCErrorException) return error
  const failure = toReportableFailure(error)
  if (failure === undefined) {
    const message = `This is a bug in rookery. Please report it. ${String(error)}`
    return new JSONRPCErrorException(message, JSONRPCErrorCode.InternalError, { code: 'bug' })
  }
  const { code, message, details } = failure
  const isWrong = invalidParamsCodes.includes(code)
  const rpcCode = isWrong ? JSONRPCErrorCode.InvalidParams : requestFailedCode
  return new JSONRPCErrorException(message, rpcCode, { code, ...details })
}

/** Returns the error for a command whose request was cut off because the process that had the home open exited. */
export function processEndedError(): HomeError {
  const errorMessage =
    'The process that ran this command has ended. Check whether the command took effect before you repeat it.'
  return new HomeError('ended', errorMessage)
}
