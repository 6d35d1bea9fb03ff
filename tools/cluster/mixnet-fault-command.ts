import type { ArgumentsCamelCase, Argv, CommandModule, InferredOptionTypes } from 'yargs'
import { type ExitCode, exitCodes } from './cluster-error.js'
import { printToStderr, printToStdout, runAndSetExitCode } from './command-output.js'
import { type FaultJson, injectMixnetFault } from './mixnet-faults.js'
import { sleepThroughKeyChange, starveProcess } from './process-faults.js'
import { jsonOption } from './shared-options.js'

const options = {
  api: {
    type: 'string',
    default: 'http://127.0.0.1:8900/api',
    requiresArg: true,
    describe: 'The nym-api of the mixnet, as `mixnet`, `up` and `status` print it',
  },
  ...jsonOption,
} as const

const positionals = {
  gateway: {
    type: 'number',
    describe: 'Number of the gateway, from 0, in the order in which `mixnet` prints them',
  },
  mix: { type: 'number', describe: 'Number of the mix, from 0, layer by layer' },
  on: { choices: ['on', 'off'], describe: 'off to undo it (default: on)' },
  aheadSeconds: { type: 'number', describe: 'Seconds ahead; a negative number sets it behind' },
  port: { type: 'number', describe: 'New port (default: any free one)' },
  pid: { type: 'number', describe: 'Id of a process on this machine' },
  seconds: { type: 'number', describe: 'How long the fault lasts' },
  kbits: { type: 'number', describe: 'Speed in kbit/s; 0 for no limit' },
  part: { type: 'number', describe: 'Fraction of packets, 0 to below 1: 0.05 is 5 %' },
  performance: { type: 'number', describe: 'From 0 to 1; clients need 0.5' },
} as const

type FaultArguments = ArgumentsCamelCase<InferredOptionTypes<typeof options>>

interface FaultCommandDefinition {
  /** The subcommand with its arguments, in the syntax of yargs. */
  readonly command: string
  readonly describe: string
  /** Injects a fault that takes more than a request to the mixnet. */
  readonly inject?: typeof injectMixnetFault
  /** Formats the mixnet's response as one sentence that says what happened. */
  tell(result: FaultJson): string
}

