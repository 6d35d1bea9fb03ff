/**
 * Declares and parses every option of the program. An option has the same name as a flag, as a ROOKERY_NODE_… variable,
 * and as a key in the configuration file. Flags override the environment, which overrides the file. Secrets are passed
 * as paths to files.
 */

import { existsSync } from 'node:fs'
import { bestGateway } from '../../client/mixnet/gateway-choice.js'
import {
  isServiceDiscoveryVariable,
  readPrefixedVariables,
} from '../../client/platform/files/environment.js'
import { FileError } from '../../client/platform/files/errors.js'
import { expandTilde } from '../../client/platform/files/folders.js'
import { readPassphraseFile } from '../../client/platform/files/passphrase-file.js'
import { readJson } from '../../client/platform/files/text-file.js'
import { quoteTruncated, truncateErrorMessage } from '../../proto/basics/truncate.js'
import { admissionBitsMax, durationMsMax } from '../../proto/limits.js'
import { suspensionReasons } from '../../proto/orders/entry.js'
import { keepDaysDefault } from '../addresses/keep-days.js'
import { dataPaths } from '../keys/data-directory.js'
import { isKeyFileUnencrypted, KeyFileError, openKeyFile } from '../keys/key-file.js'
import { logLevels } from '../log-levels.js'
import { defaultPolicy } from '../membership/default-policy.js'
import { transportNames } from '../mixnet/node-transport.js'
import { addressKeepDaysMax, defaultListen, defaultSettings } from '../settings.js'
import { configurationBytesMax } from './limits.js'

/** The command or its options are invalid, and nothing was done. The program exits with code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  constructor(message = '', options?: ErrorOptions) {
    super(truncateErrorMessage(message), options)
  }
}

type ValueKind =
  | { readonly kind: 'text'; readonly is: string }
  | { readonly kind: 'place'; readonly is: string }
  | { readonly kind: 'url'; readonly is: string; readonly protocols: readonly string[] }
  /** A list of URLs, given by repeating the option or separated by commas. */
  | { readonly kind: 'urls'; readonly is: string; readonly protocols: readonly string[] }
  | { readonly kind: 'choice'; readonly of: readonly string[] }
  | { readonly kind: 'whole'; readonly min: number; readonly max: number }
  /** A boolean option, given without a value. */
  | { readonly kind: 'flag' }
  /** A list of strings, given by repeating the option or separated by commas. */
  | { readonly kind: 'list'; readonly is: string }

export interface OptionSpec {
  readonly describe: string
  readonly value: ValueKind
  /** The default value, if the option has one. */
  readonly otherwise?: string | number
}

const text = (is: string): ValueKind => ({ kind: 'text', is })
const pathValue = (is: 'DIR' | 'FILE'): ValueKind => ({ kind: 'place', is })
const integer = (min: number, max: number): ValueKind => ({ kind: 'whole', min, max })
const flag: ValueKind = { kind: 'flag' }
const list = (is: string): ValueKind => ({ kind: 'list', is })
const url = (...protocols: string[]): ValueKind => ({ kind: 'url', is: 'URL', protocols })

const urls = (...protocols: string[]): ValueKind => ({ kind: 'urls', is: 'URL', protocols })

export const mixnetKinds = ['nym', 'local', 'nym-client'] as const
const dayMs = 86_400_000
export const megabyte = 2 ** 20

