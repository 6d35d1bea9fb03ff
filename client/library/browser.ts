/** The entry `rookery/browser`: the same Rookery in a page. docs/library.md is the manual. */
import { text } from '../../proto/basics/input-kinds.js'
import { ClientError } from '../core/errors.js'
import { databaseName } from '../mixnet/browser-messages.js'
import { removeDatabase } from '../mixnet/indexed-db-content.js'
import { TrafficControl } from '../mixnet/traffic-modes.js'
import type { ScryptCost } from '../store/cipher.js'
import { takeInput, takeOptions } from './checked-calls.js'
import { givenInvite } from './homes/given-invite.js'
import { inviteOf, openInPlace, readInvite } from './homes/open-in-place.js'
import { forgetfulPlace } from './homes/storage-location.js'
import { openingOptions, pageMixnet } from './option-kinds.js'
import { openPageHome, pageHomeDatabase } from './page/home.js'
import {
  clientIdOf,
  mixnetSetting,
  type PageMixnet,
  pageTrafficMode,
  pageWays,
} from './page/ways.js'
import type { CommonOptions, Rookery } from './rookery.js'

export type { ManifestChain, Member } from '../../proto/members/manifest.js'
export type { FriendInvites } from '../core/names/invite-friends.js'
export type { CarrierState } from '../mixnet/carrier.js'
export { isTrafficMode, TrafficControl, trafficModes } from '../mixnet/traffic-modes.js'
export type { Vault } from '../store/vault.js'
export * from './common.js'
export {
  type BrowserHome,
  type BrowserHomeOptions,
  type ConnectionOptions,
  homeLockName,
  listHomes,
  openBrowserHome,
  type ResumeOptions,
  type SessionOptions,
} from './page/browser-home.js'
export {
  type PassphraseSealed,
  sealWithKey,
  sealWithPassphrase,
  unsealWithKey,
  unsealWithPassphrase,
} from './page/client-secrets.js'
export { type CopiedHome, type CopyHomeOptions, copyHome } from './page/copy-home.js'
export { type RestorePageOptions, restoreHome } from './page/restore-home.js'

export { smallPicture } from './page/small-picture.js'

export { type PageMixnet, pageTrafficMode } from './page/ways.js'

export { countPollFile } from './polls/count-poll-file.js'
export { noteProblem } from './report/problems.js'
export * from './user-interface.js'

/** Where `openRookery` keeps names and messages in a browser, and how it reaches others. */
export interface PageOptions extends CommonOptions {
  /** Of the federation: `rookery:…`, from whoever runs a node. A home knows it from the first time on. */
  readonly invite?: string | undefined
  /** A name for what this browser keeps of keys, names and messages, for one page at a time; made when it is not there. */
  readonly home?: string | undefined
  /** Seals the home; needed with one. */
  readonly passphrase?: string | undefined
  /**
   * Of a new home: how dear it is to try a passphrase. A low one is enough for a passphrase that nobody could find by trying,
   * as 32 random bytes.
   */
  readonly scryptCost?: ScryptCost | undefined
  /** Instead of a home: everything is forgotten with the page, names too. */
  readonly memory?: boolean
  readonly mixnet: PageMixnet
}

const optionKinds = openingOptions({ passphrase: text, mixnet: pageMixnet })

/**
 * Opens a home of this browser, or memory, and connects.
 * @throws ClientError `invalid-input` (an option), `unreachable`, `timeout`, `misbehaviour`, `memory` (the home is of another
 *   federation)
 * @throws HomeError `locked` (another page has it open), `passphrase`, `damaged`
 */
export async function openRookery(given: PageOptions): Promise<Rookery> {
  const options = takeOptions(optionKinds, given, 'openRookery()')
  const { home, passphrase = '', scryptCost, memory = false } = options
  if ((home !== undefined) === memory) {
    throw new ClientError('invalid-input', 'Give openRookery either a home or memory: true.')
  }
  if (options.mixnet === undefined) {
    throw new ClientError('invalid-input', 'In a web page, openRookery needs the option mixnet.')
  }
  const trafficControl = new TrafficControl(pageTrafficMode(options.mixnet))
  const ways = pageWays(options.mixnet, home, { trafficControl, timeoutMs: options.timeoutMs })
  if (options.invite !== undefined) readInvite(options.invite, givenInvite)
  const place =
    home === undefined
      ? forgetfulPlace()
      : await openPageHome({ name: home, passphrase, scryptCost })
  try {
    const inviteText = inviteOf(place, options.invite)
    const given = options.invite === undefined ? undefined : readInvite(options.invite)
    const invite = { ...readInvite(inviteText), code: given?.code }
    const settings = { invite: inviteText, mixnet: mixnetSetting(options.mixnet) }
    return await openInPlace({ place, invite, ways, trafficControl, options, settings })
  } catch (error) {
    await place.close()
    throw error
  }
}

/** Removes a home from this browser, for good. No page may have it open. */
export async function removeHome(home: string): Promise<void> {
  takeInput(text, home, "'home' of removeHome()")
  await removeDatabase(indexedDB, pageHomeDatabase(home))
  await removeDatabase(indexedDB, databaseName(clientIdOf(home)))
}
