/** Declares every option of the program, with its description, kind of value and default. */

import { bestGateway } from '../../client/mixnet/gateway-choice.js'
import { admissionBitsMax, durationMsMax } from '../../proto/limits.js'
import { suspensionReasons } from '../../proto/orders/entry.js'
import { keepDaysDefault } from '../addresses/keep-days.js'
import { logLevels } from '../log-levels.js'
import { defaultPolicy } from '../membership/default-policy.js'
import { transportNames } from '../mixnet/node-transport.js'
import { addressKeepDaysMax, defaultListen, defaultSettings } from '../settings.js'

export type ValueKind =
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