export const optionSpecs = {
  data: { describe: 'Data directory of the node', value: pathValue('DIR') },
  config: { describe: 'JSON file with options', value: pathValue('FILE') },
  'passphrase-file': {
    describe: 'File with the passphrase for the private keys in its first line',
    value: pathValue('FILE'),
  },
  'admission-bits': {
    describe: 'Proof of work for a registration, in bits',
    value: integer(0, admissionBitsMax),
    otherwise: defaultPolicy.admissionBits,
  },
  'quarantine-days': {
    describe: 'How long a retired name cannot be registered again',
    value: integer(0, Math.floor(durationMsMax / dayMs)),
    otherwise: defaultPolicy.quarantineMs / dayMs,
  },
  names: {
    describe: 'Who can register a name: anybody (open), or people with an invitation (invited)',
    value: { kind: 'choice', of: ['open', 'invited'] },
  },
  reason: {
    describe: 'Why the names are suspended; anybody who looks them up can read it',
    value: { kind: 'choice', of: suspensionReasons },
  },
  contact: {
    describe: "How users can reach the member's operator; it is public",
    value: text('TEXT'),
  },
  page: {
    describe: 'Address of your chat page; the invitation links lead there',
    value: url('https:', 'http:'),
  },
  member: {
    describe: 'Join a federation as a member',
    value: flag,
  },
  mirror: {
    describe: 'Join a federation as a mirror, which never votes',
    value: flag,
  },
  genesis: {
    describe: 'genesis.json of the federation to join',
    value: pathValue('FILE'),
  },
  recovery: {
    describe: 'Fingerprint of the recovery that you trust, as the other operators have told you',
    value: text('FINGERPRINT'),
  },
  members: {
    describe: 'Node keys of all members after the recovery, or their first digits',
    value: list('NODEKEY'),
  },
  force: {
    describe: 'Overwrite an existing file',
    value: flag,
  },
  'require-quorum': {
    describe: 'Also fail unless a quorum of members is known to be able to vote',
    value: flag,
  },
  'only-member': {
    describe:
      'Confirm that this node is the only member of its federation, and has not run since the backup',
    value: flag,
  },
  'without-vote': {
    describe: 'Give up the voting key, although names can then change only after a recovery',
    value: flag,
  },
  'skip-damaged': {
    describe: 'Restore the intact files of a backup that has damaged ones',
    value: flag,
  },
  backup: {
    describe: 'Backup from which to take the file',
    value: pathValue('FILE'),
  },
  out: {
    describe: 'File to write',
    value: pathValue('FILE'),
  },
  listen: {
    describe: `Address to listen on for other nodes (with several members: ${defaultListen})`,
    value: list('MULTIADDR'),
  },
  announce: {
    describe: 'Address that other nodes should connect to, if it is different',
    value: list('MULTIADDR'),
  },
  peer: {
    describe: 'Additional node to connect to, with /p2p/ID',
    value: list('MULTIADDR'),
  },
  'fault-injection': {
    describe: 'Allow the operator to cut connections and create load; for tests only',
    value: flag,
  },
  mixnet: {
    describe: 'Mixnet: the public Nym network (nym), your own (local), or a running nym-client',
    value: { kind: 'choice', of: mixnetKinds },
    otherwise: 'nym',
  },
  'mixnet-api': {
    describe:
      'URL of the nym-api; with several, the next is tried when one fails [nym: the public ones; local: required, unless the node is one itself]',
    value: urls('http:', 'https:'),
  },
  gateway: {
    describe:
      'Gateway of a new node or to move to: its key, or best to pick a reliable one with wss',
    value: text('KEY'),
    otherwise: bestGateway,
  },
  'keep-days': {
    describe: 'How long the old mixnet address keeps working',
    value: integer(1, addressKeepDaysMax),
    otherwise: keepDaysDefault,
  },
  tls: {
    describe: 'Connect to the gateway only over TLS (wss)',
    value: flag,
  },
  transport: {
    describe: "Mixnet client: Rookery's responder, or Nym's slower SDK",
    value: { kind: 'choice', of: transportNames },
    otherwise: 'responder',
  },
  'mixnet-hop-delay-ms': {
    describe: 'Average delay at each mix node, for --mixnet local',
    value: integer(0, 60_000),
  },
  'nym-client': {
    describe: 'Websocket URL of the nym-client, for --mixnet nym-client',
    value: url('ws:', 'wss:'),
  },
  'loop-probe-seconds': {
    describe: 'How often the node checks that others can reach it',
    value: integer(10, 86_400),
    otherwise: defaultSettings.loopProbeMs / 1_000,
  },
  http: {
    describe: 'Address of the dashboard, API and metrics: PORT on this machine, or HOST:PORT',
    value: text('PORT'),
  },
  'http-token-file': {
    describe: 'File with the token for HTTP access in its first line',
    value: pathValue('FILE'),
  },
  'http-tls-cert': {
    describe: 'Certificate for HTTPS, with its chain: PEM',
    value: pathValue('FILE'),
  },
  'http-tls-key': {
    describe: 'Private key of the certificate: PEM',
    value: pathValue('FILE'),
  },
  'http-client-ca': {
    describe: 'Require HTTPS clients to have a certificate from this CA: PEM',
    value: pathValue('FILE'),
  },
  'http-lookups': {
    describe:
      'Allow name lookups over HTTP; anybody who sees the connection learns who looks up whom',
    value: flag,
  },
  'serve-nym-api': {
    describe:
      "Address of the nym-api for the federation's own mixnet: PORT on this machine, or HOST:PORT",
    value: text('PORT'),
  },
  push: {
    describe:
      'Send Web Push notifications to phones; push services get this contact: your e-mail address or https page',
    value: text('CONTACT'),
  },
  'push-service': {
    describe: 'Additional push service to allow',
    value: urls('https:', 'http:'),
  },
  'reports-to': {
    describe:
      "Name that receives users' reports of abuse; more than half of the members must give the same one",
    value: text('NAME'),
  },
  'epoch-seconds': {
    describe: 'Length of an epoch of that mixnet; must be the same at every member',
    value: integer(10, 1_209_600),
    otherwise: defaultSettings.epochMs / 1_000,
  },
  'rotation-epochs': {
    describe:
      'Number of epochs that the keys of its nodes are valid; must be the same at every member',
    value: integer(2, 10_000),
    otherwise: defaultSettings.rotationEpochs,
  },
  'log-level': {
    describe: 'Log level; the log is JSON on stderr',
    value: { kind: 'choice', of: logLevels },
    otherwise: 'info',
  },
  'requests-per-minute': {
    describe: 'Limit for one sender',
    value: integer(1, 60_000_000),
    otherwise: defaultSettings.requestsPerMinute,
  },
  'node-requests-per-second': {
    describe: 'Limit for all senders together; lower when the mixnet is slow',
    value: integer(1, 1_000_000),
    otherwise: defaultSettings.nodeRequestsPerSecond,
  },
  'session-hours': {
    describe: 'How long a login is valid',
    value: integer(1, 25),
    otherwise: defaultSettings.sessionSeconds / 3_600,
  },
  'sessions-max': {
    describe: 'Limit of sessions at the same time',
    value: integer(1, 1_000_000),
    otherwise: defaultSettings.routesMax,
  },
  'mailbox-messages': {
    describe: 'Limit of stored messages for one name',
    value: integer(1, 1_000_000),
    otherwise: defaultSettings.mailboxes.messagesPerName,
  },
  'mailbox-megabytes': {
    describe: 'Limit of their total size',
    value: integer(1, 100_000),
    otherwise: defaultSettings.mailboxes.bytesPerName / megabyte,
  },
  'mailboxes-megabytes': {
    describe: 'Limit of stored messages for all names together',
    value: integer(1, 10_000_000),
    otherwise: defaultSettings.mailboxes.bytesMax / megabyte,
  },
  'shelf-megabytes': {
    describe: 'Limit of stored files for all names together',
    value: integer(1, 10_000_000),
    otherwise: defaultSettings.shelf.bytesMax / megabyte,
  },
} as const satisfies Record<string, OptionSpec>

