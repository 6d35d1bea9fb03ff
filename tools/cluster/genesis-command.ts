import { existsSync } from 'node:fs'
import type { ArgumentsCamelCase, Argv, CommandModule, InferredOptionTypes } from 'yargs'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { parseAndVerifyMemberCard } from '../../node/membership/card.js'
import { genesisOfCards } from '../../node/membership/found-from-cards.js'
import { readCardFile, writeGenesisFile } from '../../node/membership/genesis-file.js'
import { buildInitialPolicy } from '../../node/membership/new-data-directory.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type ExitCode, exitCodes, usageError } from './cluster-error.js'
import { formatPathForShell, loadOrCreatePlan, membersDefault, membersOf } from './cluster-plan.js'
import { printToStderr, printToStdout, runAndSetExitCode } from './command-output.js'
import { genesisPolicyFromOptions, initialiseCluster } from './initialise-cluster.js'
import {
  clusterPathsFromDataOption,
  dataOption,
  exitCodesText,
  foundingOptions,
  jsonOption,
  parseFoundingOptions,
} from './shared-options.js'

const options = {
  ...dataOption,
  nodes: {
    type: 'number',
    requiresArg: true,
    describe: `Number of members: 1, or 3 and more [${membersDefault}, or as created]`,
  },
  'base-port': {
    type: 'number',
    requiresArg: true,
    describe: 'Port of the first node on 127.0.0.1; the others get the next ones [free ones]',
  },
  address: {
    type: 'string',
    array: true,
    requiresArg: true,
    conflicts: 'base-port',
    describe: 'Multiaddr of each node, in order, if they run on other machines',
  },
  member: {
    type: 'string',
    array: true,
    requiresArg: true,
    implies: 'out',
    conflicts: ['nodes', 'address', 'base-port', 'passphrase-file'],
    describe: 'Card of each member, if the operators create their own keys',
  },
  out: {
    type: 'string',
    requiresArg: true,
    implies: 'member',
    describe: 'File to write the genesis to, for all these members to approve',
  },
  ...foundingOptions,
  ...jsonOption,
} as const

type GenesisArguments = InferredOptionTypes<typeof options>

/** `rookery-cluster genesis`: creates the keys, genesis and stores of all members of a new federation. */
export const genesisCommand: CommandModule<object, GenesisArguments> = {
  command: 'genesis',
  describe: 'Create the data directories of a new federation',
  builder: (parser: Argv<object>) =>
    parser
      .usage(
        '$0 genesis [options]\n\nCreates a data directory for each node (DIR/node-1, DIR/node-2 and so on) and ' +
          'DIR/genesis.json. Changes nothing if they already exist. Operators who keep their keys to themselves ' +
          'send their cards instead (--member), and each approves the genesis that is created from them.',
      )
      .options(options)
      .example('$0 genesis --data fed --nodes 4', 'Create four members on this machine')
      .example(
        '$0 genesis --data fed --nodes 4 --address /dns4/a/tcp/7470 /dns4/b/tcp/7470 /dns4/c/tcp/7470 /dns4/d/tcp/7470',
        'Create four members for other machines',
      )
      .example(
        '$0 genesis --member a.json b.json c.json d.json --out genesis.json',
        'Use cards that `rookery-node init --member` printed',
      )
      .epilogue(exitCodesText)
      .strict(),
  handler: (args) => runAndSetExitCode(() => runGenesisCommand(args)),
}

async function runGenesisCommand(args: ArgumentsCamelCase<GenesisArguments>): Promise<ExitCode> {
  const founding = parseFoundingOptions(args)
  if (args.member !== undefined) return createGenesisFromCards(args.member, args)
  const paths = clusterPathsFromDataOption(args)
  const plan = await loadOrCreatePlan(paths, {
    members: args.nodes ?? args.address?.length,
    basePort: args.basePort,
    addresses: args.address,
  })
  const { made, genesis } = initialiseCluster(paths, plan, founding)
  const federationId = bytesToHex(genesis.manifest.federationId)
  const nodes = membersOf(plan).map(({ name, multiaddr }) => ({
    name,
    multiaddr,
    data: paths.node(name),
  }))
  if (args.json) {
    printToStdout(JSON.stringify({ federationId, made, genesis: paths.genesis, nodes }))
    return exitCodes.done
  }
  printToStdout(federationId)
  const shown = formatPathForShell(paths.directory)
  printToStderr(
    made
      ? `Created a federation of ${nodes.length} in ${shown}. Start it: rookery-cluster up --data ${shown}`
      : `${shown} already has this federation of ${nodes.length}. Nothing was changed.`,
  )
  return exitCodes.done
}

/** Creates a genesis from the members' card files. It has no approvals yet. */
function createGenesisFromCards(
  files: readonly string[],
  args: ArgumentsCamelCase<GenesisArguments>,
): ExitCode {
  const { out, json } = args
  if (typeof out !== 'string' || out === '') throw usageError('--out must be one file.')
  const cards = files.map((file) =>
    parseAndVerifyMemberCard(readCardFile(file), nodeSignatures, file),
  )
  const genesis = genesisOfCards(
    cards,
    buildInitialPolicy(genesisPolicyFromOptions(parseFoundingOptions(args))),
  )
  if (existsSync(out)) throw usageError(`${out} already exists. Nothing was changed.`)
  writeGenesisFile(out, [genesis])
  const federationId = bytesToHex(genesis.manifest.federationId)
  printToStdout(
    json ? JSON.stringify({ federationId, genesis: out, members: cards.length }) : federationId,
  )
  const next = `rookery-node approve ${out} --data DIR`
  if (!json)
    printToStderr(
      `Created a genesis for ${cards.length} members. Each of them must approve it: ${next}`,
    )
  return exitCodes.done
}
