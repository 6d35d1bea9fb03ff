/**
 * The entry point `rookery/helpers`: the exports of `user-interface.ts`, and those that only a program in a terminal needs. Every
 * command loads this file when it starts, so large modules must stay behind `import()`.
 */
export { inviteFilePath } from '../../proto/invites/invite.js'
export { parsePastedAddress } from '../../proto/invites/mixnet-address.js'
export { formatShortInvite } from '../../proto/invites/short-invite.js'
export { newestManifestOf } from '../../proto/members/manifest.js'
export type { Presence } from '../../proto/members/presence.js'
export { describeNameFault } from '../../proto/names/names.js'
export { registrationErrors } from '../../proto/nymchat/answers.js'
export { unlessAborted } from '../core/deadlines.js'
export { shortAddress } from '../core/errors.js'
export type { Stage } from '../core/events.js'
export { assurances } from '../core/names/lookup.js'
export { type QuorumView, quorumFailures } from '../core/names/quorum-view.js'
export { sanitizeFileName } from '../messaging/content/safe-file-name.js'
export { expectSendable, validateGroupTitle } from '../messaging/content/sendable-text.js'
export { toShowable } from '../messaging/content/showable.js'
export { expectFileSize } from '../messaging/files/file-size.js'
export { parsePictureDimensions } from '../messaging/files/picture-size.js'
export { describeFetchError } from '../mixnet/fetch-errors.js'
export { CarrierError } from '../mixnet/transport.js'
export { NymchatError, type NymchatErrorCode } from '../nymchat/ports.js'
export { isDerivingKey } from '../store/sealing.js'
export {
  type DeliveryProgress,
  deliveryStateReasonOf,
  statesEndingWait,
} from './chats/wait-for-delivery.js'
export { isDeviceCode, nameInDeviceCode } from './devices/device-code.js'
export { keyPrefixHex } from './home-nodes/node-info.js'
export { isTemporaryError } from './home-nodes/wait-for-home-nodes.js'
export { version } from './report/version.js'
export * from './user-interface.js'
