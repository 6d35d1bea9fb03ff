/** Declares the commands of rookery-node, with their options and handlers. */
import type { Argv } from 'yargs'
import { expandTilde } from '../../client/platform/files/folders.js'
import { type OptionName, type OptionSpec, optionSpecs } from './option-specs.js'
import { type CliOptions, environmentVariableOfOption, helpPlaceholderOfOption } from './options.js'
import type { WrapNode } from './start.js'
import type { ExitCode, Terminal } from './terminal.js'

const commonOptions = ['data', 'config'] as const satisfies readonly OptionName[]
const initOptions = [
  'admission-bits',
  'quarantine-days',
  'passphrase-file',
  'member',
  'mirror',
  'genesis',
  'recovery',
  'announce',
] as const
const proposeOptions = [
  'out',
  'names',
  'admission-bits',
  'quarantine-days',
  'reason',
  'contact',
] as const
const recoverOptions = ['out', 'recovery', 'members', 'announce', 'passphrase-file'] as const
const mixnetOptions = [
  'mixnet',
  'mixnet-api',
  'gateway',
  'tls',
  'mixnet-hop-delay-ms',
  'nym-client',
] as const
const startOptions = [
  ...mixnetOptions,
  'transport',
  'loop-probe-seconds',
  'passphrase-file',
  'listen',
  'announce',
  'peer',
  'fault-injection',
  'http',
  'http-token-file',
  'http-tls-cert',
  'http-tls-key',
  'http-client-ca',
  'http-lookups',
  'serve-nym-api',
  'push',
  'push-service',
  'reports-to',
  'epoch-seconds',
  'rotation-epochs',
  'log-level',
  'requests-per-minute',
  'node-requests-per-second',
  'session-hours',
  'sessions-max',
  'mailbox-messages',
  'mailbox-megabytes',
  'mailboxes-megabytes',
  'shelf-megabytes',
] as const

export type Command = (cliOptions: CliOptions, json: boolean) => Promise<ExitCode>

type Flags = Readonly<Record<string, unknown>>

/** The command selected on the command line. The parser fills this in. */
export interface CommandSelection {
  command?: { readonly run: Command; readonly flags: Flags }
  isHealthCheck: boolean
}

interface CommandDeps {
  readonly terminal: Terminal
  /** An optional hook that adjusts the options with which the node starts. */
  readonly wrap: WrapNode | undefined
  /** Creates the yargs handler that selects a command. */
  readonly choose: (command: Command) => (flags: Flags) => void
  /** Creates the yargs handler that selects a command with a file argument. */
  readonly onFile: (command: (file: string) => Command) => (flags: Flags) => void
  readonly onHealthCheck: () => void
}

/** Commands are loaded lazily, so that a quick one such as `status` does not wait for libp2p to load. */
const backup = () => import('./backup.js')
const doctor = () => import('./doctor.js')
const init = () => import('./init.js')
const invitations = () => import('./invitations.js')
const invite = () => import('./invite.js')
const membership = () => import('./membership.js')
const move = () => import('./move.js')
const names = () => import('./names.js')
const ownMixnet = () => import('./own-mixnet.js')
const recover = () => import('./recover.js')
const repair = () => import('./repair.js')
const start = () => import('./start.js')
const status = () => import('./status.js')

export function addCommands(
  parser: Argv,
  selection: CommandSelection,
  { terminal, wrap }: Pick<CommandDeps, 'terminal' | 'wrap'>,
): Argv {
  const choose = (run: Command) => (flags: Flags) => {
    selection.command = { run, flags }
  }
  const onFile = (command: (file: string) => Command) => (flags: Flags) =>
    choose(command(expandTilde(String(flags.file))))(flags)
  const onHealthCheck = () => {
    selection.isHealthCheck = true
  }
  const parts = { terminal, wrap, choose, onFile, onHealthCheck }
  const groups = [
    addLifecycleCommands,
    addAddressCommands,
    addInvitationCommands,
    addNameCommands,
    addBackupCommands,
    addRepairCommands,
    addMembershipCommands,
    addRecoveryCommands,
    addMixnetCommands,
  ]
  return groups.reduce((all, addGroup) => addGroup(all, parts), parser)
}

