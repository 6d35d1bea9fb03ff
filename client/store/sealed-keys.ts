/** Stores the user's private keys in the home's database, encrypted under one passphrase. */
import { randomBytes } from 'node:crypto'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import { unlessAborted } from '../core/deadlines.js'
import { createHpkeOpener } from '../core/hpke.js'
import type { KeyEntry, KeyLabel } from '../core/ports.js'
import { type ScryptCost, saltBytes, scryptCostDefault } from './cipher.js'
import type { HomeDatabase } from './database.js'
import { damagedHomeError, HomeError } from './errors.js'
import {
  type PassphraseReadings,
  passphraseForEncryption,
  tryEachPassphraseReading,
} from './passphrase.js'
import type { HomeKeys } from './portable-home.js'
import { deriveSealingKey, seal, unseal } from './sealing.js'
import { openVault } from './vault.js'

/**
 * A callback that provides the passphrase of a home. It is called when a private key is first created or used, and not
 * again once the home is unlocked.
 * @param isNew Whether the home has no keys yet, so that this call chooses its passphrase. A prompt should then ask
 *   twice.
 */
export type PassphraseSource = (isNew: boolean) => Promise<string | PassphraseReadings>

export interface SealedKeysOptions {
  readonly database: HomeDatabase
  readonly passphrase: PassphraseSource
  readonly cost?: ScryptCost
  /** Aborts the wait for the key derivation. */
  readonly signal?: AbortSignal | undefined
}

interface VaultRow {
  readonly salt: Uint8Array
  readonly cost_log2: number
  readonly block_size: number
  readonly parallelism: number
  readonly probe: Uint8Array
}

interface KeyRow {
  readonly public_key: Uint8Array
  readonly purpose: KeyEntry['purpose']
  readonly name: string
  readonly sealed: Uint8Array
}

/**
 * The label of the probe, a known value that is encrypted beside the keys. It detects a mistyped passphrase before a
 * new key is encrypted with it.
 */
const probeLabel = 'rookery passphrase probe'
const probeContent = new Uint8Array(32)

export interface SealedKeys extends HomeKeys {
  /**
   * Unlocks the keys immediately, so that the passphrase is not requested in the middle of an operation.
   * @throws HomeError `passphrase`
   */
  unlock(): Promise<void>
  /**
   * Checks a passphrase against the home's, even if the home is already unlocked. If it is right, it also unlocks the
   * home.
   * @throws HomeError `passphrase`
   */
  verifyPassphrase(candidate: string | PassphraseReadings): Promise<void>
}

export function createSealedKeys({
  database,
  passphrase,
  cost = scryptCostDefault,
  signal,
}: SealedKeysOptions): SealedKeys {
  const unlockNow = (given: PassphraseSource) =>
    unlessAborted(unlockOrCreateSealingKey(database, given, cost), signal)
  let unlocking: Promise<Uint8Array> | undefined

  /**
   * Returns the key that encrypts the home's secrets, and derives it on first use.
   * @throws HomeError `passphrase`
   */
  function sealingKey(): Promise<Uint8Array> {
    unlocking ??= unlockNow(passphrase).catch((error: unknown) => {
      unlocking = undefined
      throw error
    })
    return unlocking
  }

  async function sealAndStoreKey(
    { name, purpose }: KeyLabel,
    privateKey: Uint8Array,
  ): Promise<void> {
    const key = await sealingKey()
    const { publicKey } = p256Signer(privateKey)
    database
      .prepare('INSERT OR IGNORE INTO keys (public_key, purpose, name, sealed) VALUES (?, ?, ?, ?)')
      .run(
        publicKey,
        purpose,
        name,
        seal(key, privateKey, sealingLabelOf({ name, purpose, publicKey })),
      )
  }

  return {
    async unlock() {
      await sealingKey()
    },
    async verifyPassphrase(candidate) {
      const key = await unlockNow(async () => candidate)
      unlocking ??= Promise.resolve(key)
    },
    async opener(publicKey) {
      const row = findKeyRow(database, publicKey)
      return row && createHpkeOpener(openPrivateKey(database, row, await sealingKey()))
    },
    async vault() {
      return openVault(await sealingKey())
    },
    async create(label) {
      const privateKey = p256PrivateKey(randomBytes(48))
      await sealAndStoreKey(label, privateKey)
      return p256Signer(privateKey)
    },
    keep: sealAndStoreKey,
    async privateKey(publicKey) {
      const row = findKeyRow(database, publicKey)
      return row && openPrivateKey(database, row, await sealingKey())
    },
    async signer(publicKey) {
      const row = findKeyRow(database, publicKey)
      return row && p256Signer(openPrivateKey(database, row, await sealingKey()))
    },
    async list() {
      return database
        .prepare<[], KeyRow>('SELECT * FROM keys ORDER BY position')
        .all()
        .map(keyEntryFromRow)
    },
  }
}

