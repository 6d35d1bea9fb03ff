/** The part of `rookery/browser` with which a user interface checks input and presents conversations. None of it asks a node. */

export { type FederationInvite, formatInvite } from '../../proto/invites/invite.js'
export {
  cleanTypedName,
  defaultNameGrammar,
  findNameFault,
  type NameFault,
  type NameGrammar,
  widestNameGrammar,
} from '../../proto/names/names.js'
export { normaliseName } from '../core/names/lookup.js'
export {
  type DisplayNameFault,
  displayNameFault,
  findLookAlike,
  normalizeDisplayName,
} from '../messaging/contacts/display-names.js'
export { type ContactLookup, findLookAlikeContacts } from '../messaging/contacts/look-alikes.js'
export { groupEntries } from '../messaging/content/group-link-content.js'
export {
  isWithinPixelLimit,
  type PictureSize,
  pictureSizeOf,
} from '../messaging/files/picture-size.js'
export type { Action } from '../messaging/groups/roles/permissions.js'
export { memberRights } from '../messaging/mls/roles.js'
export { displayTitleOf, shownAtMs, toLargestWholeUnit } from './chats/display.js'
export { type PictureLimits, pictureLimits } from './chats/picture-limits.js'
export {
  isAdminOf,
  isAllowedTo,
  isInvitingRestricted,
  needsSuccessorAdminOnLeave,
  type WithRoles,
} from './chats/roles.js'
export { type DeviceCode, parseDeviceCode } from './devices/device-code.js'
export { inputLimits } from './input-limits.js'
export {
  currentNameGrammarOf,
  extractInviteFromText,
  type GroupLinkPreview,
  parseNewInvite,
  previewGroupLink,
} from './typed-input.js'