/** Adds the commands that create, run and inspect a node. */
function addLifecycleCommands(
  parser: Argv,
  { terminal, wrap, choose, onHealthCheck }: CommandDeps,
): Argv {
  return parser
    .command(
      'init',
      'Create a node: start a new federation, or join one with --genesis',
      commandBuilderWithOptions(initOptions),
      choose(async (cliOptions, json) => (await init()).runInitCommand(cliOptions, json, terminal)),
    )
    .command(
      'start',
      'Run the node',
      commandBuilderWithOptions(startOptions),
      choose(async (cliOptions, json) =>
        (await start()).runNodeUntilStopped(cliOptions, json, terminal, wrap),
      ),
    )
    .command(
      'status',
      'Show the status of the node; exit code 3 when it is not running',
      commandBuilderWithOptions([]),
      choose(async (cliOptions, json) =>
        (await status()).runStatusCommand(cliOptions, json, terminal),
      ),
    )
    .command(
      'doctor',
      'Check the connection to the mixnet and to each node; give it the mixnet options of start',
      commandBuilderWithOptions([...mixnetOptions, 'serve-nym-api']),
      choose(async (cliOptions, json) =>
        (await doctor()).runDoctorCommand(cliOptions, json, terminal),
      ),
    )
    .command(
      'health',
      'Exit with code 0 when the node is healthy, otherwise 1; for containers',
      commandBuilderWithOptions(['require-quorum']),
      (flags: Flags) => {
        onHealthCheck()
        choose(async (cliOptions, json) =>
          (await status()).runHealthCommand(cliOptions, json, terminal),
        )(flags)
      },
    )
}

/** Adds the commands that show and change the node's mixnet address. */
function addAddressCommands(parser: Argv, { terminal, choose }: CommandDeps): Argv {
  return parser
    .command(
      'invite',
      'Show the invite for clients; --out writes it to a file for your website',
      commandBuilderWithOptions(['out']),
      choose(async (cliOptions, json) =>
        (await invite()).printOrWriteInvite(cliOptions, json, terminal),
      ),
    )
    .command(
      'move',
      'Move to another gateway and get a new mixnet address; the old address keeps working for a while',
      commandBuilderWithOptions(['gateway', 'keep-days']),
      choose(async (cliOptions, json) =>
        (await move()).moveNodeToAnotherGateway(cliOptions, json, terminal),
      ),
    )
}

/** Adds the commands that manage invitations and reserved names. */
function addInvitationCommands(parser: Argv, { terminal, choose }: CommandDeps): Argv {
  const toStrings = (given: unknown) => (Array.isArray(given) ? given.map(String) : [])
  return parser
    .command(
      'invitations [what..]',
      'Create invitations, each for one name; cancel them with stop CODE…, stop NAME… or stop all; without arguments, show how many there are',
      (command: Argv) =>
        commandBuilderWithOptions(['out', 'page'])(command).positional('what', {
          type: 'string',
          array: true,
        }),
      (flags: Flags) =>
        choose(async (cliOptions, json) =>
          (await invitations()).runInvitationsCommand(
            cliOptions,
            toStrings(flags.what),
            json,
            terminal,
          ),
        )(flags),
    )
    .command(
      'reserve <name..>',
      'Register names for your community, so that nobody else can take them',
      (command: Argv) =>
        commandBuilderWithOptions([])(command).positional('name', {
          type: 'string',
          array: true,
          demandOption: true,
        }),
      (flags: Flags) =>
        choose(async (cliOptions, json) =>
          (await invitations()).reserveNamesAndPrintPhrases(
            cliOptions,
            toStrings(flags.name),
            json,
            terminal,
          ),
        )(flags),
    )
}

