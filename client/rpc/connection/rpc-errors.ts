/** What a JSON-RPC client is told when a method fails: the codes of that protocol, and our own stable one in `data`. */
import { JSONRPCErrorCode, JSONRPCErrorException } from 'json-rpc-2.0'
import { HomeError } from '../../library/helpers.js'
import { failureOf } from '../failures.js'

/** Of what is in order by the protocol and failed all the same. */
export const failedCode = -32_000
/** What whoever asked can put right in the request. */
const wrongParameters: readonly string[] = ['usage', 'invalid-input', 'invalid-name']

export function rpcErrorOf(error: unknown): JSONRPCErrorException {
  if (error instanceof JSONRPCErrorException) return error
  const failure = failureOf(error)
  if (failure === undefined) {
    const message = `This is a bug in rookery. Please report it. ${String(error)}`
    return new JSONRPCErrorException(message, JSONRPCErrorCode.InternalError, { code: 'bug' })
  }
  const { code, message, details } = failure
  const isWrong = wrongParameters.includes(code)
  const rpcCode = isWrong ? JSONRPCErrorCode.InvalidParams : failedCode
  return new JSONRPCErrorException(message, rpcCode, { code, ...details })
}

/** For a command that asked a process which is no more. */
export function endedError(): HomeError {
  const sentence =
    'The process that ran this command has ended. Check whether the command took effect before you repeat it.'
  return new HomeError('ended', sentence)
}
