import { randomBytes } from 'node:crypto'
import { isIPv4 } from 'node:net'
import { createSecureContext, type SecureContext } from 'node:tls'
import type { EpochLengths } from './network/epochs.js'
import {
  defaultLimits,
  type LocalnetLimits,
  type LocalnetOptions,
  type TlsOptions,
} from './options.js'
import { instantProfile, publicProfile } from './profiles.js'

/** An option has an invalid value. */
export class OptionError extends Error {
  override readonly name = 'OptionError'
  constructor(
    readonly option: keyof LocalnetOptions,
    /** The part of the message that follows the option's name: "must be …". */
    readonly requirement: string,
  ) {
    super(`${option} ${requirement}`)
  }
}

/** Validated options with defaults filled in. Counts and ports that a data directory may determine are left unset. */
export interface CheckedOptions {
  readonly host: string
  readonly apiPort: number
  readonly gatewayPort: number
  readonly gateways: number | undefined
  readonly mixesPerLayer: number | undefined
  readonly meanDelayMs: number | undefined
  readonly loss: number
  readonly linkMs: number
  readonly accessMs: number
  readonly seed: string
  /** How long claimed bandwidth is valid. Undefined if it lasts until midnight UTC. */
  readonly bandwidthMs: number | undefined
  readonly epochs: EpochLengths
  readonly tls: { readonly context: SecureContext; readonly hostname: string } | undefined
  readonly nymApi: readonly string[] | undefined
  readonly dataDirectory: string | undefined
  readonly limits: LocalnetLimits
}

const nodeCountMax = 64

/**
 * Validates the options and fills in the defaults.
 * @throws OptionError
 */
export function validateAndFillDefaults(options: LocalnetOptions): CheckedOptions {
  const profile = options.likePublic ? publicProfile : instantProfile
  const { loss = profile.loss, meanDelayMs, host = '127.0.0.1', bandwidthSeconds } = options
  const limits = { ...defaultLimits, ...profile.limits, ...options.limits }
  if (!(loss >= 0 && loss < 1)) throw new OptionError('loss', 'must be a number from 0 to below 1')
  if (meanDelayMs !== undefined && !(meanDelayMs >= 0 && meanDelayMs <= limits.delayMsMax)) {
    throw new OptionError('meanDelayMs', `must be a number from 0 to ${limits.delayMsMax}`)
  }
  if (bandwidthSeconds !== undefined && !(bandwidthSeconds > 0)) {
    throw new OptionError('bandwidthSeconds', 'must be a number above 0')
  }
  if (!isIPv4(host) && !/^[a-z0-9:.-]+$/i.test(host)) {
    throw new OptionError('host', 'must be an address of this machine')
  }
  const gateways = checkOptionalCount('gateways', options.gateways)
  const gatewayPort = checkPort('gatewayPort', options.gatewayPort)
  return {
    host,
    apiPort: checkPort('apiPort', options.apiPort),
    gatewayPort,
    gateways,
    mixesPerLayer: checkOptionalCount('mixesPerLayer', options.mixesPerLayer),
    meanDelayMs,
    loss,
    linkMs: profile.linkMs,
    accessMs: profile.accessMs,
    seed: options.seed ?? randomBytes(8).toString('hex'),
    epochs: validateEpochLengths(options),
    tls: options.tls === undefined ? undefined : createValidatedTlsContext(options.tls),
    bandwidthMs: bandwidthSeconds === undefined ? undefined : bandwidthSeconds * 1000,
    nymApi: options.nymApi === undefined ? undefined : validateNymApiUrls(options.nymApi),
    dataDirectory: options.dataDirectory,
    limits,
  }
}

function validateNymApiUrls(urls: readonly string[]): readonly string[] {
  const isUrl = (url: string) => URL.canParse(url) && /^https?:/.test(url)
  if (urls.length > 0 && urls.every(isUrl)) return urls
  throw new OptionError('nymApi', 'must be one or more URLs http://… or https://…')
}

/** The longest epoch. Clients set timers for the length of an epoch, and timers are limited to 32 bits. */
const epochSecondsMax = 1_209_600
const rotationEpochsMax = 10_000

function validateEpochLengths({
  epochSeconds = 3600,
  rotationEpochs = 24,
}: LocalnetOptions): EpochLengths {
  if (!(epochSeconds >= 1 && epochSeconds <= epochSecondsMax)) {
    throw new OptionError('epochSeconds', `must be a number from 1 to ${epochSecondsMax}`)
  }
  const isWhole = Number.isInteger(rotationEpochs)
  if (!isWhole || rotationEpochs < 1 || rotationEpochs > rotationEpochsMax) {
    throw new OptionError('rotationEpochs', `must be a whole number from 1 to ${rotationEpochsMax}`)
  }
  return { epochMs: Math.round(epochSeconds * 1000), rotationEpochs }
}

function createValidatedTlsContext({ certificate, key, hostname }: TlsOptions) {
  if (!/^[a-z0-9.-]+$/i.test(hostname)) {
    throw new OptionError('tls', 'must name the host that the certificate is for')
  }
  try {
    return { context: createSecureContext({ cert: certificate, key }), hostname }
  } catch (error) {
    const reason = (error as Error).message
    throw new OptionError('tls', `must have a certificate and its key as PEM texts: ${reason}`)
  }
}

function checkPort(name: 'apiPort' | 'gatewayPort', value = 0): number {
  if (Number.isInteger(value) && value >= 0 && value <= 65_535) return value
  throw new OptionError(name, 'must be a whole number from 0 to 65535')
}

function checkOptionalCount(
  name: 'gateways' | 'mixesPerLayer',
  value: number | undefined,
): number | undefined {
  if (value === undefined) return undefined
  if (Number.isInteger(value) && value >= 1 && value <= nodeCountMax) return value
  throw new OptionError(name, `must be a whole number from 1 to ${nodeCountMax}`)
}
