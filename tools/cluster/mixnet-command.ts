import type { ArgumentsCamelCase, Argv, CommandModule, InferredOptionTypes } from 'yargs'
import { FileError } from '../../client/platform/files/errors.js'
import { expandTilde } from '../../client/platform/files/folders.js'
import { readTextFile } from '../../client/platform/files/text-file.js'
import { ignoreOutputErrors } from '../../node/cli/output-errors.js'
import {
  ListenError,
  type Localnet,
  type LocalnetOptions,
  OptionError,
  StorageError,
  startLocalnet,
} from '../localnet/index.js'
import { ClusterError, usageError } from './cluster-error.js'
import { likePublicOption } from './shared-options.js'
import { listenForStopSignal } from './stop-signal.js'

const options = {
  data: {
    type: 'string',
    describe:
      'Directory for keys, ports, clients and waiting messages; without it, nothing is kept',
  },
  host: { type: 'string', default: '127.0.0.1', describe: 'Address to listen on' },
  'api-port': {
    type: 'number',
    default: 8900,
    describe: 'Port of the API; 0 for the one kept in --data, or any',
  },
  'gateway-port': {
    type: 'number',
    default: 0,
    describe: 'Port of the first gateway, the others follow; 0 for those kept in --data, or any',
  },
  gateways: { type: 'number', describe: 'Number of gateways [2, or as kept in --data]' },
  mixes: { type: 'number', describe: 'Number of mixes in each layer [2, or as kept in --data]' },
  'mean-delay-ms': {
    type: 'number',
    describe: 'Mean delay at each mix, instead of what the senders ask for; 0 for none',
  },
  loss: {
    type: 'number',
    describe: 'Fraction of packets that each link loses, 0 to 1 [0, or 0.005 with --like-public]',
  },
  ...likePublicOption,
  'bandwidth-seconds': {
    type: 'number',
    describe: 'How long claimed bandwidth lasts [until midnight UTC]',
  },
  'epoch-seconds': { type: 'number', describe: 'Length of an epoch [3600]' },
  'rotation-epochs': {
    type: 'number',
    describe: 'Number of epochs that the keys of the mixes are valid [24]',
  },
  'tls-certificate': {
    type: 'string',
    describe: 'File with a certificate, to offer wss too: PEM',
  },
  'tls-key': { type: 'string', describe: 'File with its private key: PEM' },
  'tls-hostname': { type: 'string', describe: 'Host name in the certificate' },
  seed: { type: 'string', describe: 'Seed of losses and delays [random]' },
  'nym-api': {
    type: 'string',
    array: true,
    describe: 'URL of the nym-api, if Rookery nodes serve it; may be repeated',
  },
  json: { type: 'boolean', default: false, describe: 'Print one JSON object when ready' },
} as const

type MixnetArguments = InferredOptionTypes<typeof options>

/** `rookery-cluster mixnet`: runs a local mixnet until Ctrl-C. */
export const mixnetCommand: CommandModule<object, MixnetArguments> = {
  command: 'mixnet',
  describe: 'Run a local mixnet for the Nym SDKs',
  builder: (parser: Argv<object>) =>
    parser
      .usage(
        '$0 mixnet [options]\n\nRuns nym-api, gateways and three layers of mixes in one process.',
      )
      .options(options)
      .example('$0 mixnet', 'Run without saving any data')
      .example('$0 mixnet --data .rookery/mixnet', 'Keep the addresses of clients')
      .example('$0 mixnet --mean-delay-ms 50 --loss 0.05', 'Simulate delays and packet loss')
      .strict()
      .group(['data', 'host', 'api-port', 'gateway-port', 'nym-api'], 'Where:')
      .example(
        '$0 mixnet --epoch-seconds 60 --rotation-epochs 2',
        'Change the keys of mixes every two minutes',
      )
      .group(['gateways', 'mixes', 'mean-delay-ms', 'loss', 'like-public', 'seed'], 'Mixnet:')
      .group(['bandwidth-seconds', 'epoch-seconds', 'rotation-epochs'], 'How fast time passes:')
      .group(['tls-certificate', 'tls-key', 'tls-hostname'], 'TLS:'),
  handler: runMixnet,
}

/** The command-line flag for each mixnet option, for error messages. */
const flagOf: Readonly<Record<keyof LocalnetOptions, string>> = {
  host: '--host',
  apiPort: '--api-port',
  gatewayPort: '--gateway-port',
  gateways: '--gateways',
  mixesPerLayer: '--mixes',
  meanDelayMs: '--mean-delay-ms',
  loss: '--loss',
  likePublic: '--like-public',
  seed: '--seed',
  bandwidthSeconds: '--bandwidth-seconds',
  epochSeconds: '--epoch-seconds',
  rotationEpochs: '--rotation-epochs',
  tls: '--tls-certificate, --tls-key and --tls-hostname',
  nymApi: '--nym-api',
  dataDirectory: '--data',
  limits: 'limits',
}

