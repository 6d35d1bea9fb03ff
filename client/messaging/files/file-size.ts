import { ClientError } from '../../core/errors.js'
import { fileSizeMax } from './sealed-pieces.js'

/**
 * Checks the size of a file, in bytes.
 * @throws ClientError `invalid-input` if the file is too large to send
 */
export function expectSize(size: number): void {
  if (size <= fileSizeMax) return
  const sentence = `This file is too large: ${megabytes(size)} MB, the limit is ${megabytes(fileSizeMax)} MB.`
  throw new ClientError('invalid-input', sentence)
}

function megabytes(bytes: number): string {
  return (Math.ceil(bytes / 104_857.6) / 10).toLocaleString('en')
}