export type OptionName = keyof typeof optionSpecs
export const optionNames = Object.keys(optionSpecs) as OptionName[]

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

/**
 * Returns the passphrase for new keys, if one is set.
 * @throws UsageError if its file is empty or cannot be used
 */
export function readPassphrase(cliOptions: CliOptions): Uint8Array | undefined {
  const path = cliOptions.text('passphrase-file')
  if (path === undefined) return undefined
  const { text, fault } = withFileUsageErrors(() => readPassphraseFile(path))
  if (text === undefined) throw new UsageError(fault)
  if (text === '') {
    throw new UsageError(`${path}: the first line is empty. It must contain the passphrase.`)
  }
  return encodePassphraseAsNfc(text)
}

/**
 * Returns the passphrase for the existing keys in the data directory, if one is set. Earlier versions read the
 * passphrase file differently, so this picks the reading that opens the node key.
 * @throws UsageError if the passphrase file is empty or cannot be used
 */
export function readExistingPassphrase(cliOptions: CliOptions): Uint8Array | undefined {
  const path = cliOptions.text('passphrase-file')
  const { nodeKey } = dataPaths(dataDirectoryOf(cliOptions))
  if (path === undefined || !existsSync(nodeKey)) return readPassphrase(cliOptions)
  const all = readPassphraseCandidates(cliOptions)
  if (all.length === 1 || isKeyFileUnencrypted(nodeKey, 'node key'))
    return readPassphrase(cliOptions)
  return all.find((one) => isOpenedBy(nodeKey, one)) ?? readPassphrase(cliOptions)
}

/**
 * Returns the passphrase as this version reads its file, followed by the readings of earlier versions. The list is
 * empty if no passphrase is set.
 * @throws UsageError if the passphrase file is empty or cannot be used
 */
export function readPassphraseCandidates(cliOptions: CliOptions): readonly Uint8Array[] {
  const path = cliOptions.text('passphrase-file')
  if (path === undefined) return []
  const { text, earlier } = withFileUsageErrors(() => readPassphraseFile(path))
  // Called only for its error, which explains what is wrong with the file.
  if (earlier.length === 0) readPassphrase(cliOptions)
  return [text ?? '', ...earlier].map(encodePassphraseAsNfc)
}

function isOpenedBy(nodeKey: string, passphrase: Uint8Array): boolean {
  try {
    openKeyFile(nodeKey, 'node key', passphrase)
    return true
  } catch (error) {
    if (error instanceof KeyFileError) return false
    throw error
  }
}

/** Encodes a passphrase in Unicode NFC, so that it gives the same bytes whichever keyboard it was typed on. */
function encodePassphraseAsNfc(text: string): Uint8Array {
  return Buffer.from(text.normalize('NFC'))
}
