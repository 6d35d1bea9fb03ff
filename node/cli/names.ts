/** The `export`, `import` and `verify` commands for the stored names. */

import { createReadStream, existsSync } from 'node:fs'
import { open, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { withDiskErrors } from '../../client/platform/files/disk-errors.js'
import { readFileOrStdin, writeFileOrStdout } from '../../client/platform/files/piped-file.js'
import { acquireExclusiveFileLock } from '../../client/platform/sqlite/file-lock.js'
import { renameFile, temporaryPathOf } from '../../client/platform/system/file-system.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import { describeDamage } from '../damage/remedies.js'
import type { DataPaths } from '../keys/data-directory.js'
import { readPublicKey } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { importSnapshot } from '../names/import-snapshot.js'
import { encodeSnapshotWithHash, verifySnapshot } from '../names/snapshot.js'
import { verifyStore } from '../names/verify-store.js'
import { requestOverOperatorSocket } from '../operator/client.js'
import { type NameStore, openNameStore } from '../store/store.js'
import { requireInitialisedDataPaths, withReadOnlyStore } from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { reportWrittenFile } from './report-written-file.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

/**
 * Exports all names as a snapshot. The file appears only once it is complete and verified, including its hash.
 * @param file The file to write, or `-` for stdout.
 */
export async function exportNamesSnapshot(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  if (file !== '-' && existsSync(file)) {
    throw new UsageError(`${file} already exists. Nothing was changed.`)
  }
  const written = await writeFileOrStdout(file, (path) => writeAndVerifySnapshot(paths, path))
  const { certificates, epoch, federationId } = written
  reportWrittenFile(terminal, file, {
    json,
    facts: { certificates, epoch, federationId: bytesToHex(federationId) },
    sentence: (destination) =>
      `${countWithNoun(certificates, 'certificate')}, all verified, in ${destination}`,
  })
  return exitCodes.done
}

async function writeAndVerifySnapshot(paths: DataPaths, file: string) {
  const running = await requestOverOperatorSocket(paths.operatorSocket, 'export')
  const temporary = temporaryPathOf(file, `.${process.pid}.new`)
  try {
    if (running !== undefined) await writeChunksToNewFile(temporary, running)
    else
      await withStoppedStore(paths, (store) =>
        writeChunksToNewFile(temporary, encodeSnapshotWithHash(store)),
      )
    const summary = await verifySnapshot(createReadStream(temporary), nodeSignatures)
    renameFile(temporary, file)
    return summary
  } finally {
    await rm(temporary, { force: true })
  }
}

async function writeChunksToNewFile(
  path: string,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<void> {
  await withDiskErrors(dirname(path), async () => {
    const file = await open(path, 'wx', 0o600)
    try {
      for await (const chunk of chunks) await file.writeFile(chunk)
      await file.sync()
    } finally {
      await file.close()
    }
  })
}

/**
 * Verifies a whole snapshot, and then imports it into the store of a stopped node.
 * @param file The file to read, or `-` for stdin.
 */
export async function importNamesSnapshot(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  if (file !== '-' && !existsSync(file)) throw new UsageError(`${file} does not exist.`)
  const nodeKey = readPublicKey(paths.nodeKey, 'node key')
  const read = (path: string) =>
    withStoppedStore(paths, (store) => {
      const { members } = newestManifestOf(
        verifyStoredChain(store.manifests(), nodeSignatures),
      ).manifest
      return importSnapshot({
        store,
        signatures: nodeSignatures,
        open: () => createReadStream(path),
        nowMs: Date.now(),
        isMember: members.some((one) => Buffer.compare(one.nodeKey, nodeKey) === 0),
        onProgress: (step, certificates) =>
          terminal.notice(`${countWithNoun(certificates, 'certificate')} ${step}`),
      })
    })
  const imported = await readFileOrStdin(file, read)
  if (json) terminal.data(JSON.stringify({ file, ...imported }))
  else {
    const { certificatesAdded, certificates, manifestsAdded } = imported
    terminal.notice(
      `${countWithNoun(certificates, 'certificate')}, all verified. Imported ${certificatesAdded} of them and ` +
        countWithNoun(manifestsAdded, 'manifest'),
    )
    if (imported.leftOut)
      terminal.notice(
        `Left out ${imported.leftOut} that are forged with old keys, or do not follow from the registration before.`,
      )
  }
  return exitCodes.done
}

/**
 * Locks the data directory and runs `use` on its store.
 * @throws LockedError while a node runs there
 */
async function withStoppedStore<Result>(
  paths: DataPaths,
  use: (store: NameStore) => Promise<Result>,
): Promise<Result> {
  const lock = acquireExclusiveFileLock(paths.lock)
  try {
    const store = openNameStore(paths.store)
    try {
      return await use(store)
    } finally {
      store.close()
    }
  } finally {
    lock.release()
  }
}

/** Verifies all stored certificates. It uses a separate read-only connection, so the node may be running. */
export function verifyStoredCertificates(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const paths = requireInitialisedDataPaths(cliOptions)
  const findings = withReadOnlyStore(paths, (store) =>
    verifyStore(store, nodeSignatures, (checked, of) => {
      if (checked % 10_000 === 0) terminal.notice(`${checked} of ${of} certificates checked`)
    }),
  )
  const { faults, faultsCount, certificates, epoch } = findings
  const federationId = findings.federationId && bytesToHex(findings.federationId)
  const damage = describeDamage(paths, { depth: faultsCount === 0 ? 'pages' : 'content' })
  for (const message of damage) terminal.notice(message)
  if (json)
    terminal.data(
      JSON.stringify({ ...findings, federationId, ...(damage.length > 0 && { damage }) }),
    )
  else {
    for (const fault of faults) terminal.data(fault)
    if (faultsCount > faults.length) terminal.data(`and ${faultsCount - faults.length} more`)
    if (faultsCount + damage.length === 0) {
      const all = countWithNoun(certificates, 'certificate')
      terminal.data(`${all} up to epoch ${epoch}, all valid`)
    } else if (damage.length === 0)
      terminal.notice('See "Forged names and orders" in docs/when-things-go-wrong.md.')
  }
  return faultsCount + damage.length === 0 ? exitCodes.done : exitCodes.failed
}
