/**
 * The entry `rookery/helpers`: errors, limits, input checks and formatting for user interfaces. Every command loads this
 * file when it starts, so large modules must stay behind `import()`.
 */
import type * as recoveryWords from './devices/owner-words.js'

// Errors that programs tell apart by their class.
export { RefusedError } from '../../proto/errors.js'
// Invites.
export {
  formatInvite,
  type Invite,
  inviteFilePath,
  parseInvite,
} from '../../proto/invites/invite.js'
// Checks of what a user has typed, before anything connects.
export { parsePastedAddress } from '../../proto/invites/mixnet-address.js'
export { formatShortInvite } from '../../proto/invites/short-invite.js'
// Limits, and the values that options accept.
export {
  ageDaysMax,
  choicesMax,
  captionLengthMax,
  nymchatFrameBytesMax,
  passDaysMax,
} from '../../proto/limits.js'
// The members and nodes of a federation.
export { type ManifestChain, type Member, newestManifestOf } from '../../proto/members/manifest.js'
export type { Presence } from '../../proto/members/presence.js'
export { trimCopiedName, describeNameFault } from '../../proto/names/names.js'
export { registrationErrors } from '../../proto/nymchat/answers.js'
// Showing keys, times, messages and groups.
export { ClientError, shortAddress } from '../core/errors.js'
export type { Stage } from '../core/events.js'
export { fingerprintOf } from '../core/fingerprint.js'
export { assurances, normaliseName } from '../core/names/lookup.js'
export { type QuorumView, quorumFailures } from '../core/names/quorum-view.js'
export { showDuration, showTime } from '../core/show-time.js'
// Ending a program promptly when its user stops it.
export { unlessAborted } from '../core/waiting.js'
export { groupEntries } from '../messaging/content/group-door.js'
export { sanitiseFileName } from '../messaging/content/harmless-name.js'
export { expectSendable, validateGroupTitle } from '../messaging/content/sendable-text.js'
export { toShowable } from '../messaging/content/showable.js'
export { expectFileSize } from '../messaging/files/file-size.js'
export { mediaTypeOf } from '../messaging/files/media-type.js'
export { memberRights } from '../messaging/mls/roles.js'
export { historyPageMax } from '../messaging/runtime/limits.js'
export { CarrierError } from '../mixnet/carrier.js'
export { describeFetchError } from '../mixnet/fetch-reason.js'
export { isTrafficMode, trafficModes } from '../mixnet/traffic-modes.js'
export { NymchatError, type NymchatErrorCode } from '../nymchat/ports.js'
export { HomeError } from '../store/errors.js'
export { isDerivingKey } from '../store/sealing.js'
export { isAdminOf, isAllowedTo, isInvitingRestricted, needsSuccessor } from './chats/roles.js'
export { statesEndingWait, type DeliveryProgress, deliveryReasonOf } from './chats/sending.js'
export { durationOf, shownAtMs, titleOf } from './chats/titles.js'
export { isDeviceCode, nameInDeviceCode, parseDeviceCode } from './devices/device-code.js'
export {
  type KnownNode,
  knownNodes,
  type ListedNode,
  listNodes,
} from './home-nodes/federation-nodes.js'
export { isTemporaryError } from './home-nodes/homes.js'
export { shortKey } from './home-nodes/nodes.js'
export { parseEnteredInvite } from './homes/given-invite.js'
export { version } from './report/version.js'

/** Loads the word list, and returns the functions that check recovery words while a user types them. */
export async function loadRecoveryWords(): Promise<
  Pick<typeof recoveryWords, 'findRecoveryPhraseProblem' | 'recoveryPhraseLength' | 'splitRecoveryPhrase'>
> {
  const { findRecoveryPhraseProblem, recoveryPhraseLength, splitRecoveryPhrase } = await import('./devices/owner-words.js')
  return { findRecoveryPhraseProblem, recoveryPhraseLength, splitRecoveryPhrase }
}
