/** Reads and checks the settings that an operator writes into `.env`. Error messages never quote the passphrase. */
import { isIP } from 'node:net'
import { type Environment, readPrefixedVariables } from '../../client/platform/files/environment.js'
import { UsageError } from '../../node/cli/options.js'
import { quoteTruncated } from '../../proto/basics/truncate.js'

/** The folders and files that the containers share. */
export interface ServerFolders {
  /** The node's data directory. */
  readonly data: string
  /** Holds the files `passphrase` and `dashboard-token`. */
  readonly secrets: string
  /** The folder of the host that receives backups. */
  readonly backups: string
  /** Holds the file `invite`, which is all that the web server learns about the node. */
  readonly published: string
  /**
   * The socket to which Caddy forwards. A host name would be looked up in the DNS while its container is stopped, and
   * could then lead to a foreign server.
   */
  readonly webSocket: string
  /** A private folder in which backups are assembled. */
  readonly scratch: string
  /** The genesis file of the federation to join, if the settings name one. */
  readonly genesis: string
}

/** The paths at which tools/docker/server/compose.yml mounts them. */
export const containerFolders: ServerFolders = {
  data: '/var/lib/rookery',
  secrets: '/var/lib/rookery-secrets',
  backups: '/backups',
  published: '/invites',
  webSocket: '/var/lib/rookery-web/web.sock',
  scratch: '/tmp/nightly',
  genesis: '/genesis.json',
}

export interface ServerSettings {
  readonly domain: string
  readonly passphrase: string
  /** The role in an existing federation. Undefined if the node founds its own. */
  readonly joinAs: 'member' | 'mirror' | undefined
}

/** Backups leave the machine, so their passphrase must withstand offline guessing. */
const passphraseLengthMin = 20
/** Refuses a short word that is repeated to reach the length. */
const passphraseDistinctCharactersMin = 8
/** The passphrases of tools/docker/*.example contain this, and the second form is the manual's command. */
const publishedPassphrase = /everybody.can.read.this|openssl rand/i
const passphraseAdvice = 'Use the output of: openssl rand -hex 24'

const backupsKeptDefault = 14
const backupsKeptMax = 1_000

const hostName = /^(?=.{1,253}$)([a-z\d]([a-z\d-]{0,61}[a-z\d])?(\.(?!$)|$))+$/
/** Matches the names for which no public certificate authority issues a certificate (RFC 6761, RFC 6762). */
const reservedName =
  /^[^.]+$|\.(example|invalid|local|localhost|test)$|(^|\.)example\.(com|net|org)$/

/**
 * Returns the server's settings.
 * @throws UsageError that names the first wrong setting
 */
export function readServerSettings(environment: Environment): ServerSettings {
  const variables = readPrefixedVariables(environment, 'ROOKERY_')
  readBackupsKept(environment)
  // Caddy reads the domain and the kind of certificate too, so they are checked exactly as given.
  const domain = parseDomain(environment.ROOKERY_DOMAIN ?? '')
  const certificate = parseChoice('ROOKERY_CERTIFICATE', environment, ['public', 'internal'])
  if (certificate !== 'internal' && reservedName.test(domain)) {
    throw new UsageError(
      `ROOKERY_DOMAIN: ${domain} cannot get a public certificate. Use your own domain, or set ROOKERY_CERTIFICATE=internal for a trial.`,
    )
  }
  const role = parseChoice('ROOKERY_JOIN_AS', variables, ['member', 'mirror'])
  const isJoining = variables.ROOKERY_GENESIS_FILE !== undefined
  if (role !== undefined && !isJoining) {
    throw new UsageError('ROOKERY_JOIN_AS needs ROOKERY_GENESIS_FILE, the federation to join.')
  }
  return {
    domain,
    passphrase: parsePassphrase(environment.ROOKERY_PASSPHRASE ?? ''),
    joinAs: isJoining ? (role ?? 'member') : undefined,
  }
}

/**
 * Returns the number of backups to keep.
 * @throws UsageError
 */
export function readBackupsKept(environment: Environment): number {
  const text = readPrefixedVariables(environment, 'ROOKERY_').ROOKERY_BACKUPS_KEPT
  if (text === undefined) return backupsKeptDefault
  if (/^[1-9]\d*$/.test(text) && Number(text) <= backupsKeptMax) return Number(text)
  throw new UsageError(
    `ROOKERY_BACKUPS_KEPT must be a whole number from 1 to ${backupsKeptMax}, not ${quoteTruncated(text)}.`,
  )
}

function parseDomain(text: string): string {
  const domain = text.toLowerCase()
  if (hostName.test(domain) && isIP(domain) === 0) return domain
  throw new UsageError(
    `ROOKERY_DOMAIN must be a host name in ASCII, without https://, port or path, not ${quoteTruncated(text)}.`,
  )
}

function parseChoice<Choice extends string>(
  variable: string,
  environment: Environment,
  choices: readonly Choice[],
): Choice | undefined {
  const text = environment[variable] ?? ''
  const choice = choices.find((one) => one === text)
  if (choice !== undefined || text === '') return choice
  throw new UsageError(`${variable} must be ${choices.join(' or ')}, not ${quoteTruncated(text)}.`)
}

function parsePassphrase(text: string): string {
  const refuse = (fault: string) =>
    new UsageError(`ROOKERY_PASSPHRASE ${fault}. ${passphraseAdvice}`)
  if (/[\r\n]/.test(text)) throw refuse('must be one line')
  if (publishedPassphrase.test(text)) throw refuse('is an example, which everybody knows')
  if ([...text].length < passphraseLengthMin) {
    throw refuse(`must have at least ${passphraseLengthMin} characters`)
  }
  if (new Set(text).size < passphraseDistinctCharactersMin) throw refuse('is too easy to guess')
  return text
}
