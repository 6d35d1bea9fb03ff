/** `serve --schema`: prints the OpenRPC document of the server. */

import { buildOpenRpcDocument } from '../rpc/server/schema.js'
import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'

/** Prints the document. It does not open a home. */
export async function printOpenRpcSchema({
  print,
}: Pick<CommandContext, 'print'>): Promise<ExitCode> {
  const schema = buildOpenRpcDocument()
  print(schema, JSON.stringify(schema, undefined, 2).split('\n'))
  return exitCodes.ok
}
