/** The `doctor` command: checks the mixnet, and reaches the nodes as a client does. The node may be running. */
import { diagnoseInNode } from '../../client/doctor/in-node.js'
import { isLockHeld } from '../../client/platform/sqlite/file-lock.js'
import { describeSystem } from '../../client/platform/system/describe-system.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { gatewayPartOf } from '../../proto/invites/mixnet-address.js'
import { lastMixnetAddress } from '../keys/data-directory.js'
import { programVersion as version } from '../version.js'
import { buildInviteFromStoredAddress } from './invite.js'
import { parseTransportOptions } from './mixnet-options.js'
import { requireInitialisedDataPaths } from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export async function runDoctorCommand(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const configured = parseTransportOptions(cliOptions)
  const paths = cliOptions.has('data') ? requireInitialisedDataPaths(cliOptions) : undefined
  if (configured.kind === 'nym-client' && paths && isLockHeld(paths.lock)) {
    throw new UsageError(
      'A nym-client serves one program at a time, and the node is using it. See rookery-node status, or run rookery doctor with the invite.',
    )
  }
  const ownNode = paths && lastMixnetAddress(paths)
  const invite = paths && ownNode ? parseInvite(buildInviteFromStoredAddress(paths)) : undefined
  const gateway = ownNode && gatewayPartOf(ownNode)
  // As with `start`, --gateway applies only until the node has an address.
  const mixnet =
    gateway && configured.kind !== 'nym-client'
      ? { ...configured, preferredGateway: gateway }
      : configured
  const system = describeSystem()
  const print = (lines: readonly string[]): void => {
    if (!json) for (const line of lines) terminal.data(line)
  }
  print([`rookery-node ${version}, ${system}, --mixnet ${mixnet.kind}`])
  const { ok, checks, summary } = await diagnoseInNode(
    { program: 'node', mixnet, identity: { gateway }, ownNode },
    { invite, onCheck: (_check, lines) => print(lines) },
  )
  terminal.data(
    json ? JSON.stringify({ ok, version, system, mixnet: mixnet.kind, checks, summary }) : summary,
  )
  return ok ? exitCodes.done : exitCodes.failed
}
