/** The `init` command. It creates a node that founds its own federation or follows an existing one. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import { dataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import { type CardContent, memberCardToJson, signMemberCard } from '../membership/card.js'
import { createFounderKeysAndCard } from '../membership/found-from-cards.js'
import { readGenesisFile } from '../membership/genesis-file.js'
import {
  type FollowOptions,
  foundSingleMemberFederation,
  initialiseFollower,
} from '../membership/new-data-directory.js'
import { usableSocketPath } from '../operator/protocol.js'
import { requireConfirmedRecovery, summariseRecovery } from './confirm-recovery.js'
import { formatDataOption } from './node-directory.js'
import type { OptionName } from './option-specs.js'
import { type CliOptions, dataDirectoryOf, UsageError } from './options.js'
import { announcedAddresses } from './overlay-options.js'
import { readPassphrase } from './passphrases.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export function runInitCommand(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const dataDirectory = dataDirectoryOf(cliOptions)
  usableSocketPath(dataPaths(dataDirectory).operatorSocket)
  if (cliOptions.flag('member') && cliOptions.flag('mirror')) {
    throw new UsageError('Use either --member or --mirror, not both.')
  }
  if (cliOptions.flag('member') || cliOptions.flag('mirror'))
    return initNodeInExistingFederation(cliOptions, json, terminal)
  assertOptionsNotGiven(cliOptions, ['genesis', 'announce'], 'without --member or --mirror')
  return initSoleMember(cliOptions, json, terminal)
}

function initSoleMember(cliOptions: CliOptions, json: boolean, terminal: Terminal): ExitCode {
  const dataDirectory = dataDirectoryOf(cliOptions)
  const passphrase = readPassphrase(cliOptions)
  const federationId = bytesToHex(
    foundSingleMemberFederation({
      dataDirectory,
      admissionBits: cliOptions.get('admission-bits'),
      quarantineMs: cliOptions.get('quarantine-days') * 86_400_000,
      ...(passphrase !== undefined && { passphrase }),
    }),
  )
  terminal.data(json ? JSON.stringify({ federationId, dataDirectory }) : federationId)
  if (!json) {
    terminal.notice(
      `Created a new federation in ${dataDirectory}. Start the node: rookery-node start ${formatDataOption(cliOptions)}`,
    )
  }
  return exitCodes.done
}

function initNodeInExistingFederation(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  assertOptionsNotGiven(
    cliOptions,
    ['admission-bits', 'quarantine-days'],
    'when joining a federation',
  )
  const file = cliOptions.text('genesis')
  if (cliOptions.flag('mirror')) {
    if (file === undefined) {
      throw new UsageError('Missing federation. Give its genesis file: --genesis FILE')
    }
    assertOptionsNotGiven(cliOptions, ['announce'], 'when creating a mirror. Use it with start')
    return initMirror(cliOptions, file, json, terminal)
  }
  return initCandidateMember(cliOptions, file, json, terminal)
}

function initMirror(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const dataDirectory = dataDirectoryOf(cliOptions)
  const passphrase = readPassphrase(cliOptions)
  const chain = readTrustedChain(cliOptions, file, terminal)
  const role = 'mirror'
  const made = initialiseFollower({ dataDirectory, chain, role, passphrase })
  const nodeKey = bytesToHex(made.nodeKey.publicKey)
  const federationId = bytesToHex(chain[0].manifest.federationId)
  terminal.data(json ? JSON.stringify({ federationId, dataDirectory, role, nodeKey }) : nodeKey)
  if (!json) {
    terminal.notice(
      `Created a mirror in ${dataDirectory}. Start it: rookery-node start ${formatDataOption(cliOptions)}`,
    )
  }
  return exitCodes.done
}

/**
 * Creates a future member and prints its card. With a genesis file, the node follows that federation until it is added.
 * Without one, it becomes a founder of a new federation.
 */
function initCandidateMember(
  cliOptions: CliOptions,
  file: string | undefined,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const dataDirectory = dataDirectoryOf(cliOptions)
  const passphrase = readPassphrase(cliOptions)
  const multiaddrs = announcedAddresses(cliOptions) ?? []
  const chain = file === undefined ? undefined : readTrustedChain(cliOptions, file, terminal)
  const reachable = { multiaddrs, issuedAtMs: Date.now() }
  const card =
    chain === undefined
      ? createFounderKeysAndCard({ dataDirectory, passphrase, ...reachable })
      : createFollowerWithCard({ dataDirectory, chain, role: 'member', passphrase }, reachable)
  const federationId = chain && bytesToHex(chain[0].manifest.federationId)
  const printableCard = memberCardToJson(card)
  if (json) {
    const nodeKey = bytesToHex(card.nodeKey)
    const made = { federationId, dataDirectory, role: 'member', nodeKey, card: printableCard }
    terminal.data(JSON.stringify(made))
    return exitCodes.done
  }
  terminal.data(JSON.stringify(printableCard, undefined, 2))
  terminal.notice(
    chain === undefined
      ? 'Created the keys of a founder. Send the card above to the person who creates the genesis.'
      : 'Created a node. Start it, and send the card above to a member, who runs: rookery-node propose add CARD',
  )
  return exitCodes.done
}

/** Reads a genesis file. The federation id does not vouch for a recovery in it, so the operator must confirm that. */
export function readTrustedChain(
  cliOptions: CliOptions,
  file: string,
  terminal: Terminal,
): ManifestChain {
  const chain = readGenesisFile(file, nodeSignatures)
  const entry = newestRecoveryOf(chain)
  if (entry) requireConfirmedRecovery(cliOptions, summariseRecovery(chain, entry), terminal)
  else if (cliOptions.has('recovery')) {
    throw new UsageError(`${file} is from before the recovery. Ask a member for a new one.`)
  }
  return chain
}

function createFollowerWithCard(
  options: FollowOptions,
  reachable: Pick<CardContent, 'multiaddrs' | 'issuedAtMs'>,
): Presence {
  const { nodeKey, votingKey } = initialiseFollower(options)
  if (votingKey === undefined) throw new Error('A member to be has a voting key')
  const { chain } = options
  const content = {
    federationId: chain[0].manifest.federationId,
    epoch: chain.length - 1,
    votingKey: votingKey.publicKey,
  }
  return signMemberCard({ ...content, ...reachable }, nodeKey)
}

function assertOptionsNotGiven(
  cliOptions: CliOptions,
  options: readonly OptionName[],
  where: string,
): void {
  const wrong = options.find((name) => cliOptions.has(name))
  if (wrong !== undefined) throw new UsageError(`--${wrong} does not work ${where}.`)
}
