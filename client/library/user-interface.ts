/**
 * The exports with which any user interface checks input and presents conversations. `rookery/helpers` and `rookery/browser` both
 * offer them. None of them asks a node. Commands and pages load this file at their start, so large modules stay behind `import()`.
 */
export { RefusedError } from '../../proto/errors.js'
export { type FederationInvite, formatInvite, parseInvite } from '../../proto/invites/invite.js'
export type { ManifestChain, Member } from '../../proto/members/manifest.js'
export {
  cleanTypedName,
  defaultNameGrammar,
  findNameFault,
  type NameFault,
  type NameGrammar,
  widestNameGrammar,
} from '../../proto/names/names.js'
export { ClientError } from '../core/errors.js'
export { fingerprintOf } from '../core/fingerprint.js'
export { normalizeName } from '../core/names/lookup.js'
export { groupEntries } from '../messaging/content/group-link-content.js'
export {
  mentionsName,
  parseFormatting,
  stripFormatting,
  type TextSpan,
} from '../messaging/content/text-formatting.js'
export { mediaTypeOf } from '../messaging/files/media-type.js'
export type { Action } from '../messaging/membership/permissions.js'
export { memberRights } from '../messaging/mls/roles.js'
export { isTrafficMode, trafficModes } from '../mixnet/traffic-modes.js'
export { HomeError } from '../store/errors.js'
export { displayTitleOf, shownAtMs } from './chats/display.js'
export {
  isAdminOf,
  isAllowedTo,
  isInvitingRestricted,
  needsSuccessorAdminOnLeave,
  type WithRoles,
} from './chats/roles.js'
export { type DeviceCode, parseDeviceCode } from './devices/device-code.js'
export type { RecoveryPhraseProblem } from './devices/recovery-phrase.js'
export {
  type CheckedRecoveryPhrase,
  checkRecoveryPhrase,
  createRecoveryPhrase,
} from './devices/typed-recovery-phrase.js'
export { needsFreshnessNotice } from './freshness-notice.js'
export { parseEnteredInvite } from './homes/entered-invite.js'
export { inputLimits } from './input-limits.js'
