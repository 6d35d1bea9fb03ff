/** The options that every command accepts. */

import yargs from 'yargs'
import { isTrafficMode, trafficModes } from '../library/helpers.js'
import type { TrafficMode } from '../library/index.js'
import { globalOptionsHeading } from '../platform/command-line/help-layout.js'
import { keepLastOptionValues, lastOptionValue } from '../platform/command-line/repeated-option.js'
import { expandTilde } from '../platform/files/folders.js'
import { UsageError } from '../rpc/failures.js'
import { receiptMinutesMax, timeoutSecondsMax } from './limits.js'
import { type MixnetKind, mixnetKinds } from './mixnet-options.js'

const timeoutSecondsDefault = 60
/**
 * The same default as in `client/messaging/runtime/timings.ts`, repeated here so that the messaging code need not be
 * loaded.
 */
const receiptMinutesDefault = 10

/**
 * Returns the yargs `coerce` function for an option that is a file or folder. It refuses an empty path, which would
 * mean the current folder.
 */
export function createNonEmptyPathCoercer(option: string) {
  return (value: string | readonly string[] | undefined): string | undefined => {
    const path = lastOptionValue(value)
    if (path === '')
      throw new UsageError(`${option} is empty. Give a path, or leave the option out.`)
    return path === undefined ? undefined : expandTilde(path)
  }
}

export function booleanFlagOption(describe: string) {
  return { type: 'boolean', default: false, describe, coerce: lastOptionValue<boolean> } as const
}

export type Environment = Readonly<Record<string, string | undefined>>

export interface GlobalArguments {
  readonly home: string | undefined
  readonly mixnet: MixnetKind | undefined
  readonly mixnetApi: string | readonly string[] | undefined
  readonly nymClient: string | undefined
  readonly gateway: string | undefined
  readonly tls: boolean | undefined
  readonly traffic: TrafficMode | undefined
  readonly passphraseFile: string | undefined
  readonly json: boolean
  readonly timeout: number
  readonly receiptDelay: number
  readonly verbose: boolean
}

export type GlobalArgv = ReturnType<typeof createGlobalParser>

/** Creates the parser of a command line, with the global options. */
export function createGlobalParser(argv: readonly string[], env: Environment) {
  const definitions = globalOptionDefinitions(env)
  return keepLastOptionValues(yargs([...argv]), argv, ['number'])
    .options(definitions)
    .group(Object.keys(definitions), globalOptionsHeading)
}

/** Returns the yargs definitions of the global options, by option name. */
export function globalOptionDefinitions(env: Environment) {
  const text = (variable: string, describe: string) =>
    ({
      ...({ type: 'string', requiresArg: true, global: true, describe } as const),
      default: env[variable],
      coerce: lastOptionValue<string | undefined>,
    }) as const
  return {
    home: {
      ...text('ROOKERY_HOME', 'folder with your keys and messages (~/.rookery)'),
      coerce: createNonEmptyPathCoercer('--home'),
    },
    mixnet: {
      ...text(
        'ROOKERY_MIXNET',
        `${mixnetKinds.join(', ')} (default: as chosen at init, otherwise nym)`,
      ),
      choices: mixnetKinds,
      coerce: (value: string | readonly string[] | undefined) =>
        parseMixnetKind(lastOptionValue(value)),
    },
    'mixnet-api': {
      ...text(
        'ROOKERY_MIXNET_API',
        'URL of the nym-api; with several, the next is tried when one fails',
      ),
      coerce: parseMultiValueOption,
    },
    gateway: text('ROOKERY_GATEWAY', 'key of the gateway to use, or best to pick a reliable one'),
    tls: {
      type: 'boolean',
      global: true,
      default: parseBooleanVariable('ROOKERY_TLS', env.ROOKERY_TLS),
      describe: 'connect to the gateway only over TLS (wss)',
      coerce: lastOptionValue<boolean | undefined>,
    },
    traffic: {
      ...text(
        'ROOKERY_TRAFFIC',
        'how much cover traffic to send (default: as chosen at init, otherwise balanced)',
      ),
      choices: trafficModes,
      coerce: (value: string | readonly string[] | undefined) =>
        parseTrafficMode(lastOptionValue(value)),
    },
    'nym-client': text('ROOKERY_NYM_CLIENT', 'websocket URL of a running nym-client'),
    'passphrase-file': {
      ...text('ROOKERY_PASSPHRASE_FILE', 'file with the passphrase of your keys in its first line'),
      coerce: createNonEmptyPathCoercer('--passphrase-file'),
    },
    nymchat: {
      ...({ type: 'string', requiresArg: true, global: true } as const),
      coerce: lastOptionValue<string | undefined>,
      describe: 'use the nymCHAT server at this mixnet address',
    },
    timeout: {
      type: 'number',
      requiresArg: true,
      default:
        env.ROOKERY_TIMEOUT === undefined ? timeoutSecondsDefault : Number(env.ROOKERY_TIMEOUT),
      describe: `seconds to wait for an answer [default: ${timeoutSecondsDefault}]`,
    },
    'receipt-delay': {
      type: 'number',
      requiresArg: true,
      default:
        env.ROOKERY_RECEIPT_DELAY === undefined
          ? receiptMinutesDefault
          : Number(env.ROOKERY_RECEIPT_DELAY),
      describe: `average delay of receipts in minutes; with 0, nodes can see who talks to whom [default: ${receiptMinutesDefault}]`,
    },
    json: booleanFlagOption('print JSON'),
    verbose: booleanFlagOption('print details on stderr'),
  } as const
}

/** Parses an option with several values, which may be repeated or separated by commas. */
function parseMultiValueOption(
  value: string | readonly string[] | undefined,
): string | readonly string[] | undefined {
  if (value === undefined) return undefined
  const several = [value]
    .flat()
    .flatMap((one) => one.split(',').flatMap((part) => part.trim() || []))
  return several.length === 1 ? several[0] : several
}

function parseBooleanVariable(variable: string, value: string | undefined): boolean | undefined {
  if (value === undefined) return undefined
  if (/^(true|yes|on|1)$/i.test(value)) return true
  if (/^(false|no|off|0)$/i.test(value)) return false
  throw new UsageError(`${variable} must be true or false, not ${value}.`)
}

function parseMixnetKind(value: string | undefined): MixnetKind | undefined {
  const kind = mixnetKinds.find((one) => one === value)
  if (kind !== undefined || value === undefined) return kind
  throw new UsageError(`--mixnet must be one of ${mixnetKinds.join(', ')}, not ${value}.`)
}

function parseTrafficMode(value: string | undefined): TrafficMode | undefined {
  if (value === undefined || isTrafficMode(value)) return value
  throw new UsageError(`--traffic must be one of ${trafficModes.join(', ')}, not ${value}.`)
}

/** Validates `--timeout` and converts it to whole milliseconds, as timers require. */
export function parseTimeoutMs(seconds: number): number {
  if (Number.isFinite(seconds) && seconds > 0 && seconds <= timeoutSecondsMax) {
    return Math.ceil(seconds * 1_000)
  }
  throw new UsageError(`--timeout must be a number of seconds, up to ${timeoutSecondsMax}.`)
}

export function parseReceiptDelayMs(minutes: number): number {
  if (minutes >= 0 && minutes <= receiptMinutesMax) return Math.round(minutes * 60_000)
  throw new UsageError(`--receipt-delay must be a number of minutes, up to ${receiptMinutesMax}.`)
}
