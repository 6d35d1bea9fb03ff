/** Finds the damaged, empty and missing files of a data directory. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { CarrierError } from '../../client/mixnet/transport.js'
import { isOpenToOthers } from '../../client/platform/system/private-paths.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { readAddresses } from '../addresses/saved-addresses.js'
import { storeName } from '../backup/content.js'
import type { DataPaths } from '../keys/data-directory.js'
import {
  isKeyFileUnencrypted,
  KeyFileError,
  type KeyKind,
  openKeyFile,
  readPublicKey,
} from '../keys/key-file.js'
import { type CheckDepth, checkDatabase, checkNames, type Steps } from './check-database.js'
import { fileKindOf } from './files.js'
import { isDataError, tryReadChain } from './old-store.js'
import { readInventory } from './records.js'
import { isMarkedIncomplete, isSoleMember } from './sole-member.js'

export interface Finding {
  /** The file's name in the data directory. */
  readonly file: string
  readonly state: 'damaged' | 'empty' | 'missing'
  readonly detail?: string | undefined
}

export interface InspectOptions {
  /** `quick` reads the pages of small databases, and the content of those that were found damaged before. */
  readonly depth: CheckDepth | 'quick'
  /** Without the passphrase, only the form of an encrypted key file is checked. */
  readonly passphrase?: Uint8Array | undefined
  readonly only?: (file: string) => boolean
}

/** The pages of a database of this size are checked in a fraction of a second. */
const quickBytesMax = 16 * 2 ** 20