/** Adds the commands that verify, export and import the stored names. */
function addNameCommands(parser: Argv, { terminal, choose, onFile }: CommandDeps): Argv {
  return parser
    .command(
      'verify',
      'Verify all stored names and files; exit code 1 when one is not valid',
      commandBuilderWithOptions([]),
      choose(async (cliOptions, json) =>
        (await names()).verifyStoredCertificates(cliOptions, json, terminal),
      ),
    )
    .command(
      'export <file>',
      'Export all names to a file that anybody can verify',
      commandBuilderWithFileArgument([]),
      onFile(
        (file) => async (cliOptions, json) =>
          (await names()).exportNamesSnapshot(cliOptions, file, json, terminal),
      ),
    )
    .command(
      'import <file>',
      'Import names from an exported file; the node must be stopped',
      commandBuilderWithFileArgument([]),
      onFile(
        (file) => async (cliOptions, json) =>
          (await names()).importNamesSnapshot(cliOptions, file, json, terminal),
      ),
    )
}

/** Adds the commands that back up and restore the data directory. */
function addBackupCommands(parser: Argv, { terminal, onFile }: CommandDeps): Argv {
  return parser
    .command(
      'backup <file>',
      'Back up names, mailboxes, keys and addresses to a file; also works while the node is running',
      commandBuilderWithFileArgument(['passphrase-file', 'force']),
      onFile(
        (file) => async (cliOptions, json) =>
          (await backup()).runBackupCommand(cliOptions, file, json, terminal),
      ),
    )
    .command(
      'restore <file>',
      'Restore the data directory from a backup',
      commandBuilderWithFileArgument([
        'passphrase-file',
        'only-member',
        'without-vote',
        'skip-damaged',
      ]),
      onFile(
        (file) => async (cliOptions, json) =>
          (await backup()).runRestoreCommand(cliOptions, file, json, terminal),
      ),
    )
}

/** Adds the commands that replace damaged files. */
function addRepairCommands(parser: Argv, { terminal, choose, onFile }: CommandDeps): Argv {
  return parser
    .command(
      'repair <file>',
      'Replace a damaged file of a stopped node with that of a backup, or go on without it',
      commandBuilderWithFileArgument(['backup', 'passphrase-file', 'without-vote']),
      onFile(
        (file) => async (cliOptions, json) =>
          (await repair()).runRepairCommand(cliOptions, file, json, terminal),
      ),
    )
    .command(
      'refill',
      'Set the names of a stopped node aside, so that it copies them from the others again; a member then needs propose renew',
      commandBuilderWithOptions(['genesis', 'recovery', 'without-vote']),
      choose(async (cliOptions, json) =>
        (await repair()).runRefillCommand(cliOptions, json, terminal),
      ),
    )
}

/** Adds the commands that manage the members of the federation. */
function addMembershipCommands(parser: Argv, { terminal, choose, onFile }: CommandDeps): Argv {
  return parser
    .command(
      'card',
      'Show the card of this node, which members need to add it; the node must be running',
      commandBuilderWithOptions([]),
      choose(async (cliOptions, json) =>
        (await membership()).printMemberCard(cliOptions, json, terminal),
      ),
    )
    .command(
      'propose <change> [what..]',
      'Propose a change to the members: add CARD…, remove NODEKEY…, replace NODEKEY CARD, ' +
        'renew, or policy --admission-bits N, --names invited; or to suspend NAME… --reason REASON, ' +
        'lift NAME…, or label NODEKEY LABEL --contact TEXT',
      (command: Argv) =>
        commandBuilderWithOptions(proposeOptions)(command)
          .positional('change', { type: 'string', demandOption: true })
          .positional('what', { type: 'string', array: true }),
      (flags: Flags) => {
        const what = Array.isArray(flags.what) ? flags.what.map(String) : []
        choose(async (cliOptions, json) =>
          (await membership()).proposeChange(
            cliOptions,
            String(flags.change),
            what,
            json,
            terminal,
          ),
        )(flags)
      },
    )
    .command(
      'proposals',
      'Show the proposed changes, and who has approved them',
      commandBuilderWithOptions([]),
      choose(async (cliOptions, json) =>
        (await membership()).printOpenProposals(cliOptions, json, terminal),
      ),
    )
    .command(
      'suspensions',
      'Show the suspended names',
      commandBuilderWithOptions([]),
      choose(async (cliOptions, json) =>
        (await import('./orders.js')).printSuspensions(cliOptions, json, terminal),
      ),
    )
    .command(
      'new-names',
      'Show the names that were registered in the last seven days',
      commandBuilderWithOptions([]),
      choose(async (cliOptions, json) =>
        (await import('./new-names.js')).printNewNames(cliOptions, json, terminal),
      ),
    )
    .command(
      'approve <file>',
      'Approve a proposal, given by its id or its file, or the genesis of a new federation',
      commandBuilderWithFileArgument(['passphrase-file', 'out']),
      onFile(
        (file) => async (cliOptions, json) =>
          (await membership()).approveProposalOrGenesis(cliOptions, file, json, terminal),
      ),
    )
    .command(
      'join <file>',
      'Join a new federation as a founder, once all founders have approved the genesis',
      commandBuilderWithFileArgument([]),
      onFile(
        (file) => async (cliOptions, json) =>
          (await membership()).installApprovedGenesis(cliOptions, file, json, terminal),
      ),
    )
    .command(
      'manifest',
      'Export the list of members for new nodes',
      commandBuilderWithOptions(['out']),
      choose(async (cliOptions, json) =>
        (await membership()).exportManifestChain(cliOptions, json, terminal),
      ),
    )
}