function keyEntryFromRow({ public_key, purpose, name }: KeyRow): KeyEntry {
  return { publicKey: new Uint8Array(public_key), purpose, name }
}

function sealingLabelOf({
  purpose,
  name,
  publicKey,
}: KeyLabel & Pick<KeyEntry, 'publicKey'>): string {
  return `rookery key ${purpose} ${name} ${bytesToHex(publicKey)}`
}

function findKeyRow(database: HomeDatabase, publicKey: Uint8Array): KeyRow | undefined {
  return database
    .prepare<[Uint8Array], KeyRow>('SELECT * FROM keys WHERE public_key = ?')
    .get(publicKey)
}

/**
 * Decrypts a private key, and checks it against its public key.
 * @throws HomeError `damaged`
 */
function openPrivateKey(database: HomeDatabase, row: KeyRow, sealingKey: Uint8Array): Uint8Array {
  const entry = keyEntryFromRow(row)
  const privateKey = unseal(sealingKey, row.sealed, sealingLabelOf(entry))
  const publicKey = privateKey && p256Signer(privateKey).publicKey
  if (privateKey && publicKey && equalBytes(publicKey, entry.publicKey)) return privateKey
  throw damagedHomeError(database.name, `The stored ${entry.purpose} key of '${entry.name}'`)
}

async function unlockOrCreateSealingKey(
  database: HomeDatabase,
  passphrase: PassphraseSource,
  cost: ScryptCost,
): Promise<Uint8Array> {
  const row = database.prepare<[], VaultRow>('SELECT * FROM vault').get()
  const given = await passphrase(row === undefined)
  if (passphraseForEncryption(given) === '')
    throw new HomeError('passphrase', 'The passphrase is empty.')
  if (row === undefined)
    return createVaultAndDeriveKey(database, passphraseForEncryption(given), cost)
  return tryEachPassphraseReading(given, (text) => openVaultRow(row, text))
}

/**
 * Derives the key from a passphrase, and checks it against the stored probe.
 * @throws HomeError `passphrase`
 */
async function openVaultRow(row: VaultRow, text: string): Promise<Uint8Array> {
  const { salt, cost_log2, block_size, parallelism, probe } = row
  const stored = { costLog2: cost_log2, blockSize: block_size, parallelism }
  const key = await deriveSealingKey(text, salt, stored)
  if (unseal(key, probe, probeLabel) !== undefined) return key
  throw new HomeError('passphrase', 'Wrong passphrase.')
}

async function createVaultAndDeriveKey(
  database: HomeDatabase,
  text: string,
  { costLog2, blockSize, parallelism }: ScryptCost,
): Promise<Uint8Array> {
  const salt = randomBytes(saltBytes)
  const key = await deriveSealingKey(text, salt, { costLog2, blockSize, parallelism })
  const probe = seal(key, probeContent, probeLabel)
  database
    .prepare('INSERT INTO vault VALUES (1, ?, ?, ?, ?, ?)')
    .run(salt, costLog2, blockSize, parallelism, probe)
  return key
}