/** Checks the files in one go. */
export function inspectFiles(paths: DataPaths, options: InspectOptions): Finding[] {
  const steps = inspectInSteps(paths, options)
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

/** Checks the files, and calls `pause` between the steps. It may throw to cancel the check. */
export async function inspectFilesWithPauses(
  paths: DataPaths,
  options: InspectOptions,
  pause: () => unknown,
): Promise<Finding[]> {
  const steps = inspectInSteps(paths, options)
  try {
    for (;;) {
      const step = steps.next()
      if (step.done) return step.value
      await setImmediate()
      await pause()
    }
  } finally {
    steps.return([])
  }
}

function* inspectInSteps(paths: DataPaths, options: InspectOptions): Steps<Finding[]> {
  const inventory = readInventory(paths)
  const expected = expectedFiles(paths, inventory?.files ?? [])
  const findings: Finding[] = []
  for (const file of new Set([...expected, ...readdirSync(paths.directory)])) {
    if (fileKindOf(file) === undefined || options.only?.(file) === false) continue
    const size = statSync(join(paths.directory, file), { throwIfNoEntry: false })?.size
    if (size === undefined) {
      // A running node may have erased a key or an identity since the list was made.
      if (expectedFiles(paths, inventory?.files ?? []).includes(file))
        findings.push({ file, state: 'missing' })
    } else if (size === 0 && file !== basename(paths.mirror))
      findings.push({ file, state: 'empty' })
    else {
      const bySize = size <= quickBytesMax ? 'pages' : 'header'
      const quick = inventory?.damaged.includes(file) ? 'content' : bySize
      const depth = options.depth === 'quick' ? quick : options.depth
      const finding = yield* checkFile(paths, file, depth, options.passphrase)
      if (finding !== undefined) findings.push(finding)
    }
  }
  return findings
}

/** Returns the files whose absence is a loss. A member among several may lack its voting key, as after a restore. */
function expectedFiles(paths: DataPaths, known: readonly string[]): string[] {
  const identity = unlessUnusable(() => readAddresses(paths).current.identity)
  const epoch = epochAsSoleMember(paths)
  const needsVotingKey =
    epoch !== undefined &&
    !isMarkedIncomplete(paths.store) &&
    !readdirSync(paths.directory).some(
      (name) =>
        name.startsWith('recovery-') &&
        existsSync(join(paths.directory, name, `voting-${epoch}.key`)),
    )
  return [
    basename(paths.nodeKey),
    storeName,
    ...(needsVotingKey ? [basename(paths.votingKey(epoch))] : []),
    ...known.filter((name) => !name.startsWith('mixnet-identity') || name === identity),
  ]
}

/** Returns the public node key, from the inventory or else from the key file. */
export function knownNodeKey(paths: DataPaths): Uint8Array | undefined {
  const recorded = readInventory(paths)?.nodeKey ?? ''
  if (/^[0-9a-f]{64}$/.test(recorded)) return hexToBytes(recorded)
  return unlessUnusable(() => readPublicKey(paths.nodeKey, 'node key'))
}

/** Returns the current epoch if the stored manifests show that this node is the only member. */
export function epochAsSoleMember(paths: DataPaths): number | undefined {
  const [chain, nodeKey] = [tryReadChain(paths.store), knownNodeKey(paths)]
  return chain && nodeKey && isSoleMember(chain, nodeKey) ? chain.length - 1 : undefined
}

function* checkFile(
  paths: DataPaths,
  file: string,
  depth: CheckDepth,
  passphrase: Uint8Array | undefined,
): Steps<Finding | undefined> {
  const path = join(paths.directory, file)
  const { key, read } = fileKindOf(file) ?? {}
  try {
    if (file === storeName) yield* checkNames(paths, depth)
    else if (file.endsWith('.sqlite')) checkDatabase(path, depth)
    else if (key !== undefined) checkKey(paths, path, key, passphrase)
    else if (read !== undefined && read(path, paths) === undefined)
      return { file, state: 'damaged' }
    return undefined
  } catch (error) {
    if (!existsSync(path)) return undefined
    const codes = errorCodesOf(error)
    // A file that is locked or forbidden is not damaged, and must not be replaced.
    const isDamage =
      codes.length === 0
        ? isFileError(error) || error instanceof SyntaxError
        : codes.every((code) => damageCodes.test(code))
    if (!isDamage) throw error
    // The errors of the other files give advice of their own, which would contradict the remedy.
    if (read !== undefined) return { file, state: 'damaged' }
    const reason = (error as Error).message
      .replace(`${path} is damaged: `, '')
      .replace(`${path}: `, '')
    return { file, state: 'damaged', detail: reason.replace(path, 'it').replace(/\.$/, '') }
  }
}

const damageCodes = /^(EIO|SQLITE_(CORRUPT|NOTADB|ERROR|IOERR_(READ|SHORT_READ|CORRUPTFS)))/

/** Returns the codes of the system and of SQLite among an error and its causes. */
function errorCodesOf(error: unknown): string[] {
  if (!(error instanceof Error)) return []
  const hasCode = 'code' in error && ('syscall' in error || error.name === 'SqliteError')
  return [...(hasCode ? [String(error.code)] : []), ...errorCodesOf(error.cause)]
}

/** Whether a damaged or missing file may have caused this error. */
export function isFileError(error: unknown): error is Error {
  const isOfFile =
    isDataError(error) ||
    error instanceof KeyFileError ||
    (error instanceof CarrierError && error.code === 'identity')
  return (
    isOfFile && errorCodesOf(error).every((code) => code === 'ENOENT' || damageCodes.test(code))
  )
}

function checkKey(
  paths: DataPaths,
  path: string,
  kind: KeyKind,
  passphrase: Uint8Array | undefined,
): void {
  if (isOpenToOthers(path)) return
  readPublicKey(path, kind)
  const isPlain = isKeyFileUnencrypted(path, kind)
  if (!isPlain && passphrase === undefined) return
  try {
    openKeyFile(path, kind, passphrase)
  } catch (error) {
    // A wrong passphrase looks like damage, unless it opens another key.
    if (isPlain || readdirSync(paths.directory).some(isOpenedByPassphrase)) throw error
  }

  function isOpenedByPassphrase(name: string): boolean {
    const [other, key] = [join(paths.directory, name), fileKindOf(name)?.key]
    return Boolean(
      key &&
        unlessUnusable(
          () => !isKeyFileUnencrypted(other, key) && openKeyFile(other, key, passphrase),
        ),
    )
  }
}

function unlessUnusable<Result>(read: () => Result): Result | undefined {
  try {
    return read()
  } catch (error) {
    if (isFileError(error)) return undefined
    throw error
  }
}