/** The faults of a real network that can be simulated. The mixnet itself validates their arguments. */
const faults: readonly FaultCommandDefinition[] = [
  {
    command: 'end-bandwidth <gateway>',
    describe: 'Use up the bandwidth of all its clients, as at midnight',
    tell: ({ gateway }) => `The clients of gateway ${gateway} have no bandwidth left.`,
  },
  {
    command: 'charge <gateway> [on]',
    describe: 'Take paid credentials only, or give free bandwidth again (off)',
    tell: ({ gateway, on }) =>
      `Gateway ${gateway} ${on === false ? 'gives free bandwidth' : 'takes paid credentials only'}.`,
  },
  {
    command: 'forget-clients <gateway>',
    describe: 'Delete its clients and their waiting messages',
    tell: ({ gateway }) => `Gateway ${gateway} has lost its clients and their messages.`,
  },
  {
    command: 'set-clock <gateway> <aheadSeconds>',
    describe: 'Set its clock ahead or behind',
    tell: ({ gateway, aheadSeconds }) => {
      const seconds = Number(aheadSeconds)
      const direction = seconds < 0 ? 'behind' : 'ahead'
      return `The clock of gateway ${gateway} is ${Math.abs(seconds)} s ${direction}.`
    },
  },
  {
    command: 'move-gateway <gateway> [port]',
    describe: 'Move it to another port',
    tell: ({ gateway, url }) => `Gateway ${gateway} is at ${url}.`,
  },
  {
    command: 'hide-gateway <gateway> [on]',
    describe: 'Remove it from the lists of nym-api, or bring it back (off)',
    tell: ({ gateway, on }) =>
      `nym-api ${on === false ? 'lists' : 'does not list'} gateway ${gateway}.`,
  },
  {
    command: 'rate-performance <gateway> <performance>',
    describe: 'Set the performance that nym-api reports for it',
    tell: ({ gateway, performance }) =>
      `nym-api reports a performance of ${performance} for gateway ${gateway}.`,
  },
  {
    command: 'isolate-gateway <gateway> [on]',
    describe: 'Let it accept logins but forward nothing, or repair it (off)',
    tell: ({ gateway, on }) =>
      `Gateway ${gateway} forwards ${on === false ? 'packets' : 'nothing'}.`,
  },
  {
    command: 'limit-uplink <gateway> <kbits>',
    describe: 'Give each of its clients a slow uplink',
    tell: ({ gateway, kbits }) =>
      `The clients of gateway ${gateway} upload ${kbits === 0 ? 'without a limit' : `at ${kbits} kbit/s`}.`,
  },
  {
    command: 'freeze-connections <gateway>',
    describe: 'Let its present connections die without notice, as after a change of network',
    tell: ({ gateway }) => `The present connections of gateway ${gateway} carry no more data.`,
  },
  {
    command: 'stop-gateway <gateway>',
    describe: 'Stop it, as if its machine were down',
    tell: ({ gateway }) => `Gateway ${gateway} is down.`,
  },
  {
    command: 'start-gateway <gateway>',
    describe: 'Start it again',
    tell: ({ gateway }) => `Gateway ${gateway} is up.`,
  },
  {
    command: 'stop-mix <mix>',
    describe: 'Stop it, as if its machine were down',
    tell: ({ mix }) => `Mix ${mix} is down.`,
  },
  {
    command: 'start-mix <mix>',
    describe: 'Start it again',
    tell: ({ mix }) => `Mix ${mix} is up.`,
  },
  {
    command: 'rotate-keys',
    describe: 'Create new keys for all mixes and gateways; the old ones work for one more epoch',
    tell: () => 'The next key rotation has begun.',
  },
  {
    command: 'sleep <pid>',
    describe:
      'Create new keys, and suspend a client for one epoch, until the old ones have expired',
    inject: sleepThroughKeyChange,
    tell: ({ pid }) => `Process ${pid} is awake, and the keys that it knew have expired.`,
  },
  {
    command: 'overload <pid> <seconds>',
    describe: 'Let a client, a node or the mixnet run for only a hundredth of the time',
    inject: (_, request) => starveProcess(request),
    tell: ({ pid }) => `Process ${pid} runs at full speed again.`,
  },
  {
    command: 'keep-epochs',
    describe: 'Keep counting epochs, even if the discovery nodes report others',
    tell: () => 'The mixnet counts epochs by itself.',
  },
  {
    command: 'lose-packets <part>',
    describe: 'Set how many packets each link loses; a route has three links',
    tell: ({ part }) =>
      `Each link loses ${Math.round(1_000 * Number(part)) / 10} % of the packets.`,
  },
  {
    command: 'stop-api',
    describe: 'Stop nym-api',
    tell: () => 'nym-api is down.',
  },
  {
    command: 'start-api',
    describe: 'Start nym-api again',
    tell: () => 'nym-api is up.',
  },
  {
    command: 'silence-api [on]',
    describe: 'Leave requests to nym-api unanswered, or answer again (off)',
    tell: ({ on }) => `nym-api ${on === false ? 'answers' : 'is silent'}.`,
  },
]

/** `rookery-cluster mixnet-fault`: simulates a fault of a real mixnet in a running local one. */
export const mixnetFaultCommand: CommandModule = {
  command: 'mixnet-fault',
  describe: 'Simulate faults in a running local mixnet',
  builder: (parser: Argv) =>
    parser
      .usage(
        '$0 mixnet-fault FAULT\n\nSimulates the faults of real mixnets in a running local one.',
      )
      .options(options)
      .command(faults.map(faultCommand) as CommandModule[])
      .demandCommand(1, 'Missing fault. See --help.')
      .example('$0 mixnet-fault end-bandwidth 0', 'Use up the bandwidth at the first gateway')
      .example('$0 mixnet-fault set-clock 1 -600', 'Set the clock of the second ten minutes behind')
      .epilogue('Exit codes: 0 done, 1 failed, 2 wrong input, 3 no mixnet answers at --api.')
      .strict(),
  handler: () => {},
}

function faultCommand({
  command,
  describe,
  inject = injectMixnetFault,
  tell,
}: FaultCommandDefinition): CommandModule<object, FaultArguments> {
  const [fault = '', ...names] = command.replaceAll(/[<>[\]]/g, '').split(' ')
  return {
    command,
    describe,
    builder(parser: Argv<object>) {
      for (const [name, positional] of Object.entries(positionals)) {
        if (names.includes(name)) parser.positional(name, positional)
      }
      return parser as Argv<FaultArguments>
    },
    handler: (args) =>
      runAndSetExitCode(async () => {
        const given = names.flatMap((name) =>
          args[name] === undefined ? [] : [[name, args[name]]],
        )
        const parameters = Object.fromEntries(
          given.map(([name, value]) => [name, onOffToBoolean(value)]),
        )
        const result = await inject(args.api, { fault, ...parameters })
        if (args.json) printToStdout(JSON.stringify(result))
        else printToStderr(tell(result))
        return exitCodes.done satisfies ExitCode
      }),
  }
}

/** Converts `on` and `off` to booleans, and returns any other argument unchanged. */
function onOffToBoolean(value: unknown): unknown {
  if (value === 'on' || value === 'off') return value === 'on'
  return value
}
