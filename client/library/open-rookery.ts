/** Opens a Rookery in Node: in a home on disk, which the command line can use in turn, or in memory. */

import { textOrCallback, yesOrNo } from '../../proto/basics/input-kinds.js'
import { ClientError } from '../core/errors.js'
import { unlessAborted } from '../core/waiting.js'
import { CarrierError } from '../mixnet/carrier.js'
import { type CarrierConfiguration, checkCarrierConfiguration } from '../mixnet/open-carrier.js'
import type { ScryptCost } from '../store/cipher.js'
import { HomeError } from '../store/errors.js'
import { type Home, hasHome, openHome } from '../store/home.js'
import type { PassphraseSource } from '../store/sealed-keys.js'
import { nativeCipher } from '../store/sealing.js'
import { takeOptions } from './checked-calls.js'
import { givenInvite } from './homes/given-invite.js'
import { storedMixnet, waysInto } from './homes/mixnet.js'
import { inviteOf, openInPlace, readInvite } from './homes/open-in-place.js'
import { forgetfulPlace, type Place } from './homes/storage-location.js'
import { openingOptions } from './option-kinds.js'
import { nativeChecks } from './polls/count-natively.js'
import type { CommonOptions, Rookery } from './rookery.js'

/** Where `openRookery` keeps names and messages, and how it reaches others. */
export interface RookeryOptions extends CommonOptions {
  /**
   * A folder that keeps keys, names and messages: the `--home` of the command line, which waits while this has it open. It is made
   * when it is not there, which takes an invite. `defaultHome()` is the one that the command line uses by itself.
   */
  readonly home?: string | undefined
  /** Instead of a home: everything is forgotten at the end, names too. */
  readonly memory?: boolean
  /** Of the federation: `rookery:…`, from whoever runs a node. A home knows it from the first time on. */
  readonly invite?: string | undefined
  /** Protects the private keys of the home; or a function that gives it when it is needed. */
  readonly passphrase?: string | PassphraseSource | undefined
  /**
   * The way into the mixnet: what the home was made with when absent, or else the public Nym network. For a cluster on this
   * machine: `{ kind: 'local', apiUrl }`. Its `trafficMode` chooses how much cover traffic is sent.
   */
  readonly mixnet?: CarrierConfiguration | undefined
  /**
   * Of a new home: how dear it is to try a passphrase. A low one is enough for a passphrase that nobody could find by trying,
   * as 32 random bytes.
   */
  readonly scryptCost?: ScryptCost | undefined
  /** Asks nobody: what was said can be read, and what is written waits in the home. */
  readonly offline?: boolean
}

const optionKinds = openingOptions({ passphrase: textOrCallback, offline: yesOrNo })

/**
 * Opens a home, or memory, and connects.
 * @throws ClientError `invalid-input` (an option), `unreachable`, `timeout`, `misbehaviour`, `memory` (the home is of another
 *   federation)
 * @throws HomeError `missing`, `locked` (another process uses it), `passphrase`, `permissions`, `damaged`
 */
export async function openRookery(given: RookeryOptions): Promise<Rookery> {
  const options = takeOptions(optionKinds, given, 'openRookery()')
  const { passphrase, offline = false } = options
  checkOptions(options)
  const home = options.home === undefined ? undefined : openFolder(options.home, options)
  const place: Place = home ?? forgetfulPlace(nativeCipher)
  try {
    const text = inviteOf(place, options.invite)
    const given = options.invite === undefined ? undefined : readInvite(options.invite)
    const invite = { ...readInvite(text), code: given?.code }
    const mixnet = options.mixnet ?? mixnetOf(home)
    if (passphrase !== undefined && home) await unlessAborted(home.keys.unlock(), options.signal)
    const { trafficControl, ...ways } = waysInto(mixnet, home, options.timeoutMs)
    const connection = offline ? { ways: undefined } : { ways, trafficControl }
    const settings = options.invite && { invite: text, mixnet: JSON.stringify(mixnet) }
    const parts = { place, invite, ...connection, options, settings: settings || {} }
    return await openInPlace({ ...parts, countChecks: nativeChecks })
  } catch (error) {
    await place.close()
    throw error
  }
}

/** What is wrong is said before a home is made. @throws ClientError `invalid-input` */
function checkOptions({ home, memory = false, invite, mixnet, offline }: RookeryOptions): void {
  if ((home !== undefined) === memory) {
    const sentence = 'Give openRookery either a home, which is a folder, or memory: true.'
    throw new ClientError('invalid-input', sentence)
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
  if (invite !== undefined) readInvite(invite, givenInvite)
  try {
    if (mixnet !== undefined) checkCarrierConfiguration(mixnet)
  } catch (cause) {
    if (!(cause instanceof CarrierError)) throw cause
    throw new ClientError('invalid-input', `Mixnet: ${cause.message}.`, {}, { cause })
  }
}

/** @throws HomeError */
function openFolder(
  folder: string,
  { invite, passphrase, offline, scryptCost }: RookeryOptions,
): Home {
  const create = invite !== undefined && !offline
  if (!create && !hasHome(folder)) {
    const sentence = `There is no home in ${folder}. To create it, open it online with an invite.`
    throw new HomeError('missing', sentence)
  }
  return openHome({
    folder,
    create,
    ...(scryptCost && { scryptCost }),
    async passphrase(isNew) {
      if (typeof passphrase === 'function') return passphrase(isNew)
      if (passphrase !== undefined) return passphrase
      const sentence =
        'Missing passphrase: pass it to openRookery to unlock the private keys of this home.'
      throw new HomeError('passphrase', sentence)
    },
  })
}

function mixnetOf(home: Home | undefined): CarrierConfiguration {
  const stored = home?.setting('mixnet')
  return stored === undefined ? { kind: 'nym' } : storedMixnet(stored)
}
