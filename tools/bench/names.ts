/** Benchmarks a node with a million names: lookup time, memory and disk space. */
import { spawn } from 'node:child_process'
import { randomFillSync } from 'node:crypto'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { WrittenCertificate } from '../../cluster/ports.js'
import { openNameStore } from '../../node/store/store.js'
import { v8Options } from '../../node/v8-options.js'
import { signBatch } from '../../proto/decisions/votes.js'
import { hashBytes, signatureBytes } from '../../proto/limits.js'
import {
  type Certificate,
  encodeCertificate,
  precommitVoteOf,
} from '../../proto/names/certificate.js'
import { nameSlotId, signRegistration } from '../../proto/names/registration.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { EpochFigures } from './epoch-process.js'
import { createResultRow, type Row } from './measure.js'
import { createStoreWithGenesis, permuteIndex, syntheticName } from './synthetic-names.js'
import { createTemporaryFolder } from './temporary-folder.js'

const nameCount = 1_000_000
/**
 * Certificates per commit. This is more than a node commits at once, but few enough to keep the write-ahead log small.
 */
const perCommit = 2_000

export async function benchNames(): Promise<Row[]> {
  const folder = createTemporaryFolder()
  try {
    const path = join(folder.path, 'names.sqlite')
    const { federationId, nodeKey } = createStoreWithGenesis(path)
    const written = await fillWithSyntheticNames(path, federationId, nodeKey)
    const bytes = statSync(path).size
    const figures = await runInChildProcess<NameStoreFigures>(
      'names-process.js',
      path,
      String(nameCount),
    )
    const change = await runInChildProcess<EpochFigures>('epoch-process.js', path)
    const target = (of: { atMost?: number; atLeast?: number }) =>
      ({ target: { of: 'value', ...of } }) as const
    return [
      createResultRow('Node with 1,000,000 names, stored per second', written, 'per s'),
      createResultRow('  store, a name', bytes / nameCount, 'bytes', target({ atMost: 1_536 })),
      createResultRow('  start', figures.startMs, 'ms'),
      createResultRow('  lookup, p50', figures.lookupP50Ms, 'ms', target({ atMost: 0.1 })),
      createResultRow('  lookup, p99', figures.lookupP99Ms, 'ms'),
      createResultRow('  of it for the names root', figures.rootMs, 'ms'),
      createResultRow('  memory', figures.memoryMiB, 'MiB', target({ atMost: 512 })),
      createResultRow('  change of the epoch, until it votes again', change.changeMs / 1_000, 's'),
      createResultRow(
        '    longest time that a lookup waits',
        change.waitMs,
        'ms',
        target({ atMost: 500 }),
      ),
      createResultRow('    memory', change.memoryMiB, 'MiB', target({ atMost: 512 })),
      createResultRow(
        '    until it stops in the middle of it',
        change.stopMs,
        'ms',
        target({ atMost: 1_000 }),
      ),
      createResultRow('    start after that', change.startMs, 'ms'),
    ]
  } finally {
    folder.remove()
  }
}

interface NameStoreFigures {
  readonly startMs: number
  readonly lookupP50Ms: number
  readonly lookupP99Ms: number
  readonly rootMs: number
  readonly memoryMiB: number
}

/** Runs a measurement in a child process, so that its memory is only the node's, and parses the JSON that it prints. */
async function runInChildProcess<Result>(
  file: string,
  ...args: readonly string[]
): Promise<Result> {
  const program = fileURLToPath(new URL(file, import.meta.url))
  const child = spawn(process.execPath, [...v8Options, program, ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let output = ''
  for await (const chunk of child.stdout) output += String(chunk)
  return JSON.parse(output) as Result
}

/**
 * Fills a store with synthetic names in scattered order, as real ones arrive.
 * @returns the certificates stored per second, in large commits
 */
export async function fillWithSyntheticNames(
  path: string,
  federationId: Uint8Array,
  nodeKey: Uint8Array,
  count = nameCount,
): Promise<number> {
  const store = openNameStore(path, { nodeKey })
  const make = createCertificateFactory(federationId, nodeKey)
  const nothing = { batchNumbers: [], slots: [], dropped: [], manifests: [], closings: [] }
  let ms = 0
  try {
    for (let from = 0; from < count; from += perCommit) {
      const size = Math.min(perCommit, count - from)
      const certificates = Array.from({ length: size }, (_, i) =>
        make(syntheticName(permuteIndex(from + i, count))),
      )
      const started = performance.now()
      store.commit({ ...nothing, evidence: [], certificates }, () => undefined)
      ms += performance.now() - started
      // Yields to the event loop, as a node does, so that the store learns when a worker thread has emptied its
      // write-ahead log.
      await setImmediate()
    }
  } finally {
    store.close()
  }
  return count / (ms / 1_000)
}

/**
 * Returns a function that creates certificates shaped like those of four members under load, with batches of 64 votes.
 * It copies one template and overwrites the name and all random fields, so the signatures are not valid.
 */
export function createCertificateFactory(
  federationId: Uint8Array,
  nodeKey: Uint8Array,
): (name: string) => WrittenCertificate {
  const fakeSigner: Signer = {
    publicKey: new Uint8Array(33).fill(0xa1).fill(2, 0, 1),
    sign: () => new Uint8Array(signatureBytes).fill(0xa2),
  }
  const registration = signRegistration(
    {
      federationId,
      epoch: 0,
      name: syntheticName(0),
      sequence: 0,
      action: 'claim',
      scheme: 'native',
      ownerKey: fakeSigner.publicKey,
      devices: [],
      homeNodes: [nodeKey],
      issuedAtMs: 1_795_228_759_123,
      nonce: new Uint8Array(16).fill(0xa3),
    },
    fakeSigner,
    0,
  )
  const bare: Certificate = { registration, epoch: 0, round: 0, precommits: [] }
  const votes = Array.from({ length: 64 }, (_, i) => ({
    ...precommitVoteOf(bare),
    slot: new Uint8Array(hashBytes).fill(i),
  }))
  const precommits = [0, 1, 2].flatMap((member) => {
    return signBatch(votes, member, 1_000_000, fakeSigner).proofs.slice(0, 1)
  })
  const certificate: Certificate = { ...bare, precommits }
  const template = Buffer.from(encodeCertificate(certificate))
  const nameAt = template.indexOf(syntheticName(0))
  const randomOffsets = [
    template.indexOf(fakeSigner.publicKey) + 1,
    template.indexOf(fakeSigner.sign(new Uint8Array())),
    ...precommits.flatMap(({ path, signature }) => {
      return [...path, signature].map((bytes) => template.indexOf(bytes))
    }),
  ]
  return (name) => {
    const encoded = Buffer.from(template)
    encoded.write(name, nameAt)
    for (const at of randomOffsets) randomFillSync(encoded, at, hashBytes)
    const slot = nameSlotId(federationId, name, 0)
    const id = Uint8Array.from(
      encoded.subarray(randomOffsets[1], (randomOffsets[1] ?? 0) + hashBytes),
    )
    return {
      certificate: { ...certificate, registration: { ...registration, name, slot, id } },
      storedAtMs: 1_795_228_759_123,
      encoded,
    }
  }
}
