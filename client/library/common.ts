/** The exports that the entry points for Node.js (`index.ts`) and for web pages (`browser.ts`) have in common. */
export type { Certificate } from '../../proto/names/certificate.js'
export type { CheckSigners } from '../../proto/polls/poll-checks.js'
export {
  describeReason,
  type Reason,
  type ReasonCode,
  type ReasonTranslations,
  reasonTemplates,
} from '../../proto/reasons.js'
export type { RingPlace } from '../../proto/requests/push.js'
export type { Verified } from '../../proto/signatures/signatures.js'
export type { CallOptions, Client, LookupOptions } from '../core/connect.js'
export {
  ClientError,
  type ClientErrorCode,
  type ClientErrorDetails,
  type Holder,
  type RecordErrorCode,
  reasonOf,
} from '../core/errors.js'
export type { ClientEvent } from '../core/events.js'
export { fingerprintOf } from '../core/fingerprint.js'
export type { ClaimWishes, NameChangeResult, ServiceWishes } from '../core/names/change-name.js'
export type {
  ConfirmedFreshness,
  Freshness,
  LookupProof,
  UnconfirmedFreshness,
} from '../core/names/freshness.js'
export type { Assurance } from '../core/names/lookup.js'
export type {
  AbsentName,
  FoundName,
  LookupResult,
  PendingName,
} from '../core/names/lookup-result.js'
export type { Suspension, SuspensionReason } from '../core/names/suspension.js'
export type { MemberLabel } from '../core/nodes/member-labels.js'
export type { ProfileChange } from '../messaging/account/own-profile.js'
export type { AttachedFile } from '../messaging/content/attached-file.js'
export type { DeviceLabel } from '../messaging/content/device-labels.js'
export type { GroupEntry } from '../messaging/content/group-link-content.js'
export type { AlbumPart } from '../messaging/content/message-presentation.js'
export {
  type OpenChoice,
  type OpenPoll,
  openPollText,
  openPollVotes,
  readOpenPoll,
} from '../messaging/conversations/open-poll.js'
export type {
  Contact,
  Conversation,
  ConversationMarks,
  EditedText,
  GroupRoles,
  HiddenDisplayName,
  HistoryProgress,
  HistoryTrouble,
  Joining,
  Knocking,
  Message,
  MessengerEvent,
  OwnProfile,
  Profile,
  Reaction,
  WarningCode,
} from '../messaging/events.js'
export { fileSizeMax } from '../messaging/files/encrypted-chunks.js'
export { mediaTypeOf } from '../messaging/files/media-type.js'
export type { FileProgress } from '../messaging/files/progress.js'
export type { GroupOptions } from '../messaging/groups/change-group.js'
export type { LinkChange } from '../messaging/groups/join-links/group-link.js'
export type { RoleChange } from '../messaging/groups/roles/role-changes.js'
export type { HomeState } from '../messaging/mail/mail.js'
export type { HistoryOptions, Messenger, WriteOptions } from '../messaging/messenger.js'
export type { MemberRight } from '../messaging/mls/roles.js'
export type { BareText, TextPage, TextsOptions } from '../messaging/store/bare-texts.js'
export type { Standing } from '../messaging/store/rows/conversation-rows.js'
export type {
  Delivery,
  DeliveryState,
  KeyChange,
  NoteKind,
  Upload,
} from '../messaging/store/rows/history-rows.js'
export type { TrafficMode } from '../mixnet/traffic-modes.js'
export type { ScryptCost } from '../store/cipher.js'
export { HomeError, type HomeErrorCode } from '../store/errors.js'
export type { NewDevice } from '../store/restore.js'
export { newMessageId } from './chats/message-id.js'
export type { Answer } from './home-nodes/node-info.js'
export type { BackupFile, RestoredHome } from './homes/read-backup.js'
export type * from './interface/contacts.js'
export type * from './interface/devices.js'
export type * from './interface/federation-recovery.js'
export type * from './interface/groups.js'
export type * from './interface/home-nodes.js'
export type * from './interface/messages.js'
export type * from './interface/name-warnings.js'
export type * from './interface/paper-keys.js'
export type * from './interface/records.js'
export type { CountOptions } from './polls/count-poll-file.js'
export type * from './polls/passes.js'
export type * from './polls/polls.js'
export {
  PassError,
  type PassErrorCode,
  type PassOptions,
  verifyPass,
} from './polls/verify-pass.js'
export type { ProblemReport, ReportedHomeNode, ReportedProblem } from './report/report.js'
export type * from './rookery.js'
