/**
 * Implements `openRookery` for Node.js. The data is kept in memory, or in a home folder that the command line can also
 * use, though not at the same time.
 */

import { textOrCallback, yesOrNo } from '../../proto/basics/input-validators.js'
import { unlessAborted } from '../core/deadlines.js'
import { ClientError } from '../core/errors.js'
import type { CarrierConfiguration } from '../mixnet/open-carrier.js'
import type { ScryptCost } from '../store/cipher.js'
import { HomeError } from '../store/errors.js'
import { assertDatabaseNotLost, type Home, hasHome, openHome } from '../store/home.js'
import type { PassphraseSource } from '../store/sealed-keys.js'
import { nativeCipher } from '../store/sealing.js'
import { parseEnteredInvite } from './homes/entered-invite.js'
import { assertValidMixnet, createTransportFactories, parseStoredMixnet } from './homes/mixnet.js'
import { openInPlace, readInvite, resolveGivenOrStoredInvite } from './homes/open-in-place.js'
import { createInMemoryStorage, type HomeStorage } from './homes/storage-location.js'
import { openOptionsSchema } from './option-schemas.js'
import { loadNativeChecks } from './polls/count-natively.js'
import type { CommonOptions, Rookery } from './rookery.js'
import { validateOptions } from './validate-calls.js'

/** The options of `openRookery` in Node.js: where it stores keys and messages, and how it connects to the mixnet. */
export interface RookeryOptions extends CommonOptions {
  /**
   * The home: a folder that stores keys, names and messages. It is the same as `--home` of the command line, which
   * waits while this program has it open. If it does not exist it is created, which needs `invite`. `defaultHome()`
   * returns the folder that the command line uses by default.
   */
  readonly home?: string | undefined
  /**
   * Keeps everything in memory instead of in a home. All data is lost when the program ends, including the keys of
   * registered names.
   */
  readonly memory?: boolean
  /**
   * The federation's invite, `rookery:…`, which you get from the operator of a node. A home stores it, so it is needed
   * only the first time.
   */
  readonly invite?: string | undefined
  /** The passphrase that protects the home's private keys, or a function that returns it when it is needed. */
  readonly passphrase?: string | PassphraseSource | undefined
  /**
   * How to connect to the mixnet. Defaults to the configuration that the home has stored, or else to the public Nym
   * network. For a cluster on this machine, use `{ kind: 'local', apiUrl }`. Its `trafficMode` chooses how much cover
   * traffic is sent.
   */
  readonly mixnet?: CarrierConfiguration | undefined
  /**
   * The scrypt parameters of a new home, which set the cost of guessing its passphrase. A low cost is enough for a
   * passphrase that cannot be guessed, such as 32 random bytes.
   */
  readonly scryptCost?: ScryptCost | undefined
  /**
   * Opens the home without connecting. Stored messages can be read, and new ones wait in the home until it is opened
   * online.
   */
  readonly offline?: boolean
}

const optionKinds = openOptionsSchema({ passphrase: textOrCallback, offline: yesOrNo })

/**
 * Opens a home, or in-memory storage, and connects to the federation.
 * @throws ClientError `invalid-input` (an option is wrong), `unreachable`, `timeout`, `misbehaviour`, `memory` (the
 *   home belongs to another federation)
 * @throws HomeError `missing`, `locked` (another process has the home open), `passphrase`, `permissions`, `damaged`
 */
export async function openRookery(given: RookeryOptions): Promise<Rookery> {
  const options = validateOptions(optionKinds, given, 'openRookery()')
  const { passphrase, offline = false } = options
  assertOptionsCompatible(options)
  const home =
    options.home === undefined ? undefined : openOrCreateHomeInFolder(options.home, options)
  const storage: HomeStorage = home ?? createInMemoryStorage(nativeCipher)
  try {
    const text = resolveGivenOrStoredInvite(storage, options.invite)
    const given = options.invite === undefined ? undefined : readInvite(options.invite)
    const invite = { ...readInvite(text), code: given?.code }
    const mixnet = options.mixnet ?? savedMixnetOrDefault(home)
    if (passphrase !== undefined && home) await unlessAborted(home.keys.unlock(), options.signal)
    const { trafficControl, ...ways } = createTransportFactories(mixnet, home, options.timeoutMs)
    const connection = offline ? { ways: undefined } : { ways, trafficControl }
    const settings = options.invite && { invite: text, mixnet: JSON.stringify(mixnet) }
    const parts = { place: storage, invite, ...connection, options, settings: settings || {} }
    return await openInPlace({ ...parts, countChecks: loadNativeChecks })
  } catch (error) {
    await storage.close()
    throw error
  }
}

/**
 * Checks the combination of options, so that a mistake is reported before a home is created.
 * @throws ClientError `invalid-input`
 */
function assertOptionsCompatible({
  home,
  memory = false,
  invite,
  mixnet,
  offline,
}: RookeryOptions): void {
  if ((home !== undefined) === memory) {
    const errorMessage = 'Give openRookery either a home, which is a folder, or memory: true.'
    throw new ClientError('invalid-input', errorMessage)
  }
  if (memory && offline) {
    throw new ClientError(
      'invalid-input',
      'With memory: true, openRookery cannot be offline. Give it a home.',
    )
  }
  if (memory && invite === undefined) {
    throw new ClientError('invalid-input', 'With memory: true openRookery needs an invite.')
  }
  if (invite !== undefined) readInvite(invite, parseEnteredInvite)
  if (mixnet !== undefined) assertValidMixnet(mixnet)
}

/**
 * Opens the home in a folder. It creates the home only when online and with an invite.
 * @throws HomeError
 */
function openOrCreateHomeInFolder(
  folder: string,
  { invite, passphrase, offline, scryptCost }: RookeryOptions,
): Home {
  const create = invite !== undefined && !offline
  assertDatabaseNotLost(folder)
  if (!create && !hasHome(folder)) {
    const errorMessage = `There is no home in ${folder}. To create it, open it online with an invite.`
    throw new HomeError('missing', errorMessage)
  }
  return openHome({
    folder,
    create,
    ...(scryptCost && { scryptCost }),
    async passphrase(isNew) {
      if (typeof passphrase === 'function') return passphrase(isNew)
      if (passphrase !== undefined) return passphrase
      const errorMessage =
        'Missing passphrase: pass it to openRookery to unlock the private keys of this home.'
      throw new HomeError('passphrase', errorMessage)
    },
  })
}

function savedMixnetOrDefault(home: Home | undefined): CarrierConfiguration {
  const stored = home?.setting('mixnet')
  return stored === undefined ? { kind: 'nym' } : parseStoredMixnet(stored)
}
