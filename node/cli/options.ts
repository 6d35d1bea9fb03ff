/**
 * Parses the options of the program. An option has the same name as a flag, as a ROOKERY_NODE_… variable,
 * and as a key in the configuration file. Flags override the environment, which overrides the file. Secrets are passed
 * as paths to files.
 */

import {
  isServiceDiscoveryVariable,
  readPrefixedVariables,
} from '../../client/platform/files/environment.js'
import { FileError } from '../../client/platform/files/errors.js'
import { expandTilde } from '../../client/platform/files/folders.js'
import { readJson } from '../../client/platform/files/text-file.js'
import { quoteTruncated, truncateErrorMessage } from '../../proto/basics/truncate.js'
import { configurationBytesMax } from './limits.js'
import {
  type OptionName,
  type OptionSpec,
  optionNames,
  optionSpecs,
  type ValueKind,
} from './option-specs.js'

/** The command or its options are invalid, and nothing was done. The program exits with code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  constructor(message = '', options?: ErrorOptions) {
    super(truncateErrorMessage(message), options)
  }
}

const specOf = (name: OptionName): OptionSpec => optionSpecs[name]

/**
 * The type of an option's value: one of its choices, or the type of its default. Without a default it may be undefined.
 */
type ValueOf<Name extends OptionName> = (typeof optionSpecs)[Name] extends {
  readonly value: { readonly kind: 'choice'; readonly of: readonly (infer Choice)[] }
}
  ? Choice
  : (typeof optionSpecs)[Name] extends { readonly otherwise: infer Value }
    ? Value extends number
      ? number
      : string
    : string | number | undefined

const environmentPrefix = 'ROOKERY_NODE_'

export function environmentVariableOfOption(name: OptionName): string {
  return environmentPrefix + name.replaceAll('-', '_').toUpperCase()
}

/** Returns the placeholder for an option's value in the help text. */
export function helpPlaceholderOfOption(name: OptionName): string {
  const { value } = specOf(name)
  if (value.kind === 'choice') return value.of.join('|')
  if (value.kind === 'flag') return 'true'
  return value.kind === 'whole' ? 'N' : value.is
}

type OptionValue = string | number | boolean | readonly string[]

export interface CliOptions {
  get<Name extends OptionName>(name: Name): ValueOf<Name>
  text(name: OptionName): string | undefined
  flag(name: OptionName): boolean
  /**
   * Returns the values of a list option: undefined if the option is absent, and empty for an empty value
   * (`--listen ''`).
   */
  list(name: OptionName): readonly string[] | undefined
  has(name: OptionName): boolean
}

/**
 * Reads and validates all options from the flags, the environment and the configuration file.
 * @param flags The flags as parsed from the command line.
 * @throws UsageError that says where the invalid value was given and which values are allowed
 */
export function parseCliOptions(
  flags: Readonly<Record<string, unknown>>,
  environment: Readonly<Record<string, string | undefined>>,
): CliOptions {
  const values = new Map<OptionName, OptionValue>()
  const setIfAbsent = (name: OptionName, value: unknown, where: string) => {
    if (!values.has(name)) values.set(name, parseOptionValue(value, specOf(name).value, where))
  }
  for (const name of optionNames) {
    if (flags[name] !== undefined) setIfAbsent(name, flags[name], `--${name}`)
  }
  for (const [variable, value] of Object.entries(
    readPrefixedVariables(environment, environmentPrefix),
  )) {
    const name = optionNames.find(
      (candidate) => environmentVariableOfOption(candidate) === variable,
    )
    if (name === undefined && isServiceDiscoveryVariable(variable)) continue
    if (name === undefined) throw new UsageError(`Unknown option: ${variable}`)
    setIfAbsent(name, value, variable)
  }
  const file = values.get('config')
  if (file !== undefined) {
    for (const [key, value] of Object.entries(readConfiguration(String(file)))) {
      const name = optionNames.find((candidate) => candidate === key && key !== 'config')
      if (name === undefined) throw new UsageError(`${file}: unknown option "${key}"`)
      setIfAbsent(name, value, `${file}: "${key}"`)
    }
  }
  return {
    // The cast is needed because `optionSpecs` gives each option its own type, which a Map cannot express.
    get: <Name extends OptionName>(name: Name) =>
      (values.get(name) ?? specOf(name).otherwise) as ValueOf<Name>,
    text: (name) => values.get(name)?.toString(),
    flag: (name) => values.get(name) === true,
    list: (name) => {
      const value = values.get(name)
      return Array.isArray(value) ? value : undefined
    },
    has: (name) => values.has(name),
  }
}