async function runMixnet(args: ArgumentsCamelCase<MixnetArguments>): Promise<void> {
  const stopped = listenForStopSignal()
  ignoreOutputErrors()
  let net: Localnet
  try {
    net = await startLocalnet(toOptions(args))
  } catch (error) {
    stopped.cancel()
    if (error instanceof OptionError) {
      process.stderr.write(`rookery-cluster: ${flagOf[error.option]} ${error.requirement}\n`)
      process.exitCode = 2
    } else if (error instanceof ClusterError) {
      process.stderr.write(`rookery-cluster: ${error.message}\n`)
      process.exitCode = error.exitCode
    } else if (error instanceof ListenError || error instanceof StorageError) {
      process.stderr.write(`rookery-cluster: ${error.message}\n`)
      process.exitCode = 1
    } else {
      throw error
    }
    return
  }
  for (const notice of net.notices) process.stderr.write(`rookery-cluster: ${notice}\n`)
  process.stdout.write(
    args.json ? `${JSON.stringify(mixnetSummaryOf(net))}\n` : formatReadyText(net),
  )
  await stopped.signal
  await net.close()
}

function toOptions(args: ArgumentsCamelCase<MixnetArguments>): LocalnetOptions {
  return {
    host: args.host,
    apiPort: args.apiPort,
    gatewayPort: args.gatewayPort,
    likePublic: args.likePublic,
    ...(args.loss === undefined ? {} : { loss: args.loss }),
    ...(args.nymApi === undefined ? {} : { nymApi: args.nymApi }),
    ...(args.data === undefined ? {} : { dataDirectory: expandTilde(args.data) }),
    ...(args.gateways === undefined ? {} : { gateways: args.gateways }),
    ...(args.mixes === undefined ? {} : { mixesPerLayer: args.mixes }),
    ...(args.meanDelayMs === undefined ? {} : { meanDelayMs: args.meanDelayMs }),
    ...(args.seed === undefined ? {} : { seed: args.seed }),
    ...(args.bandwidthSeconds === undefined ? {} : { bandwidthSeconds: args.bandwidthSeconds }),
    ...(args.epochSeconds === undefined ? {} : { epochSeconds: args.epochSeconds }),
    ...(args.rotationEpochs === undefined ? {} : { rotationEpochs: args.rotationEpochs }),
    ...readTlsOptions(args),
  }
}

/**
 * Reads the TLS options.
 * @throws ClusterError if only some are given, or a file cannot be read
 */
function readTlsOptions(args: ArgumentsCamelCase<MixnetArguments>): Pick<LocalnetOptions, 'tls'> {
  const { tlsCertificate, tlsKey, tlsHostname: hostname } = args
  const given = [tlsCertificate, tlsKey, hostname].filter((value) => value !== undefined)
  if (given.length === 0) return {}
  if (tlsCertificate === undefined || tlsKey === undefined || hostname === undefined) {
    throw usageError('Use --tls-certificate, --tls-key and --tls-hostname together.')
  }
  const certificate = readPem('--tls-certificate', tlsCertificate)
  return { tls: { certificate, key: readPem('--tls-key', tlsKey), hostname } }
}

/** The size limit of a PEM file, which is enough for a certificate with its whole chain. */
const pemBytesMax = 1_048_576

/**
 * Reads a PEM file.
 * @throws ClusterError if it is unreadable or too large
 */
function readPem(flag: string, file: string): string {
  try {
    return readTextFile(expandTilde(file), { what: flag, bytesMax: pemBytesMax })
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw usageError(error.message)
  }
}

function mixnetSummaryOf({ apiUrl, countersUrl, gateways, nymNodes, seed }: Localnet) {
  return { apiUrl, countersUrl, gateways, ...(nymNodes.length > 0 && { nymNodes }), seed }
}

function formatReadyText({ apiUrl, countersUrl, gateways, nymNodes, seed }: Localnet): string {
  const first = gateways[0]
  return [
    'A local mixnet is running. Press Ctrl-C to stop it.',
    '',
    `  nym-api    ${apiUrl}`,
    ...gateways.map(({ identity, url }) => `  gateway    ${identity}  ${url}`),
    ...nymNodes.map((address) => `  nym-node   ${address}`),
    `  counters   ${countersUrl}`,
    `  seed       ${seed}`,
    '',
    'Options for the Nym SDK (NymClient of @nymproject/nym-client-wasm-node):',
    '',
    `  nymApiUrl: '${apiUrl}',`,
    `  preferredGateway: '${first?.identity}',`,
    '  forceTls: false,',
    '',
    '',
  ].join('\n')
}