/** Adds the command that recovers a federation. */
function addRecoveryCommands(parser: Argv, { terminal, choose }: CommandDeps): Argv {
  return parser.command(
    'recover [step..]',
    'Recover a federation that has lost its quorum, in five steps: export, prepare EXPORT…, approve PLAN, ' +
      'combine PLAN APPROVAL…, install RECOVERY',
    (command: Argv) =>
      commandBuilderWithOptions(recoverOptions)(command).positional('step', {
        type: 'string',
        array: true,
      }),
    (flags: Flags) => {
      const step = Array.isArray(flags.step) ? flags.step.map(String) : []
      choose(async (cliOptions, json) =>
        (await recover()).runRecoverCommand(cliOptions, step, json, terminal),
      )(flags)
    },
  )
}

/** Adds the command that manages the federation's own mixnet. */
function addMixnetCommands(parser: Argv, { terminal, choose }: CommandDeps): Argv {
  return parser.command(
    'mixnet <change> [node..]',
    "Manage the mix nodes and gateways of the federation's own mixnet: list, add HOST:PORT…, or remove HOST:PORT…; the port is " +
      'that of their HTTP interface',
    (command: Argv) =>
      commandBuilderWithOptions([])(command)
        .positional('change', { type: 'string', demandOption: true })
        .positional('node', { type: 'string', array: true }),
    (flags: Flags) => {
      const nodes = Array.isArray(flags.node) ? flags.node.map(String) : []
      choose(async (cliOptions, json) =>
        (await ownMixnet()).addRemoveOrListNymNodes(
          cliOptions,
          String(flags.change),
          nodes,
          json,
          terminal,
        ),
      )(flags)
    },
  )
}

function commandBuilderWithOptions(names: readonly OptionName[]) {
  return (command: Argv) => {
    for (const name of [...names, ...commonOptions]) {
      const spec: OptionSpec = optionSpecs[name]
      const defaultHint = spec.otherwise === undefined ? '' : `; default: ${spec.otherwise}`
      const isFlag = spec.value.kind === 'flag'
      command.option(name, {
        type: isFlag ? 'boolean' : 'string',
        requiresArg: !isFlag,
        describe: `${spec.describe} (${helpPlaceholderOfOption(name)}; ${environmentVariableOfOption(name)}${defaultHint})`,
      })
    }
    return command.option('json', { type: 'boolean', describe: 'Print JSON' })
  }
}

function commandBuilderWithFileArgument(names: readonly OptionName[]) {
  return (command: Argv) =>
    commandBuilderWithOptions(names)(command)
      .positional('file', { type: 'string', demandOption: true })
      // Without this, yargs would not accept `-` as the file.
      .requiresArg('file')
}