function readConfiguration(path: string): Record<string, unknown> {
  const what = `The configuration file ${path}`
  const parsed = withFileUsageErrors(() =>
    readJson(path, { what, bytesMax: configurationBytesMax }),
  )
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) {
    throw new UsageError(`${path} is not a JSON object of options.`)
  }
  return parsed as Record<string, unknown>
}

/**
 * Runs `read`, and turns a FileError into a UsageError.
 * @throws UsageError if the file cannot be used
 */
export function withFileUsageErrors<Content>(read: () => Content): Content {
  try {
    return read()
  } catch (cause) {
    if (!(cause instanceof FileError)) throw cause
    throw new UsageError(cause.message, { cause })
  }
}

function parseOptionValue(value: unknown, kind: ValueKind, where: string): OptionValue {
  const printedValue = JSON.stringify(value)
  if (kind.kind === 'list') return parseCommaSeparatedList(value, where)
  if (kind.kind === 'urls') {
    const { protocols } = kind
    return parseCommaSeparatedList(value, where).map((one) => parseUrl(one, protocols, where))
  }
  if (Array.isArray(value)) throw new UsageError(`${where} can only be given once.`)
  if (kind.kind === 'whole') {
    const number = typeof value === 'string' && /^\d{1,15}$/.test(value) ? Number(value) : value
    if (Number.isInteger(number) && Number(number) >= kind.min && Number(number) <= kind.max) {
      return Number(number)
    }
    throw new UsageError(
      `${where} must be a whole number from ${kind.min} to ${kind.max}, not ${printedValue}.`,
    )
  }
  if (kind.kind === 'flag') {
    const isTrue = value === true || value === 'true' || value === ''
    if (isTrue || value === false || value === 'false') return isTrue
    throw new UsageError(`${where} must be true or false, not ${printedValue}.`)
  }
  if (typeof value !== 'string' || value === '') throw new UsageError(`${where} has no value.`)
  if (kind.kind === 'choice') {
    const choice = kind.of.find((one) => one === value.trim().toLowerCase())
    if (choice !== undefined) return choice
    throw new UsageError(`${where} must be one of ${kind.of.join(', ')}, not ${printedValue}.`)
  }
  if (kind.kind === 'place') return expandTilde(value)
  return kind.kind === 'url' ? parseUrl(value, kind.protocols, where) : value
}

function parseUrl(value: string, protocols: readonly string[], where: string): string {
  const { protocol } = URL.canParse(value) ? new URL(value) : { protocol: '' }
  if (protocols.includes(protocol)) return value
  const forms = protocols.map((one) => `${one}//…`).join(' or ')
  throw new UsageError(`${where} must be a URL ${forms}, not ${quoteTruncated(value)}.`)
}

function parseCommaSeparatedList(value: unknown, where: string): readonly string[] {
  const values: readonly unknown[] = Array.isArray(value) ? value : [value]
  return values.flatMap((one) => {
    if (typeof one === 'string') return one.split(',').flatMap((part) => part.trim() || [])
    throw new UsageError(`${where} must be text, not ${quoteTruncated(one)}.`)
  })
}

/**
 * Returns the data directory given with `--data`.
 * @throws UsageError if there is none
 */
export function dataDirectoryOf(cliOptions: CliOptions): string {
  const directory = cliOptions.text('data')
  if (directory !== undefined) return directory
  throw new UsageError(
    `Missing data directory. Use --data DIR or ${environmentVariableOfOption('data')}.`,
  )
}
