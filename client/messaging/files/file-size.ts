import { ClientError } from '../../core/errors.js'
import { fileSizeMax } from './encrypted-chunks.js'

/** Checks the size of a file, in bytes. @throws ClientError `invalid-input` if the file is too large to send */
export function expectFileSize(size: number): void {
  if (size <= fileSizeMax) return
  throw new ClientError('invalid-input', {
    code: 'file-too-large',
    megabytes: formatMegabytes(size),
    limit: formatMegabytes(fileSizeMax),
  })
}

function formatMegabytes(bytes: number): string {
  return (Math.ceil(bytes / 104_857.6) / 10).toLocaleString('en')
}
