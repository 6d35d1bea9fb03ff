/**
 * The entry point `rookery/browser`, which offers the same `Rookery` interface in a web page. docs/library.md is the
 * manual.
 */
import { text } from '../../proto/basics/input-validators.js'
import { ClientError } from '../core/errors.js'
import { nymClientDatabaseName } from '../mixnet/browser-messages.js'
import { removeDatabase } from '../mixnet/indexed-db-content.js'
import { TrafficControl } from '../mixnet/traffic-modes.js'
import type { ScryptCost } from '../store/cipher.js'
import { parseEnteredInvite } from './homes/entered-invite.js'
import { openInPlace, readInvite, resolveGivenOrStoredInvite } from './homes/open-in-place.js'
import { createInMemoryStorage } from './homes/storage-location.js'
import { openOptionsSchema, pageMixnetSchema } from './option-schemas.js'
import { homeDatabaseName, openPageHome } from './page/home.js'
import {
  browserTransportFactories,
  nymClientIdOf,
  type PageMixnet,
  pageTrafficMode,
  serializeMixnetSetting,
} from './page/transports.js'
import type { CommonOptions, Rookery } from './rookery.js'
import { validateArgument, validateOptions } from './validate-calls.js'

export type { PushSubscriptionKeys } from '../../proto/requests/push.js'
export type { FriendInvites } from '../core/names/invite-friends.js'
export type { CheckCode } from '../doctor/advice.js'
export type { DiagnosisOptions } from '../doctor/diagnose.js'
export type { ConnectionCheck, Diagnosis } from '../doctor/report.js'
export {
  type DisplayNameFault,
  type DisplayNameProblem,
  displayNameFault,
  findDisplayNameProblem,
  findLookAlike,
  normalizeDisplayName,
} from '../messaging/contacts/display-names.js'
export { type ContactLookup, findLookAlikeContacts } from '../messaging/contacts/look-alikes.js'
export { albumSizeMax } from '../messaging/content/message-presentation.js'
export { type PictureSize, pictureSizeOf } from '../messaging/files/picture-size.js'
export { TrafficControl } from '../mixnet/traffic-modes.js'
export type { TransportState } from '../mixnet/transport.js'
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
export type { CopiedHome, CopyHomeOptions } from './page/copy-home.js'
export { diagnoseConnection, type PageDiagnosisOptions } from './page/diagnose-connection.js'
export { copyHomeUnderNewKey } from './page/lazy-copy-home.js'
export { canReadCanvas, shrinkPicture, smallPicture, withoutMetadata } from './page/pictures.js'
export {
  type PushRegistration,
  registerPush,
  renewPush,
  setPushRegistration,
  unregisterPush,
} from './page/push.js'
export { type RestorePageOptions, restoreHome } from './page/restore-home.js'
export type { ShrunkPicture } from './page/shrink-picture.js'
export { type PageMixnet, pageTrafficMode } from './page/transports.js'
export type { VideoDescription } from './page/video-poster.js'
export { describeVideo } from './page/videos.js'
export { countPollFile } from './polls/count-poll-file.js'
export { recordProblem } from './report/problems.js'
export { currentNameGrammarOf, type GroupLinkPreview, previewGroupLink } from './typed-input.js'
export * from './user-interface.js'

/** The options of `openRookery` in a browser: where it stores keys and messages, and how it connects to the mixnet. */
export interface PageOptions extends CommonOptions {
  /**
   * The federation's invite, `rookery:…`, which you get from the operator of a node. A home stores it, so it is needed
   * only the first time.
   */
  readonly invite?: string | undefined
  /**
   * The name of the home: the database in which this browser stores keys, names and messages. It is created if it does
   * not exist. Only one page at a time can open it.
   */
  readonly home?: string | undefined
  /** The passphrase that encrypts the home. Required with `home`. */
  readonly passphrase?: string | undefined
  /**
   * The scrypt parameters of a new home, which set the cost of guessing its passphrase. A low cost is enough for a
   * passphrase that cannot be guessed, such as 32 random bytes.
   */
  readonly scryptCost?: ScryptCost | undefined
  /**
   * Keeps everything in memory instead of in a home. All data is lost when the page is closed, including the keys of
   * registered names.
   */
  readonly memory?: boolean
  readonly mixnet: PageMixnet
}

const optionKinds = openOptionsSchema({ passphrase: text, mixnet: pageMixnetSchema })

/**
 * Opens a home in this browser, or in-memory storage, and connects to the federation.
 * @throws ClientError `invalid-input` (an option is wrong), `unreachable`, `timeout`, `misbehaviour`, `memory` (the
 *   home belongs to another federation)
 * @throws HomeError `locked` (another page has the home open), `passphrase`, `damaged`
 */
export async function openRookery(given: PageOptions): Promise<Rookery> {
  const options = validateOptions(optionKinds, given, 'openRookery()')
  const { home, passphrase = '', scryptCost, memory = false } = options
  if ((home !== undefined) === memory) {
    throw new ClientError('invalid-input', 'Give openRookery either a home or memory: true.')
  }
  if (options.mixnet === undefined) {
    throw new ClientError('invalid-input', 'In a web page, openRookery needs the option mixnet.')
  }
  const trafficControl = new TrafficControl(pageTrafficMode(options.mixnet))
  const ways = browserTransportFactories(options.mixnet, home, {
    trafficControl,
    timeoutMs: options.timeoutMs,
  })
  if (options.invite !== undefined) readInvite(options.invite, parseEnteredInvite)
  const storage =
    home === undefined
      ? createInMemoryStorage()
      : await openPageHome({ name: home, passphrase, scryptCost })
  try {
    const inviteText = resolveGivenOrStoredInvite(storage, options.invite)
    const given = options.invite === undefined ? undefined : readInvite(options.invite)
    const invite = { ...readInvite(inviteText), code: given?.code }
    const settings = { invite: inviteText, mixnet: serializeMixnetSetting(options.mixnet) }
    return await openInPlace({ place: storage, invite, ways, trafficControl, options, settings })
  } catch (error) {
    await storage.close()
    throw error
  }
}

/** Permanently deletes a home from this browser. It must not be open in any page. */
export async function removeHome(home: string): Promise<void> {
  validateArgument(text, home, "'home' of removeHome()")
  await removeDatabase(indexedDB, homeDatabaseName(home))
  await removeDatabase(indexedDB, nymClientDatabaseName(nymClientIdOf(home)))
}
