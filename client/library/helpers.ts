/**
 * The entry `rookery/helpers`: errors, limits, input checks and formatting for user interfaces. Every command loads this
 * file when it starts, so large modules must stay behind `import()`.
 */
import type * as recoveryWords from './devices/recovery-phrase.js'

// Errors that programs tell apart by their class.
export { RefusedError } from '../../proto/errors.js'
// Invites.
export {
  type FederationInvite,
  formatInvite,
  inviteFilePath,
  parseInvite,
} from '../../proto/invites/invite.js'
// Checks of what a user has typed, before anything connects.
export { parsePastedAddress } from '../../proto/invites/mixnet-address.js'
export { formatShortInvite } from '../../proto/invites/short-invite.js'
// Limits, and the values that options accept.
export {
  ageDaysMax,
  captionLengthMax,
  choicesMax,
  nymchatFrameBytesMax,
  passDaysMax,
} from '../../proto/limits.js'
// The members and nodes of a federation.
export { type ManifestChain, type Member, newestManifestOf } from '../../proto/members/manifest.js'
export type { Presence } from '../../proto/members/presence.js'
export { describeNameFault, trimCopiedName } from '../../proto/names/names.js'
export { registrationErrors } from '../../proto/nymchat/answers.js'
// Ending a program promptly when its user stops it.
export { unlessAborted } from '../core/deadlines.js'
// Showing keys, times, messages and groups.
export { ClientError, shortAddress } from '../core/errors.js'
export type { Stage } from '../core/events.js'
export { fingerprintOf } from '../core/fingerprint.js'
export { assurances, normaliseName } from '../core/names/lookup.js'
export { type QuorumView, quorumFailures } from '../core/names/quorum-view.js'
export { showDuration, showTime } from '../core/show-time.js'
export { groupEntries } from '../messaging/content/group-link-content.js'
export { sanitiseFileName } from '../messaging/content/safe-file-name.js'
export { expectSendable, validateGroupTitle } from '../messaging/content/sendable-text.js'
export { toShowable } from '../messaging/content/showable.js'
export { expectFileSize } from '../messaging/files/file-size.js'
export { mediaTypeOf } from '../messaging/files/media-type.js'
export { memberRights } from '../messaging/mls/roles.js'
export { historyPageMax } from '../messaging/runtime/limits.js'
export { describeFetchError } from '../mixnet/fetch-errors.js'
export { isTrafficMode, trafficModes } from '../mixnet/traffic-modes.js'
export { CarrierError } from '../mixnet/transport.js'
export { NymchatError, type NymchatErrorCode } from '../nymchat/ports.js'
export { HomeError } from '../store/errors.js'
export { isDerivingKey } from '../store/sealing.js'
export { displayTitleOf, shownAtMs, toLargestWholeUnit } from './chats/display.js'
export {
  isAdminOf,
  isAllowedTo,
  isInvitingRestricted,
  needsSuccessorAdminOnLeave,
} from './chats/roles.js'
export {
  type DeliveryProgress,
  deliveryStateReasonOf,
  statesEndingWait,
} from './chats/wait-for-delivery.js'
export { isDeviceCode, nameInDeviceCode, parseDeviceCode } from './devices/device-code.js'
export {
  describeNodesFromCache,
  fetchFederationNodes,
  type KnownNode,
  type ListedNode,
} from './home-nodes/federation-nodes.js'
export { keyPrefixHex } from './home-nodes/node-info.js'
export { isTemporaryError } from './home-nodes/wait-for-home-nodes.js'
export { parseEnteredInvite } from './homes/entered-invite.js'
export { version } from './report/version.js'

/** Loads the word list, and returns the functions that check recovery words while a user types them. */
export async function loadRecoveryWords(): Promise<
  Pick<
    typeof recoveryWords,
    'findRecoveryPhraseProblem' | 'recoveryPhraseLength' | 'splitRecoveryPhrase'
  >
> {
  const { findRecoveryPhraseProblem, recoveryPhraseLength, splitRecoveryPhrase } = await import(
    './devices/recovery-phrase.js'
  )
  return { findRecoveryPhraseProblem, recoveryPhraseLength, splitRecoveryPhrase }
}
